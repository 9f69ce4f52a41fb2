// Finds out whether the specs that a prepared change rests on still hold.
import type { Node, Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { ClusterView } from '../../stack/checks';
import { stackLabel } from '../../stack/convert/namespace';
import { isRollback } from '../../trials/run/forecast/requests';
import { isSameValue } from '../../trials/run/prepared/edits';
import type { StoredObject } from '../../trials/run/prepared/objects';
import { objectNamed, readObject, storedObject } from '../../trials/run/prepared/objects';
import type { PreparedChange, Step } from '../../trials/run/prepared/prepare';

/** An object that was created, changed or removed after the change was prepared. */
export interface Conflict {
  readonly kind: string;
  readonly name: string;
  readonly before: StoredObject | undefined;
  readonly now: StoredObject | undefined;
}

/** Reads the present state of a step's object. */
export function readSubject(client: EngineClient, { action, kind, name, before }: Step) {
  return action === 'create' ? objectNamed(client, kind, name) : readObject(client, kind, before?.id ?? name);
}

/** Compares specs and not versions, because each step of an update raises a service's version. */
export function conflictOf({ request, kind, name, before }: Step, now: StoredObject | undefined): Conflict | undefined {
  const isSame = before?.id === now?.id && isSameValue(before?.spec, now?.spec);
  const hasSameTarget = !isRollback(request) || isSameValue(before?.previousSpec, now?.previousSpec);
  return isSame && hasSameTarget ? undefined : { kind, name, before, now };
}

const concurrency = 8;

export async function conflictsOf(client: EngineClient, { steps, wholeStack }: PreparedChange): Promise<Conflict[]> {
  const conflicts: Conflict[] = [];
  for (let start = 0; start < steps.length; start += concurrency) {
    const checks = steps
      .slice(start, start + concurrency)
      .map(async (step) => conflictOf(step, await readSubject(client, step)) ?? []);
    conflicts.push(...(await Promise.all(checks)).flat());
  }
  if (wholeStack === undefined) return conflicts;

  const named = new Set(steps.filter(({ kind }) => kind === 'services').map(({ name }) => name));
  for (const service of await client.services.list({ filters: { label: [`${stackLabel}=${wholeStack}`] } })) {
    const name = service.Spec.Name;
    if (!named.has(name)) conflicts.push({ kind: 'services', name, before: undefined, now: storedObject(service) });
  }
  return conflicts;
}

/** Returns true if any service or node has another spec than in an earlier reading of the swarm. */
export async function haveSpecsChanged(client: EngineClient, { services = [], nodes = [] }: ClusterView) {
  const specs = (objects: readonly (Service | Node)[]) => Object.fromEntries(objects.map(({ ID, Spec }) => [ID, Spec]));
  const now = await Promise.all([client.services.list(), client.nodes.list()]);
  return !isSameValue(specs([...services, ...nodes]), specs(now.flat()));
}
