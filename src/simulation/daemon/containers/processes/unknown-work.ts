import type { Micros } from '../../../runtime';
import { minute } from '../../../runtime';
import { parseSleepDuration } from '../../../unix/programs/duration';
import { loopsForever } from '../../../unix/shell/endless';
import { usualArgv } from '../configuration';
import type { Container } from '../container';
import { mainProcessOf } from './main-process';

function serverOf(container: Container) {
  const main = mainProcessOf(container);
  return container.shellServer?.behaviour ?? (main.kind === 'server' ? main.behaviour : undefined);
}

/**
 * Returns true if a container publishes no port and runs an unsimulated program other than its image's own. If a script
 * waits for such a container, the program is more likely a migration, test or backup than a server.
 */
export function doesUnknownWork(container: Container): boolean {
  const { argv, definition, ports = [], running, site, task } = container;
  if (!running || task || site || ports.length > 0 || argv === usualArgv(definition)) return false;
  return serverOf(container)?.anyPort === true;
}

/**
 * Returns true if a running container will probably exit by itself: it belongs to a job, or its script only sleeps
 * briefly.
 */
export function isAboutToExit(container: Container): boolean {
  const { argv, processes, running, task } = container;
  if (!running || (processes && loopsForever.has(processes))) return false;
  const pauses = ([name, time = '']: readonly string[]) =>
    name === 'sleep' && (parseSleepDuration(time) ?? Number.POSITIVE_INFINITY) < 10 * minute;
  // A `sleep` at the end of the script is meant to keep the container alive for further commands.
  const stays = /\bsleep [\d.]+[smh]?[\s;]*$/.test(argv.join(' '));
  const commands = processes?.list().map((process) => process.argv) ?? [argv];
  return task?.isOneOff ?? (!stays && commands.some(pauses) && !serverOf(container));
}

/** Returns true if a container is running but its server isn't listening yet. */
export const isStarting = (container: Container, now: Micros): boolean =>
  Boolean(container.running) && now < container.startedAt + (serverOf(container)?.readyAfter ?? 0);

/** Returns true if a container's main process is a server that never exits by itself. */
export function servesForEver(container: Container): boolean {
  const main = mainProcessOf(container);
  return main.kind === 'server' && main.behaviour.runsFor === undefined && !container.task?.isOneOff;
}
