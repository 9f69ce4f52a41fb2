// Chooses the program for a container's command that the simulated userland lacks.

import type { Process, Program } from '../../../unix';
import { isSimulated, toolName } from '../../../unix';
import { derive } from '../../../unix/derive';
import { normalizePath } from '../../../unix/files/file-system';
import { socatLine } from '../../../unix/programs/network/socat';
import { yum } from '../../../unix/programs/packages/yum';
import { launcherOf } from '../../../unix/programs/processes/launchers';
import { wrappers } from '../../../unix/programs/processes/wrappers';
import { unavailableTool } from '../../../unix/programs/without';
import type { Command } from '../../guest';
import { installedServer } from '../../images/catalogue/packages';
import { daemonizes, databaseTools, serverCheckTools, serverHelper } from '../../images/catalogue/programs';
import { isBaseTool } from '../../images/contents';
import type { Behaviour } from '../../images/definition';
import { assumedServer } from '../../images/made-image';
import { applications, askGuests } from '../../installed-guests';
import type { Container } from '../container';
import { environmentOf } from '../environment';
import { addServer, runAsChild } from './background-server';
import { describedOutput, isJob, isShortLived } from './command-kinds';
import { withoutEntrypointScript } from './entry-scripts';
import { showServer } from './first-processes';
import { scriptEndsWith, scriptRunBy } from './last-commands';
import { serverOf } from './main-process';
import { serverProgram } from './server-process';

/** Returns the name of the server that `service NAME start` or `/etc/init.d/NAME start` starts in the background. */
export function startedDaemon([name = '', ...words]: readonly string[]): string | undefined {
  const [script, action] = toolName(name) === 'service' ? words : [/^\/etc\/init\.d\/(.+)/.exec(name)?.[1], words[0]];
  return action === 'start' || action === 'restart' ? script : undefined;
}

function serviceCommand({ container, argv }: Command): Program | undefined {
  const { builds, definition, extraTools } = container;
  const daemon = startedDaemon(argv);
  const behaviour = daemon && (definition.servers?.[daemon] ?? installedServer(daemon, extraTools));
  if (!behaviour) return undefined;
  return ({ cwd }) => {
    if (!builds) addServer(container, { behaviour, exec: false, argv: [daemon], cwd, isBehind: true });
    return 0;
  };
}

/**
 * Returns the program that runs a command, preferring an imitated one. For an unknown command, a health check just
 * probes the image's server, and the main process runs it as the server or as a job; `docker exec` does neither. `exec`
 * is true if the command replaces its shell.
 */
export function commandProgram(command: Command, exec: boolean): Program | undefined {
  const { container, argv, name, first, probe } = command;
  const { builds, definition } = container;
  const languages = applications();
  const described = describedOutput(definition, argv);
  if (described) return described;
  // If `tini` wraps an application's own unknown program, `tini` itself is treated as the server.
  if (/^(?:tini|dumb-init)$/.test(name)) {
    const next = argv.slice(1).find((word) => !word.startsWith('-')) ?? '';
    const isKnown = isSimulated(next) || definition.behaviour.runsFor !== undefined;
    if (isKnown || (next.startsWith('/') && container.files?.isWritten(next))) return wrappers.init;
  }
  if (isShortLived(argv) || languages?.isFileServer(argv)) return askGuests((guest) => guest.shortCommand?.(command));
  const known = askGuests((guest) => guest.command?.(command)) ?? serviceCommand(command);
  if (known) return known;
  const before = launcherOf(argv);
  const isCommand = before && first && withoutEntrypointScript(definition, container.argv)[0] === argv[0];
  if (before) return isCommand ? (process) => before(derive(process, { takesPlace: true })) : before;
  if (probe) {
    const guess: Program = (process) => probeOwnServer(container, process, probe);
    return languages?.healthCheck(container, guess) ?? guess;
  }
  const ofLanguage = languages?.command(command, exec);
  if (ofLanguage || !first) return ofLanguage ?? inExec(command);
  if (languages?.isInterpreted(argv) || socatLine(argv)) return undefined;
  const own = builds ? undefined : (serverOf(definition, argv) ?? installedServer(name, container.extraTools));
  if (!own && !builds && isBaseTool(name, definition)) return undefined;
  const goesOn = languages?.startsServer(command) || exec || isLastInScript(command);
  const isServer = !builds && goesOn && !isJob(argv, definition) && !serverHelper.test(name);
  return own || isServer ? startedByShell(command, own ?? assumedServer, exec) : languages?.job(command);
}

function inExec({ container, name }: Command): Program | undefined {
  if (/^(?:yum|(?:micro)?dnf)$/.test(name)) return yum;
  if (serverCheckTools.test(name) && container.home!.trouble(container) !== undefined) return unavailableTool('server');
  return databaseTools.test(name) ? unavailableTool('work') : undefined;
}

function startedByShell({ container, argv }: Command, behaviour: Behaviour, exec: boolean): Program {
  return (process) => {
    const own = environmentOf(container);
    const isGiven = ([name, value]: readonly [string, string]) =>
      own.get(name) !== value && !/^(?:HOME|OLDPWD|PATH|PWD|SHLVL|_)$/.test(name);
    const env = [...process.env].filter(isGiven);
    const isInBackground = process.backgroundSince !== undefined;
    const isFirst = exec && !isInBackground;
    const forks =
      !isFirst && (daemonizes.test(argv.join(' ')) || askGuests((guest) => guest.daemonizes?.(argv, process)));
    const server = {
      ...{ behaviour, exec: isFirst, argv, cwd: process.cwd },
      ...(env.length > 0 && { env }),
      ...((isInBackground || forks) && { isBehind: true }),
    };
    addServer(container, server);
    if (forks) return 0;
    if (isFirst) showServer(container, process);
    const program = serverProgram(container, behaviour, server);
    // An application in the foreground handles signals itself, so it isn't wrapped with `runAsChild`.
    const isChild = isInBackground || (!isFirst && !behaviour.anyPort && process.processes.get(process.pid)?.end);
    return isChild ? runAsChild(container, server, program)(process) : program(process);
  };
}

/**
 * Returns true if this is the last command of the container's script, or of the script that its entrypoint runs next.
 */
function isLastInScript({ container, process, argv }: Command): boolean {
  const { argv: words, definition, config, workingDir } = container;
  const read = (word: string) => {
    const path = normalizePath(word, workingDir || '/');
    return definition.servers || process.fs.isWritten(path) ? process.fs.read(path) : undefined;
  };
  const supervised = process.env.has('SUPERVISOR_ENABLED')
    ? process.processes.list().map((running) => running.argv)
    : [];
  return [words, config.Cmd ?? [], ...supervised].some((line) =>
    scriptEndsWith(scriptRunBy(line, read) ?? '', argv, read),
  );
}

/** Passes a health check whose program isn't simulated if the container's server answers. */
export function probeOwnServer(
  container: Container,
  { argv, stdout, stderr }: Process,
  notes: NonNullable<Command['probe']>,
): number {
  const [name = ''] = argv;
  const operator = argv.find((word) => /^(?:\|\|?|&&?|;|>)$/.test(word));
  if (operator !== undefined) {
    notes.failed = true;
    stderr(`${name}: unexpected argument "${operator}"\n`);
    return 1;
  }
  notes.guessed = true;
  const trouble = container.home!.trouble(container);
  if (trouble === undefined) {
    stdout(container.definition.outputs?.[toolName(name)] ?? '');
    return 0;
  }
  notes.failed = true;
  stderr(`${name}: ${trouble}\n`);
  return 1;
}
