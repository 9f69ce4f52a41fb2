// Runs the user's own applications, in all supported languages.

import type { Container } from '../../../../simulation/daemon/containers/container';
import { endServer } from '../../../../simulation/daemon/containers/processes/background-server';
import { isJob } from '../../../../simulation/daemon/containers/processes/command-kinds';
import { withoutEntrypointScript } from '../../../../simulation/daemon/containers/processes/entry-scripts';
import type { Applications, Guest, Server } from '../../../../simulation/daemon/guest';
import type { ImageDefinition } from '../../../../simulation/daemon/images/definition';
import { millisecond } from '../../../../simulation/runtime';
import type { Process } from '../../../../simulation/unix';
import { sleep } from '../../../../simulation/unix';
import { derive } from '../../../../simulation/unix/derive';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { isPythonServer } from '../../../../simulation/unix/programs/http/file-server';
import { interpreterOf } from '../../../../simulation/unix/table';
import { goProgramOf } from '../go/build';
import { nodeLine } from '../node/node';
import { installsModules } from '../node/npm';
import { perlLine } from '../perl';
import { pythonCommand, pythonProgram } from '../python/python';
import { scriptHealthCheck, secondaryProgram } from './health-checks';
import { inlineServer, takesCode } from './inline-server';
import { buildToolProgram } from './jobs';
import { lacksLibrary } from './libraries';
import { lacksPhpFile, lacksProgram, missingPart } from './missing-parts';
import { requestCheck } from './request-checks';
import { openWebApp } from './web-app';
import { mayBeWebApp, withoutRunner } from './web-command';

/** Matches commands that start a server, at any position in a script. */
const servers =
  /^(?:supervisord|gunicorn|uvicorn|flask run|(?:npm|pnpm|yarn)(?: run)? start|python\S* \S*manage\.py runserver)(?: |$)/;

/** Returns true if a container has files from a simulated build or from a mount. */
const hasGivenFiles = ({ definition, mounts }: Container): boolean =>
  definition.files !== undefined || mounts.length > 0;

/**
 * Returns the command line of a container's server: the container's own command, or the one that a shell started in it.
 */
function serverArgv(container: Container, process: Process, started = container.shellServer): readonly string[] {
  const { definition, argv } = container;
  const words = withoutRunner(started?.argv ?? withoutEntrypointScript(definition, argv));
  const [file = ''] = words;
  // Looks for the script only if the container has built or mounted files, because a lookup forces each container to
  // create its own file system.
  const text =
    file.includes('/') && hasGivenFiles(container) ? process.fs.read(normalizePath(file, process.cwd)) : undefined;
  const interpreter = interpreterOf(text ?? '');
  return interpreter === undefined ? words : [interpreter, ...words];
}

/**
 * Returns the web application that a container runs, if its program can be simulated. The application prints its
 * startup messages only if `isStart` is set.
 */
function webAppOf(container: Container, started = container.shellServer, isStart = false): Server | undefined {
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

/**
 * Turns `python -m pip install flask` into `pip install flask`, and likewise for Poetry, Pipenv and uv. Returns
 * undefined for other commands.
 */
function installerOfPython(argv: readonly string[], definition: ImageDefinition): readonly string[] | undefined {
  const { module = '', words = [] } = pythonCommand(argv) ?? {};
  const line = [module, ...(module === 'uv' && words[0] === 'pip' ? words.slice(1) : words)];
  return /^(?:pip|pipenv|poetry|uv)$/.test(module) && isJob(line, definition) ? [module, ...words] : undefined;
}

const applications: Applications = {
  endsSoon(argv) {
    const python = pythonCommand(argv);
    return python?.code !== undefined || python?.file === '-' || takesCode(argv[0]!, argv[1]!);
  },
  // `python` without arguments runs its standard input.
  isInterpreted: (argv) => Boolean((argv.length === 1 && pythonCommand(argv)) || perlLine(argv)),
  isFileServer: isPythonServer,
  installs: installsModules,
  inlineServer,
  // A container's command may start a different built Go program than the image's default command does.
  startsServer: ({ argv, name, process }) =>
    (argv === process.argv && goProgramOf(process, argv, process.cwd) !== undefined) ||
    servers.test([name, ...argv.slice(1)].join(' ')),
  command({ argv, container, first, process }, exec) {
    if (!first) return secondaryProgram(argv);
    const installer = installerOfPython(argv, container.definition);
    return installer && ((own) => process.serverFor!(installer, exec)!(derive(own, { argv: installer })));
  },
  healthCheck: scriptHealthCheck,
  job: buildToolProgram,
  check({ container, process, started }) {
    const { argv, definition } = container;
    // Checks a command that a shell started only if the simulation built the image. In other images, the shell may have
    // downloaded or generated the script.
    const inner = definition.complete ? started : undefined;
    return missingPart(
      container,
      process,
      inner?.argv ?? withoutEntrypointScript(definition, argv),
      inner?.cwd ?? process.cwd,
    );
  },
  mayRun: ({ container, process }) => mayBeWebApp(process, serverArgv(container, process), true),
  // When a saved swarm is reopened, only Python programs restart at once. Other programs start with the first request.
  *run({ container, process, started }, isStart) {
    const argv = serverArgv(container, process, started);
    if (isStart ? !mayBeWebApp(process, argv, hasGivenFiles(container)) : !pythonCommand(argv)) return undefined;
    yield sleep(process.sim, 300 * millisecond);
    return yield* webAppOf(container, started, isStart)?.work?.() ?? [];
  },
  open: webAppOf,
  hears(container, signal) {
    const process = container.serverProcess();
    if (!process || !mayBeWebApp(process, serverArgv(container, process), hasGivenFiles(container))) return false;
    // After a saved swarm is reopened, the application may not be running yet, so this starts it to deliver the signal.
    // Python programs have already been restarted.
    const application = pythonCommand(serverArgv(container, process)) ? container.site : webAppOf(container);
    return application?.hears?.(signal) ?? false;
  },
  lacksLibrary,
  lacksIncluded: lacksPhpFile,
};

export const languages: Guest = {
  applications,
  interpreter: (process) => nodeLine(process.argv) ?? perlLine(process.argv) ?? pythonProgram(process),
  isProgram: (argv, image) =>
    isPythonServer(argv) || perlLine(argv) !== undefined || lacksProgram(argv[0] ?? '', image),
  shortCommand: ({ argv, container, probe }) => probe && requestCheck(container, argv),
};
