// Describes the changes that a prepared change makes. This needs no copy of the swarm, so it also works for changes that
// aren't forecast.
import type { NodeSpec, ServiceSpec } from '../../../api';
import { shownOption } from '../../../formats/credentials';
import type { ClusterView } from '../../../stack/checks';
import type { FieldChange } from '../../../stack/compare/compare-stack';
import { changedFields, compareStack, namesByID } from '../../../stack/compare/compare-stack';
import type { NamesByID } from '../../../stack/compare/predefined';
import { emptyConfig } from '../../../stack/compose/load';
import type { ComposeConfig } from '../../../stack/compose/types';
import { scopedName } from '../../../stack/convert/namespace';
import type { Version } from '../../../stack/releases/versions';
import { joinVersionChanges } from '../../plan/version-changes';
import { createdID, isRollback } from '../forecast/requests';
import type { Step } from './prepare';

export interface Change {
  /** The object's collection, such as `services`. */
  readonly kind: string;
  readonly name: string;
  readonly change: 'create' | 'update' | 'remove';
  /** The changed fields of an update. Credentials are hidden. */
  readonly fields: readonly FieldChange[];
}

/** `cluster` supplies the names of the networks and configs that specs refer to. */
export function changesOf(steps: readonly Step[], cluster: ClusterView): Change[] {
  const names = new Map([...namesByID(cluster), ...steps.map(({ name }, index) => [createdID(index), name] as const)]);
  return steps.map(({ request, action, kind, name, before }) => {
    const after = isRollback(request) ? before?.previousSpec : request.body;
    const fields = action === 'update' ? specChanges(kind, before?.spec, after, names) : [];
    return { kind, name, change: action, fields };
  });
}

/** Returns the fields in which two specs of an object differ. Of a secret or a config, only labels can change. */
export function specChanges(kind: string, before: unknown, after: unknown, names: NamesByID): FieldChange[] {
  if (!before || !after) return [];
  if (kind !== 'services') return nodeFields(before as NodeSpec, after as NodeSpec);
  return changedFields(before as ServiceSpec, after as ServiceSpec, emptyConfig, '', names, false);
}

function nodeFields(before: NodeSpec, after: NodeSpec): FieldChange[] {
  const [old, now] = [before, after].map(
    ({ Role, Availability, Labels }): Readonly<Record<string, string | undefined>> => ({
      role: Role,
      availability: Availability,
      ...Object.fromEntries(Object.entries(Labels ?? {}).map(([name, value]) => [`labels.${name}`, value])),
    }),
  );
  return Object.keys({ ...old, ...now }).flatMap((key) => {
    const shown = (value?: string) => value && shownOption(key.replace('labels.', ''), value);
    return old![key] === now![key] ? [] : { path: [key], old: shown(old![key]), new: shown(now![key]) };
  });
}

/** Returns a deployment's changes with the names that its files use. Services come first, and removed ones before all. */
export function deploymentChanges(
  steps: readonly Step[],
  cluster: ClusterView,
  config: ComposeConfig,
  stack: string,
  versions?: readonly Version[],
): Change[] {
  const compared = compareStack(cluster, config, stack);
  const fields = new Map(
    compared.map((found) => [
      scopedName(stack, found.service),
      joinVersionChanges(found.fields, { stack, config, versions }),
    ]),
  );
  const services = steps.filter(({ kind }) => kind === 'services');
  const others = steps.filter(({ kind }) => kind !== 'services');
  return [
    ...services.map(({ kind, name, action }) => ({ kind, name, change: action, fields: fields.get(name) ?? [] })),
    ...changesOf(others, cluster),
  ];
}
