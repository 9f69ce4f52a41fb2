// Runs an image's server: its start, its log and its background work.

import { millisecond, second } from '../../../runtime';
import { noteUnchecked } from '../../../runtime/unchecked';
import type { Process, Program, Wait } from '../../../unix';
import { forever, sleep } from '../../../unix';
import { markStandIn } from '../../../unix/built-program';
import type { Run } from '../../../unix/run-command';
import type { Applications, FailedStart, Start } from '../../guest';
import { GuestHost } from '../../guest';
import type { Behaviour } from '../../images/definition';
import { applications, guestNamed, guestOf } from '../../installed-guests';
import type { Container, StartedServer } from '../container';
import { lockData, wasLockedOut } from '../files/folder-locks';
import { writesOnMachine } from '../files/mounts';
import {
  awaitsDependencies,
  awaitsMajority,
  logAndAwaitDependencies,
  logReady,
  writeServerLog,
} from '../logs/server-log';
import { portRefusal } from '../network/taken-ports';
import { hasCapability } from '../validation/capabilities';
import { adminCommand } from './command-kinds';
import { isInHighSlot, mainProcessOf, runsOwnEntrypoint } from './main-process';
import { refusedFolder, refusedSetting, unknownServer } from './refused-settings';
import { missingVariable } from './required-variables';

export function serverProgram(container: Container, behaviour: Behaviour, started?: StartedServer): Program {
  return (process) => serve(container, behaviour, process, started);
}

/**
 * Returns a program that resumes a stored server without repeating its start log. `known` is the stored state of its
 * HTTP server.
 */
export function resumedServer(container: Container, behaviour: Behaviour, known: unknown): Program {
  return (process) => resumeServing(container, behaviour, known, process);
}

function* resumeServing(
  container: Container,
  behaviour: Behaviour,
  known: unknown,
  process: Process,
): Generator<Wait, number, void> {
  const { server, readyLogs, readyAfter = 0, runsFor, exitCode = 0 } = behaviour;
  const { sim } = process;
  if (wasLockedOut(container, guestOf(behaviour)?.lock?.(process), process)) {
    // Yield first, so that the restored lock holder can take its lock again.
    yield sleep(sim, 0);
    return yield* serve(container, behaviour, process);
  }
  noteStandIn(container, behaviour, process);
  if (awaitsDependencies(behaviour)) yield* logAndAwaitDependencies(container, behaviour, process, true);
  const ready = container.startedAt + ((server ?? readyLogs) ? readyAfter : 0);
  if (server && known !== undefined) openServer(container, server, process, known);
  else if (server || ready > sim.now || awaitsMajority(container, behaviour)) {
    yield sleep(sim, Math.max(0, ready - sim.now));
    openServer(container, server, process);
    yield* logReady(container, behaviour, process, container.shellServer);
  }
  yield* container.server?.work?.() ?? [];
  if (behaviour.site) yield* runBackgroundWork(container, behaviour.site, process);
  const status = yield* applicationIn(container, behaviour)?.run(
    new GuestHost(container, process, container.shellServer),
    false,
  ) ?? [];
  if (status !== undefined) return status;
  if (isUnknownJob(container, behaviour)) return yield* assumeFinished(process);
  if (runsFor === undefined) yield forever;
  else yield sleep(sim, Math.max(0, ready + runsFor - sim.now));
  return exitCode;
}

/** Returns true if a program is expected to exit and its work isn't simulated. */
const isUnknownJob = ({ task, site }: Container, behaviour: Behaviour): boolean =>
  behaviour === adminCommand ||
  (task?.isOneOff === true &&
    behaviour.anyPort === true &&
    behaviour.runsFor === undefined &&
    !behaviour.site &&
    !site);

function* assumeFinished({ sim, stderr }: Process): Generator<Wait, number, void> {
  yield sleep(sim, 5 * second);
  stderr("# The simulation doesn't run this program, and takes it as done\n");
  return 0;
}

/** Returns the imitated language runtimes, if they should run the application in this container. */
export const applicationIn = (container: Container, { anyPort, site }: Behaviour): Applications | undefined =>
  anyPort && !site && !isInHighSlot(container) ? applications() : undefined;

/**
 * Makes a running server read its files before a command changes them. Servers don't read them at start, since most
 * never get a request.
 */
export function loadSettingsBeforeExec(container: Container): void {
  const main = mainProcessOf(container);
  const process = container.serverProcess();
  if (main.kind === 'server' && process && !container.site)
    guestOf(main.behaviour)?.beforeExec?.(new GuestHost(container, process, container.shellServer));
}

function openServer(container: Container, name: string | undefined, process: Process, known?: unknown): void {
  if (name) container.server = guestNamed(name)?.open(new GuestHost(container, process), known);
}

function* runBackgroundWork(container: Container, name: string, process: Process, started?: StartedServer): Run<void> {
  const guest = guestNamed(name);
  const site = guest?.works?.(process) && guest.open(new GuestHost(container, process));
  if (!site) return;
  container.setServer(site, started);
  yield* site.work!();
}

