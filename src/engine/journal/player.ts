import type { Micros } from '../../sim';
import type { Cluster } from '../cluster';
import type { ClusterConfig } from '../config';
import type { Recorder } from '../past/recorder';
import type { ReplicaOptions } from '../past/replica';
import { Replica } from '../past/replica';
import type { Run } from '../run';
import type { Stage } from '../stage';
import { restoreCluster } from '../state/state';
import { behaviour } from './behaviour';
import type { Checkpoint, JournalHeader } from './format';
import { fold, journalVersion } from './format';
import type { FormerOpener } from './former';
import { translated } from './former';
import type { Lines } from './lines';
import { Walk } from './lines';
import type { Origin } from './origin';
import { beginning, originOf } from './origin';
import { beginningOf, EntryReader, readHead } from './read';
import { repaired } from './repair';
import { Retiming } from './retiming';
import { withoutBlobs } from './with-blobs';

/** The share of the way that restoring a state is; the entries after it are the rest. */
const restoring = 0.8;

/** A journal that was played again. */
export interface Played {
  readonly run: Run;
  readonly origin: Origin;
  readonly header: JournalHeader;
  /** The entries since the origin, a line each. */
  readonly entries: readonly string[];
  /** Virtual time at which it ends. */
  readonly end: Micros;
  /** How time went last. */
  readonly pace: Checkpoint | undefined;
  /** What was collected on the way. */
  readonly recorder: Recorder | undefined;
  /** What is wrong with the journal: then this is what could be read. */
  readonly damage?: string;
  /** Nothing could be read: this is a new cluster. */
  readonly lost?: boolean;
  /** What happened in a journal of an earlier format, in lines of a `Tape`, a list for each file. */
  readonly seen?: readonly (readonly string[])[];
  /** The lines are to be written anew: they are damaged, or of an earlier format. */
  readonly stale: boolean;
}

export interface PlayerOptions extends Pick<ReplicaOptions, 'playing'> {
  /** Hears of requests that a replay could not repeat. */
  readonly unrepeated?: (requests: readonly string[]) => void;
  /** Opens journals of earlier formats; without it they are played as today's code behaves. */
  readonly openFormer?: FormerOpener;
  /** Hears how much of a journal was played: a share of 1. */
  readonly progress?: (share: number) => void;
  /** Gives up: then what is played rejects. */
  readonly signal?: AbortSignal;
}

/** Makes clusters from journals, in slices. */
export class Player {
  readonly #options: PlayerOptions;
  readonly #stage: Stage;

  constructor(options: PlayerOptions, stage: Stage) {
    this.#options = options;
    this.#stage = stage;
  }

  /** The cluster that a journal tells of. Throws what is wrong with the journal. */
  async play(lines: Lines): Promise<Played> {
    const played = await this.playReadable(lines);
    if (played.damage !== undefined) throw new Error(played.damage);
    return played;
  }

