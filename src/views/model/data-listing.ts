import { isEqual } from 'es-toolkit/predicate';
import type { EventMessage } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { isRecord } from '../../formats/collections';
import { withoutRecords } from '../../stack/releases/labels';
import { batched } from '../batched';
import { describeOutage, outageOf } from './connection';
import type { DataType, RowObject } from './rows/rows';
import { byName } from './rows/rows';

export const dataTypes: readonly DataType[] = ['secret', 'config', 'volume'];
export const isDataType = (type: string): type is DataType => dataTypes.some((candidate) => candidate === type);

export interface DataObject extends RowObject {
  readonly created?: string;
  readonly driver?: string;
  /** The running task that mounts an anonymous volume. No service's spec names such a volume. */
  readonly user?: { readonly serviceID: string; readonly path: string } | undefined;
}

const anonymousName = /^[0-9a-f]{64}$/;

/** Events within this many wall milliseconds share one listing. */
const batchDelay = 200;

/** The swarm's secrets and configs, and the volumes of the connected node. Nothing is listed before the first `read`. */
export class DataListing {
  /** The engine's errors from the last listing. */
  failures: Partial<Record<DataType, string>> = {};
  isRead = false;
  /** Grows with each listing that differs from the one before. */
  revision = 0;
  #objects: readonly DataObject[] = [];
  readonly #readSoon = batched(() => this.read(), batchDelay);
  readonly #configListeners = new Set<(name: string) => void>();
  #begun = 0;
  /** The sequence number of the newest outdated listing. Results with this or a lower number are ignored. */
  #taken = 0;

  constructor(
    private readonly client: EngineClient,
    private readonly changed: () => void,
  ) {}

  named(type: DataType): DataObject[] {
    return this.#objects.filter((object) => object.type === type);
  }

  async read(): Promise<void> {
    const turn = ++this.#begun;
    const failures: typeof this.failures = {};
    const lists = await Promise.all(
      dataTypes.map((type) =>
        this.#list(type).catch((error: unknown) => {
          const outage = outageOf(error);
          const isRefused = outage.cause === 'refused';
          failures[type] = isRefused ? outage.error : describeOutage(outage)[0];
          return isRefused ? [] : this.named(type);
        }),
      ),
    );
    if (turn <= this.#taken) return;
    this.#taken = turn;
    const objects = lists.flat().sort((a, b) => byName(a.name, b.name));
    if (this.isRead && isEqual([objects, failures], [this.#objects, this.failures])) return;
    this.isRead = true;
    this.#objects = objects;
    this.failures = failures;
    this.revision++;
    this.changed();
  }

  /** Starts to follow the objects, if nothing does yet. */
  follow(): void {
    if (this.#begun === 0) void this.read();
  }

  /** Schedules a new listing, because objects may have changed. */
  touch(): void {
    if (this.#begun > 0) this.#readSoon();
  }

  /** Takes an event of the engine. In a simulation without services, only a listing shows that it is no longer empty. */
  takeEvent({ Type, Actor }: EventMessage, isEmptySimulation: boolean): void {
    this.touch();
    if (isEmptySimulation) this.follow();
    if (Type === 'config') for (const listener of this.#configListeners) listener(Actor.Attributes?.name ?? '');
  }

  /** Calls the listener with the name of each config that changes, also of a release's record, which isn't listed. */
  onConfigEvent(listener: (name: string) => void): () => void {
    this.#configListeners.add(listener);
    return () => this.#configListeners.delete(listener);
  }

  clear(): void {
    this.#readSoon.cancel();
    this.#taken = this.#begun;
    this.isRead = false;
    this.#objects = [];
    this.failures = {};
  }

  async #listVolumes(): Promise<DataObject[]> {
    const volumes = await this.client.volumes.list();
    const hasAnonymous = volumes.some(({ Name }) => anonymousName.test(Name));
    // A socket proxy may allow volumes and refuse containers.
    const containers = hasAnonymous ? await this.client.containers.list().catch(() => []) : [];

    const users = new Map<unknown, DataObject['user']>();
    for (const { Labels, Mounts } of containers) {
      const serviceID = Labels?.['com.docker.swarm.service.id'];
      for (const { Name, Destination } of Mounts?.filter(isRecord) ?? [])
        if (serviceID && anonymousName.test(String(Name))) users.set(Name, { serviceID, path: String(Destination) });
    }

    return volumes.map(({ Name, Driver }) => ({
      type: 'volume',
      id: Name,
      name: Name,
      driver: Driver,
      user: users.get(Name),
    }));
  }

  async #list(type: DataType): Promise<DataObject[]> {
    if (type === 'volume') return this.#listVolumes();
    return withoutRecords(await this.client[`${type}s`].list()).map(({ ID, Spec, CreatedAt }) => ({
      type,
      id: ID,
      name: Spec.Name,
      created: CreatedAt,
    }));
  }
}