/** Adds a note that a container's server is only imitated, or that its program's code doesn't really run. */
function noteStandIn(container: Container, { site, server }: Behaviour, process: Process): void {
  noteUnchecked(process.sim, 'program', `of the image ${container.definition.name}`);
  if (!writesOnMachine(container.mounts) || guestNamed(site)?.writesRealFiles) return;
  if (site || server || !applications()?.mayRun(new GuestHost(container, process, container.shellServer)))
    markStandIn(process);
}

const unprivileged =
  'mount: permission denied (are you root?)\nCould not mount /sys/kernel/security.\nAppArmor detection and --privileged mode might break.\nmount: permission denied (are you root?)\n';

function failedStart(host: GuestHost, start: Start): FailedStart | undefined {
  const { container, process } = host;
  const { definition, hostConfig } = container;
  const { behaviour, byEntryScript, isNew } = start;
  const guest = guestOf(behaviour);
  const missing =
    byEntryScript &&
    (missingVariable(definition, process, isNew && !guest?.needsNoLogin?.(process)) ??
      refusedSetting(definition, process, isNew) ??
      refusedFolder(container, process));
  if (missing) return { after: 100 * millisecond, said: missing.log, code: missing.exitCode };
  const taken = portRefusal(container, behaviour);
  if (taken) return { after: 100 * millisecond, said: taken };
  const isEngine = byEntryScript && definition.name === 'docker' && process.hasTool('dockerd');
  if (isEngine && !hasCapability(hostConfig, 'SYS_ADMIN')) return { said: unprivileged };
  return applications()?.check(host) ?? guest?.check?.(host, start);
}

/** Starts a server and waits until it is ready. Returns its exit code if it exits before that. */
function* startUp(host: GuestHost, behaviour: Behaviour): Run<number | undefined> {
  const { container, process } = host;
  const guest = guestOf(behaviour);
  const unprepared = guest?.prepare && (yield* guest.prepare(host));
  if (unprepared) return unprepared;
  const isOwn = behaviour === container.definition.behaviour;
  const start = { behaviour, isNew: !guest?.hasData?.(process), byEntryScript: isOwn && runsOwnEntrypoint(container) };
  let failure = failedStart(host, start);
  if (!failure && isOwn && unknownServer(container.definition, process)) {
    // Check again after the start-up time, since the application's database may come up meanwhile.
    yield sleep(process.sim, Math.max(0, (behaviour.readyAfter ?? 0) - millisecond));
    const lost = unknownServer(container.definition, process);
    failure = lost && { after: 0, said: lost.log, code: lost.exitCode };
  }
  if (failure) {
    yield sleep(process.sim, failure.after ?? 50 * millisecond);
    process.stderr(failure.said);
    return failure.code ?? 1;
  }
  guest?.begin?.(host, start);
  const lockedOut = guest?.lock && (yield* lockData(container, guest.lock(process), process));
  if (lockedOut) return lockedOut;
  if (awaitsDependencies(behaviour)) yield* logAndAwaitDependencies(container, behaviour, process);
  else writeServerLog(container, behaviour, 'logs', process);
  const limit = container.hostConfig.Memory ?? 0;
  if (behaviour.memory !== undefined && limit > 0 && limit < behaviour.memory) {
    yield sleep(process.sim, 200 * millisecond);
    container.oomKilled = true;
    return 137;
  }
  if (!(behaviour.server ?? behaviour.readyLogs)) return undefined;
  container.server = undefined;
  yield sleep(process.sim, behaviour.readyAfter ?? 0);
  openServer(container, behaviour.server, process);
  if (start.isNew && guest?.initialize) {
    const status = yield* guest.initialize(host, start);
    if (status !== 0) return status;
  } else if (start.isNew) writeServerLog(container, behaviour, 'firstLogs', process);
  yield* logReady(container, behaviour, process, host.started);
  return undefined;
}

/**
 * Runs a server. All containers share this one generator function, because V8 creates a hidden class for each generator
 * function. Keep its local variables few, since every running container holds them in memory.
 */
function* serve(container: Container, behaviour: Behaviour, process: Process, started = container.shellServer): Run {
  noteStandIn(container, behaviour, process);
  const status =
    (yield* startUp(new GuestHost(container, process, started), behaviour)) ??
    (yield* applicationIn(container, behaviour)?.run(new GuestHost(container, process, started), true) ?? []);
  if (status !== undefined) return status;
  if (behaviour.server) yield* container.server?.work?.() ?? [];
  if (behaviour.site) yield* runBackgroundWork(container, behaviour.site, process, started);
  if (isUnknownJob(container, behaviour)) return yield* assumeFinished(process);
  if (behaviour.runsFor === undefined) yield forever;
  else yield sleep(process.sim, behaviour.runsFor);
  return behaviour.exitCode ?? 0;
}
