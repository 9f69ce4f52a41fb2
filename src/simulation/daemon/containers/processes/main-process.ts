import type { Profile } from '../../../../api';
import { assumedText } from '../../../../api';
import { closestSpelling } from '../../../../formats/spelling';
import { goQuote } from '../../../../formats/template/literals';
import { second } from '../../../runtime';
import type { Process, Program, Wait } from '../../../unix';
import { findProgram, sleep, toolName } from '../../../unix';
import { normalizePath } from '../../../unix/files/file-system';
import { socatLine } from '../../../unix/programs/network/socat';
import { launcherOf } from '../../../unix/programs/processes/launchers';
import { asksVersion } from '../../../unix/programs/versions';
import { onPath } from '../../../unix/search-path';
import { kernelRefusal } from '../../../unix/table';
import { clientTools, formerNames, promptInterpreters, serverAliases } from '../../images/catalogue/programs';
import { imageContents, resolveImagePath } from '../../images/contents';
import type { Behaviour, ImageDefinition } from '../../images/definition';
import { assumedServer } from '../../images/made-image';
import { programFile } from '../../images/system-files';
import { applications, askGuests } from '../../installed-guests';
import { usualArgv } from '../configuration';
import type { Container } from '../container';
import { hasUnlistedFiles, lacksFile } from '../files/unknown-files';
import {
  adminCommand,
  describedOutput,
  infoArguments,
  isAdminCommand,
  isHelperOf,
  isJob,
  isShortLived,
  isSimulatedProgram,
} from './command-kinds';
import { withoutEntrypointScript } from './entry-scripts';

/** A container's main process: the image's own server, or a program. */
export type MainProcess =
  | { readonly kind: 'server'; readonly behaviour: Behaviour }
  | { readonly kind: 'program'; readonly argv: readonly string[] };

const exitsAtOnce: Behaviour = { onTerm: 0, runsFor: 0, exitCode: 0 };
const job: Behaviour = { ...exitsAtOnce, runsFor: second };

const openPrompt: MainProcess = { kind: 'server', behaviour: { onTerm: 'ignored' } };

/** Caches the main process by command line. Each array belongs to one image and is shared by a service's tasks. */
const mains = new WeakMap<readonly string[], MainProcess>();

/** Decides what a container runs: the image's server for its default command, otherwise the named program. */
export function mainProcessOf(container: Container): MainProcess {
  const { definition, argv } = container;
  if (container.builds) return { kind: 'program', argv };
  const { AttachStdin, OpenStdin } = container.given;
  if (OpenStdin) {
    const [program = '', ...words] = withoutEntrypointScript(definition, argv);
    // An interactive prompt keeps running while its input is open, as with `docker run -dit python`.
    if (!AttachStdin && promptInterpreters.test(toolName(program)) && words.every((word) => word === '-a'))
      return openPrompt;
    if (argv.length === 1 && applications()?.isInterpreted(argv)) return { kind: 'program', argv };
  }
  if (runsGivenScript(container)) return { kind: 'program', argv };
  if (argv !== usualArgv(definition) && runsUnknownFile(container)) return unknownFile;
  let main = mains.get(argv);
  if (!main) {
    main = classifyMain(definition, argv);
    mains.set(argv, main);
  }
  return main;
}

/** Decides what a starting container runs. Opens its file system if a mount may supply a file that the image lacks. */
export function mainAtStart(container: Container, openFiles: () => unknown): MainProcess {
  const main = mainProcessOf(container);
  if (main !== unknownFile || container.mounts.length === 0) return main;
  openFiles();
  return mainProcessOf(container);
}

const usualFolders = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

const isSystemFolder = /^\/(?:bin|dev|etc|home|lib|media|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)\/?$/;

const unknownFile: MainProcess = { kind: 'server', behaviour: assumedServer };

/** Returns true if a mount or config replaces the container's first program with a user's script. */
function runsGivenScript({ argv: [name = ''], mounts, task }: Container): boolean {
  if (!name.endsWith('.sh') || (mounts.length === 0 && !task?.files)) return false;
  const paths = name.includes('/') ? [name] : usualFolders.map((folder) => `${folder}/${name}`);
  return paths.some(
    (path) =>
      task?.files?.get(path)?.content.startsWith('#!') ||
      mounts.some(({ assumed, target, volume }) => target === path && !assumed && !volume),
  );
}

/** Returns true if a container runs a file with unknown content, from its image or from an assumed host folder. */
function runsUnknownFile(container: Container): boolean {
  const { definition, argv, mounts, task, files, config } = container;
  const words = withoutEntrypointScript(definition, argv);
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
  if (imageContents(definition).files.has(file) || lacksFile(container, file)) return false;
  // A misspelt name of the image's own script isn't treated as an unknown script.
  const own = [...(definition.entrypoint ?? []), ...(definition.command ?? [])];
  return hasUnlistedFiles(definition) && !own.includes(file) && closestSpelling(file, own) === undefined;
}

