// Finds the services that a failing service may be waiting for.
import type { Service } from '../../../api';
import { attachmentsOf, stackOf } from '../../../observation/observation';
import { unknownHost } from '../../complete/fitting/neighbours';
import { failedContainer } from '../../connections/crashes';
import { textFilesOf } from '../../connections/files';
import { SwarmNames } from '../../connections/names';
import type { TrialCluster } from '../../copy/trial-cluster';

const wordSeparator = /[^\w-]+/;

/** Returns the services of the same stack, and those that a service names or shares a mount with. */
export function findPeers(trial: TrialCluster, service: Service, all: readonly Service[]): Service[] {
  const named = new Set(findNamedServices(trial, service, all));
  const isPeer = (other: Service) =>
    stackOf(other) === stackOf(service) || named.has(other) || sharesMount(service, other);
  return all.filter((other) => other.ID !== service.ID && isPeer(other));
}

/** Returns the services whose names or ports occur in a service's settings, files or output. */
export function findNamedServices(trial: TrialCluster, service: Service, all: readonly Service[]): Service[] {
  const [container] = trial.containersOf(service.ID);
  const { Env = [], Command = [], Args = [], Healthcheck } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const read = container ? [...container.written, ...textFilesOf(container)].map(({ text }) => text) : [];
  const words = new Set(
    [...Env, ...Command, ...Args, ...(Healthcheck?.Test ?? []), ...read].join(' ').split(wordSeparator),
  );
  const isNamed = (other: Service) =>
    listPorts(other).some((port) => words.has(port)) ||
    (sharesNetwork(service, other) && listNames(other).some((name) => words.has(name.split('.')[0] ?? '')));

  return all.filter((other) => other.ID !== service.ID && isNamed(other));
}

const listNames = (service: Service): string[] => [
  service.Spec.Name,
  ...attachmentsOf(service).flatMap(({ Aliases = [] }) => Aliases),
];

const listPorts = ({ Spec }: Service): string[] =>
  (Spec.EndpointSpec?.Ports ?? []).map(({ PublishedPort }) => String(PublishedPort));

const sharesNetwork = (a: Service, b: Service): boolean =>
  attachmentsOf(a).some((own) => attachmentsOf(b).some(({ Target }) => Target === own.Target));

const mountsOf = ({ Spec }: Service) => Spec.TaskTemplate.ContainerSpec?.Mounts ?? [];

/** True if `writer` can write to a mount of `reader`, or to one of its mounts of a type. */
export const sharesMount = (reader: Service, writer: Service, type?: 'volume'): boolean =>
  mountsOf(reader)
    .filter(({ Source, Type }) => Source && Type === (type ?? Type))
    .some((own) => mountsOf(writer).some(({ Source, ReadOnly }) => Source === own.Source && !ReadOnly));

/** True if a service crashes on the name of a service with which it shares no network. No waiting heals that. */
export function crashesOnDistantName(trial: TrialCluster, service: Service): boolean {
  const host = unknownHost.exec(failedContainer(trial, service)?.written.at(-1)?.text ?? '')?.[1];
  if (host === undefined) return false;

  const isDistant = (owner: Service) => !owner.UpdateStatus && !sharesNetwork(service, owner);
  const owners = new SwarmNames(trial.all('service')).meant(service, host);
  return owners.length > 0 && owners.every(isDistant);
}
