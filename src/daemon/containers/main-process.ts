import type { Profile } from '../../api';
import { assumedText } from '../../api';
import { closest } from '../../formats/spelling';
import { second } from '../../sim';
import { goQuote } from '../../template/literals';
import type { Process, Program, Wait } from '../../unix';
import { findProgram, sleep, toolName } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import { launcherOf } from '../../unix/programs/launchers';
import { socatLine } from '../../unix/programs/socat';
import { asksVersion } from '../../unix/programs/versions';
import { onPath } from '../../unix/search-path';
import { kernelRefusal } from '../../unix/table';
import { client, formerNames, prompts, secondNames } from '../images/catalogue/programs';
import { contentsOf, resolvedIn } from '../images/contents';
import type { Behaviour, ImageDefinition } from '../images/definition';
import { assumedServer } from '../images/made-image';
import { programFile } from '../images/system-files';
import { applications, askGuests } from '../installed-guests';
import {
  aboutItself,
  chore,
  describedOutput,
  endsSoon,
  isChore,
  isHelperOf,
  isJob,
  isUsualProgram,
} from './command-kinds';
import { usualArgv } from './configuration';
import type { Container } from './container';
import { unwrapped } from './entry-scripts';
import { hasUnlistedFiles, lacksFile } from './unknown-files';

/** What a container's first process is: the image's own server, or a program. */
export type Main =
  | { readonly kind: 'server'; readonly behaviour: Behaviour }
  | { readonly kind: 'program'; readonly argv: readonly string[] };

const nothing: Behaviour = { onTerm: 0, runsFor: 0, exitCode: 0 };
const job: Behaviour = { ...nothing, runsFor: second };

const openPrompt: Main = { kind: 'server', behaviour: { onTerm: 'ignored' } };

/** Decisions by command line. Each list belongs to one image, and the tasks of a service share theirs. */
const mains = new WeakMap<readonly string[], Main>();

/** Decides what runs: the image's server when its own command is given, else the program named. */
export function mainOf(container: Container): Main {
  const { definition, argv } = container;
  if (container.builds) return { kind: 'program', argv };
  const { AttachStdin, OpenStdin } = container.given;
  if (OpenStdin) {
    const [program = '', ...words] = unwrapped(definition, argv);
    // Its input stays open, as with `docker run -dit python`.
    if (!AttachStdin && prompts.test(toolName(program)) && words.every((word) => word === '-a')) return openPrompt;
    if (argv.length === 1 && applications()?.isInterpreted(argv)) return { kind: 'program', argv };
  }
  if (runsGivenScript(container)) return { kind: 'program', argv };
  if (argv !== usualArgv(definition) && runsUnknownFile(container)) return unknownFile;
  let main = mains.get(argv);
  if (!main) {
    main = decide(definition, argv);
    mains.set(argv, main);
  }
  return main;
}

/** The same at a container's start. A mount may bring a file that the image doesn't have, so its files are opened for that. */
export function firstMain(container: Container, openFiles: () => unknown): Main {
  const main = mainOf(container);
  if (main !== unknownFile || container.mounts.length === 0) return main;
  openFiles();
  return mainOf(container);
}

const usualFolders = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

const isSystemFolder = /^\/(?:bin|dev|etc|home|lib|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)\/?$/;

const unknownFile: Main = { kind: 'server', behaviour: assumedServer };

/** Whether a mount or a config puts a script of the user in place of the container's first program. */
function runsGivenScript({ argv: [name = ''], mounts, task }: Container): boolean {
  if (!name.endsWith('.sh') || (mounts.length === 0 && !task?.files)) return false;
  const paths = name.includes('/') ? [name] : usualFolders.map((folder) => `${folder}/${name}`);
  return paths.some(
    (path) =>
      task?.files?.get(path)?.content.startsWith('#!') ||
      mounts.some(({ assumed, target, volume }) => target === path && !assumed && !volume),
  );
}

/** Whether a container runs a file that only the image's makers, or the folders of a machine that is assumed, know. */
function runsUnknownFile(container: Container): boolean {
  const { definition, argv, mounts, task, files, config } = container;
  const words = unwrapped(definition, argv);
  const file = /^(?:.*\/)?(?:ba|da|a)?sh$/.test(words[0] ?? '') ? words[1] : words[0];
  if (file === undefined || file.startsWith('-') || !/[./]/.test(file) || isHelperOf(definition, file)) return false;
  const given = task?.files?.get(file);
  if (given) return given.content.trim() === assumedText;
  const path = files && normalizePath(file, config.WorkingDir || '/');
  if (path && files.isWritten(path) && files.exists(path)) return false;
  if (isSystemFolder.test(file)) return false;
  if (mounts.some(({ assumed, target }) => assumed && `${file}/`.startsWith(`${target}/`))) return true;
  if (definition.anyTool) return file === words[1];
  if (!file.startsWith('/') || usualFolders.some((folder) => file.startsWith(`${folder}/`))) return false;
  if (contentsOf(definition).files.has(file) || lacksFile(container, file)) return false;
  // A misspelt name of the image's own script doesn't stand for another script.
  const own = [...(definition.entrypoint ?? []), ...(definition.command ?? [])];
  return hasUnlistedFiles(definition) && !own.includes(file) && closest(file, own) === undefined;
}

