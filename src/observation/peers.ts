import type { Service } from '../api';
import { memoizeByObject } from '../simulation/runtime/once';
import type { Observation } from './observation';
import { attachmentsOf } from './observation';

/** Indexes the services by their DNS names. The key consists of the network's ID and the name in lower case. */
export const nameOwners = ({ services = [] }: Observation) => ownersAmong(services);

const ownersAmong = memoizeByObject((services: readonly Service[]) =>
  Map.groupBy(
    services.flatMap((service) =>
      attachmentsOf(service).flatMap(({ Target: network = '', Aliases }) => {
        const names = new Set([service.Spec.Name, ...(Aliases ?? [])].map((name) => name.toLowerCase()));
        return [...names].map((name) => ({ name, network, service }));
      }),
    ),
    ({ name, network }) => `${network} ${name}`,
  ),
);

/** Returns the other services on a service's networks whose names occur as words in a text. */
export function peersNamedIn(text: string, service: Service, swarm: Observation): Service[] {
  const words = new Set(text.toLowerCase().match(/\w(?:[\w.-]*\w)?/g));
  const owners = attachmentsOf(service).flatMap(({ Target }) =>
    [...words].flatMap((word) => nameOwners(swarm).get(`${Target} ${word.replace(/^tasks\./, '')}`) ?? []),
  );
  return [...new Set(owners.map((owner) => owner.service))].filter(({ ID }) => ID !== service.ID);
}

/** Returns the services that a service's variables or commands name, or the last log lines of one of its tasks. */
export function peersUsedBy(service: Service, taskID: string | undefined, swarm: Observation): Service[] {
  const { Env, Command, Args, Healthcheck } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const values = (Env ?? []).map((variable) => variable.slice(variable.indexOf('=') + 1));
  const log = swarm.logs?.get(taskID ?? '')?.slice(-5);
  return peersNamedIn([values, Command, Args, Healthcheck?.Test, log].flat().join(' '), service, swarm);
}
