// The troubles of the request being traced. It passes all routers, proxies and servers within one event, and each adds
// its troubles here.
import type { Trouble } from '../../api';

let noted: Trouble[] | undefined;

/** Adds troubles to the current trace. `find` runs only while tracing, and must not change the simulation. */
export function noteTroubles(find: () => Trouble | readonly Trouble[] | undefined | false): void {
  noted?.push(...[find() || []].flat());
}

/** Runs `work`, and returns its result with the troubles that it met. */
export function traced<Result>(work: () => Result): readonly [Result, readonly Trouble[]] {
  const outer = noted;
  noted = [];
  try {
    return [work(), noted];
  } finally {
    noted = outer;
  }
}
