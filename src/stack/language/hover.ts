import { dataPlaceOf } from '../../observation/data/mounts';
import type { Message, TextRange } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import { scopedName } from '../convert/namespace';
import { cursorAt } from './cursor';
import type { AddressUse, LiveCluster } from './facts';
import { addressUse, capacityOf, deployedNetwork, deployedService, subnetsOf, taskCountsByNode } from './facts';
import { aboutImage, imageKey, imageNotes } from './image-notes';
import { keyNote } from './key-notes';
import { explainKey } from './key-summaries';
import type { Occurrence, StackSymbols } from './symbols';
import { hoverTraefikLabel } from './traefik-labels';

export interface Hover {
  readonly range: TextRange;
  /** The object's name in the cluster. The hover of a key has no title. */
  readonly title?: string;
  readonly lines: readonly Message[];
}

export function hover(symbols: StackSymbols, offset: number, cluster?: LiveCluster): Hover | undefined {
  const found = symbols.at(offset);
  if (!found)
    return hoverTraefikLabel(symbols.view.loaded.sources[0]?.document.text ?? '', offset) ?? hoverKey(symbols, offset);
  const about = describers[found.kind](symbols, found, cluster);
  return about && { range: found.range, ...about };
}

type Description = Omit<Hover, 'range'>;
type Describe = (symbols: StackSymbols, found: Occurrence, cluster?: LiveCluster) => Description | undefined;

const describers: Readonly<Record<Occurrence['kind'], Describe>> = {
  service: describeService,
  network: describeNetwork,
  volume: describeVolume,
  secret: describeFile,
  config: describeFile,
  alias: describeAlias,
};

function hoverKey({ view }: StackSymbols, offset: number): Hover | undefined {
  const { text } = view.loaded.sources[0]!.document;
  const lineStart = text.lastIndexOf('\n', offset - 1) + 1;
  const lineEnd = text.indexOf('\n', offset);
  const found = /^([\s-]*)([a-zA-Z][\w-]*):/.exec(text.slice(lineStart, lineEnd < 0 ? undefined : lineEnd));
  if (!found) return undefined;
  const start = lineStart + found[1]!.length;
  const end = start + found[2]!.length;
  if (offset < start || offset > end) return undefined;
  const path = cursorAt(text, end + 1)?.keys ?? [];
  const [section, , ...keys] = path;
  if (section !== 'services') return undefined;

  const note = keys[0] === 'deploy' ? explainKey(path) : (imageNote(keys) ?? keyNote(keys));
  return note && { range: { start, end }, lines: [note] };
}

function imageNote([key, name, ...below]: readonly string[]): Message | undefined {
  if (key !== imageKey || below.length > 0) return undefined;
  return name === undefined ? aboutImage : Object.hasOwn(imageNotes, name) ? imageNotes[name]?.[0] : undefined;
}

/** Returns the service image at an offset, unless the service describes that image under `x-swarmscope`. */
export function imageAt({ view }: StackSymbols, offset: number): { image: string; range: TextRange } | undefined {
  for (const [name, { image, extras }] of view.services) {
    if (image === undefined || extras?.[imageKey] !== undefined || !view.has(['services', name, 'image'])) continue;
    const range = view.rangeOf(['services', name, 'image']);
    if (offset >= range.start && offset <= range.end) return { image, range };
  }
  return undefined;
}

function fullName({ view }: StackSymbols, name: string): string {
  return view.name === undefined ? name : scopedName(view.name, name);
}

function describeService(symbols: StackSymbols, { name }: Occurrence, cluster?: LiveCluster): Description | undefined {
  const { view } = symbols;
  const service = view.config.services[name];
  if (!service) return undefined;
  const lines: Message[] = [];
  const live = deployedService(view, name, cluster);
  const isRoundRobin = service.deploy?.endpoint_mode?.toLowerCase() === 'dnsrr';
  for (const network of view.networksOf(service)) {
    const aliases = service.networks?.[network]?.aliases ?? [];
    const names = [name, ...aliases, `tasks.${name}`].join(', ');
    const others = view.services.filter(([other, it]) => other !== name && view.networksOf(it).includes(network));
    lines.push(
      namesOnNetwork(
        network,
        names,
        others.map(([other]) => other),
      ),
    );
    const id = deployedNetwork(view, network, cluster)?.Id;
    const address = live?.Endpoint.VirtualIPs?.find((virtualIP) => virtualIP.NetworkID === id)?.Addr;
    if (address) lines.push(say('Virtual IP on {0}: {1}', network, address.replace(/\/.*/, '')));
  }
  const hasOneTask = view.replicasOf(service) === 1;
  lines.push(whatTheNameMeans(isRoundRobin, hasOneTask));
  const places = live && cluster && taskCountsByNode(cluster.tasksOf(live.ID), cluster);
  if (places) {
    const where = places.map(([node, count]) => (count > 1 ? `${node} (${count})` : node)).join(', ');
    lines.push(where ? say('Currently runs on {0}', where) : say('No task is running'));
  } else {
    const room = capacityOf(service, cluster);
    const fitting = room?.filter(({ tasks }) => tasks > 0).map(({ hostname }) => hostname);
    if (fitting?.length)
      lines.push(
        hasOneTask
          ? say('The task fits on {0}', shortList(fitting))
          : say('Tasks would run on {0}', shortList(fitting)),
      );
    else if (room)
      lines.push(
        say('No node of this swarm can run this service'),
        ...room.flatMap(({ why }) => why ?? []).slice(0, 3),
      );
  }
  return { title: fullName(symbols, name), lines };
}

