import type { EnginePlugin, Node } from '../../../api';
import { secretProvider } from '../../../api';
import { formatSize } from '../../../formats/size';
import { commentLine, quoteIfNeeded } from '../../../formats/words';
import type { ClusterView } from '../../../stack/checks';
import type { ComposeConfig } from '../../../stack/compose/types';
import { misspeltNetworks } from '../../../stack/project/proxy-networks';
import type { NetworkOwners } from './assumed-networks';
import { assumedNetworks, networkCommand } from './assumed-networks';
import type { Assumption, AssumptionKind } from './assumption';
import { statedAssumption } from './assumption';
import type { Reserved } from './demands';
import { demandsOf, pluginsOf, reservedBy } from './demands';
import { commandsFor, machinesFor, machineToNode } from './machines';
import { pathOnAnyNode } from './path-templates';

/** A cluster on which a stack can run, with the prerequisites that the stack's files don't create. */
export interface FittingCluster {
  readonly view: ClusterView;
  readonly assumptions: readonly Assumption[];
  /** The folders that must exist on every machine. */
  readonly folders: readonly string[];
  readonly plugins: readonly EnginePlugin[];
}

const usualMemory = 8 * 1024 ** 3;
const usualCpus = 2;
/** Matches paths that exist on every Linux machine. */
const systemPath =
  /^\/(?:(?:dev|proc|sys|run|var\/run|var\/lib\/(?:docker|dbus)|var\/log|lib|usr|bin|sbin|boot|tmp|etc\/(?:localtime|timezone|hostname|hosts|machine-id|passwd|group|os-release|resolv\.conf|ssl|docker))(?:\/|$)|$)/;

/** Matches paths with a file extension, except folders such as `conf.d` and `.ssh`. */
const isFile = /[^/]\.(?!d$)[a-z][a-z0-9]*$/i;

const onEach = (command: string): string => `${command}  # on each node`;

/**
 * Builds the cluster that a stack expects, with its external objects and suitable machines. `files` holds the mounted
 * paths that only need copying.
 */
export function fittingCluster(
  config: ComposeConfig,
  files: Pick<ReadonlySet<string>, 'has'> = new Set(),
  owners?: NetworkOwners,
): FittingCluster {
  const assumptions: Assumption[] = [];
  const assume = (kind: AssumptionKind, name: string, line: string) => assumptions.push({ kind, name, line });

  const networks = assumedNetworks(config, owners);
  const misspelt = misspeltNetworks(config);
  for (const network of networks.filter(({ Name }) => !misspelt.has(Name)))
    assume('network', network.Name, networkCommand(network));

  const external = (kind: 'secrets' | 'configs' | 'volumes') =>
    Object.entries(config[kind]).flatMap(([name, object]) => (object.external ? [object.name ?? name] : []));
  const secrets = external('secrets');
  const configs = external('configs');
  for (const name of secrets) assume('secret', name, `docker secret create ${quoteIfNeeded(name)} FILE`);
  for (const name of configs) assume('config', name, `docker config create ${quoteIfNeeded(name)} FILE`);
  for (const name of external('volumes')) assume('volume', name, onEach(`docker volume create ${quoteIfNeeded(name)}`));

  const plugins = [...pluginsOf(Object.values(config.services), config), ...secretDrivers(config)];
  for (const { Name } of plugins)
    assume('plugin', Name, onEach(`docker plugin install --grant-all-permissions ${quoteIfNeeded(Name)}`));

  for (const path of findOwnMounts(config)) assume('folder', path, folderCommand(path, files.has(path)));
  assumptions.push(...sharesOf(config));

  const view = { ...viewOf(secrets, configs), networks, nodes: nodesOf(config, assumptions) };
  return { view, assumptions, folders: foldersOf(config), plugins };
}

function secretDrivers({ secrets }: ComposeConfig): EnginePlugin[] {
  const names = Object.values(secrets).flatMap(({ external, driver }) => (!external && driver) || []);
  return [...new Set(names)].map((Name) => ({ Type: secretProvider, Name }));
}

function folderCommand(path: string, hasFiles: boolean): string {
  if (hasFiles) return `tar c ${quoteIfNeeded(path)} | ssh NODE tar x -C /  # to each node`;

  return onEach(`${isFile.test(path) ? 'install -D /dev/null' : 'mkdir -p'} ${quoteIfNeeded(pathOnAnyNode(path))}`);
}

