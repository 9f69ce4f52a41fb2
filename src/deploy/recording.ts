// Writes the records of releases. A name can be created only once, so each release's number has one owner.

import type { Config } from '../api';
import type { EngineClient } from '../client/engine-client';
import { isRefusal } from '../client/transport';
import type { ClusterView } from '../stack/checks';
import { stackLabel } from '../stack/convert/namespace';
import { beatLabel, recordName, releaseLabel, resultLabel } from '../stack/releases/labels';
import type { ReleaseRecord } from '../stack/releases/record';
import { encodeRecord, recordLabels } from '../stack/releases/record';
import type { Clock } from './election';
import { outlastElection } from './election';
import type { History } from './history';
import { listExpired } from './history';

/** In milliseconds. A run that is sending renews its record, and counts as dead if it stops doing so. */
const times = { beat: 5_000, dead: 30_000, poll: 1_000 };

/** Thrown before the first write to a service, if the swarm shows that the release needs another plan. */
export class OutdatedPlan extends Error {
  override name = 'OutdatedPlan';

  constructor(
    message: string,
    /** The secret whose contents differ from its file. */
    readonly changedSecret?: string,
  ) {
    super(message);
  }
}

export const isOutdatedPlan = (error: unknown): error is OutdatedPlan =>
  error instanceof Error && error.name === 'OutdatedPlan';

type StoredRecord = NonNullable<ClusterView['records']>[number];

const numberOf = ({ Spec }: StoredRecord): number => Number(Spec.Labels?.[releaseLabel]);

const findNewest = (records: readonly StoredRecord[], stack: string): StoredRecord | undefined =>
  records
    .filter(({ Spec }) => Spec.Labels?.[stackLabel] === stack)
    .sort((a, b) => numberOf(a) - numberOf(b))
    .at(-1);

export const listRecords = (client: EngineClient, stack: string): Promise<Config[]> =>
  client.configs.list({ label: [`${stackLabel}=${stack}`, releaseLabel] });

/** Returns the record that a live run is sending. One clock may be wrong, so both must say that a run has died. */
export function findOpenRecord({ records = [], time }: ClusterView, stack: string, clock: Pick<Clock, 'now'>) {
  const newest = findNewest(records, stack);
  if (newest?.Spec.Labels?.[resultLabel] !== 'sending') return undefined;

  const onEngine = Date.parse(time ?? '') - Date.parse(newest.UpdatedAt ?? '');
  const here = clock.now() - Date.parse(newest.Spec.Labels[beatLabel] ?? '');
  return onEngine > times.dead && here > times.dead ? undefined : newest;
}

/** Waits until the run that owns a record has sent its release, or has died. */
export async function awaitTurn(client: EngineClient, open: StoredRecord, clock: Clock): Promise<void> {
  let seen = { version: open.Version?.Index, at: clock.now() };

  while (clock.now() - seen.at <= times.dead) {
    await clock.sleep(times.poll);
    const now = await client.configs.inspect(open.Spec.Name).catch((error: unknown) => {
      return isRefusal(error) && error.status === 404 ? undefined : Promise.reject(error);
    });
    if (now?.Spec.Labels?.[resultLabel] !== 'sending') return;
    if (now.Version.Index !== seen.version) seen = { version: now.Version.Index, at: clock.now() };
  }
}

/** The record of the release that this run sends. */
export class OwnRecord {
  #record: ReleaseRecord;
  #writing: Promise<unknown> = Promise.resolve();
  readonly #heart = setInterval(() => void this.#relabel(), times.beat);

  private constructor(
    private readonly client: EngineClient,
    private readonly history: History,
    private readonly clock: Clock,
    record: ReleaseRecord,
  ) {
    this.#record = record;
  }

  /** Records the unwritten releases, and then this one. Throws OutdatedPlan if another run has come first. */
  static async open(client: EngineClient, history: History, record: ReleaseRecord, clock: Clock): Promise<OwnRecord> {
    const { stack, cluster, unwritten, corrected } = history;
    const specs = [...unwritten, record].map(encodeRecord);
    const overtaken = new OutdatedPlan(`another run has begun a release of ${stack} since the plan`);

    const newest = findNewest(await listRecords(client, stack), stack);
    if (newest?.ID !== findNewest(cluster.records ?? [], stack)?.ID) throw overtaken;
    if (corrected) await relabel(client, corrected, clock);

    for (const spec of specs) {
      await client.configs.create({ ...spec, Labels: { ...spec.Labels, ...beatAt(clock) } }).catch((error: unknown) => {
        throw isRefusal(error) && error.status === 409 ? overtaken : error;
      });
    }

    // The swarm has them now, so a file that stays is harmless.
    await history.saved?.remove().catch(() => {});
    return new OwnRecord(client, history, clock, record);
  }

  get record(): ReleaseRecord {
    return this.#record;
  }

  /** Never throws: a result that can't be noted doesn't change what the swarm runs. */
  note(result: ReleaseRecord['result'], mark?: string): Promise<unknown> {
    clearInterval(this.#heart);
    this.#record = { ...this.#record, result, mark };
    return this.#relabel();
  }

  /** Removes the record of a release that has changed nothing. */
  async withdraw(): Promise<void> {
    await this.note('unfinished');
    await this.#remove(this.#record);
  }

  /** Removes the oldest records, and returns the others. */
  async trim(): Promise<ReleaseRecord[]> {
    const all = [...this.history.records, this.#record];
    const expired = listExpired(all);
    for (const record of expired) await this.#remove(record);
    return all.filter((record) => !expired.includes(record));
  }

  #remove({ stack, number }: ReleaseRecord): Promise<unknown> {
    return this.client.configs.remove(recordName(stack, number)).catch(() => {});
  }

  /** The writes go one by one, so that a late heartbeat can't replace the result. */
  #relabel(): Promise<unknown> {
    const write = () => relabel(this.client, this.#record, this.clock);
    this.#writing = this.#writing.then(() => outlastElection(this.clock, write)).catch(() => {});
    return this.#writing;
  }
}

const beatAt = (clock: Clock) => ({ [beatLabel]: new Date(clock.now()).toISOString() });

async function relabel(client: EngineClient, record: ReleaseRecord, clock: Clock): Promise<void> {
  const { ID, Version, Spec } = await client.configs.inspect(recordName(record.stack, record.number));
  const Labels = { ...recordLabels(record), ...beatAt(clock) };
  await client.configs.update(ID, Version.Index, { Name: Spec.Name, Labels });
}
