// The user's own applications, in all languages.

import type { Container } from '../../../../simulation/daemon/containers/container';
import { endServer } from '../../../../simulation/daemon/containers/processes/background-server';
import { isJob } from '../../../../simulation/daemon/containers/processes/command-kinds';
import { unwrapped } from '../../../../simulation/daemon/containers/processes/entry-scripts';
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
import { besideFirst, ownCheck } from './health-checks';
import { inlineServer, takesCode } from './inline-server';
import { job } from './jobs';
import { lacksLibrary } from './libraries';
import { lacksPhpFile, lacksProgram, missingPart } from './missing-parts';
import { requestCheck } from './request-checks';
import { openWebApp } from './web-app';
import { mayBeWebApp, withoutRunner } from './web-command';

/** Commands that start a server, wherever a script has them. */
const servers =
  /^(?:supervisord|gunicorn|uvicorn|flask run|(?:npm|pnpm|yarn)(?: run)? start|python\S* \S*manage\.py runserver)(?: |$)/;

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

/** `pip install flask` for `python -m pip install flask`, and likewise for Poetry and its like; undefined for other commands. */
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
  // Python alone runs what it reads.
  isInterpreted: (argv) => Boolean((argv.length === 1 && pythonCommand(argv)) || perlLine(argv)),
  isFileServer: isPythonServer,
  installs: installsModules,
  inlineServer,
  // The container's own command may name another program of its build than the image does.
  startsServer: ({ argv, name, process }) =>
    (argv === process.argv && goProgramOf(process, argv, process.cwd) !== undefined) ||
    servers.test([name, ...argv.slice(1)].join(' ')),
  command({ argv, container, first, process }, exec) {
    if (!first) return besideFirst(argv);
    const installer = installerOfPython(argv, container.definition);
    return installer && ((own) => process.serverFor!(installer, exec)!(derive(own, { argv: installer })));
  },
  healthCheck: ownCheck,
  job,
  check({ container, process, started }) {
    const { argv, definition } = container;
    // A shell may have fetched or made the script of an image that wasn't built here.
    const inner = definition.complete ? started : undefined;
    return missingPart(container, process, inner?.argv ?? unwrapped(definition, argv), inner?.cwd ?? process.cwd);
  },
  mayRun: ({ container, process }) => mayBeWebApp(process, serverArgv(container, process), true),
  // After the swarm was closed, only programs in Python start again at once: others start with the first request.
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
    // After the swarm was closed it starts only now. A program in Python that runs is there already.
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
