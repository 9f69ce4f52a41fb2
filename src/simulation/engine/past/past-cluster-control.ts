import type { Micros } from '../../runtime';
import type { Resolvers } from '../dns/resolvers';
import { EngineError } from '../http';
import type { Lines } from '../journal/lines';
import type { ClusterControl } from '../lab/cluster-control';
import type { HostTimers, Pacer } from '../lifecycle/pacer';
import type { BlobReader } from '../state/state';

/** Controls a copy of the cluster that shows a past moment. Its clock can be read, and all changes are refused. */
export class PastClusterControl implements ClusterControl {
  readonly #present: ClusterControl;
  readonly #now: () => Micros;

  constructor(
    present: ClusterControl,
    readonly pacer: Pacer,
    now: () => Micros,
  ) {
    this.#present = present;
    this.#now = now;
  }

  get present(): Micros {
    return this.#now();
  }

  get host(): HostTimers {
    return this.#present.host;
  }

  get blobs(): BlobReader {
    return this.#present.blobs;
  }

  get whole(): Lines {
    return this.#present.whole;
  }

  get resolvers(): Resolvers {
    return this.#present.resolvers;
  }

  get hosts(): ClusterControl['hosts'] {
    return this.#present.hosts;
  }

  get branches(): ClusterControl['branches'] {
    return this.#present.branches;
  }

  get past(): ClusterControl['past'] {
    return this.#present.past;
  }

  setClock(): Promise<void> {
    return refuse();
  }

  reset(): Promise<void> {
    return refuse();
  }

  load(): Promise<undefined> {
    return refuse();
  }

  rewind(): Promise<void> {
    return refuse();
  }

  fork(): Promise<string> {
    return refuse();
  }

  switchTo(): Promise<void> {
    return refuse();
  }
}

function refuse(): Promise<never> {
  return Promise.reject(new EngineError(403, "you can't change the past"));
}
