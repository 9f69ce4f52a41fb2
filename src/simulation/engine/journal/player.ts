import type { Micros } from '../../runtime';
import type { Cluster } from '../cluster';
import type { ClusterConfig } from '../config';
import type { ClusterEnvironment } from '../lifecycle/cluster-environment';
import type { ClusterRun } from '../lifecycle/cluster-run';
import type { Recorder } from '../past/recorder';
import type { ReplicaOptions } from '../past/replica';
import { Replica } from '../past/replica';
import type { EventLine } from '../past/timeline-writer';
import { restoreCluster } from '../state/state';
import { behaviour } from './behaviour';
import type { Checkpoint, JournalHeader } from './format';
import { foldTimes, journalVersion } from './format';
import type { FormerOpener } from './former';
import { toCurrentFormat } from './former';
import type { Lines } from './lines';
import { LineCursor } from './lines';
import type { Origin } from './origin';
import { newOrigin, originOf } from './origin';
import { EntryReader, firstTwoLines, readHead } from './read';
import { repairJournal } from './repair';
import { Retiming } from './retiming';
import { withoutBlobs } from './with-blobs';

/** The share of the progress bar for restoring the state. Replaying the entries takes the rest. */
const restoreShare = 0.8;

/** The result of replaying a journal. */
export interface ReplayResult {
  readonly run: ClusterRun;
  readonly origin: Origin;
  readonly header: JournalHeader;
  /** The entries since the journal's starting point, one line each. */
  readonly entries: readonly string[];
  /** The virtual time at which the journal ends. */
  readonly end: Micros;
  /** The clock's last speed and pause setting. */
  readonly pace: Checkpoint | undefined;
  /** The recorder that collected the timeline during the replay, if any. */
  readonly recorder: Recorder | undefined;
  /** The replayed requests, as lines of a stored timeline. */
  readonly requests: readonly EventLine[];
  /** A description of the damage to the journal, if any. The result then covers only the readable part. */
  readonly damage?: string;
  /** True if nothing was readable, so that the cluster is new. */
  readonly lost?: boolean;
  /** The timeline's lines from a journal in an earlier format, in one list per file. */
  readonly seen?: readonly (readonly string[])[];
  /** True if the journal must be rewritten, because it is damaged or in an earlier format. */
  readonly stale: boolean;
}

export interface PlayerOptions extends Pick<ReplicaOptions, 'playing'> {
  /** Receives the requests that a replay could not repeat. */
  readonly unrepeated?: (requests: readonly string[]) => void;
  /**
   * The function that opens journals in earlier formats. If it is absent, such journals are replayed with the current
   * simulation.
   */
  readonly openFormer?: FormerOpener;
  /** Receives the replay's progress, from 0 to 1. */
  readonly progress?: (share: number) => void;
  /** Aborts the replay, which then rejects. */
  readonly signal?: AbortSignal;
}

/** Rebuilds clusters from journals, in time slices. */
export class Player {
  readonly #options: PlayerOptions;
  readonly #environment: ClusterEnvironment;

  constructor(options: PlayerOptions, environment: ClusterEnvironment) {
    this.#options = options;
    this.#environment = environment;
  }

  /** Replays a journal. Throws if it is damaged. */
  async play(lines: Lines): Promise<ReplayResult> {
    const played = await this.playReadable(lines);
    if (played.damage !== undefined) throw new Error(played.damage);
    return played;
  }

