import type { Process, Program } from '../../../unix';
import { Running } from '../../../unix';
import { derive } from '../../../unix/derive';
import { GuestHost } from '../../guest';
import { guestNamed, guestOf } from '../../installed-guests';
import type { Container, StartedServer } from '../container';
import { writeServerLog } from '../logs/server-log';

/**
 * Returns true if a starting server replaces an earlier one. Several Redis servers or applications can run side by
 * side.
 */
function replaces(next: StartedServer, earlier: StartedServer): boolean {
  const { site } = next.behaviour;
  if (!earlier.isBehind) return !next.isBehind;
  if (site !== undefined && !guestNamed(site)?.runsSideBySide) return site === earlier.behaviour.site;
  return !earlier.end && next.argv?.join(' ') === earlier.argv?.join(' ');
}

/**
 * Registers a server that a shell has started. Background servers keep running, and the foreground server stays last in
 * the list.
 */
export function addServer(container: Container, server: StartedServer): void {
  const all = [...(container.shellServers ?? []).filter((earlier) => !replaces(server, earlier)), server];
  container.shellServers = all.sort((a, b) => Number(!a.isBehind) - Number(!b.isBehind));
}

export function endServer(container: Container, server: StartedServer, code = 0): void {
  container.shellServers = container.shellServers?.filter((other) => other !== server);
  server.end?.(code);
}

/** Delivers a signal to a server that a shell has started. Returns false if the signal has its default effect. */
function handleSignal(container: Container, server: StartedServer, process: Process, number: number): boolean {
  const { onTerm } = server.behaviour;
  const guest = guestOf(server.behaviour);
  if (server.site?.hears?.(number) || (number === 1 && server.argv?.[0]?.endsWith('gunicorn'))) return true;
  if (number === 1 && guest?.reload) {
    server.site = undefined;
    return true;
  }
  if (onTerm === 'ignored' || ![2, 3, 15].includes(number)) return false;
  // The server's shutdown log names the image's stop signal, so it is printed only for that signal.
  const usual = container.definition.stopSignal ?? 'SIGTERM';
  if (usual === (number === 2 ? 'SIGINT' : number === 3 ? 'SIGQUIT' : 'SIGTERM'))
    writeServerLog(container, server.behaviour, 'stopLogs', process);
  guest?.end?.(new GuestHost(container, process, server), true);
  endServer(container, server, onTerm);
  return true;
}

/**
 * Runs a server as a shell's child, with that child's variables, output and signals. When the server ends, its ports
 * close and the container keeps running.
 */
export const runAsChild = (container: Container, server: StartedServer, program: Program): Program =>
  function* (job) {
    let code: number | undefined;
    let wake: (() => void) | undefined;
    const process = Object.defineProperty(derive(job, { signals: {} }), 'alive', {
      get: () => code === undefined && job.alive,
    });
    if (server.isBehind) server.process = process;
    const running = new Running(program, process, (status) => {
      code = status;
      endServer(container, server);
      wake?.();
    });
    job.signals.handler ??= (number) => running.hears(number) || handleSignal(container, server, process, number);
    server.end = (status) => running.end(status);
    if (code === undefined)
      yield (resume) => {
        wake = resume;
        return () => {
          wake = undefined;
          running.end(137);
        };
      };
    return code ?? 137;
  };

/** Notifies a container's servers that they end: gracefully if `isAsked`, otherwise abruptly. */
export function endGuestServers(container: Container, isAsked: boolean): void {
  const { files, shellServers, definition } = container;
  for (const started of (files && (shellServers ?? [undefined])) ?? []) {
    const guest = guestOf((started ?? definition).behaviour);
    const process = guest?.end && container.serverProcess(started);
    if (process) guest.end?.(new GuestHost(container, process, started), isAsked);
  }
}
