// Chooses the services for the swarm copy on which a change is tried.
import type { Service, ServiceSpec } from '../../../api';
import { attachmentsOf, isGlobal } from '../../../observation/observation';
import type { ClusterView } from '../../../stack/checks';
import { servicesNear } from '../../plan/neighbourhood';
import type { WriteRequest } from './requests';
import { subjectOf } from './requests';

export interface Scope {
  /** The swarm to copy. A large swarm is reduced to the services that the requests can affect. */
  readonly cluster: ClusterView;
  /** The specs that may run during the change. */
  readonly specs: readonly ServiceSpec[];
  /** The services that the requests name or create, or that use a named node, secret or config. */
  readonly names: ReadonlySet<string>;
}

export function forecastScope(whole: ClusterView, requests: readonly WriteRequest[]): Scope {
  const { nodes = [], services = [], tasks = [] } = whole;
  const subjects = new Set(requests.flatMap((request) => subjectOf(request).id ?? []));
  const sent = requests.flatMap((request) =>
    subjectOf(request).kind === 'services' && request.body ? (request.body as ServiceSpec) : [],
  );
  const changesNodes = nodes.some(({ ID }) => subjects.has(ID));
  const placed = new Set(
    tasks.flatMap(({ NodeID, ServiceID }) => ((NodeID ? subjects.has(NodeID) : changesNodes) ? ServiceID : [])),
  );
  const isReached = (service: Service): boolean => {
    const { Secrets = [], Configs = [] } = service.Spec.TaskTemplate.ContainerSpec ?? {};
    const ids = [service.ID, ...Secrets.map(({ SecretID }) => SecretID), ...Configs.map(({ ConfigID }) => ConfigID)];
    return ids.some((id) => subjects.has(id)) || placed.has(service.ID) || (changesNodes && isGlobal(service));
  };
  const reached = services.filter(isReached);
  const specs = [...sent, ...reached.flatMap(({ Spec, PreviousSpec }) => [Spec, PreviousSpec ?? Spec])];
  const names = new Set(specs.map(({ Name }) => Name));
  const networks = specs.flatMap((Spec) => attachmentsOf({ Spec } as Service).flatMap(({ Target }) => Target ?? []));
  const future = specs.map((Spec) => ({ Spec }) as Service);
  const cluster = servicesNear(whole, ({ Spec }) => names.has(Spec.Name), [...networks, ...subjects], future);
  // The trial reads the copy through its first manager, so put the nodes that the requests change last.
  const sorted = nodes.toSorted((a, b) => Number(subjects.has(a.ID)) - Number(subjects.has(b.ID)));
  return { cluster: { ...cluster, nodes: sorted }, specs, names };
}
