import type { Profile } from '../../api';
import { assumedText } from '../../api';
import { closest } from '../../formats/spelling';
import {
  hasDatabase,
  hasDataLine,
  isLeftOpen,
  makeDatabase,
  otherVersion,
  unfitFolder,
} from '../../guests/common/database-files';
import { installsModules } from '../../guests/languages/node/npm';
import { perlLine } from '../../guests/languages/perl';
import { pythonCommand } from '../../guests/languages/python/python';
import { runStartScripts } from '../../guests/proxies/nginx/entry-script';
import { garbageCollector } from '../../guests/servers/registry/store';
import { isSupervisord } from '../../guests/servers/supervisor';
import type { Site } from '../../guests/sites';
import {
  hasUnknownSettings,
  isNginxCommand,
  leavesDaemon,
  mayBeWebApp,
  openWebApp,
  troubleOfSite,
  withoutRunner,
  workingSite,
} from '../../guests/sites';
import { startServer } from '../../guests/start-server';
import type { Micros } from '../../sim';
import { millisecond, second } from '../../sim';
import { goQuote } from '../../template/literals';
import type { Process, Program, Wait } from '../../unix';
import { findProgram, forever, sleep, toolName } from '../../unix';
import { standsIn } from '../../unix/built-program';
import { normalizePath } from '../../unix/files/file-system';
import { isPythonServer } from '../../unix/programs/file-server';
import { launcherOf } from '../../unix/programs/launchers';
import { socatLine } from '../../unix/programs/socat';
import { asksVersion } from '../../unix/programs/versions';
import { onPath } from '../../unix/search-path';
import { interpreterOf, kernelRefusal } from '../../unix/table';
import { contentsOf, resolvedIn } from '../images/contents';
import type { Behaviour, ImageDefinition, SiteName } from '../images/definition';
import { assumedServer } from '../images/made-image';
import { programFile } from '../images/system-files';
import { endServer } from './background-server';
import {
  aboutItself,
  chore,
  client,
  describedOutput,
  endsSoon,
  isChore,
  isHelperOf,
  isJob,
  isUsualProgram,
} from './command-kinds';
import { usualArgv } from './configuration';
import type { Container, StartedServer } from './container';
import { unwrapped } from './entry-scripts';
import { makeCollections, makeTables } from './first-scripts';
import { lockData, wasLockedOut } from './folder-locks';
import { hardenedEnd } from './hardened';
import { inlineServer } from './inline-server';
import { hasSupervisor } from './libraries';
import { hasUnlistedFiles, lacksFile, lacksProgram, missingPart } from './missing-parts';
import { writesOnMachine } from './mounts';
import { refusedFolder, refusedSetting, unknownServer } from './refused-settings';
import { missingVariable } from './required-variables';
import { awaitsMajority, awaitsOthers, say, sayAndWait, sayReady } from './server-log';
import { portRefusal } from './taken-ports';
import { notFoundLine } from './wrapped-failure';

/** What a container's first process is: the image's own server, or a program. */
export type Main =
  | { readonly kind: 'server'; readonly behaviour: Behaviour }
  | { readonly kind: 'program'; readonly argv: readonly string[] };

const nothing: Behaviour = { onTerm: 0, runsFor: 0, exitCode: 0 };
const job: Behaviour = { ...nothing, runsFor: second };

/** Languages whose command alone is a prompt. */
const prompts = /^(?:irb|jshell|node|php|python3?)$/;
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
    if (argv.length === 1 && pythonCommand(argv)) return { kind: 'program', argv };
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
  if (toolName(name) === toolName(usual) || (usual === 'redis-server' && name === 'redis-sentinel')) return true;
  if (usual === 'valkey-server' && toolName(name) === 'redis-server') return true;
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
  const inline = inlineServer(wanted);
  if (inline) return { kind: 'server', behaviour: inline };
  if (
    endsSoon(wanted) ||
    describedOutput(definition, wanted) ||
    garbageCollector(definition, wanted) ||
    isNginxCommand(wanted) ||
    isPythonServer(wanted) ||
    socatLine(wanted) ||
    perlLine(wanted) ||
    isOwnScript(name, definition) ||
    isHelperOf(definition, name) ||
    (definition.servers && launcherOf(wanted)) ||
    (isSupervisord(name) && hasSupervisor(definition)) ||
    lacksProgram(name, definition) ||
    // A whole command line in the place of the program, as in `CMD ["npm start"]`.
    (definition.servers && /^[^/\s]+\s/.test(name))
  )
    return { kind: 'program', argv: wanted };
  // These leave their results in a mounted folder.
  const leavesFiles =
    /^(?:go|gradle|mvn|npm|pnpm|yarn)$/.test(name) &&
    (contentsOf(definition).tools.has(name) || (installsModules(wanted) && contentsOf(definition).tools.has('*')));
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

