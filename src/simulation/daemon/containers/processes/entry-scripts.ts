// Works out which command an image's entrypoint script runs.
import { toolName } from '../../../unix';
import { serverHelper } from '../../images/catalogue/programs';
import { imageContents } from '../../images/contents';
import type { ImageDefinition } from '../../images/definition';
import { isServerArgument, wholeCommand, withoutInit } from '../../images/made-image';
import { ambiguousCommands } from './command-kinds';

/** Subcommands of `docker` that are also programs in its image. */
const commandsAndTools = new Set(['cp', 'diff', 'kill', 'login', 'ps', 'rm', 'top', 'wait']);

/** Programs that are never a server's subcommand. */
const plainProgram =
  /^(?:\/usr)?(?:\/bin\/)?(?:cat|curl|echo|env|grep|hostname|id|ls|ping|printenv|pwd|sleep|tail|whoami)$/;

/**
 * Returns true if a command needs no server. A shell that runs other programs usually prepares the server and then
 * starts it.
 */
function needsNoServer([name = '', flag, script = '']: readonly string[]): boolean {
  if (name === 'java') return /^--?version$/.test(flag ?? '');
  if (!/^(?:ba)?sh$/.test(toolName(name))) return plainProgram.test(name) && !(toolName(name) === 'env' && flag);
  const commands = script.split(/[;|\n]|&&/).map((line) => line.trim().split(/\s+/));
  return flag === undefined || (flag === '-c' && commands.every((words) => words[0] === '' || needsNoServer(words)));
}

/** Matches the commands with which scripts prepare files, and the keywords that end a block. */
const preparing = /^(?:\[\[?|cd|chmod|chown|cp|done|exit|fi|find|for|mkdir|mv|printf|rm|set|test|touch|true|unzip|)$/;

/**
 * Returns true for a server's helper tool, or for a script that calls such a tool and nothing that could start the
 * server.
 */
function runsOnlyHelpers([name = '', ...words]: readonly string[]): boolean {
  if (!/^(?:ba)?sh$/.test(toolName(name))) return serverHelper.test(toolName(name));
  const script = /^-\w*c$/.test(words.at(-2) ?? '') ? words.at(-1)! : '';
  const names = script
    .replace(/\\.|"(?:\\.|[^"\\])*"|'[^']*'|(?<!\S)#[^\n]*|>&/gs, '_')
    .split(/[;|&\n]/)
    .map((line) => /^\s*(?:(?:!|\w+=\S*|do|elif|else|env|exec|if|then|until|while)(?:\s+|$))*(\S*)/.exec(line)![1]!);
  const helps = (program: string) => serverHelper.test(toolName(program));
  return (
    names.some(helps) &&
    names.every((program) => helps(program) || plainProgram.test(program) || preparing.test(program))
  );
}

/**
 * Returns the command that a catalogue image's entrypoint script runs instead of its server, as in `docker run jenkins
 * cat FILE`.
 */
function commandAfterScript(
  { entrypoint = [], files, servers, unknown }: ImageDefinition,
  argv: readonly string[],
): readonly string[] | undefined {
  const script = entrypoint.at(-1) ?? '';
  if (unknown || argv[entrypoint.length - 1] !== script) return undefined;
  const rest = argv.slice(entrypoint.length);
  const isScript = /entrypoint|jenkins\.sh$/.test(script);
  // A built image may have kept its base image's entrypoint.
  const isKept = !servers || (toolName(entrypoint[0] ?? '') in servers && files?.[script] === undefined);
  if ((isScript || script === '--') && isKept && runsOnlyHelpers(rest)) return rest;
  return isScript && !servers && needsNoServer(rest) ? rest : undefined;
}

/**
 * Strips the image's entrypoint script from a command line. Such a script runs its arguments, and puts its own server
 * before leading flags.
 */
export function withoutEntrypointScript(definition: ImageDefinition, argv: readonly string[]): readonly string[] {
  const [script = ''] = definition.entrypoint ?? [];
  if (!definition.entrypointRunsArguments || toolName(argv[0] ?? '') !== toolName(script))
    return commandAfterScript(definition, argv) ?? withoutInit(argv, definition);
  const rest = argv.slice(definition.entrypoint!.length);
  const usual = wholeCommand(definition);
  // Without arguments, most entrypoint scripts have nothing to run and exit.
  if (rest.length === 0) return definition.subcommands ? usual : [];
  const [first = ''] = rest;
  // Arguments that start with a flag are meant for the image's server, whose name is unknown if the image has no
  // command.
  if (first.startsWith('-') && usual.length === 0) return [];
  const { subcommands } = definition;
  const isTool = imageContents(definition).tools.has(toolName(first));
  // In a command such as `consul agent`, drop `consul`: the entrypoint script would put it before `agent` anyway.
  if (subcommands === true && isTool && usual.length > 0 && rest[1] === usual[0]) return rest.slice(1);
  const isOwn =
    subcommands &&
    !(typeof subcommands === 'string' && first.includes('/')) &&
    (!isTool || ambiguousCommands.has(first) || (typeof subcommands === 'string' && commandsAndTools.has(first)));
  // The image's default command may start with a subcommand rather than a program, as Consul's `agent` does. Take the
  // program from the image's tools then.
  const isOther =
    isOwn &&
    !/^-(?!-?v(?:ersion)?$)/.test(first) &&
    first !== usual[0] &&
    definition.tools?.includes(usual[0]!) === false;
  const program = typeof subcommands === 'string' ? [subcommands] : (isOther ? definition.tools! : usual).slice(0, 1);
  return isServerArgument(first) || isOwn ? [...program, ...rest] : withoutInit(rest, definition);
}
