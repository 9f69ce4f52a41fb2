import { signalNames } from '../../../unix/signal-names';
import { GuestHost } from '../../guest';
import type { Behaviour } from '../../images/definition';
import { guestNamed } from '../../installed-guests';
import type { Container } from '../container';
import type { ContainerContext } from '../context';
import { writeServerLog } from '../logs/server-log';
import { mainProcessOf } from './main-process';
import { applicationIn } from './server-process';

const names = signalNames.map((name) => (name === 'POLL' ? 'IO' : name));

/** Converts `SIGTERM`, `term` or `15` to 15. Returns undefined for an unknown signal. */
export function signalNumber(text: string): number | undefined {
  if (/^\d+$/.test(text)) {
    const number = Number(text);
    return number >= 1 && number <= 64 ? number : undefined;
  }
  const index = names.indexOf(text.toUpperCase().replace(/^SIG/, ''));
  return index < 0 ? undefined : index + 1;
}

export function stopSignal(container: Container): number {
  return signalNumber(container.stopSignal) ?? 15;
}

/** Signals that don't end a process by default: CHLD to URG, and WINCH. */
const nonFatalSignals = new Set([17, 18, 19, 20, 21, 22, 23, 28]);

/**
 * Reloads a server's configuration if the signal asks for that. With an invalid configuration the server keeps its old
 * one.
 */
function handleReloadSignal(container: Container, { site }: Behaviour, number: number): boolean {
  if (site && container.site?.hears) return container.site.hears(number);
  const process = container.serverProcess();
  const reload = guestNamed(site)?.reload;
  if (!process || !reload?.signals.includes(number)) return false;
  const before = container.site;
  container.site = undefined;
  const trouble = reload.read(new GuestHost(container, process, container.shellServer));
  if (trouble === undefined) return true;
  container.site = before;
  process.stderr(trouble);
  return true;
}

/** Delivers a signal to a container's main process (API-42). */
export function deliverSignal(container: Container, number: number, context: ContainerContext): void {
  const { running } = container;
  if (!running) return;
  if (number === 9) {
    running.end(137);
    return;
  }
  const main = mainProcessOf(container);
  const heard = [2, 3, 15, signalNumber(container.stopSignal)];
  const { shellServer } = container;
  const behaviour = main.kind === 'server' ? main.behaviour : shellServer?.exec ? shellServer.behaviour : undefined;
  if (behaviour) {
    if (running.hears(number) || applicationIn(container, behaviour)?.hears(container, number)) return;
    if (handleReloadSignal(container, behaviour, number)) return;
    const { onTerm, termDelay = 0 } = behaviour;
    if (onTerm !== 'ignored') {
      if (!heard.includes(number)) return;
      writeServerLog(container, behaviour, 'stopLogs', running.process, shellServer);
      context.work(termDelay, () => running.end(onTerm));
      return;
    }
  } else if (running.hears(number)) return;
  // PID 1 ignores signals for which it has no handler, but an init process receives and forwards them.
  if (container.hostConfig.Init && !nonFatalSignals.has(number)) running.end(128 + number);
}

/** Returns the exit code of a stopped container: its server's own code, or else that of a process ended by a signal. */
export function exitWhenStopped(container: Container): number {
  const main = mainProcessOf(container);
  const { shellServer } = container;
  const behaviour = main.kind === 'server' ? main.behaviour : shellServer?.exec ? shellServer.behaviour : undefined;
  if (behaviour && behaviour.onTerm !== 'ignored') return behaviour.onTerm;
  return container.hostConfig.Init ? 128 + stopSignal(container) : 137;
}