/** Whether files of a container came from a build here, or from the machine. */
const hasGivenFiles = ({ definition, mounts }: Container): boolean =>
  definition.files !== undefined || mounts.length > 0;

/** The command line of a container's server: its own, or the one of a server that a shell started in it. */
function serverArgv(container: Container, process: Process, started = container.shellServer): readonly string[] {
  const { definition, argv } = container;
  const words = withoutRunner(started?.argv ?? unwrapped(definition, argv));
  const [file = ''] = words;
  // Files that only the image's makers know aren't looked for: each container would get files of its own.
  const text =
    file.includes('/') && hasGivenFiles(container) ? process.fs.read(normalizePath(file, process.cwd)) : undefined;
  const interpreter = interpreterOf(text ?? '');
  return interpreter === undefined ? words : [interpreter, ...words];
}

/** The web application that a container runs, where its program can be run. It says what it says at its start when `isStart`. */
export function webAppOf(container: Container, started = container.shellServer, isStart = false): Site | undefined {
  const process = container.serverProcess(started);
  if (!process) return undefined;
  const owner = started ?? container;
  const ends = (code: number): void => {
    if (!started?.isBehind) container.running?.end(code);
    else endServer(container, started, code);
  };
  owner.site = owner.site?.reloaded?.() ?? owner.site;
  owner.site ??= openWebApp(
    process,
    serverArgv(container, process, started),
    started?.cwd ?? process.cwd,
    !isStart,
    ends,
  );
  return owner.site;
}

/** Lets a running nginx read its files before a command changes them. Most containers never get a request, so they don't at their start. */
export function keepSettings(container: Container): void {
  const main = mainOf(container);
  const process = container.serverProcess();
  if (main.kind === 'server' && main.behaviour.site === 'nginx' && process && !container.site)
    troubleOfSite('nginx', container, process, true);
}

/** Gives a signal to the container's application; false where it has none that does something with it. */
export function applicationHears(container: Container, { anyPort, site }: Behaviour, signal: number): boolean {
  if (!anyPort || site || isOneOfMany(container)) return false;
  const process = container.serverProcess();
  if (!process || !mayBeWebApp(process, serverArgv(container, process), hasGivenFiles(container))) return false;
  // After the swarm was closed it starts only now. A program in Python that runs is there already.
  const application = pythonCommand(serverArgv(container, process)) ? container.site : webAppOf(container);
  return application?.hears?.(signal) ?? false;
}

