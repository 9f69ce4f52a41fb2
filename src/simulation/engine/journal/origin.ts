import type { Micros } from '../../runtime';
import { Cluster } from '../cluster';
import type { ClusterConfig } from '../config';
import type { BlobReader } from '../state/state';
import { restoreCluster } from '../state/state';
import type { JournalHeader } from './format';
import { stateEnd } from './format';
import type { Lines } from './lines';
import { concatLines, LineCursor, lineFile } from './lines';

/** The starting point of a replay: a new cluster or a stored state. */
export interface Origin {
  readonly t: Micros;
  /** The number of journal entries between the swarm's creation and this starting point. */
  readonly entries: number;
  /** The number of requests before this starting point, which is also the next request's number. */
  readonly requests: number;
  /** The lines of the state, if any, as they follow a journal's header. */
  readonly state: Lines;
  /** Creates the cluster as it was at this starting point, identically each time. `pause` yields to the event loop. */
  make(pause: () => Promise<void>): Promise<Cluster>;
}

/** Returns the starting point for replaying the journal of a new cluster. */
export function newOrigin(config: ClusterConfig): Origin {
  return { t: config.start, entries: 0, requests: 0, state: [], make: (pause) => Cluster.make(config, pause) };
}

/**
 * Returns the starting point of a replay, as a journal's header and state describe it. `lines` must not change
 * afterwards.
 */
export function originOf(
  { config, state, t, entries, requests }: JournalHeader,
  lines: Lines,
  blobs: BlobReader,
): Origin {
  const counts = { t: t ?? config.start, entries: entries ?? 0, requests: requests ?? 0 };
  if (state === undefined) return { ...counts, state: [], make: (pause) => Cluster.make(config, pause) };
  const records = async function* (): AsyncGenerator<readonly string[]> {
    const way = new LineCursor(lines);
    try {
      await way.next();
      yield* way.state();
    } finally {
      await way.end();
    }
  };
  const whole = concatLines(lineFile(records), [stateEnd]);
  return { ...counts, state: whole, make: (pause) => restoreCluster(records(), blobs, { pause }) };
}
