import type { EngineClient } from '../../client/engine-client';
import { isRecord } from '../../formats/collections';

type ObjectKind = 'network' | 'secret' | 'config' | 'service';

/** A planned change to one cluster object. Unchanged objects have no entry. */
export interface ObjectChange {
  readonly kind: ObjectKind;
  readonly name: string;
  readonly change: 'create' | 'update' | 'remove';
  /** The paths that differ in an updated service's spec, such as `TaskTemplate.ContainerSpec.Image`. */
  readonly fields?: readonly string[];
}

/** The specs of all objects, by kind and name. */
export type Objects = ReadonlyMap<string, { readonly kind: ObjectKind; readonly name: string; readonly spec: unknown }>;

export async function objectsOf({ networks, secrets, configs, services }: EngineClient): Promise<Objects> {
  const objects: { kind: ObjectKind; name: string; spec: unknown }[] = [
    ...(await networks.list({ scope: ['swarm'] })).map(({ Name }) => ({
      kind: 'network' as const,
      name: Name,
      spec: {},
    })),
    ...(await secrets.list()).map(({ Spec }) => ({ kind: 'secret' as const, name: Spec.Name, spec: Spec })),
    ...(await configs.list()).map(({ Spec }) => ({ kind: 'config' as const, name: Spec.Name, spec: Spec })),
    ...(await services.list()).map(({ Spec }) => ({ kind: 'service' as const, name: Spec.Name, spec: Spec })),
  ];
  return new Map(objects.map((object) => [`${object.kind} ${object.name}`, object]));
}

/** Returns the changes between two sets of objects, by kind in the order of a deployment. */
export function changesBetween(old: Objects, now: Objects): ObjectChange[] {
  const changes: ObjectChange[] = [];
  for (const [key, { kind, name, spec }] of now) {
    const before = old.get(key);
    if (!before) changes.push({ kind, name, change: 'create' });
    else {
      const fields = differences(before.spec, spec);
      if (fields.length > 0) changes.push({ kind, name, change: 'update', fields });
    }
  }
  for (const [key, { kind, name }] of old) if (!now.has(key)) changes.push({ kind, name, change: 'remove' });
  return changes;
}

/** Returns the paths of the values that differ. Lists are compared as a whole. */
function differences(a: unknown, b: unknown, path = ''): string[] {
  if (isRecord(a) && isRecord(b)) {
    const keys = new Set([...Object.keys(a), ...Object.keys(b)]);
    return [...keys].flatMap((key) => differences(a[key], b[key], path === '' ? key : `${path}.${key}`));
  }
  return JSON.stringify(a) === JSON.stringify(b) ? [] : [path];
}