/** The image's own server, where a shell of its container names the command of it. */
export function serverOf(definition: ImageDefinition, argv: readonly string[]): Behaviour | undefined {
  const inline = inlineServer(argv);
  if (inline) return inline;
  if (installsModules(argv)) return undefined;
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

/** The image's server as a program. */
export function serverProgram(container: Container, behaviour: Behaviour, started?: StartedServer): Program {
  return (process) => serve(container, behaviour, process, started);
}

/** The image's server goes on as it was stored: it has said that it started. `known` is what its own HTTP server knew. */
export function resumedServer(container: Container, behaviour: Behaviour, known: unknown): Program {
  return (process) => serveOn(container, behaviour, known, process);
}

function* serveOn(
  container: Container,
  behaviour: Behaviour,
  known: unknown,
  process: Process,
): Generator<Wait, number, void> {
  const { server, readyLogs, readyAfter = 0, runsFor, exitCode = 0 } = behaviour;
  const { sim } = process;
  if (wasLockedOut(container, behaviour.site, process)) {
    // The other server takes its lock again meanwhile.
    yield sleep(sim, 0);
    return yield* serve(container, behaviour, process);
  }
  noteStandIn(container, behaviour, process);
  if (awaitsOthers(behaviour)) yield* sayAndWait(container, behaviour, process, true);
  const ready = container.startedAt + ((server ?? readyLogs) ? readyAfter : 0);
  if (server && known !== undefined) container.server = startServer(server, process, known);
  else if (server || ready > sim.now || awaitsMajority(container, behaviour)) {
    yield sleep(sim, Math.max(0, ready - sim.now));
    if (server) container.server = startServer(server, process);
    yield* sayReady(container, behaviour, process, container.shellServer?.argv);
  }
  yield* container.server?.work?.() ?? [];
  if (behaviour.site) yield* workOf(container, behaviour.site, process);
  const status = yield* runApplication(container, behaviour, process, false);
  if (status !== undefined) return status;
  if (isUnknownJob(container, behaviour)) return yield* takenAsDone(process);
  if (runsFor === undefined) yield forever;
  else yield sleep(sim, Math.max(0, ready + runsFor - sim.now));
  return exitCode;
}

/**
 * Runs the container's application, where its program can be run. Gives its exit code when it ends by itself. After the swarm was
 * closed, only programs in Python begin again at once: others start with the first request.
 */
function* runApplication(
  container: Container,
  { anyPort, site }: Behaviour,
  process: Process,
  isStart: boolean,
  started = container.shellServer,
): Generator<Wait, number | undefined, void> {
  if (!anyPort || site || isOneOfMany(container)) return undefined;
  const argv = serverArgv(container, process, started);
  if (isStart ? !mayBeWebApp(process, argv, hasGivenFiles(container)) : !pythonCommand(argv)) return undefined;
  yield sleep(process.sim, 300 * millisecond);
  return yield* webAppOf(container, started, isStart)?.work?.() ?? [];
}

/** Whether a program is expected to end, and the simulation knows nothing of its work. */
const isUnknownJob = ({ task, site }: Container, behaviour: Behaviour): boolean =>
  behaviour === chore ||
  (task?.isOneOff === true &&
    behaviour.anyPort === true &&
    behaviour.runsFor === undefined &&
    !behaviour.site &&
    !site);

function* takenAsDone({ sim, stderr }: Process): Generator<Wait, number, void> {
  yield sleep(sim, 5 * second);
  stderr("# The simulation doesn't run this program, and takes it as done\n");
  return 0;
}

/** Does the work that the container's server has without requests. */
function* workOf(
  container: Container,
  name: SiteName,
  process: Process,
  started?: StartedServer,
): Generator<Wait, void, void> {
  const site = container.home && workingSite(name, process, container.home.neighbours);
  if (!site) return;
  container.openedSite(site, started);
  yield* site.work!();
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

/** Whether the image's own entry script runs, and a build, a mount or a config may have given it more scripts. */
const hasGivenScripts = ({ argv, definition, mounts, task }: Container): boolean =>
  toolName(argv[0] ?? '') === 'docker-entrypoint.sh' && Boolean(definition.steps || task?.files || mounts.length > 0);

/** Servers that write what the real ones write. Others keep their data in files of the simulation's own kind. */
const trueWriters: ReadonlySet<SiteName> = new Set(['nginx', 'httpd', 'fluentd']);

/** Marks a container whose server is imitated, or whose program's code doesn't run. */
function noteStandIn(container: Container, { site, server }: Behaviour, process: Process): void {
  if (!writesOnMachine(container.mounts) || (site && trueWriters.has(site))) return;
  if (site || server || !mayBeWebApp(process, serverArgv(container, process), true)) standsIn(process);
}

/** The last words of a server that can't start, and how long it takes to find that out. */
interface FalseStart {
  readonly after: Micros;
  readonly said: string;
  readonly code: number;
}

function falseStart(
  container: Container,
  behaviour: Behaviour,
  process: Process,
  isNew: boolean,
  started: StartedServer | undefined,
): FalseStart | undefined {
  const { definition, mounts } = container;
  const isAsked = behaviour === definition.behaviour && runsOwnEntrypoint(container);
  const needsLogin = isNew && !(behaviour.site === 'postgres' && isLeftOpen(process));
  const missing =
    isAsked &&
    (missingVariable(definition, process, needsLogin) ??
      refusedSetting(definition, process, isNew) ??
      refusedFolder(container, process));
  if (missing) return { after: 100 * millisecond, said: missing.log, code: missing.exitCode };
  const taken = portRefusal(container, behaviour);
  if (taken) return { after: 100 * millisecond, said: taken, code: 1 };
  const unfit = isNew && isAsked && mounts.some((one) => !one.anonymous) && unfitFolder(definition.name, process);
  if (unfit) return { after: 100 * millisecond, said: unfit, code: 1 };
  // Not all tags of images that are made from it show the version.
  const older = !isNew && definition.name === 'postgres' && otherVersion(process);
  if (older) return { after: 100 * millisecond, said: older, code: 1 };
  // A shell may have fetched or made the script of an image that wasn't built here.
  const inner = definition.complete ? started : undefined;
  const argv = inner?.argv ?? unwrapped(definition, container.argv);
  const absent = missingPart(container, process, argv, inner?.cwd ?? process.cwd);
  if (absent) return { after: 50 * millisecond, ...absent };
  // The image's makers have tried the files that only the image has.
  const isCustom =
    /^(?:etcd|minio|mongodb|nginx-proxy|traefik)$/.test(behaviour.site ?? '') ||
    (behaviour.site === 'nginx' && container.argv !== usualArgv(definition)) ||
    (behaviour.site === 'redis' && process.argv.includes('--requirepass')) ||
    container.given.User ||
    container.hostConfig.ReadonlyRootfs ||
    mounts.length > 0 ||
    container.task?.files ||
    container.files ||
    definition.servers;
  const said =
    behaviour.site && isCustom
      ? troubleOfSite(behaviour.site, container, process, !isOneOfMany(container), started)
      : undefined;
  const last = said ?? (isAsked ? hardenedEnd(container, process) : undefined);
  if (last !== undefined) return { after: 50 * millisecond, said: last, code: /^BadValue/.test(last) ? 2 : 1 };
  // The script of nginx's image takes a flag for a program.
  const [script, flag = ''] = container.argv;
  if (definition.name === 'nginx' && script === '/docker-entrypoint.sh' && flag.startsWith('-'))
    return definition.base === 'alpine'
      ? { after: 50 * millisecond, said: `${script}: exec: line 47: illegal option ${flag.slice(0, 2)}\n`, code: 2 }
      : { after: 50 * millisecond, said: `${notFoundLine(container, flag)}\n`, code: 127 };
  // Without `daemon off;` the command ends, and its container with it.
  const leaves =
    behaviour.site === 'nginx' &&
    leavesDaemon(unwrapped(definition, process.argv), process) &&
    !hasUnknownSettings(container);
  return leaves ? { after: 50 * millisecond, said: '', code: 0 } : undefined;
}

/**
 * One function for all: a generator function of its own for each container would be a class for each in the machine. Each running
 * container keeps its variables, so they are few.
 */
function* serve(
  container: Container,
  behaviour: Behaviour,
  process: Process,
  started = container.shellServer,
): Generator<Wait, number, void> {
  noteStandIn(container, behaviour, process);
  const { site } = behaviour;
  if (site === 'nginx') {
    const status = yield* runStartScripts(container, process, started?.argv);
    if (status !== 0) return status;
  }
  const database = site === 'mysql' || site === 'postgres' ? site : undefined;
  const isNew = database === undefined || !hasDatabase(database, process);
  let failure = falseStart(container, behaviour, process, isNew, started);
  if (!failure && behaviour === container.definition.behaviour && unknownServer(container.definition, process)) {
    // Its database may come up while it starts.
    yield sleep(process.sim, Math.max(0, (behaviour.readyAfter ?? 0) - millisecond));
    const lost = unknownServer(container.definition, process);
    failure = lost && { after: 0, said: lost.log, code: lost.exitCode };
  }
  if (failure) {
    yield sleep(process.sim, failure.after);
    process.stderr(failure.said);
    return failure.code;
  }
  if (database && isNew) makeDatabase(database, process);
  else if (database === 'postgres' && runsOwnEntrypoint(container)) process.stdout(hasDataLine);
  const lockedOut = site && (yield* lockData(container, site, process));
  if (lockedOut) return lockedOut;
  if (awaitsOthers(behaviour)) yield* sayAndWait(container, behaviour, process);
  else say(container, behaviour, 'logs', process);
  const limit = container.hostConfig.Memory ?? 0;
  if (behaviour.memory !== undefined && limit > 0 && limit < behaviour.memory) {
    yield sleep(process.sim, 200 * millisecond);
    container.oomKilled = true;
    return 137;
  }
  if (behaviour.server ?? behaviour.readyLogs) {
    container.server = undefined;
    yield sleep(process.sim, behaviour.readyAfter ?? 0);
    if (behaviour.server) container.server = startServer(behaviour.server, process);
    if (database && isNew) {
      const status = yield* makeTables(container, behaviour, database, process);
      if (status !== 0) return status;
    } else if (isNew) say(container, behaviour, 'firstLogs', process);
    if (site === 'mongodb') yield* makeCollections(container, process, hasGivenScripts(container));
    yield* sayReady(container, behaviour, process, started?.argv);
  }
  const status = yield* runApplication(container, behaviour, process, true, started);
  if (status !== undefined) return status;
  if (behaviour.server) yield* container.server?.work?.() ?? [];
  if (site) yield* workOf(container, site, process, started);
  if (isUnknownJob(container, behaviour)) return yield* takenAsDone(process);
  if (behaviour.runsFor === undefined) yield forever;
  else yield sleep(process.sim, behaviour.runsFor);
  return behaviour.exitCode ?? 0;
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
