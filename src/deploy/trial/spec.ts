// Makes the service that runs one task of a new spec, so that no visitor and no client finds it.
import type { ServiceSpec } from '../../api';
import { trialOfLabel } from '../../observation/temporary';

/** By default, Traefik gives each service and each container a route. */
const hiddenFromProxies = { 'traefik.enable': 'false' };

/** The name of a service has at most 63 characters. */
const maxNameLength = 48;

export function toTrialSpec({ Name, TaskTemplate }: ServiceSpec, stack: string): ServiceSpec {
  const { ContainerSpec, Networks, ...task } = TaskTemplate;
  return {
    Name: `${Name.slice(0, maxNameLength)}-trial-${crypto.randomUUID().slice(0, 6)}`,
    Labels: { [trialOfLabel]: stack, ...hiddenFromProxies },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: { Mode: 'dnsrr' },
    TaskTemplate: {
      ...task,
      // The network's DNS server also answers for a container's host name.
      ContainerSpec: { ...ContainerSpec, Labels: hiddenFromProxies, Hostname: undefined },
      Networks: Networks?.map(({ Aliases: _, ...attachment }) => attachment),
      RestartPolicy: { Condition: 'none' },
    },
  };
}
