// The forms of a swarm's description: sections written by hand, what `docker inspect` prints, and a snapshot.
// Functions make the schemas, because making them all would slow the start of each command by a twentieth.
import { mapValues } from 'es-toolkit/object';
import ipaddr from 'ipaddr.js';
import * as z from 'zod/mini';
import type { Config, NetworkResource, Node, PortConfig, Secret, Service, Task } from '../../../api';
import { allArchitectures, architectureOf, kernelName } from '../../../api';
import type { VolumeSummary } from '../../../client/engine-client';
import { isRecord } from '../../../formats/collections';
import { parseStackPorts } from '../../../formats/ports';
import { parseCpus, parseSize } from '../../../formats/size';
import { readImageRecord } from '../../../simulation/daemon/images/records';
import type { Shape } from '../../yaml/shapes';
import {
  byName,
  chosenBy,
  converted,
  listOf,
  mapping,
  oneOf,
  openMapping,
  optional,
  parsedBy,
  text,
  textsByName,
  unchanged,
  wholeNumber,
} from '../../yaml/shapes';
import type { ClusterView } from './cluster-view';

/** The most nodes that a description may have, the same as for a simulated cluster. */
const maxNodes = 2_000;

const isPresent = (value: unknown): boolean => value !== undefined && value !== null;

const named = () => ({ ID: text, Spec: openMapping({ Name: text }) });

/** The fields that every API object of a kind must have. */
const fromApi = {
  nodes: () =>
    unchanged<Node>({
      ID: text,
      Spec: openMapping({ Role: text, Availability: text }),
      Description: openMapping({ Hostname: text }),
    }),
  services: () => unchanged<Service>(named()),
  networks: () => unchanged<NetworkResource>({ Name: text, Driver: text }),
  secrets: () => unchanged<Secret>(named()),
  configs: () => unchanged<Config>(named()),
  tasks: () =>
    unchanged<Task>({
      ID: text,
      CreatedAt: text,
      DesiredState: text,
      Spec: openMapping({}),
      Status: openMapping({ State: text, Timestamp: text }),
    }),
  volumes: () => unchanged<VolumeSummary>({ Name: text, Driver: text }),
};

/** An item of a section is an API object, a mapping written by hand, or only a name. */
function sectionItem<Item>(asApi: Shape<Item>, byHand: Shape<Item>): Shape<Item> {
  const onlyName = z.pipe(
    converted(text, (name): unknown => ({ name })),
    byHand,
  );
  return chosenBy((item) => {
    if (!isRecord(item)) return onlyName;
    return isRecord(item.Spec) || isPresent(item.IPAM) ? asApi : byHand;
  });
}

const keysAsNames = () =>
  converted(
    byName(optional(byName(z.unknown()))),
    (items): Record<string, unknown> =>
      Object.fromEntries(Object.entries(items).map(([name, item]) => [name, { name, ...item }])),
  );

/** A section is a list of items, or a mapping from their names. */
function section<Item>(item: Shape<Item>): Shape<Item[]> {
  const asMapping = converted(z.pipe(keysAsNames(), byName(item)), (items) => Object.values(items));
  const asList = converted(z.nullable(listOf(item)), (items) => items ?? []);
  return chosenBy((items) => (isRecord(items) ? asMapping : asList));
}

const labelList = () =>
  converted(
    z.array(text, 'must be a mapping such as {zone: a}, or a list such as [zone=a]'),
    (pairs): Record<string, string> =>
      Object.fromEntries(pairs.map((pair) => [...pair.split(/=(.*)/s), ''].slice(0, 2))),
  );
const labels = () => z.union([textsByName, labelList()]);

/** Nodes report the kernel's name for their architecture. */
const usualPlatform = { OS: 'linux', Architecture: 'x86_64' };

const platform = () =>
  converted(text, (written, refuse) => {
    const [os = '', name = '', ...variant] = written.toLowerCase().split('/');
    const architecture = architectureOf(name);
    if (architecture && variant.length <= 1) return { OS: os, Architecture: kernelName(architecture) };
    return refuse(`must be a platform such as linux/arm64; the architectures are ${allArchitectures.join(', ')}`);
  });

export const nodeCount = wholeNumber(1, maxNodes);