  /**
   * Replays the readable part of a journal. If the header or state is unreadable, it creates a new cluster from
   * `otherwise`. A state with damaged lines is retried once without them (`isMended`). Throws ForeignJournal.
   */
  async playReadable(given: Lines, otherwise?: ClusterConfig, isMended = false): Promise<ReplayResult> {
    const lines = withoutBlobs(given, this.#environment.blobs);
    const [first, second] = await firstTwoLines(lines);
    const { header, damage } = readHead(first, second);
    if (!header) return this.#playNewCluster(damage!, otherwise);
    if (header.swarmscope < journalVersion && this.#options.openFormer) return this.#playFormer(header, lines);
    const way = new LineCursor(lines);
    await way.next();
    let cluster: Cluster | undefined;
    try {
      if (header.state !== undefined) cluster = await this.#restore(header.state, way);
    } catch (error) {
      const damage = (error as Error).message;
      await way.end();
      if (isMended || this.#options.signal?.aborted) return this.#playNewCluster(damage, otherwise);
      const rest = otherwise && (await repairJournal(lines, this.#environment.blobs).catch(() => undefined));
      if (!rest) return this.#playNewCluster(damage, otherwise);
      return { ...(await this.playReadable(rest, otherwise, true)), stale: true, damage };
    }
    const reader = new EntryReader((header.state ?? 0) + 2, header.t);
    for (let line = await way.next(); line !== undefined && reader.take(line); line = await way.next());
    await way.end();
    const known = originOf(header, lines, this.#environment.blobs);
    const make = known.make;
    const origin = cluster ? { ...known, make: once(cluster, make) } : known;
    return this.#playEntries(header, origin, reader);
  }

  /** Opens a journal in an earlier format, and returns the cluster as it was at the journal's end. */
  async #playFormer(header: JournalHeader, lines: Lines): Promise<ReplayResult> {
    const { progress, signal, openFormer } = this.#options;
    const all = await Array.fromAsync(lines);
    const former = await openFormer!(all, this.#environment.blobs, {
      host: this.#environment.host,
      ...(progress && { progress }),
      ...(signal && { signal }),
    });
    const played = await this.playReadable(toCurrentFormat(header, former));
    const { damage = played.damage } = former;
    return { ...played, stale: true, seen: former.seen, ...(damage !== undefined && { damage }) };
  }

  async #playEntries(header: JournalHeader, origin: Origin, reader: EntryReader): Promise<ReplayResult> {
    const read = foldTimes(reader.entries);
    const entries = read.map((entry) => JSON.stringify(entry));
    const end = read.at(-1)?.t ?? origin.t;
    const pace = read.findLast((entry) => 'paused' in entry) as Checkpoint | undefined;
    const { playing, unrepeated } = this.#options;
    const retiming = new Retiming();
    const { run, recorder } = await this.repeat(origin, ['', ...entries], end, { collects: true, retiming, playing });
    if (retiming.lost.length > 0) unrepeated?.(retiming.lost);
    const { damage } = reader;
    const stale = damage !== undefined || header.swarmscope !== journalVersion;
    const played = {
      run,
      origin,
      header,
      entries,
      end,
      pace,
      recorder,
      requests: recorder?.history.requestLines() ?? [],
      stale,
      ...(damage !== undefined && { damage }),
    };
    if (retiming.delay === 0) return played;
    // Discard the timeline recorder, because it also saw the failed attempts of retried requests. The timeline is
    // recorded again from the entries with their new times.
    const moved = retiming.entries.map((entry) => JSON.stringify(entry));
    // A retried request has a line for each attempt, and the last one counts.
    const requests = [...new Map(played.requests.map((line) => [line.n, line])).values()];
    return { ...played, requests, entries: moved, end: end + retiming.delay, recorder: undefined, stale: true };
  }

  async #restore(records: number, way: LineCursor): Promise<Cluster> {
    const { progress, signal } = this.#options;
    let read = 0;
    const pause = async (): Promise<void> => {
      if (signal?.aborted) throw new Error('the journal was not played to its end');
      await new Promise<void>((resolve) => {
        this.#environment.host.schedule(0, resolve);
      });
      progress?.(restoreShare * Math.min(1, read / records));
    };
    const counted = async function* () {
      for await (const batch of way.state()) {
        read += batch.length;
        yield batch;
      }
    };
    return restoreCluster(counted(), this.#environment.blobs, { pause });
  }

  async #playNewCluster(damage: string, config: ClusterConfig | undefined): Promise<ReplayResult> {
    if (!config) throw new Error(damage);
    const header = { swarmscope: journalVersion, behaviour, config };
    return {
      ...(await this.#playEntries(header, newOrigin(config), new EntryReader(2))),
      damage,
      lost: true,
      stale: true,
    };
  }

  /**
   * Replays all lines up to time `t`, which must not precede the last line. A large cluster may still have to advance
   * to `t` (`Pacer.returnTo`).
   */
  async repeat(
    origin: Origin,
    lines: readonly string[],
    t: Micros,
    options: ReplicaOptions = {},
  ): Promise<{ readonly run: ClusterRun; readonly recorder: Recorder | undefined }> {
    const { progress, signal } = this.#options;
    const replica = new Replica(origin, this.#environment, options);
    if (!lines.some((line) => /^\{"t":\d+,"(?:node|of|made)"/.test(line))) {
      await replica.begin();
      // A large restored cluster has many events due at its start. Return before they have run, so that it can answer
      // reads meanwhile.
      if (t === origin.t || replica.run.cluster.engines.some(({ asleep }) => asleep)) return replica;
    }
    const whole = Math.max(1, t - origin.t);
    const arrived = await replica.goTo({ t, entries: origin.entries + lines.length - 1 }, lines, () => {
      progress?.(Math.min(1, (replica.place.t - origin.t) / whole));
      return !signal?.aborted;
    });
    if (!arrived) throw new Error('the journal was not played to its end');
    return replica;
  }
}

/** Wraps `make` so that its first call returns an existing cluster. */
function once(cluster: Cluster, make: Origin['make']): Origin['make'] {
  let ready: Cluster | undefined = cluster;
  return async (pause) => {
    const made = ready ?? (await make(pause));
    ready = undefined;
    return made;
  };
}

/** Returns the virtual time up to which two journals agree. Both are given without their headers. */
export function lastCommonTime(entries: readonly string[], other: readonly string[]): Micros {
  let last = 0;
  for (let index = 0; index < entries.length && entries[index] === other[index]; index++) {
    last = (JSON.parse(entries[index]!) as { t: Micros }).t;
  }
  return last;
}
