// Lets settled services rest while a trial waits for others, so that they cause no events.
import type { Container } from '../../../simulation/daemon';
import { holdScript, releaseScript } from '../../../simulation/daemon/containers/processes/freezer';
import type { TrialCluster } from '../../copy/trial-cluster';
import { findPeers } from './peers';
import { polls } from './polling';
import type { StuckServices } from './stuck';

/** A script gets this many milliseconds to notice that another service has settled. */
const timeToNotice = 15_000;

export class RestingServices {
  readonly #containers = new Map<Container, string>();
  /** The names of the services that the trial waits for, and the time at which scripts may rest if those stay. */
  #awaited = '';
  #holdAt = Infinity;

  constructor(private readonly trial: TrialCluster) {}

  update({ newlyWell, open }: StuckServices): void {
    const { trial } = this;
    for (const { ID } of newlyWell) {
      for (const container of trial.containersOf(ID)) {
        container.health?.trust(true);
        this.#containers.set(container, ID);
      }
    }

    const awaited = [...open].join();
    if (awaited !== this.#awaited) {
      for (const container of this.#containers.keys()) releaseScript(container);
      this.#awaited = awaited;
      this.#holdAt = trial.now + timeToNotice;
    } else if (trial.now >= this.#holdAt) {
      this.#holdAt = Infinity;
      this.#holdPollingScripts(open);
    }
  }

  /** Holds the scripts that loop, unless they have to do with a service that the trial waits for. */
  #holdPollingScripts(open: ReadonlySet<string>): void {
    const { trial } = this;
    const awaited = trial.all('service').filter(({ Spec }) => open.has(Spec.Name));

    for (const [container, id] of this.#containers) {
      const service = trial.swarm.store.get('service', id);
      if (!service || awaited.includes(service) || !polls(container, trial.clock * 1_000)) continue;

      const isNeeded = awaited.some((other) => findPeers(trial, other, [service]).length > 0);
      if (!isNeeded && !container.listeners?.size && findPeers(trial, service, awaited).length === 0)
        holdScript(container);
    }
  }

  wake(): void {
    for (const container of this.#containers.keys()) {
      container.health?.trust(false);
      releaseScript(container);
    }
  }
}
