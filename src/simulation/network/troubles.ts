// Collects the causes of failure (troubles) of the request being traced. The request passes all routers, proxies and
// servers within one event, and each adds its causes here.
import type { Trouble } from '../../api';

let noted: Trouble[] | undefined;

/** Adds causes of failure to the current trace. `find` runs only while tracing, and must not change the simulation. */
export function noteTroubles(find: () => Trouble | readonly Trouble[] | undefined | false): void {
  noted?.push(...[find() || []].flat());
}

/** Runs `work`, and returns its result with the causes of failure that were noted meanwhile. */
export function collectTroubles<Result>(work: () => Result): readonly [Result, readonly Trouble[]] {
  const outer = noted;
  noted = [];
  try {
    return [work(), noted];
  } finally {
    noted = outer;
  }
}