const nodeKeys = () =>
  mapping({
    name: optional(text),
    hostname: optional(text),
    role: optional(oneOf(['manager', 'worker'])),
    labels: optional(labels()),
    engine_labels: optional(labels()),
    cpus: optional(parsedBy(parseCpus)),
    memory: optional(parsedBy(parseSize)),
    platform: optional(platform()),
    availability: optional(oneOf(['active', 'pause', 'drain'])),
    status: optional(oneOf(['ready', 'down', 'unknown', 'disconnected'])),
    count: optional(nodeCount),
  });

/** Equal nodes, which are made only when the size of the whole swarm is known to be within the limit. */
interface NodeGroup {
  readonly count: number;
  make(): Node[];
}

const nodesByHand = () =>
  converted(nodeKeys(), (keys, refuse): NodeGroup => {
    const { name = keys.hostname, count = 1 } = keys;
    if (name === undefined) return refuse('has no name');

    const make = () => (count === 1 ? [name] : numbered(name, count)).map((hostname) => node(hostname, keys));
    return { count, make };
  });

const nodeFromApi = () => converted(fromApi.nodes(), (node): NodeGroup => ({ count: 1, make: () => [node] }));

const listedNodes = () =>
  converted(section(sectionItem(nodeFromApi(), nodesByHand())), (groups, refuse) =>
    groups.reduce((sum, { count }) => sum + count, 0) > maxNodes
      ? refuse(`has too many: at most ${maxNodes} nodes can be described`)
      : groups.flatMap((group) => group.make()),
  );

const listOrMapping = (): Shape => z.union([listOf(z.unknown()), byName(z.unknown())]);

export const describedNodes = () => z.pipe(listOrMapping(), listedNodes());

const countedNodes = () =>
  converted(nodeCount, (count) =>
    numbered('node', count).map((name, index) => node(name, { role: index === 0 ? 'manager' : 'worker' })),
  );

