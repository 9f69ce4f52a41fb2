import { openSimulation } from '../../../test/testing/simulation';
import type { ContainerSpec, NetworkCreateRequest, Node, NodeSpec, ServiceSpec, TaskSpec } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { simulatedEngines } from '../../client/engines/simulated-engines';
import type { Transport, TransportRequest } from '../../client/transport';
import { english } from '../../formats/message';
import type { SwarmProblem } from '../../observation/swarm-problem';
import type { ClusterConfig } from '../../simulation/engine/config';

export interface ServiceOptions extends Partial<ServiceSpec> {
  readonly replicas?: number;
  readonly script?: string;
  readonly container?: Partial<ContainerSpec>;
  readonly task?: TaskSpec;
  readonly on?: string;
  readonly network?: string;
}

const specOf = (
  Name: string,
  { replicas = 1, script, container, task, on, network, ...rest }: ServiceOptions,
): ServiceSpec => ({
  Name,
  Mode: { Replicated: { Replicas: replicas } },
  TaskTemplate: {
    ContainerSpec: {
      ...(script ? { Image: 'alpine', Command: ['sh', '-c', script] } : { Image: 'nginx' }),
      ...container,
    },
    ...(on && { Placement: { Constraints: [`node.hostname==${on}`] } }),
    ...(network && { Networks: [{ Target: network }] }),
    ...task,
  },
  ...rest,
});

/** Opens a simulated swarm of three nodes for one test. Its clock advances only when the test asks. */
export async function testSwarm(config: Partial<ClusterConfig> = {}) {
  const simulation = await openSimulation({ config: { profile: '28', ...config }, paused: true });
  const clientOf = (node: string) => new EngineClient(simulation.transportFor(node));
  const client = clientOf('swarm-1');
  return {
    client,
    clientOf,
    /** Lets the client reach each node's engine. `wrap` may change or watch what a node answers. */
    reachNodes(wrap: (node: string, engine: EngineClient) => EngineClient = (_, engine) => engine) {
      client.engines = simulatedEngines(client, (node) => wrap(node, clientOf(node)));
      return client.engines;
    },
    pass: (seconds: number) => client.lab.step({ milliseconds: seconds * 1_000 }),
    create: (name: string, wishes: ServiceOptions = {}) => client.services.create(specOf(name, wishes)),
    async update(name: string, wishes: ServiceOptions) {
      await client.services.update(name, (await client.services.inspect(name)).Version.Index, specOf(name, wishes));
    },
    network: (Name: string, Subnet?: string, more?: Partial<NetworkCreateRequest>) =>
      client.networks.create({ Name, Driver: 'overlay', ...(Subnet && { IPAM: { Config: [{ Subnet }] } }), ...more }),
    async changeNode(name: string, change: Partial<NodeSpec>) {
      const { ID, Version, Spec } = await client.nodes.inspect(name);
      await client.nodes.update(ID, Version.Index, { ...Spec, ...change });
    },
  };
}

export type TestSwarm = Awaited<ReturnType<typeof testSwarm>>;

/** Returns a client that awaits `before` ahead of each request. */
export function intercepted({ transport }: EngineClient, before: (request: TransportRequest) => unknown): EngineClient {
  const after =
    <T>(send: (request: TransportRequest) => Promise<T>) =>
    async (request: TransportRequest) => {
      await before(request);
      return send.call(transport, request);
    };
  const watched: Transport = {
    label: transport.label,
    request: after(transport.request),
    open: after(transport.open),
    hijack: after(transport.hijack),
    close() {},
  };
  return new EngineClient(watched);
}

/** Returns the nodes with the given engine versions, by host name. Other nodes get 28.5.2. */
export const withEngines = (nodes: readonly Node[], versions: Readonly<Record<string, string>>): Node[] =>
  nodes.map((node) => {
    const Engine = { EngineVersion: versions[node.Description!.Hostname!] ?? '28.5.2' };
    return { ...node, Description: { ...node.Description, Engine } } as Node;
  });

/** Formats each error and warning as one text. */
export const troubles = (problems: readonly SwarmProblem[]): string[] =>
  problems
    .filter(({ level }) => level !== 'note')
    .map(
      ({ level, code, subject, message, evidence, fix, command }) =>
        `${level} ${code} ${subject.name}: ${[message, ...evidence, fix].map(english).join(' ')} $ ${command}`,
    );
