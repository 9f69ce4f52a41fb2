// Decides which run may write to a stack: the one whose ID is on the newest record. Each run first claims that record
// with its version, and a name can be created only once, so two runs never both succeed.

import type { Config, ConfigSpec } from '../api';
import { messageOf } from '../api/errors';
import type { EngineClient } from '../client/engine-client';
import { isRefusal } from '../client/transport';
import type { Message } from '../formats/message';
import { english, say } from '../formats/message';
import type { ClusterView } from '../stack/checks';
import { stackLabel } from '../stack/convert/namespace';
import type { ReleaseFacts } from '../stack/releases/facts';
import { decodeFacts } from '../stack/releases/facts';
import {
  beatLabel,
  ownerLabel,
  recordName,
  releaseLabel,
  resultLabel,
  verdictLabel,
  writtenLabel,
} from '../stack/releases/labels';
import type { ReleaseRecord } from '../stack/releases/record';
import { encodeRecord, recordLabels } from '../stack/releases/record';
import type { Clock } from './clock';
import { persist } from './clock';
import type { History } from './history';
import { listExpired } from './history';
import { staleVersion } from './writes/apply';
import type { Conflict } from './writes/conflicts';

/** In milliseconds. A run that is sending renews its record, and counts as dead if it stops doing so. */
const times = { beat: 5_000, dead: 30_000, poll: 1_000 };

/** Thrown before the first write to a service, if the swarm shows that the release needs another plan. */
export class OutdatedPlan extends Error {
  override name = 'OutdatedPlan';

  constructor(
    readonly reason: Message,
    /** Without conflicts, another run has come first. */
    readonly found: { readonly conflicts?: readonly Conflict[] } = {},
  ) {
    super(english(reason));
  }
}

export const isOutdatedPlan = (error: unknown): error is OutdatedPlan =>
  error instanceof Error && error.name === 'OutdatedPlan';

type StoredRecord = NonNullable<ClusterView['records']>[number];
type Labels = Readonly<Record<string, string>>;

const numberOf = ({ Spec }: StoredRecord): number => Number(Spec.Labels?.[releaseLabel]);

const findNewest = <One extends StoredRecord>(records: readonly One[], stack: string): One | undefined =>
  records
    .filter(({ Spec }) => Spec.Labels?.[stackLabel] === stack)
    .sort((a, b) => numberOf(a) - numberOf(b))
    .at(-1);

export const listRecords = (client: EngineClient, stack: string): Promise<Config[]> =>
  client.configs.list({ label: [`${stackLabel}=${stack}`, releaseLabel] });

/** True if a run makes the others wait. One of 0.9.0 shows that only in the result. */
const isHeld = ({ Spec: { Labels = {} } }: StoredRecord): boolean =>
  Labels[writtenLabel] === undefined ? Labels[resultLabel] === 'sending' : Labels[beatLabel] !== undefined;

/** Returns the record that a live run holds. One clock may be wrong, so both must say that a run has died. */
export function findHeldRecord({ records = [], time }: ClusterView, stack: string, clock: Pick<Clock, 'now'>) {
  const newest = findNewest(records, stack);
  if (!newest || !isHeld(newest)) return undefined;

  const onEngine = Date.parse(time ?? '') - Date.parse(newest.UpdatedAt ?? '');
  const here = clock.now() - Date.parse(newest.Spec.Labels?.[beatLabel] ?? '');
  return onEngine > times.dead && here > times.dead ? undefined : newest;
}

/** Returns undefined if the record is gone. */
const inspectRecord = (client: EngineClient, id: string): Promise<Config | undefined> =>
  client.configs.inspect(id).catch((error: unknown) => {
    return isRefusal(error) && error.status === 404 ? undefined : Promise.reject(error);
  });

/** Waits until a run has let go of a record. If that run has died instead, it returns the record's last version. */
export async function awaitTurn(client: EngineClient, held: StoredRecord, clock: Clock, signal?: AbortSignal) {
  let seen = { version: held.Version?.Index, at: clock.now() };

  while (clock.now() - seen.at <= times.dead) {
    await clock.sleep(times.poll);
    if (signal?.aborted) return undefined;

    const now = await persist(clock, () => inspectRecord(client, held.Spec.Name));
    if (!now || !isHeld(now)) return undefined;
    if (now.Version.Index !== seen.version) seen = { version: now.Version.Index, at: clock.now() };
  }
  return seen.version;
}

