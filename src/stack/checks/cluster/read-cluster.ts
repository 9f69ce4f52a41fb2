import { isValidCIDR } from 'ipaddr.js';
import type { NetworkResource, Node, PortConfig, Secret, Service } from '../../../api';
import { allArchitectures, architectureOf, kernelName } from '../../../api';
import { parseApiJson } from '../../../api/exact-integers';
import { parseStackPorts } from '../../../formats/ports';
import { parseCpus, parseSize } from '../../../formats/size';
import { readImageRecord } from '../../../simulation/daemon/images/records';
import { Unreadable, ValueReader } from '../../yaml/reader';
import { SourceDocument } from '../../yaml/source';
import type { YamlValue } from '../../yaml/values';
import { isList } from '../../yaml/values';
import { strayProblem } from '../stray-characters';
import type { ClusterView } from './cluster-view';

/** The most nodes that a cluster description may have, the same as for a simulated cluster. */
export const maxNodes = 2_000;

/**
 * Parses a cluster description in either of two forms, or a mix:
 *
 * - the concatenated output of `docker node inspect`, `docker service inspect` and so on;
 * - a short handwritten form with the sections `nodes`, `services`, `networks`, `secrets` and `configs`.
 *
 * A kind of object that isn't mentioned is unknown. Throws an Error with the problem and its position.
 */
export function readCluster(text: string): ClusterView {
  // Tries JSON first, which is fast for snapshots of megabytes. Only errors need the YAML parser's positions.
  const json = jsonIn(text);
  if (json !== undefined) {
    try {
      return readSections(new ValueReader(undefined, [], json));
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
    }
  }
  // Joins the JSON lists of several inspect commands into one, without shifting any position.
  const document = new SourceDocument(text.replace(/^\](\s*)^\[/gm, ',$1 '));
  const errorAt = (offset: number, message: string) => {
    const { line, column } = document.position(offset);
    return new Error(`line ${line}, column ${column}: ${message}`);
  };
  const stray = strayProblem(document);
  if (stray) throw errorAt(stray.start, stray.message);
  const problem = document.problems[0];
  if (problem) throw new Error(problem.message);
  try {
    return readSections(new ValueReader(document, [], document.value));
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    const { key, value } = document.locate(error.path);
    throw errorAt((key ?? value).start, error.message);
  }
}

function jsonIn(text: string): YamlValue | undefined {
  try {
    return parseApiJson(text) as YamlValue;
  } catch {
    return undefined;
  }
}

function readSections(root: ValueReader): ClusterView {
  if (isList(root.value)) return groupByKind(root.items());
  if (!root.isMap) {
    throw new Error('a swarm is described by sections such as "nodes", or by what docker inspect prints');
  }
  if (!root.at('snapshot').isPresent) root.entries(...sections);
  const read = <T>(key: Section, readItem: (item: ValueReader) => readonly T[]) =>
    root.value && key in (root.value as object) ? itemsOf(root.at(key)).flatMap(readItem) : undefined;
  const networks = read('networks', readNetwork);
  return {
    nodes: root.at('nodes').isPresent ? readNodes(root.at('nodes')) : read('nodes', () => []),
    services: read('services', readService),
    // A snapshot lists all networks, so no default ingress network is added to it.
    networks: networks && !root.at('tasks').isPresent ? withIngress(networks) : networks,
    secrets: read('secrets', readSecret),
    configs: read('configs', readSecret),
    ...(root.at('engine').isPresent ? { engine: root.at('engine').text() } : {}),
    ...(root.at('minApiVersion').isPresent ? { minApiVersion: root.at('minApiVersion').text() } : {}),
    ...(root.at('fingerprints').isPresent ? { fingerprints: root.at('fingerprints').texts() } : {}),
    ...readSnapshotParts(root),
  };
}

function readSnapshotParts(root: ValueReader): ClusterView {
  const [tasks, time, manager, pool] = [root.at('tasks'), root.at('time'), root.at('manager'), root.at('addressPool')];
  if (!tasks.isPresent) return {};
  const port = (entry: ValueReader) => ({
    container: entry.at('container').text(),
    port: entry.at('port').whole(1, 65_535),
    protocol: entry.at('protocol').text(),
  });
  const image = (entry: ValueReader) => readImageRecord(entry.value) ?? entry.fail('must be the facts of an image');
  const range = (entry: ValueReader) =>
    isValidCIDR(entry.text()) ? entry.text() : entry.fail('must be a range such as 10.0.0.0/8');
  return {
    tasks: itemsOf(tasks).map((task) => (task.at('Spec').isMap ? fromApi('tasks', task) : task.fail('must be a task'))),
    ...(time.isPresent ? { time: time.text() } : { lacksHistory: true }),
    volumes: itemsOf(root.at('volumes')).map((volume) => fromApi('volumes', volume)),
    ...(root.at('images').isPresent && { images: itemsOf(root.at('images')).map(image) }),
    ...(manager.isPresent && {
      manager: {
        nodeID: manager.at('nodeID').text(),
        ...(manager.at('ports').isPresent && { ports: itemsOf(manager.at('ports')).map(port) }),
      },
    }),
    ...(pool.isPresent && {
      addressPool: { ranges: itemsOf(pool.at('ranges')).map(range), size: pool.at('size').whole(1, 32) },
    }),
  };
}

