import type { Service } from '../../api';
import type { ClusterState } from './cluster-state';

/** The number of tasks per listing, which can be stored in a few milliseconds. */
export const tasksPerSlice = 800;

/** The number of slices requested ahead, so that the engine answers while earlier slices are stored. */
const maxInFlight = 6;

/** Groups services into slices of about `most` tasks each. */
export function sliceServices(services: readonly Service[], objects: ClusterState, most = tasksPerSlice): string[][] {
  const slices: string[][] = [];
  let room = 0;
  for (const service of services) {
    const known = objects.countOfService(service.ID).all;
    const size = Math.max(1, known, service.ServiceStatus?.DesiredTasks ?? 0);
    const last = slices.at(-1);
    if (last && size <= room) {
      last.push(service.ID);
      room -= size;
    } else {
      slices.push([service.ID]);
      room = most - size;
    }
  }
  return slices;
}

/** Requests slices ahead, and yields their results in order. */
export async function* prefetch<S, T>(
  slices: readonly S[],
  ask: (slice: S) => Promise<T>,
): AsyncGenerator<[S, T], void> {
  const answers: Promise<T>[] = [];
  for (const [at, slice] of slices.entries()) {
    for (const next of slices.slice(at + answers.length, at + maxInFlight)) {
      const answer = ask(next);
      // Avoid an unhandled rejection: after one failure, the other requests are never awaited.
      answer.catch(() => {});
      answers.push(answer);
    }
    yield [slice, await answers.shift()!];
  }
}