const overtaken = (stack: string) => new OutdatedPlan(say('Another run has begun a release of {0}.', stack));

/** Returns the newest record. Throws OutdatedPlan if another run has recorded a release since the reading. */
export async function readNewest(client: EngineClient, { stack, cluster }: History): Promise<Config | undefined> {
  const newest = findNewest(await listRecords(client, stack), stack);
  if (newest?.ID !== findNewest(cluster.records ?? [], stack)?.ID) throw overtaken(stack);
  return newest;
}

/** One run's right to write to a stack. */
export class Ownership {
  readonly #runID = crypto.randomUUID();
  /** The ID of the config that this run has claimed, and the config that it has created. */
  #claimed: string | undefined;
  #created: { readonly id: string; readonly record: ReleaseRecord } | undefined;
  /** This run has noted these facts about its own release. */
  #facts: Partial<ReleaseFacts> = {};
  #heart: Disposable | undefined;
  #lastBeat = 0;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly client: EngineClient,
    private readonly clock: Clock,
    readonly history: History,
  ) {}

  /**
   * Notes how the run has found the newest release, and records the unwritten ones and its own, if it has one. Throws
   * OutdatedPlan if another run has come first.
   */
  static async take(client: EngineClient, clock: Clock, history: History, record: ReleaseRecord | undefined) {
    const own = new Ownership(client, clock, history);
    const specs = [...history.unwritten, ...(record ? [record] : [])].map(encodeRecord);

    try {
      await persist(clock, () => own.#claim());
      for (const spec of specs) await own.#create(spec, spec === specs.at(-1) ? record : undefined);
    } catch (error) {
      await own.#letGoOfClaim();
      throw error;
    }

    // The swarm has them now, so a file that stays is harmless.
    await history.saved?.remove().catch(() => {});
    own.#heart = clock.repeat(times.beat, () => own.isOwner().catch(() => {}));
    return own;
  }

  /** The release that this run has recorded. */
  get record(): ReleaseRecord | undefined {
    return this.#created && { ...this.#created.record, ...this.#facts };
  }

  async #claim(): Promise<void> {
    const { stack, cluster, records, unwritten } = this.history;
    const stored = await readNewest(this.client, this.history);
    const planned = findNewest(cluster.records ?? [], stack);
    const record = records.at(-1 - unwritten.length);
    if (!stored || !record) return;

    // A record that was held at the time of the plan, and hasn't changed since, is that of a dead run.
    const isTaken = isHeld(stored) && stored.Version.Index !== planned?.Version?.Index;
    if (isTaken && !this.#isOwn(stored)) throw overtaken(stack);

    // Its own run may have seen more meanwhile.
    const hasNewVerdict = stored.Spec.Labels?.[verdictLabel] !== planned?.Spec.Labels?.[verdictLabel];
    const facts = hasNewVerdict ? decodeFacts(stored.Spec.Labels ?? {}) : undefined;
    this.#claimed = stored.ID;
    await this.#relabel(stored, { ...recordLabels({ ...record, ...facts }), ...this.#beat() }).catch(
      (error: unknown) => (staleVersion.test(messageOf(error)) ? this.#claim() : Promise.reject(error)),
    );
  }

  /** Only this run's own release has a `record`. */
  async #create(spec: ConfigSpec, record: ReleaseRecord | undefined): Promise<void> {
    const Labels = record ? { ...recordLabels(record, true), ...this.#beat() } : { ...spec.Labels, ...this.#owner };

    const id = await persist(this.clock, () =>
      this.client.configs.create({ ...spec, Labels }).then(
        ({ ID }) => ID,
        async (error: unknown) => {
          if (!isRefusal(error) || error.status !== 409) throw error;

          // An earlier attempt may have arrived, although its answer hasn't.
          const existing = await inspectRecord(this.client, spec.Name);
          if (existing && this.#isOwn(existing)) return existing.ID;
          throw overtaken(this.history.stack);
        },
      ),
    );
    if (record) this.#created = { id, record };
  }

  get #owner(): Labels {
    return { [ownerLabel]: this.#runID };
  }

  #beat(): Labels {
    this.#lastBeat = this.clock.now();
    return { ...this.#owner, [beatLabel]: new Date(this.#lastBeat).toISOString() };
  }

  #isOwn({ Spec }: Config): boolean {
    return Spec.Labels?.[ownerLabel] === this.#runID;
  }

  #relabel({ ID, Version, Spec }: Config, Labels: Labels): Promise<unknown> {
    return this.client.configs.update(ID, Version.Index, { Name: Spec.Name, Labels });
  }

  /** Reads a record, and gives it the labels that `edit` returns. The edits go one by one, so that none is lost. */
  #edit(id: string | undefined, edit: (stored: Config) => Labels | undefined): Promise<Config | undefined> {
    const write = async (): Promise<Config | undefined> => {
      const stored = id === undefined ? undefined : await inspectRecord(this.client, id);
      const labels = stored && edit(stored);
      if (!stored || !labels) return stored;

      return this.#relabel(stored, labels).then(
        () => stored,
        (error: unknown) => (staleVersion.test(messageOf(error)) ? write() : Promise.reject(error)),
      );
    };

    const result = this.#writing.then(() => persist(this.clock, write));
    this.#writing = result.catch(() => {});
    return result;
  }

  /** Ask this before each write. While the run holds the stack, it also shows that it is alive. Throws if the swarm can't tell. */
  async isOwner(): Promise<boolean> {
    const isDue = this.clock.now() - this.#lastBeat >= times.beat / 2;
    const stored = await this.#edit(this.#created?.id ?? this.#claimed, (now) =>
      isDue && this.#heart && this.#isOwn(now) ? { ...now.Spec.Labels, ...this.#beat() } : undefined,
    );
    return stored !== undefined && this.#isOwn(stored);
  }

  /**
   * Notes facts about this run's release, and lets other runs go ahead. It never throws: the next run sees for itself
   * what the swarm has.
   */
  async note(facts: Partial<ReleaseFacts>): Promise<void> {
    this.#heart?.[Symbol.dispose]();
    this.#heart = undefined;
    this.#facts = { ...this.#facts, ...facts };
    if (!this.#created) return this.#letGoOfClaim();

    const { id, record } = this.#created;
    await this.#edit(id, (stored) => {
      const noted = recordLabels({ ...record, ...decodeFacts(stored.Spec.Labels ?? {}), ...this.#facts });
      return this.#isOwn(stored) ? { ...noted, ...this.#owner } : { ...stored.Spec.Labels, ...noted };
    }).catch(() => {});
  }

  async #letGoOfClaim(): Promise<void> {
    await this.#edit(this.#claimed, (stored) => {
      const { [beatLabel]: beat, ...others } = stored.Spec.Labels ?? {};
      return beat !== undefined && this.#isOwn(stored) ? others : undefined;
    }).catch(() => {});
  }

  /** Removes the record of a release that has changed nothing. */
  async withdraw(): Promise<void> {
    const created = this.#created;
    if (created && (await this.isOwner().catch(() => false))) await this.#remove(created.id);
    await this.note({});

    this.#created = undefined;
    await this.#letGoOfClaim();
  }

  /** Removes the oldest records, and returns the others. */
  async trim(): Promise<ReleaseRecord[]> {
    const all = [...this.history.records, ...(this.record ? [this.record] : [])];
    const expired = listExpired(all);
    for (const { stack, number } of expired) await this.#remove(recordName(stack, number));
    return all.filter((record) => !expired.includes(record));
  }

  /** Replaces an earlier record, because Docker can't change a config's data. It never throws. */
  async rewrite(record: ReleaseRecord): Promise<void> {
    const spec = encodeRecord(record);
    await this.#remove(spec.Name);
    await persist(this.clock, () => this.client.configs.create(spec)).catch(() => {});
  }

  #remove(id: string): Promise<unknown> {
    return persist(this.clock, () => this.client.configs.remove(id)).catch(() => {});
  }
}