type Section = (typeof sections)[number];
const sections = ['nodes', 'services', 'networks', 'secrets', 'configs'] as const;

/** Returns the items of a list, or the entries of a mapping as items named by their keys. */
function itemsOf(section: ValueReader): readonly ValueReader[] {
  if (!section.isPresent) return [];
  if (section.isMap) return section.entries().map(([name, item]) => item.named(name));
  return isList(section.value) ? section.items() : section.fail('must be a list');
}

/** Reads nodes from a list, a mapping, or a count of default nodes. */
export function readNodes(section: ValueReader): readonly Node[] {
  if (section.isNumber) {
    const names = Array.from({ length: section.whole(1, maxNodes) }, (_, index) => `node-${index + 1}`);
    return names.map((name, index) => node(name, { Role: index === 0 ? 'manager' : 'worker' }));
  }
  const nodes: Node[] = [];
  for (const item of itemsOf(section)) {
    nodes.push(...readNode(item));
    if (nodes.length > maxNodes) item.fail(`is one too many: at most ${maxNodes} nodes can be described`);
  }
  return nodes;
}

/** Groups API objects by kind, recognizing each kind by a field that only it has. */
function groupByKind(objects: readonly ValueReader[]): ClusterView {
  const view: { -readonly [K in Section]?: unknown[] } = {};
  for (const object of objects) {
    if (!object.isMap) object.fail('must be what docker inspect prints');
    const spec = object.at('Spec');
    const kind =
      object.at('Driver').isPresent && object.at('IPAM').isPresent
        ? 'networks'
        : object.at('Description').isPresent
          ? 'nodes'
          : spec.at('TaskTemplate').isPresent
            ? 'services'
            : spec.isMap && 'Data' in (spec.value as object)
              ? 'configs'
              : spec.at('Name').isPresent
                ? 'secrets'
                : undefined;
    if (kind) view[kind] = [...(view[kind] ?? []), fromApi(kind, object)];
  }
  return view as ClusterView;
}

/** The fields that every API object of a kind must have. */
const requiredFields: Readonly<Record<Section | 'tasks' | 'volumes', readonly (readonly string[])[]>> = {
  tasks: [['ID'], ['CreatedAt'], ['DesiredState'], ['Status', 'State'], ['Status', 'Timestamp']],
  volumes: [['Name'], ['Driver']],
  nodes: [['ID'], ['Spec', 'Role'], ['Spec', 'Availability'], ['Description', 'Hostname']],
  services: [['ID'], ['Spec', 'Name']],
  networks: [['Name'], ['Driver']],
  secrets: [['ID'], ['Spec', 'Name']],
  configs: [['ID'], ['Spec', 'Name']],
};

function fromApi<T>(kind: keyof typeof requiredFields, object: ValueReader): T {
  for (const path of requiredFields[kind]) path.reduce((value, key) => value.at(key), object).text();
  return object.value as T;
}

const isApiObject = (item: ValueReader): boolean => item.at('Spec').isMap || item.at('IPAM').isPresent;

function labels(value: ValueReader): Readonly<Record<string, string>> {
  if (!value.isPresent) return {};
  if (value.isMap) return value.texts();
  if (!isList(value.value)) value.fail('must be a mapping such as {zone: a}, or a list such as [zone=a]');
  return Object.fromEntries(value.items().map((item) => [...item.text().split(/=(.*)/s), ''].slice(0, 2)));
}

const nodeFields = [
  'name',
  'hostname',
  'role',
  'labels',
  'engine_labels',
  'cpus',
  'memory',
  'platform',
  'availability',
];

