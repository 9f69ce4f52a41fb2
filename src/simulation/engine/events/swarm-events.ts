import type { EventMessage } from '../../../api';
import { inKeyOrder } from '../../../api';
import type { Simulation } from '../../runtime';
import { second } from '../../runtime';
import type { StoredNode, StoredService } from '../../swarm/objects';
import type { Change, Store } from '../../swarm/store';

/** The number of events that an engine keeps for replay (API-73). */
export const keptEvents = 256;

const kinds = ['service', 'node', 'network', 'secret', 'config'] as const;

/** Turns changes of a swarm's objects into Docker events, and keeps the last 256 for replay (API-71). */
export class SwarmEvents {
  readonly #sim: Simulation;
  readonly #emit: (event: EventMessage) => void;
  #events: EventMessage[] = [];

  /** `emit` is called with each new event. */
  constructor(sim: Simulation, store: Store, emit: (event: EventMessage) => void) {
    this.#sim = sim;
    this.#emit = emit;
    store.observe(kinds, (changes) => {
      for (const change of changes) this.#record(change);
    });
  }

  list(): readonly EventMessage[] {
    return this.#events.slice(-keptEvents);
  }

  restore(events: readonly EventMessage[]): void {
    this.#events = [...events];
  }

  #record(change: Change): void {
    const { now } = this.#sim;
    const event: EventMessage = {
      Type: change.kind,
      Action: change.action,
      Actor: { ID: change.object.ID, Attributes: attributes(change) },
      scope: 'swarm',
      time: Math.floor(now / second),
      timeNano: now * 1_000,
    };
    this.#events.push(event);
    if (this.#events.length >= 2 * keptEvents) this.#events = this.#events.slice(-keptEvents);
    this.#emit(event);
  }
}

function attributes(change: Change): Readonly<Record<string, string>> {
  if (change.kind === 'node') {
    const name = change.object.Spec.Name || change.object.Description.Hostname || '';
    return inKeyOrder(
      Object.entries({ name, ...(change.action === 'update' ? nodeChanges(change.previous, change.object) : {}) }),
    );
  }
  const name = 'Spec' in change.object && 'Name' in change.object.Spec ? (change.object.Spec.Name ?? '') : '';
  const more =
    change.kind === 'service' && change.action === 'update' ? serviceChanges(change.previous, change.object) : {};
  return inKeyOrder(Object.entries({ name, ...more }));
}

function nodeChanges(old: StoredNode, now: StoredNode): Record<string, string> {
  return {
    ...difference('availability', old.Spec.Availability, now.Spec.Availability),
    ...difference('role', old.Spec.Role, now.Spec.Role),
    ...difference('state', old.Status.State, now.Status.State),
  };
}

function serviceChanges(old: StoredService, now: StoredService): Record<string, string> {
  const replicas = [old, now].map(({ Spec }) =>
    Spec.Mode?.Global || Spec.Mode?.ReplicatedJob || Spec.Mode?.GlobalJob
      ? undefined
      : String(Spec.Mode?.Replicated?.Replicas ?? 1),
  );
  const states = [old.UpdateStatus?.State, now.UpdateStatus?.State];
  return {
    ...(replicas[0] !== undefined && replicas[1] !== undefined ? difference('replicas', replicas[0], replicas[1]) : {}),
    ...difference('image', old.Spec.TaskTemplate.ContainerSpec?.Image, now.Spec.TaskTemplate.ContainerSpec?.Image),
    ...(states[1] === undefined ? {} : difference('updatestate', states[0], states[1])),
  };
}

function difference(key: string, old: string | undefined, now: string | undefined): Record<string, string> {
  if (old === now) return {};
  return {
    ...(old === undefined ? {} : { [`${key}.old`]: old }),
    ...(now === undefined ? {} : { [`${key}.new`]: now }),
  };
}
