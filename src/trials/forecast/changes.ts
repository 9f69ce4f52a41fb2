// Describes the changes that API requests ask for. This needs no copy of the swarm, so it also works for changes that
// aren't forecast.
import type { NodeSpec, ServiceSpec } from '../../api';
import { hostnameOf } from '../../diagnosis/finding';
import { byID } from '../../diagnosis/observation';
import { shownOption } from '../../formats/credentials';
import type { ClusterView } from '../../stack/checks';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { changedFields, compareStack, namesByID } from '../../stack/compare/compare-stack';
import { emptyConfig } from '../../stack/compose/load';
import type { ComposeConfig } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import type { WriteRequest } from './requests';
import { createdID, isRollback, subjectOf } from './requests';

export interface Change {
  readonly name: string;
  readonly change: 'create' | 'update' | 'remove';
  /** The changed fields of an update. Credentials are hidden. */
  readonly fields: readonly FieldChange[];
}

export function changesOf(cluster: ClusterView, requests: readonly WriteRequest[]): Change[] {
  const names = new Map([
    ...namesByID(cluster),
    ...[...(cluster.services ?? []), ...(cluster.secrets ?? [])].map(({ ID, Spec }) => [ID, Spec.Name] as const),
    ...(cluster.nodes ?? []).map((node) => [node.ID, hostnameOf(node)] as const),
  ]);
  return requests.map((request, index): Change => {
    const { id } = subjectOf(request);
    const name = id === undefined ? ((request.body as { Name?: string }).Name ?? '') : (names.get(id) ?? id);
    if (id === undefined) names.set(createdID(index), name);
    if (id === undefined || request.method === 'DELETE') return { name, change: id ? 'remove' : 'create', fields: [] };
    const [node, service] = [byID(cluster.nodes, id), byID(cluster.services, id)];
    const spec = isRollback(request) ? service?.PreviousSpec : (request.body as ServiceSpec);
    const fields = service && spec ? changedFields(service.Spec, spec, emptyConfig, '', names, false) : [];
    return { name, change: 'update', fields: node ? nodeFields(node.Spec, request.body as NodeSpec) : fields };
  });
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

/** Returns the changes that `docker stack deploy` makes to services. */
export const deploymentChanges = (
  cluster: ClusterView,
  config: ComposeConfig,
  stack: string,
  prune = false,
): Change[] =>
  compareStack(cluster, config, stack)
    .filter(({ change }) => prune || change !== 'remove')
    .map(({ service, change, fields }) => ({ name: scopedName(stack, service), change, fields }));
