import type { Container } from '../container';

/**
 * The deferred steps of processes in paused containers. They aren't stored, since a restored container's program starts
 * again.
 */
const waiting = new WeakMap<Container, (() => void)[]>();

/** The running containers whose main script a trial holds. Their health checks go on. */
const held = new WeakSet<Container>();

export const holdScript = (container: Container): void => void held.add(container);

export function releaseScript(container: Container): void {
  if (held.delete(container)) thaw(container);
}

/** Defers a process's next step while its container is paused, or its script is held. Otherwise returns false. */
export function deferIfPaused(container: Container, step: () => void, isMain = false): boolean {
  if (container.status !== 'paused' && !(isMain && held.has(container))) return false;
  if (!waiting.has(container)) waiting.set(container, []);
  waiting.get(container)!.push(step);
  return true;
}

export function thaw(container: Container): void {
  const steps = waiting.get(container) ?? [];
  waiting.delete(container);
  for (const step of steps) step();
}
