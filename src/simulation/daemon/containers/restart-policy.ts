import type { Micros } from '../../runtime';
import { millisecond, minute, second } from '../../runtime';
import type { Container } from './container';
import type { ContainerContext } from './context';

export function restartsByPolicy(container: Container, isStopped = container.stoppedByHand): boolean {
  const policy = container.hostConfig.RestartPolicy;
  if (!policy?.Name || policy.Name === 'no' || isStopped) return false;
  if (policy.Name !== 'on-failure') return true;
  const most = policy.MaximumRetryCount ?? 0;
  return container.exitCode !== 0 && (most === 0 || container.restartCount < most);
}

/**
 * Returns true if an exited container starts again when its engine starts. Only `unless-stopped` remembers a `docker
 * stop`.
 */
export const restartsWithEngine = (container: Container): boolean =>
  container.status === 'exited' &&
  restartsByPolicy(container, container.stoppedByHand && container.hostConfig.RestartPolicy?.Name === 'unless-stopped');

/** Returns the delay before a restart: 100 ms, doubled each time up to a minute, and reset after a long run. */
function restartDelay(container: Container): Micros {
  const ran = container.finishedAt - container.startedAt;
  if (ran > 10 * second) return 100 * millisecond;
  return Math.min(minute, 100 * millisecond * 2 ** Math.min(container.restartCount, 12));
}

/** The time that a starting engine waits for its managers to attach containers to swarm networks. */
const attachTimeout = 20 * second;

/** Restarts a container after its delay. It stays exited if `start` throws or the managers don't attach it. */
export function restartLater(
  container: Container,
  context: ContainerContext,
  start: (addresses: ReadonlyMap<string, string>) => void,
): void {
  const { sim } = context;
  const last = sim.now + attachTimeout;
  const attempt = (): void => {
    if (container.status !== 'restarting') return;
    context.withAttachments(container, (error, addresses) => {
      // A user may have stopped or started the container meanwhile.
      if (!container.isUp) context.detachAll(container);
      if (container.status !== 'restarting') return;
      if (error && sim.now < last) {
        context.detachAll(container);
        context.after(second, attempt);
        return;
      }
      container.status = 'exited';
      try {
        if (error) throw error;
        start(addresses);
      } catch {
        context.detachAll(container);
        container.finishedAt = sim.now;
      }
    });
  };
  container.status = 'restarting';
  context.after(Math.max(0, container.finishedAt + restartDelay(container) - sim.now), attempt);
}