  /**
   * The cluster that the readable part of a journal tells of; `otherwise` a new one where not even the head or the state can be
   * read. Throws ForeignJournal. A state with damaged lines is tried again without them (`isMended`).
   */
  async playReadable(given: Lines, otherwise?: ClusterConfig, isMended = false): Promise<Played> {
    const lines = withoutBlobs(given, this.#stage.blobs);
    const [first, second] = await beginningOf(lines);
    const { header, damage } = readHead(first, second);
    if (!header) return this.#anew(damage!, otherwise);
    if (header.swarmscope < journalVersion && this.#options.openFormer) return this.#playFormer(header, lines);
    const way = new Walk(lines);
    await way.next();
    let cluster: Cluster | undefined;
    try {
      if (header.state !== undefined) cluster = await this.#restore(header.state, way);
    } catch (error) {
      const damage = (error as Error).message;
      await way.end();
      if (isMended || this.#options.signal?.aborted) return this.#anew(damage, otherwise);
      const rest = otherwise && (await repaired(lines, this.#stage.blobs).catch(() => undefined));
      if (!rest) return this.#anew(damage, otherwise);
      return { ...(await this.playReadable(rest, otherwise, true)), stale: true, damage };
    }
    const reader = new EntryReader((header.state ?? 0) + 2, header.t);
    for (let line = await way.next(); line !== undefined && reader.take(line); line = await way.next());
    await way.end();
    const known = originOf(header, lines, this.#stage.blobs);
    const make = known.make;
    const origin = cluster ? { ...known, make: once(cluster, make) } : known;
    return this.#playEntries(header, origin, reader);
  }

  /** The cluster of a journal of an earlier format: it is as it was at the journal's end. */
  async #playFormer(header: JournalHeader, lines: Lines): Promise<Played> {
    const { progress, signal, openFormer } = this.#options;
    const all: string[] = [];
    for await (const line of lines) all.push(line);
    const former = await openFormer!(all, this.#stage.blobs, {
      host: this.#stage.host,
      ...(progress && { progress }),
      ...(signal && { signal }),
    });
    const played = await this.playReadable(translated(header, former));
    const { damage = played.damage } = former;
    return { ...played, stale: true, seen: former.seen, ...(damage !== undefined && { damage }) };
  }

  async #playEntries(header: JournalHeader, origin: Origin, reader: EntryReader): Promise<Played> {
    const read = fold(reader.entries);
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
      stale,
      ...(damage !== undefined && { damage }),
    };
    if (retiming.delay === 0) return played;
    // The recorder has seen each attempt, so the past is collected again from the new entries.
    const moved = retiming.entries.map((entry) => JSON.stringify(entry));
    return { ...played, entries: moved, end: end + retiming.delay, recorder: undefined, stale: true };
  }

  async #restore(records: number, way: Walk): Promise<Cluster> {
    const { progress, signal } = this.#options;
    let read = 0;
    const pause = async (): Promise<void> => {
      if (signal?.aborted) throw new Error('the journal was not played to its end');
      await new Promise<void>((resolve) => {
        this.#stage.host.schedule(0, resolve);
      });
      progress?.(restoring * Math.min(1, read / records));
    };
    const counted = async function* () {
      for await (const batch of way.state()) {
        read += batch.length;
        yield batch;
      }
    };
    return restoreCluster(counted(), this.#stage.blobs, { pause });
  }

  async #anew(damage: string, config: ClusterConfig | undefined): Promise<Played> {
    if (!config) throw new Error(damage);
    const header = { swarmscope: journalVersion, behaviour, config };
    return {
      ...(await this.#playEntries(header, beginning(config), new EntryReader(2))),
      damage,
      lost: true,
      stale: true,
    };
  }

  /** What all lines give, at a time that is not before the last one. A large cluster may still have to get there (`Pacer.returnTo`). */
  async repeat(
    origin: Origin,
    lines: readonly string[],
    t: Micros,
    options: ReplicaOptions = {},
  ): Promise<{ readonly run: Run; readonly recorder: Recorder | undefined }> {
    const { progress, signal } = this.#options;
    const replica = new Replica(origin, this.#stage, options);
    if (!lines.some((line) => /^\{"t":\d+,"(?:node|of|made)"/.test(line))) {
      await replica.begin();
      // A large cluster that comes from a state has much to do in its first moment: questions are answered meanwhile.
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

/** The first time gives a cluster that is there already. */
function once(cluster: Cluster, make: Origin['make']): Origin['make'] {
  let ready: Cluster | undefined = cluster;
  return async (pause) => {
    const made = ready ?? (await make(pause));
    ready = undefined;
    return made;
  };
}

/** Virtual time up to which two journals tell the same; lines without their heads. */
export function sharedTime(one: readonly string[], other: readonly string[]): Micros {
  let last = 0;
  for (let index = 0; index < one.length && one[index] === other[index]; index++) {
    last = (JSON.parse(one[index]!) as { t: Micros }).t;
  }
  return last;
}
