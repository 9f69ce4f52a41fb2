// A swarm's objects as plain data, for tests that need no simulation.
import type { ContainerSpec, Service, ServiceSpec, Task } from '../../../../api';
import type { ManagerFacts, PlainContainer } from '../../../../stack/checks/cluster/manager-facts';

/** Returns a service on the network `edge`. Its ID is its name, and `shop_web` is `web` of the stack `shop`. */
export function serviceOf(
  Name: string,
  container: Partial<ContainerSpec> = {},
  more: Partial<ServiceSpec> = {},
): Service {
  const [stack = '', alias] = Name.split('_');
  const Spec = {
    Name,
    Mode: { Replicated: { Replicas: 1 } },
    ...more,
    Labels: { ...(alias && { 'com.docker.stack.namespace': stack }), ...more.Labels },
    TaskTemplate: {
      ContainerSpec: { Image: 'acme/app:1', ...container },
      Networks: [{ Target: 'edge', Aliases: alias ? [alias] : [] }],
      ...more.TaskTemplate,
    },
  };
  return { ID: Name, Spec } as Service;
}

export const taskOf = ({ ID, Spec }: Service, State = 'running', NodeID = 'manager') =>
  ({
    ID: `${ID}.1`,
    ServiceID: ID,
    NodeID,
    Spec: Spec.TaskTemplate,
    DesiredState: 'running',
    Status: { State, ContainerStatus: { ContainerID: `${ID}.1` } },
  }) as Task;

/** Returns a running container on the network `edge`. */
export const containerOf = (
  name: string,
  spec: Partial<ContainerSpec> = {},
  more: Partial<PlainContainer> = {},
): PlainContainer => ({
  id: `id-${name}`,
  name,
  image: spec.Image ?? 'acme/app:1',
  isRunning: true,
  status: 'Up',
  overlays: [{ id: 'edge', aliases: [] }],
  localNames: [],
  settings: { spec: { Image: 'acme/app:1', ...spec }, ports: [], since: '' },
  ...more,
});

export const managerWith = (facts: Partial<ManagerFacts>): ManagerFacts => ({
  nodeID: 'manager',
  containers: [],
  proxyFiles: [],
  unread: [],
  ...facts,
});

export const bind = (Target: string) => ({ Type: 'bind', Source: `/srv${Target}`, Target }) as const;
