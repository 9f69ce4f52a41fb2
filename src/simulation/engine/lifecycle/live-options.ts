import type { Micros } from '../../runtime';
import type { ClusterConfig } from '../config';
import type { DnsOpener } from '../dns/resolvers';
import type { Branches } from '../journal/branches';
import type { JournalSink } from '../journal/format';
import type { PlayerOptions } from '../journal/player';
import type { HostTimers } from './pacer';

export interface LiveOptions extends PlayerOptions {
  readonly host: HostTimers;
  readonly config: ClusterConfig;
  /** Stores the journal. Without a sink, the journal is only in memory. */
  readonly sink?: JournalSink;
  /** Stores abandoned histories. By default they are kept in memory. */
  readonly branches?: Branches;
  /** Virtual seconds per wall second; 0 means as fast as possible. */
  readonly speed?: number;
  readonly paused?: boolean;
  /** Opens containers' resolvers on sockets, if the host has sockets. */
  readonly openDns?: DnsOpener;
  /** Returns the wall time in microseconds since the epoch. A reset cluster starts at this time. */
  readonly wallClock?: () => Micros;
  /** The heap limit in bytes, which determines how much of the past can be held at once. */
  readonly memory?: number;
  /** If true, the timeline is recorded from the start, so that it opens without a replay. */
  readonly remembers?: boolean;
  /**
   * The number of simulation events after which a stored state becomes the journal's starting point, to keep replays
   * short.
   */
  readonly longWay?: number;
  /**
   * Called with a restored journal's damage, before its readable part replaces it. `whole` is true if nothing is
   * readable.
   */
  readonly damaged?: (damage: string, whole: boolean) => void | Promise<void>;
  /**
   * Called with the error when journal writes start to fail, and with undefined when they work again. Changes are
   * refused meanwhile.
   */
  readonly troubled?: (trouble: Error | undefined) => void;
}