/** Returns a machine size that holds the reservations and is at least the default size. */
export function machineSizeFor({ cpus, memory, generic }: Reserved): Reserved {
  return { cpus: Math.max(usualCpus, Math.ceil(cpus)), memory: Math.max(usualMemory, 2 * memory), generic };
}

/** Returns the size assumed for machines of unspecified size: large enough for the stack. */
export function defaultMachineSize(config: ComposeConfig): { readonly cpus: number; readonly memoryBytes: number } {
  const { cpus, memory } = machineSizeFor(reservedBy(config));
  return { cpus, memoryBytes: memory };
}

/** Returns a shell comment with a machine's size, if that exceeds the default. */
export const sizeComment = (who: string, { cpus, memory }: Pick<Reserved, 'cpus' | 'memory'>): string[] =>
  cpus > usualCpus || memory > usualMemory
    ? [commentLine(`${who} ${cpus} CPUs and ${formatSize(memory)} of memory`)]
    : [];

function nodesOf(config: ComposeConfig, assumptions: Assumption[]): Node[] {
  const room = machineSizeFor(reservedBy(config));
  const GenericResources = [...room.generic].map(([Kind, Value]) => ({ DiscreteResourceSpec: { Kind, Value } }));
  const machines = machinesFor(demandsOf(config));
  for (const machine of machines)
    for (const line of commandsFor(machine, room.generic))
      assumptions.push({ kind: 'node', name: machine.hostname, line });
  for (const line of sizeComment('each machine has', room))
    assumptions.push({ kind: 'setting', name: 'resources', line });

  return machines.map((machine) => {
    const node = machineToNode(machine);
    const Resources = { NanoCPUs: room.cpus * 1e9, MemoryBytes: room.memory, GenericResources };
    return { ...node, Description: { ...node.Description, Resources } };
  });
}

function viewOf(secrets: readonly string[], configs: readonly string[]): ClusterView {
  const meta = (ID: string) => ({ ID, Version: { Index: 0 }, CreatedAt: '', UpdatedAt: '' });
  return {
    secrets: secrets.map((Name) => ({ ...meta(Name), Spec: { Name } })),
    configs: configs.map((Name) => ({ ...meta(Name), Spec: { Name } })),
  };
}

/** Returns the mounted folders that a plain Linux machine lacks. */
export const nonSystemFolders = (config: ComposeConfig): string[] =>
  foldersOf(config).filter((folder) => !systemPath.test(folder));

/** Matches paths deep under /tmp: every node has /tmp, but not the files of a project that is stored there. */
const inTemporaryProject = /^\/tmp\/[^/]+\/./;

/** Returns the mounted paths that the user has to bring to the nodes. */
export const findOwnMounts = (config: ComposeConfig): string[] =>
  foldersOf(config).filter((path) => !systemPath.test(path) || inTemporaryProject.test(path));

/** Returns the host folders that services mount, directly or through bind volumes. */
export function foldersOf(config: ComposeConfig): string[] {
  const sources = Object.values(config.services).flatMap(({ volumes = [] }) =>
    volumes.flatMap(({ type, source }) => (type === 'bind' && source ? [source] : [])),
  );
  const bound = mountsOf(config).flatMap(({ o, device }) => (/(^|,)r?bind(,|$)/.test(o) ? [device] : []));
  return [...new Set([...sources, ...bound])].sort();
}

/** Returns the mount options of local volumes that refer to a folder or file server. */
const mountsOf = ({ volumes }: ComposeConfig) =>
  Object.values(volumes).flatMap(({ driver = 'local', driver_opts: { type = '', o = '', device = '' } = {} }) =>
    driver === 'local' && device !== '' ? [{ type, o, device }] : [],
  );

const sharesOf = (config: ComposeConfig): Assumption[] =>
  mountsOf(config).flatMap(({ type, o, device }) => {
    const [, host = '', path = ''] = /^(?:\/\/)?([^:/]*):?(\/.*)$/.exec(device) ?? [];
    const server = /(?:^|,)addr=([^,]+)/.exec(o)?.[1] ?? host;
    return /^(?:nfs|cifs)/.test(type)
      ? [statedAssumption('folder', device, `${server} shares ${path} by ${type}`)]
      : [];
  });
