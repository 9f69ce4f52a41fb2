// Makes the service that runs one task of a new spec, so that no visitor and no client finds it.
import type { ServiceSpec } from '../../api';
import { trialOfLabel } from '../../observation/temporary';

/** By default, Traefik gives each service and each container a route. */
const hiddenFromProxies = { 'traefik.enable': 'false' };

/** The name of a service has at most 63 characters. */
const maxNameLength = 48;

/** The container's labels name the ports on which it is asked. An unknown image in a simulated swarm listens there. */
export function toTrialSpec({ Name, TaskTemplate }: ServiceSpec, stack: string, ports: readonly number[]): ServiceSpec {
  const asked = Object.fromEntries(ports.map((port, at) => [`${trialOfLabel}.port-${at + 1}`, String(port)]));
  const { ContainerSpec, Networks, ...task } = TaskTemplate;
  return {
    Name: `${Name.slice(0, maxNameLength)}-trial-${crypto.randomUUID().slice(0, 6)}`,
    Labels: { [trialOfLabel]: stack, ...hiddenFromProxies },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: { Mode: 'dnsrr' },
    TaskTemplate: {
      ...task,
      // The network's DNS server also answers for a container's host name.
      ContainerSpec: { ...ContainerSpec, Labels: { ...asked, ...hiddenFromProxies }, Hostname: undefined },
      Networks: Networks?.map(({ Aliases: _, ...attachment }) => attachment),
      RestartPolicy: { Condition: 'none' },
    },
  };
}
