import type { Container } from '../container';

/**
 * The deferred steps of processes in paused containers. They aren't stored, since a restored container's program starts
 * again.
 */
const waiting = new WeakMap<Container, (() => void)[]>();

/** Defers a process's next step until its container is unpaused. Returns false if the container isn't paused. */
export function deferIfPaused(container: Container, step: () => void): boolean {
  if (container.status !== 'paused') return false;
  if (!waiting.has(container)) waiting.set(container, []);
  waiting.get(container)!.push(step);
  return true;
}

export function thaw(container: Container): void {
  const steps = waiting.get(container) ?? [];
  waiting.delete(container);
  for (const step of steps) step();
}
