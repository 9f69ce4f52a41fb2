// Small swarms and tried connections for the tests of repairs, which need no copy.
import type { ContainerSpec, Labels, Service, ServiceSpec } from '../../../api';
import { inVariable } from '../../../formats/place';
import { stackLabel } from '../../../stack/convert/namespace';
import type { TriedConnection } from '../../connections/connection';
import { SwarmSpecs } from '../swarm-specs';

/** As in Docker, a name such as `s_web` belongs to the stack `s`. */
function stackLabelsOf(name: string): Labels {
  const [stack = '', own] = name.split('_');
  return own === undefined ? {} : { [stackLabel]: stack };
}

export function serviceOn(Name: string, networks: readonly string[], labels: Labels = {}, more: ContainerSpec = {}) {
  const TaskTemplate = {
    ContainerSpec: { Image: 'acme/app', ...more },
    Networks: networks.map((Target) => ({ Target })),
  };
  const Spec: ServiceSpec = { Name, Labels: { ...stackLabelsOf(Name), ...labels }, TaskTemplate };
  return { ID: Name, Spec } as Service;
}

/** The swarm has each network that a service is on. */
export function swarmOf(...services: Service[]): SwarmSpecs {
  const names = services.flatMap(({ Spec }) => Spec.TaskTemplate.Networks?.map(({ Target = '' }) => Target) ?? []);
  const networks = names.map((Name) => ({ Id: Name, Name, Labels: stackLabelsOf(Name) }));
  return new SwarmSpecs(services, networks);
}

/** Returns a connection from `s_web` to `db`, which fails unless `more` says otherwise. */
export const tried = (more: Partial<TriedConnection>): TriedConnection => ({
  kind: 'reference',
  service: 's_web',
  declaredIn: inVariable('DB_HOST'),
  host: 'db',
  result: 'fails',
  leadsTo: ['s_db'],
  ...more,
});