const numbered = (name: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${name}-${index + 1}`);

function node(Hostname: string, keys: Partial<z.output<ReturnType<typeof nodeKeys>>>): Node {
  const { role = 'worker', availability = 'active', labels = {}, platform = usualPlatform, cpus, memory } = keys;
  return {
    ...meta(Hostname),
    Spec: { Role: role, Availability: availability, Labels: labels },
    Description: {
      Hostname,
      Platform: platform,
      Resources: {
        ...(cpus !== undefined && { NanoCPUs: cpus }),
        ...(memory !== undefined && { MemoryBytes: memory }),
      },
      Engine: { Labels: keys.engine_labels ?? {} },
    },
    Status: { State: keys.status ?? 'ready' },
  };
}

const placeholderTime = '2000-01-01T00:00:00Z';
const meta = (ID: string) => ({ ID, Version: { Index: 0 }, CreatedAt: placeholderTime, UpdatedAt: placeholderTime });

const serviceKeys = () =>
  mapping({
    name: text,
    stack: optional(text),
    ports: optional(listOf(parsedBy(parseStackPorts))),
    networks: optional(listOf(text)),
  });

const serviceByHand = () =>
  converted(serviceKeys(), ({ name, stack, ports = [], networks = [] }): Service => {
    const Ports = ports
      .flatMap((range) => range.ports)
      .map(
        ({ target, published, protocol }): PortConfig => ({
          TargetPort: target,
          PublishedPort: published ?? 0,
          Protocol: protocol,
          PublishMode: 'ingress',
        }),
      );
    const short = stack !== undefined && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;

    return {
      ...meta(name),
      Spec: {
        Name: name,
        Labels: stack === undefined ? {} : { 'com.docker.stack.namespace': stack },
        TaskTemplate: { Networks: networks.map((Target) => ({ Target, Aliases: [short] })) },
        EndpointSpec: { Ports },
      },
      Endpoint: {},
    };
  });

const addressRange = (message: string) =>
  converted(text, (written, refuse) => (ipaddr.isValidCIDR(written) ? written : refuse(message)));

const networkByHand = () =>
  converted(
    mapping({
      name: text,
      subnet: optional(addressRange('must be a subnet such as 10.0.5.0/24')),
      scope: optional(oneOf(['swarm', 'global', 'local'])),
      driver: optional(z.unknown()),
    }),
    ({ name, subnet, scope = 'swarm' }) => network(name, subnet, scope),
  );

function network(Name: string, Subnet: string | undefined, scope: NetworkResource['Scope']): NetworkResource {
  return {
    Name,
    Id: Name,
    Created: placeholderTime,
    Scope: scope,
    Driver: 'overlay',
    EnableIPv6: false,
    IPAM: { Driver: 'default', Options: null, Config: Subnet === undefined ? [] : [{ Subnet }] },
    Internal: false,
    Attachable: false,
    Ingress: Name === 'ingress',
    ConfigFrom: { Network: '' },
    ConfigOnly: false,
    Containers: null,
    Options: null,
    Labels: null,
  };
}

/**
 * Adds the default ingress network if it is missing: every swarm has it, but descriptions rarely list it (ALLOC-11).
 */
function withIngress(networks: readonly NetworkResource[]): readonly NetworkResource[] {
  const has = networks.some((candidate) => candidate.Ingress || candidate.Name === 'ingress');
  return has ? networks : [...networks, network('ingress', '10.0.0.0/24', 'swarm')];
}

const secretByHand = () =>
  converted(openMapping({ name: text }), ({ name }): Secret => ({ ...meta(name), Spec: { Name: name } }));
const secrets = () => z.optional(section(sectionItem(fromApi.secrets(), secretByHand())));

/** A section without items says that the swarm has none, and a missing one that they are unknown. */
const sections = () => ({
  nodes: z.optional(chosenBy((nodes): Shape<Node[]> => (typeof nodes === 'object' ? listedNodes() : countedNodes()))),
  services: z.optional(section(sectionItem(fromApi.services(), serviceByHand()))),
  networks: z.optional(section(sectionItem(fromApi.networks(), networkByHand()))),
  secrets: secrets(),
  configs: secrets(),
});

const description = () =>
  converted(
    mapping(sections()),
    (view): ClusterView => ({ ...view, networks: view.networks && withIngress(view.networks) }),
  );

const imageRecord = () =>
  converted(z.unknown(), (image, refuse) => readImageRecord(image) ?? refuse('must be the facts of an image'));
const hostPort = () => openMapping({ container: text, port: wholeNumber(1, 65_535), protocol: text });

const snapshotKeys = () =>
  openMapping({
    ...sections(),
    engine: optional(text),
    minApiVersion: optional(text),
    fingerprints: optional(textsByName),
    tasks: optional(listOf(fromApi.tasks())),
    time: optional(text),
    volumes: optional(listOf(fromApi.volumes())),
    images: optional(listOf(imageRecord())),
    manager: optional(openMapping({ nodeID: text, ports: optional(listOf(hostPort())) })),
    addressPool: optional(
      openMapping({
        ranges: z._default(section(addressRange('must be a range such as 10.0.0.0/8')), []),
        size: wholeNumber(1, 32),
      }),
    ),
  });

const snapshot = () =>
  converted(snapshotKeys(), (view): ClusterView => {
    // Only a snapshot with tasks is sure to list all networks.
    if (!view.tasks) return { ...view, networks: view.networks && withIngress(view.networks) };

    return { ...view, volumes: view.volumes ?? [], ...(view.time === undefined && { lacksHistory: true }) };
  });

/** Recognizes the kind of an API object by a field that only it has. */
function findKind({
  Driver,
  IPAM,
  Description,
  Spec,
}: Record<string, unknown>): keyof ReturnType<typeof sections> | undefined {
  if (isPresent(Driver) && isPresent(IPAM)) return 'networks';
  if (isPresent(Description)) return 'nodes';
  if (!isRecord(Spec)) return undefined;
  if (isPresent(Spec.TaskTemplate)) return 'services';
  if ('Data' in Spec) return 'configs';
  return isPresent(Spec.Name) ? 'secrets' : undefined;
}

function inspected(): Shape<ClusterView> {
  const byKind = mapValues(fromApi, (make): Shape => make());
  const anyObject = z.record(z.string(), z.unknown(), 'must be what docker inspect prints');
  const object = chosenBy((value) => {
    const kind = isRecord(value) && findKind(value);
    return (kind ? byKind[kind] : anyObject) as Shape<Record<string, unknown>>;
  });

  return converted(listOf(object), (objects) =>
    Object.fromEntries([...Map.groupBy(objects, findKind)].filter(([kind]) => kind)),
  );
}

const neither = z.never('a swarm is described by sections such as "nodes", or by what docker inspect prints');

export const clusterSchema = chosenBy((root): Shape<ClusterView> => {
  if (Array.isArray(root)) return inspected();
  if (!isRecord(root)) return neither;
  return isPresent(root.snapshot) ? snapshot() : description();
});