function namesOnNetwork(network: string, names: string, others: readonly string[]): Message {
  if (others.length === 0)
    return say(
      'On the network {0}, this service has the names {1}. No other service of this stack is there.',
      network,
      names,
    );

  return others.length === 1
    ? say('On the network {0}, the names {1} resolve from the service {2}', network, names, shortList(others))
    : say('On the network {0}, the names {1} resolve from these services: {2}', network, names, shortList(others));
}

function whatTheNameMeans(isRoundRobin: boolean, hasOneTask: boolean): Message {
  if (hasOneTask)
    return isRoundRobin
      ? say('The name resolves to the address of the task.')
      : say('The name resolves to a virtual IP that leads to the task.');

  return isRoundRobin
    ? say('The name resolves to the addresses of all tasks, in changing order.')
    : say('The name resolves to one virtual IP that balances connections across the tasks.');
}

function aboutMembers(members: readonly string[], use: AddressUse | undefined, isExternal: boolean): Message[] {
  const [only, another] = members;
  if (only === undefined)
    return [
      isExternal
        ? say('No service of this stack joins this network.')
        : say('No service joins this network, so the swarm doesn’t create it.'),
    ];

  if (another === undefined) {
    const alone = say('{0} is this stack’s only service on this network', only);
    return use ? [alone, say('It needs {0} of the network’s {1} addresses', use.needs, use.has)] : [alone];
  }

  const together = say('{0} can reach each other by name on this network', shortList(members));
  return use
    ? [together, say('These services need {0} of the network’s {1} addresses', use.needs, use.has)]
    : [together];
}

function describeNetwork(symbols: StackSymbols, { name }: Occurrence, cluster?: LiveCluster): Description {
  const { view } = symbols;
  const network = view.config.networks[name];
  const lines: Message[] = [];
  const subnets = subnetsOf(view, name, cluster).join(', ');
  const use = addressUse(view, name, cluster);
  if (subnets) lines.push(say('Subnet {0}', subnets));
  else if (!network?.external) lines.push(say('The swarm gives this network the next free /24 of its address pool.'));
  const members = view.services
    .filter(([, service]) => view.networksOf(service).includes(name))
    .map(([member]) => member);
  lines.push(...aboutMembers(members, use, Boolean(network?.external)));
  if (network?.external)
    lines.push(say('Create this external resource before you deploy the stack. It stays when you remove the stack.'));
  return { title: view.networkName(name) ?? name, lines };
}

function describeVolume(symbols: StackSymbols, { name }: Occurrence): Description {
  const volume = symbols.view.config.volumes[name];
  const DriverConfig = { Name: volume?.driver, Options: volume?.driver_opts };
  const place = dataPlaceOf({ Type: 'volume', VolumeOptions: { DriverConfig } }, {});
  const lines =
    place === 'node'
      ? [
          say('Each node that runs a task creates its own volume, so tasks on two nodes see different data.'),
          say('A task that moves to another node starts with an empty volume. Volumes stay when you remove the stack.'),
        ]
      : [
          say(
            'Each node that runs a task creates this volume with the driver {0}. Removing the stack doesn’t remove the volume.',
            volume?.driver ?? 'local',
          ),
        ];
  return { title: volume?.name ?? fullName(symbols, name), lines };
}

function describeFile(symbols: StackSymbols, { kind, name }: Occurrence, cluster?: LiveCluster): Description {
  const section = kind === 'secret' ? 'secrets' : 'configs';
  const { view } = symbols;
  const object = view.config[section][name];
  const title = object?.name ?? (object?.external ? name : fullName(symbols, name));
  const users = view.services.filter(([, service]) => service[section]?.some(({ source }) => source === name));
  const lines = [
    kind === 'secret'
      ? say(
          'The secret is mounted as the in-memory file {0}. Only nodes that need it receive it.',
          `/run/secrets/${name}`,
        )
      : say('The config is mounted in the containers at {0}, unless a service sets another path.', `/${name}`),
    say('You can’t change an existing secret or config. Use a new name for new contents.'),
  ];
  if (users.length > 0) lines.push(say('Used by {0}', shortList(users.map(([user]) => user))));
  const known = cluster?.[section];
  if (known) {
    const isThere = known.some(({ Spec }) => Spec.Name === title);
    lines.push(
      isThere
        ? say('This resource exists in the current swarm.')
        : say('This resource doesn’t exist in the current swarm yet.'),
    );
  }
  return { title, lines };
}

function describeAlias({ names }: StackSymbols, { name }: Occurrence): Description {
  const places = names.find(name).filter(({ kind }) => kind !== 'service');
  const lines = places.map(({ service, network }) =>
    say('This is a DNS name of the service {0} on the network {1}', service, network),
  );
  return { title: name, lines };
}

const MOST = 8;

function shortList(names: readonly string[]): string {
  return names.length > MOST ? `${names.slice(0, MOST).join(', ')} … (${names.length})` : names.join(', ');
}
