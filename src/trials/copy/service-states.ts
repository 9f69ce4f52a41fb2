// Judges the services of a copy while it runs, for decisions and not for reports.
// A service is judged again only if its state may have changed.
import type { Service } from '../../api';
import type { Observation, ServiceState } from '../../diagnosis';
import type { StoredNode } from '../../simulation/swarm/objects';
import { judgeService, observe } from './sick-services';
import type { TrialCluster } from './trial-cluster';

/** Milliseconds after which time alone may have changed the state of a service that isn't well. */
export const pollInterval = 1_000;

/** The same for a sick service without a running task, which only a change of a task can heal. */
const idlePollInterval = 30_000;

function lifetimeOf({ kind, running }: ServiceState): number {
  if (kind === 'well') return Infinity;
  return kind === 'sick' && running === 0 ? idlePollInterval : pollInterval;
}

const shownParts = ['Spec', 'Status', 'Description', 'Role'] as const;

/** A node also changes whenever a task takes it into or out of a network, but the Engine API doesn't show that. */
const looksSame = (node: StoredNode, previous: StoredNode): boolean =>
  shownParts.every((part) => node[part] === previous[part]);

export interface SwarmStates {
  readonly services: readonly Service[];
  stateOf(service: Service): ServiceState;
}

class StateCache {
  readonly #states = new Map<string | undefined, { readonly state: ServiceState; readonly until: number }>();
  #lists: Observation | undefined;

  constructor(private readonly trial: TrialCluster) {
    trial.observe(['task', 'service', 'node', 'network'], (changes) => {
      for (const { kind, object, previous } of changes) {
        if (kind !== 'task') this.#lists = undefined;

        if (kind !== 'node') this.#states.delete(kind === 'task' ? object.ServiceID : object.ID);
        else if (!previous || !looksSame(object, previous)) this.#states.clear();
      }
    });
  }

  async read(): Promise<SwarmStates> {
    const { trial } = this;
    // The store doesn't show that a machine has lost power.
    if (trial.poweredOff.size > 0) this.#states.clear();

    const swarm = Object.assign(await observe(trial, this.#lists), { skipsQuotes: true });
    this.#lists = swarm;
    return { services: swarm.services ?? [], stateOf: (service) => this.#stateOf(service, swarm) };
  }

  #stateOf(service: Service, swarm: Observation): ServiceState {
    const known = this.#states.get(service.ID);
    if (known && swarm.now < known.until) return known.state;

    const state = judgeService(this.trial, service, swarm);
    this.#states.set(service.ID, { state, until: swarm.now + lifetimeOf(state) });
    return state;
  }
}

const caches = new WeakMap<TrialCluster, StateCache>();

export function readStates(trial: TrialCluster): Promise<SwarmStates> {
  const cache = caches.get(trial) ?? new StateCache(trial);
  caches.set(trial, cache);
  return cache.read();
}
