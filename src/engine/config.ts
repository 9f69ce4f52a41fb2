import type { Architecture, EnginePlugin, GenericResource, ProfileName } from '../api';
import { defaultProfile } from '../api';
import type { Era } from '../network';
import type { Micros } from '../sim';

/** A simulated machine. */
export interface NodeConfig {
  /** The host name; `swarm-N` when absent. */
  readonly name?: string;
  /** An IPv4 address; 192.168.99.101 and following when absent. */
  readonly address?: string;
  /** See `LabAddNode`. */
  readonly hasNat?: boolean;
  /** The ID of its node in the swarm that it joins at first; drawn when absent. */
  readonly nodeID?: string;
  /** What its processors are: `amd64` when absent. */
  readonly architecture?: Architecture;
  readonly cpus?: number;
  readonly memoryBytes?: number;
  /** Labels of the engine (`engine.labels.x`). */
  readonly labels?: Readonly<Record<string, string>>;
  readonly genericResources?: readonly GenericResource[];
  /** Names of drivers of cluster volumes (CSI) that the engine has. */
  readonly csiPlugins?: readonly string[];
  /** Volume and log drivers that the engine has besides its own. */
  readonly plugins?: readonly EnginePlugin[];
  /** Folders of its disk, whose contents nobody described. */
  readonly folders?: readonly string[];
}

/** Whether images that no catalogue knows exist (`any`) or not (`strict`), or whether no registry can be reached. */
export type RegistryMode = (typeof registryModes)[number];

export const registryModes = ['any', 'strict', 'offline'] as const;

/** All that a cluster is made from, besides the requests to it. Plain JSON: it is the journal's first line. */
export interface ClusterConfig {
  readonly seed: number;
  /** How many machines, or each of them. */
  readonly nodes: number | readonly NodeConfig[];
  /** How many of them, from the first, are managers when `init` forms a swarm. */
  readonly managers: number;
  readonly profile: ProfileName;
  /** Form a swarm of this many nodes at the start: all (true), none (false), or the first so many. */
  readonly init: boolean | number;
  /** Virtual time of the beginning. */
  readonly start: Micros;
  readonly registry: RegistryMode;
  /** Processors and GiB of memory of each machine that isn't described itself: 2 and 8 when absent. */
  readonly cpus?: number;
  readonly memoryGiB?: number;
  /** Additions to the image catalogue, as text of the YAML form. */
  readonly images?: string;
  /** Kernel release that the machines show. */
  readonly kernelVersion?: string;
  /** How containers find each other: `1.12`, swarm mode, when absent. In earlier eras there are no swarms (TALK-3 … TALK-5). */
  readonly era?: Era;
  /** The paths between the machines drop overlay packets above so many bytes. No list of faults shows that. */
  readonly pathMtu?: number;
}

export const defaultConfig: ClusterConfig = {
  seed: 1,
  nodes: 3,
  managers: 1,
  profile: defaultProfile,
  init: true,
  // 2026-01-01T00:00:00Z
  start: 1_767_225_600_000_000,
  registry: 'any',
};

/** A machine with every field filled in that has a default. */
export type Machine = Required<Omit<NodeConfig, Rare>> & Pick<NodeConfig, Rare>;
type Rare = 'hasNat' | 'nodeID' | 'genericResources' | 'csiPlugins' | 'plugins' | 'folders';

/** The machines of a configuration with every field filled in. */
export function machines(config: ClusterConfig): Machine[] {
  const given = typeof config.nodes === 'number' ? Array.from({ length: config.nodes }, () => ({})) : config.nodes;
  const taken = new Set(given.flatMap(({ address }: NodeConfig) => address ?? []));
  return given.map((node, index) => {
    const machine = completeNode(node, index, taken, config);
    taken.add(machine.address);
    return machine;
  });
}

/** Machine number `index` (from 0) as described, with the configuration's defaults and an address that is not `taken`. */
export function completeNode(
  node: NodeConfig,
  index: number,
  taken: ReadonlySet<string>,
  { cpus = 2, memoryGiB = 8 }: Pick<ClusterConfig, 'cpus' | 'memoryGiB'>,
) {
  let at = index;
  while (node.address === undefined && taken.has(defaultAddress(at))) at++;
  return {
    ...node,
    name: node.name ?? `swarm-${index + 1}`,
    address: node.address ?? defaultAddress(at),
    architecture: node.architecture ?? 'amd64',
    cpus: node.cpus ?? cpus,
    memoryBytes: node.memoryBytes ?? Math.floor(memoryGiB * 1024 ** 3),
    labels: node.labels ?? {},
  };
}

/** 192.168.99.101 upward; the 156th goes on in 192.168.100.x, and so on. */
function defaultAddress(index: number): string {
  if (index < 154) return `192.168.99.${101 + index}`;
  const beyond = index - 154;
  return `192.168.${100 + Math.floor(beyond / 254)}.${1 + (beyond % 254)}`;
}