/** Returns true if a command is a shell script in an image that was built in the simulation. */
function isOwnScript(command: string, image: ImageDefinition): boolean {
  const { servers, files = {}, workingDir = '/' } = image;
  if (!servers) return false;
  const paths = command.includes('/')
    ? [normalizePath(command, workingDir)]
    : [...usualFolders, ...(/\.sh$/.test(command) ? [workingDir] : [])].map((folder) => normalizePath(command, folder));
  const content = paths.map((path) => files[resolveImagePath(image, path)]).find((file) => file !== undefined);
  return typeof content === 'string' && /^(?:#!.*\b(?:ba|da|a)?sh\b|(?!#!|\x7fELF|#assumed))/.test(content);
}

/** Returns true if `name` is the image's main program, or the script after `tini --` that usually runs that program. */
function isOwnProgram(name: string, usual: string, { entrypoint = [], servers }: ImageDefinition): boolean {
  if (toolName(name) === toolName(usual) || serverAliases.get(usual) === name) return true;
  if (formerNames.get(usual) === toolName(name)) return true;
  if (/^dockerd(?:-entrypoint\.sh)?$/.test(toolName(name)) && entrypoint[0] === 'dockerd-entrypoint.sh') return true;
  return !servers && entrypoint.length > 1 && name.startsWith('/') && name === entrypoint.at(-1);
}

function classifyMain(definition: ImageDefinition, argv: readonly string[]): MainProcess {
  const usual = withoutEntrypointScript(definition, usualArgv(definition));
  const wanted = withoutEntrypointScript(definition, argv);
  const name = wanted[0] ?? '';
  if (wanted.length === 0 && usual.length > 0) return { kind: 'server', behaviour: exitsAtOnce };
  if (definition.scripted && argv === usualArgv(definition)) return { kind: 'server', behaviour: definition.behaviour };
  // Minimal images may have just `/true` or `/false` as their program.
  const result = /^\/(true|false)$/.exec(name)?.[1];
  if (result) return { kind: 'server', behaviour: { onTerm: 0, runsFor: 0, exitCode: result === 'true' ? 0 : 1 } };
  const inline = applications()?.inlineServer(wanted);
  if (inline) return { kind: 'server', behaviour: inline };
  if (
    isShortLived(wanted) ||
    describedOutput(definition, wanted) ||
    askGuests((guest) => guest.isProgram?.(wanted, definition)) ||
    socatLine(wanted) ||
    isOwnScript(name, definition) ||
    isHelperOf(definition, name) ||
    (definition.servers && launcherOf(wanted)) ||
    // Catches a whole command line that is given as the program's name, as in `CMD ["npm start"]`.
    (definition.servers && /^[^/\s]+\s/.test(name))
  )
    return { kind: 'program', argv: wanted };
  // These build tools really run, because they may write their results to a mounted folder.
  const leavesFiles =
    /^(?:go|gradle|mvn|npm|pnpm|yarn)$/.test(name) &&
    (imageContents(definition).tools.has(name) ||
      (applications()?.installs(wanted) && imageContents(definition).tools.has('*')));
  if (isJob(wanted, definition))
    return leavesFiles ? { kind: 'program', argv: wanted } : { kind: 'server', behaviour: job };
  // Guess that an unknown image's entrypoint is the program that the image is named after: `alpine/git version` runs
  // `git version`.
  if (definition.unknown) {
    const argv = [toolName(definition.name.replace(/:.*$/, '')), ...wanted];
    const isTool =
      /^(?:curl|jq|openssl|stress(?:-ng)?)$/.test(argv[0]!) &&
      name !== usual[0] &&
      !isSimulatedProgram(name, definition);
    // An image may be named after the tool that it contains, as in `benhall/dig dig web`.
    if (name === argv[0] && /^(?:curl|dig|drill|jq|nc|nslookup|ping)$/.test(name))
      return { kind: 'program', argv: wanted };
    if (isTool || socatLine(argv) || (wanted.length === 1 && asksVersion(argv))) return { kind: 'program', argv };
    if (wanted.length === 1 && infoArguments.has(name)) return { kind: 'server', behaviour: exitsAtOnce };
  }
  // A command that starts with a flag is passed to the image's own program. An unknown image is assumed to have that
  // program as its entrypoint.
  const isOwn = isOwnProgram(name, usual[0] ?? '', definition) || (definition.unknown === true && name.startsWith('-'));
  if ((isOwn || (definition.anyTool && !isSimulatedProgram(name, definition))) && isAdminCommand(wanted, definition))
    return { kind: 'server', behaviour: adminCommand };
  const isServer = definition.servers?.[toolName(usual[0] ?? '')]?.site !== undefined;
  if (isOwn && (definition.unknown || isServer || !isSimulatedProgram(usual[0] ?? '', definition))) {
    const exactly = wanted.length === usual.length && wanted.every((word, index) => word === usual[index]);
    // If the entrypoint is a tool that exits, it does so with any arguments. A shell or interpreter that is given
    // arguments is assumed to keep running.
    const isTool = definition.entrypoint !== undefined && !definition.entrypointRunsArguments;
    const ends = exactly || isTool || definition.behaviour.runsFor === undefined;
    return { kind: 'server', behaviour: ends ? definition.behaviour : assumedServer };
  }
  if (isSimulatedProgram(name, definition)) return { kind: 'program', argv: wanted };
  // An unknown tool is assumed to run until it is stopped, as most main processes do.
  if (definition.anyTool && !/\s/.test(name)) {
    const ends = definition.behaviour.runsFor !== undefined;
    return { kind: 'server', behaviour: ends ? assumedServer : definition.behaviour };
  }
  const { tools, files } = imageContents(definition);
  // systemd treats the stop signal as a request to re-execute itself.
  if (/^(?:init|systemd)$/.test(toolName(name)) && tools.has('systemd') && tools.has('init'))
    return { kind: 'server', behaviour: { onTerm: 'ignored' } };
  if (
    tools.has(toolName(name)) &&
    (files.get(name) ?? programFile) === programFile &&
    !clientTools.test(toolName(name))
  )
    return { kind: 'server', behaviour: assumedServer };
  return { kind: 'program', argv: wanted };
}

/**
 * Returns true for a task with a slot number above 10. To save time, such a task starts its application only on the
 * first request.
 */
export const isInHighSlot = ({ name, task }: Container): boolean =>
  task !== undefined && Number(name.split('.')[1]) > 10;

/** Returns the behaviour of the image's own server, if a command in the container's shell names that server. */
export function serverOf(definition: ImageDefinition, argv: readonly string[]): Behaviour | undefined {
  const inline = applications()?.inlineServer(argv);
  if (inline) return inline;
  if (applications()?.installs(argv)) return undefined;
  const made = definition.servers?.[toolName(argv[0] ?? '')];
  if (made) return isShortLived(argv) ? undefined : made;
  const usual = withoutEntrypointScript(definition, usualArgv(definition))[0] ?? '';
  const [name] = withoutEntrypointScript(definition, argv);
  if (name === undefined) return usual === '' ? undefined : exitsAtOnce;
  const isOwn = isOwnProgram(name, usual, definition) && !isSimulatedProgram(usual, definition);
  // An interpreter's image exits at once by default, but that behaviour doesn't apply when the interpreter is given a
  // program.
  if (argv.length > 1 && promptInterpreters.test(toolName(name)) && definition.behaviour.runsFor !== undefined)
    return undefined;
  if (!isOwn || isShortLived(argv) || (definition.behaviour.runsFor !== undefined && isJob(argv, definition)))
    return undefined;
  return isAdminCommand(argv, definition) ? adminCommand : definition.behaviour;
}

/** Wraps a restored program so that it starts from the beginning at the simulation's next event. */
export function restartedProgram(program: Program): Program {
  return (process) => startAgain(program, process);
}

function* startAgain(program: Program, process: Process): Generator<Wait, number, void> {
  yield sleep(process.sim, 0);
  const result = program(process);
  return typeof result === 'number' ? result : yield* result;
}

/**
 * Returns true if the container runs the image's entrypoint script, which checks for required variables. A server
 * started without that script is assumed to have its data already.
 */
export function runsOwnEntrypoint({ definition, argv }: Container): boolean {
  const script = definition.entrypointRunsArguments ? definition.entrypoint?.[0] : undefined;
  return script === undefined || argv.some((word) => word.includes(toolName(script)));
}

/**
 * Finds the program for a container's process. Returns exit code 126 or 127 with the runtime's message if it can't run
 * (API-60).
 */
export function programOf(
  process: Process,
  { oldWords }: Pick<Profile, 'oldWords'>,
  isWrapped = false,
): Program | { readonly exitCode: number; readonly error: string } {
  const name = process.argv[0] ?? '';
  const file = onPath(process, name) ?? name;
  const refusal = file.includes('/') ? kernelRefusal(process, normalizePath(file, process.cwd), isWrapped) : undefined;
  // When the kernel refuses to execute the file, the container has already started, so the error goes to its log.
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

/** Returns true if the program in a container is unknown to the simulation. */
export function runsUnknownProgram(container: Container): boolean {
  const main = mainProcessOf(container);
  const behaviour = main.kind === 'server' ? main.behaviour : container.shellServer?.behaviour;
  return behaviour?.anyPort ?? false;
}