/** Whether a command is a shell script of an image that was made here. */
function isOwnScript(command: string, image: ImageDefinition): boolean {
  const { servers, files = {}, workingDir = '/' } = image;
  if (!servers) return false;
  const paths = command.includes('/')
    ? [normalizePath(command, workingDir)]
    : [...usualFolders, ...(/\.sh$/.test(command) ? [workingDir] : [])].map((folder) => normalizePath(command, folder));
  const content = paths.map((path) => files[resolvedIn(image, path)]).find((one) => one !== undefined);
  return typeof content === 'string' && /^(?:#!.*\b(?:ba|da|a)?sh\b|(?!#!|\x7fELF|#assumed))/.test(content);
}

/** Whether a word names the image's own program, or its script behind `tini --`: most of these run the program without more words. */
function isOwnProgram(name: string, usual: string, { entrypoint = [], servers }: ImageDefinition): boolean {
  if (toolName(name) === toolName(usual) || secondNames.get(usual) === name) return true;
  if (formerNames.get(usual) === toolName(name)) return true;
  if (/^dockerd(?:-entrypoint\.sh)?$/.test(toolName(name)) && entrypoint[0] === 'dockerd-entrypoint.sh') return true;
  return !servers && entrypoint.length > 1 && name.startsWith('/') && name === entrypoint.at(-1);
}

function decide(definition: ImageDefinition, argv: readonly string[]): Main {
  const usual = unwrapped(definition, usualArgv(definition));
  const wanted = unwrapped(definition, argv);
  const name = wanted[0] ?? '';
  if (wanted.length === 0 && usual.length > 0) return { kind: 'server', behaviour: nothing };
  if (definition.scripted && argv === usualArgv(definition)) return { kind: 'server', behaviour: definition.behaviour };
  // Tiny images have one of them outside the usual folders.
  const result = /^\/(true|false)$/.exec(name)?.[1];
  if (result) return { kind: 'server', behaviour: { onTerm: 0, runsFor: 0, exitCode: result === 'true' ? 0 : 1 } };
  const inline = applications()?.inlineServer(wanted);
  if (inline) return { kind: 'server', behaviour: inline };
  if (
    endsSoon(wanted) ||
    describedOutput(definition, wanted) ||
    askGuests((guest) => guest.isProgram?.(wanted, definition)) ||
    socatLine(wanted) ||
    isOwnScript(name, definition) ||
    isHelperOf(definition, name) ||
    (definition.servers && launcherOf(wanted)) ||
    // A whole command line in the place of the program, as in `CMD ["npm start"]`.
    (definition.servers && /^[^/\s]+\s/.test(name))
  )
    return { kind: 'program', argv: wanted };
  // These leave their results in a mounted folder.
  const leavesFiles =
    /^(?:go|gradle|mvn|npm|pnpm|yarn)$/.test(name) &&
    (contentsOf(definition).tools.has(name) ||
      (applications()?.installs(wanted) && contentsOf(definition).tools.has('*')));
  if (isJob(wanted, definition))
    return leavesFiles ? { kind: 'program', argv: wanted } : { kind: 'server', behaviour: job };
  // The entry point of an image that nobody described mostly has the image's name: `alpine/git version`.
  if (definition.unknown) {
    const argv = [toolName(definition.name.replace(/:.*$/, '')), ...wanted];
    const isTool =
      /^(?:curl|jq|openssl|stress(?:-ng)?)$/.test(argv[0]!) && name !== usual[0] && !isUsualProgram(name, definition);
    // An image may have the name of the tool that it brings: `benhall/dig dig web`.
    if (name === argv[0] && /^(?:curl|dig|drill|jq|nc|nslookup|ping)$/.test(name))
      return { kind: 'program', argv: wanted };
    if (isTool || socatLine(argv) || (wanted.length === 1 && asksVersion(argv))) return { kind: 'program', argv };
    if (wanted.length === 1 && aboutItself.has(name)) return { kind: 'server', behaviour: nothing };
  }
  // Flags alone are for the image's own program; one that nobody described has it as its entry point.
  const isOwn = isOwnProgram(name, usual[0] ?? '', definition) || (definition.unknown === true && name.startsWith('-'));
  if ((isOwn || (definition.anyTool && !isUsualProgram(name, definition))) && isChore(wanted, definition))
    return { kind: 'server', behaviour: chore };
  const isServer = definition.servers?.[toolName(usual[0] ?? '')]?.site !== undefined;
  if (isOwn && (definition.unknown || isServer || !isUsualProgram(usual[0] ?? '', definition))) {
    const exactly = wanted.length === usual.length && wanted.every((word, index) => word === usual[index]);
    // A tool as the image's entry point ends whatever its words are; a shell or an interpreter has something to do then.
    const isTool = definition.entrypoint !== undefined && !definition.entrypointRunsArguments;
    const ends = exactly || isTool || definition.behaviour.runsFor === undefined;
    return { kind: 'server', behaviour: ends ? definition.behaviour : assumedServer };
  }
  if (isUsualProgram(name, definition)) return { kind: 'program', argv: wanted };
  // What a tool does is not known: it runs until it is stopped, as most first processes do.
  if (definition.anyTool && !/\s/.test(name)) {
    const ends = definition.behaviour.runsFor !== undefined;
    return { kind: 'server', behaviour: ends ? assumedServer : definition.behaviour };
  }
  const { tools, files } = contentsOf(definition);
  // systemd takes the stop signal as an order to load itself again.
  if (/^(?:init|systemd)$/.test(toolName(name)) && tools.has('systemd') && tools.has('init'))
    return { kind: 'server', behaviour: { onTerm: 'ignored' } };
  if (tools.has(toolName(name)) && (files.get(name) ?? programFile) === programFile && !client.test(toolName(name)))
    return { kind: 'server', behaviour: assumedServer };
  return { kind: 'program', argv: wanted };
}

/** Whether a service has many tasks before this one: their applications start when somebody asks them, as that takes a while. */
export const isOneOfMany = ({ name, task }: Container): boolean =>
  task !== undefined && Number(name.split('.')[1]) > 10;

/** The image's own server, where a shell of its container names the command of it. */
export function serverOf(definition: ImageDefinition, argv: readonly string[]): Behaviour | undefined {
  const inline = applications()?.inlineServer(argv);
  if (inline) return inline;
  if (applications()?.installs(argv)) return undefined;
  const made = definition.servers?.[toolName(argv[0] ?? '')];
  if (made) return endsSoon(argv) ? undefined : made;
  const usual = unwrapped(definition, usualArgv(definition))[0] ?? '';
  const [name] = unwrapped(definition, argv);
  if (name === undefined) return usual === '' ? undefined : nothing;
  const isOwn = isOwnProgram(name, usual, definition) && !isUsualProgram(usual, definition);
  // The image's own command is a prompt, which ends at once. With a program it has work to do.
  if (argv.length > 1 && prompts.test(toolName(name)) && definition.behaviour.runsFor !== undefined) return undefined;
  if (!isOwn || endsSoon(argv) || (definition.behaviour.runsFor !== undefined && isJob(argv, definition)))
    return undefined;
  return isChore(argv, definition) ? chore : definition.behaviour;
}

/** A program that starts again with the next event after it was stored. */
export function againProgram(program: Program): Program {
  return (process) => startAgain(program, process);
}

function* startAgain(program: Program, process: Process): Generator<Wait, number, void> {
  yield sleep(process.sim, 0);
  const result = program(process);
  return typeof result === 'number' ? result : yield* result;
}

/** Whether the image's script runs, which asks for variables. Who starts the server without it has made the data another way. */
export function runsOwnEntrypoint({ definition, argv }: Container): boolean {
  const script = definition.entrypointRunsArguments ? definition.entrypoint?.[0] : undefined;
  return script === undefined || argv.some((word) => word.includes(toolName(script)));
}

/** Runs a program as the first process; 126/127 with the runtime's text when it cannot be found (API-60). */
export function programOf(
  process: Process,
  { oldWords }: Pick<Profile, 'oldWords'>,
  isWrapped = false,
): Program | { readonly exitCode: number; readonly error: string } {
  const name = process.argv[0] ?? '';
  const file = onPath(process, name) ?? name;
  const refusal = file.includes('/') ? kernelRefusal(process, normalizePath(file, process.cwd), isWrapped) : undefined;
  // The runtime has started the container by then.
  if (refusal !== undefined)
    return ({ stderr }) => {
      stderr(`exec ${file}: ${refusal}\n`);
      return oldWords ? 1 : 255;
    };
  const found = findProgram(process, name);
  if (typeof found !== 'string') return found;
  if (found === 'denied') {
    const what = !oldWords && process.fs.stat(name)?.kind === 'folder' ? 'is a directory: ' : '';
    return { exitCode: 126, error: `exec: ${goQuote(name)}: ${what}permission denied` };
  }
  const why = name.includes('/') ? `stat ${name}: no such file or directory` : 'executable file not found in $PATH';
  return { exitCode: 127, error: `exec: ${goQuote(name)}: ${why}` };
}

/** Whether it is not known what runs in a container. */
export function isAssumed(container: Container): boolean {
  const main = mainOf(container);
  const behaviour = main.kind === 'server' ? main.behaviour : container.shellServer?.behaviour;
  return behaviour?.anyPort ?? false;
}