function readNode(item: ValueReader): readonly Node[] {
  if (isApiObject(item)) return [fromApi('nodes', item)];
  if (!item.isMap) return [node(item.text(), {})];
  item.entries(...nodeFields, 'status', 'count');
  const name = nameOf(item, 'hostname');
  const or = <T>(key: string, read: (value: ValueReader) => T, otherwise: T) =>
    item.at(key).isPresent ? read(item.at(key)) : otherwise;
  const count = or('count', (value) => value.whole(1, maxNodes), 1);
  const spec: Partial<Node['Spec']> = {
    Role: or('role', (value) => value.oneOf('manager', 'worker'), 'worker'),
    Availability: or('availability', (value) => value.oneOf('active', 'pause', 'drain'), 'active'),
    Labels: labels(item.at('labels')),
  };
  const description: Partial<Node['Description']> = {
    Platform: or('platform', platform, usualPlatform),
    Resources: {
      ...(item.at('cpus').isPresent && { NanoCPUs: item.at('cpus').read(parseCpus) }),
      ...(item.at('memory').isPresent && { MemoryBytes: item.at('memory').read(parseSize) }),
    },
    Engine: { Labels: labels(item.at('engine_labels')) },
  };
  const state = or('status', (value) => value.oneOf('ready', 'down', 'unknown', 'disconnected'), 'ready');
  const names = count === 1 ? [name] : Array.from({ length: count }, (_, index) => `${name}-${index + 1}`);
  return names.map((hostname) => node(hostname, spec, description, state));
}

/** Nodes report the kernel's name for their architecture. */
const usualPlatform = { OS: 'linux', Architecture: 'x86_64' };

function platform(value: ValueReader): Node['Description']['Platform'] {
  const [os = '', name = '', ...variant] = value.text().toLowerCase().split('/');
  const architecture = architectureOf(name);
  if (architecture && variant.length <= 1) return { OS: os, Architecture: kernelName(architecture) };
  return value.fail(`must be a platform such as linux/arm64; the architectures are ${allArchitectures.join(', ')}`);
}

function node(
  Hostname: string,
  spec: Partial<Node['Spec']>,
  description: Partial<Node['Description']> = {},
  State: Node['Status']['State'] = 'ready',
): Node {
  return {
    ...meta(Hostname),
    Spec: { Role: 'worker', Availability: 'active', Labels: {}, ...spec },
    Description: { Hostname, Platform: usualPlatform, Resources: {}, Engine: { Labels: {} }, ...description },
    Status: { State },
  };
}

const placeholderTime = '2000-01-01T00:00:00Z';
const meta = (ID: string) => ({ ID, Version: { Index: 0 }, CreatedAt: placeholderTime, UpdatedAt: placeholderTime });

function nameOf(item: ValueReader, other = 'name'): string {
  const name = item.at('name').isPresent ? item.at('name') : item.at(other);
  return name.isPresent ? name.text() : item.fail('has no name');
}

function readService(item: ValueReader): Service[] {
  if (isApiObject(item)) return [fromApi('services', item)];
  if (item.isMap) item.entries('name', 'stack', 'ports', 'networks');
  const name = item.isMap ? nameOf(item) : item.text();
  const ports = itemsOf(item.at('ports')).flatMap((port) => port.read(parseStackPorts).ports);
  const Ports = ports.map(
    ({ target, published, protocol }): PortConfig => ({
      TargetPort: target,
      PublishedPort: published ?? 0,
      Protocol: protocol,
      PublishMode: 'ingress',
    }),
  );
  const stack = item.at('stack').isPresent ? item.at('stack').text() : undefined;
  const short = stack !== undefined && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
  const Networks = itemsOf(item.at('networks')).map((network) => ({ Target: network.text(), Aliases: [short] }));
  return [
    {
      ...meta(name),
      Spec: {
        Name: name,
        Labels: stack === undefined ? {} : { 'com.docker.stack.namespace': stack },
        TaskTemplate: { Networks },
        EndpointSpec: { Ports },
      },
      Endpoint: {},
    },
  ];
}

function readNetwork(item: ValueReader): NetworkResource[] {
  if (isApiObject(item)) return [fromApi('networks', item)];
  if (!item.isMap) return [network(item.text(), undefined, 'swarm')];
  item.entries('name', 'subnet', 'scope', 'driver');
  const subnet = item.at('subnet');
  if (subnet.isPresent && !isValidCIDR(subnet.text())) subnet.fail('must be a subnet such as 10.0.5.0/24');
  const scope = item.at('scope').isPresent ? item.at('scope').oneOf('swarm', 'global', 'local') : 'swarm';
  return [network(nameOf(item), subnet.isPresent ? subnet.text() : undefined, scope)];
}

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

function readSecret(item: ValueReader): Secret[] {
  if (isApiObject(item)) return [fromApi('secrets', item)];
  const name = item.isMap ? nameOf(item) : item.text();
  return [{ ...meta(name), Spec: { Name: name } }];
}
