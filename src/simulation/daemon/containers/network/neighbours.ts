import { stripPrefixLength } from '../../../network/address';
import type { SandboxEndpoint } from '../../../network/libnetwork';
import type { Micros } from '../../../runtime';
import type { Store } from '../../../swarm/store';
import type { Container } from '../container';
import type { ContainerContext } from '../context';
import { usageOf } from '../stats';

/** The services and containers that a program can see through its engine's socket. */
export interface Neighbours {
  readonly minApiVersion: string;
  /** Returns the swarm's services with their labels, from this node if it is a manager, or from any manager. */
  services(asked: 'here' | 'a manager'): readonly Labelled[];
  /** Returns the managers' store, or undefined if no manager can be asked. */
  swarm(asked: 'here' | 'a manager'): Store | undefined;
  /** Returns true if the engine of a machine can list the swarm's services. */
  isManager(hostname: string): boolean;
  containers(): readonly Labelled[];
  settings(): readonly ContainerSettings[];
  /** Returns the resource usage until `at` of the node's running containers that had started by then. */
  usage(at: Micros): readonly Usage[];
  addressesOf(name: string): readonly string[];
}

export interface Labelled {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The first port that the container's image exposes. */
  readonly port?: number | undefined;
  runs?(): boolean;
  readonly isUnwell?: boolean;
}

interface ContainerSettings extends Labelled {
  readonly env: readonly string[];
  readonly ports: readonly number[];
  readonly endpoints: readonly SandboxEndpoint[];
}

export const envToRecord = (env: readonly string[] = []): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(env.map((pair) => pair.split(/=(.*)/s)));

export interface Usage extends Labelled {
  readonly id: string;
  readonly image: string;
  readonly started: Micros;
  readonly cpuSeconds: number;
  /** The CPU limit, or Infinity without a limit. */
  readonly quota: number;
  /** The memory in use, in bytes. */
  readonly memory: number;
  /** The memory limit in bytes, or 0 without a limit. */
  readonly limit: number;
}

export function neighboursOf(context: ContainerContext, running: () => readonly Container[]): Neighbours {
  return {
    minApiVersion: context.profile.minApiVersion,
    services: (asked) =>
      [...(context.wire.swarm(context.hostname, asked)?.all('service') ?? [])].map(({ ID, Spec }) => ({
        name: Spec.Name,
        runs: () =>
          [...context.wire.swarm(context.hostname, asked)!.tasksOfService(ID).values()].some(
            ({ Status }) => Status.State === 'running',
          ),
        labels: Spec.Labels ?? {},
      })),
    swarm: (asked) => context.wire.swarm(context.hostname, asked),
    isManager: (hostname) => context.wire.swarm(hostname, 'here') !== undefined,
    containers: () =>
      running().map(({ name, config, health }) => ({
        name,
        isUnwell: health !== undefined && health.status !== 'healthy',
        labels: config.Labels ?? {},
        port: Number.parseInt(Object.keys(config.ExposedPorts ?? {}).sort()[0] ?? '', 10),
      })),
    settings: () =>
      running().map(({ name, config, sandbox }) => ({
        name,
        labels: config.Labels ?? {},
        env: config.Env ?? [],
        ports: Object.keys(config.ExposedPorts ?? {}).map((port) => Number.parseInt(port, 10)),
        endpoints: sandbox?.endpoints ?? [],
      })),
    usage: (at) => running().flatMap((container) => (container.startedAt <= at ? usageOf(container, at, context) : [])),
    addressesOf: (name) =>
      running()
        .filter((container) => container.name === name)
        .flatMap(
          ({ sandbox }) => sandbox?.endpoints.map(({ address }) => stripPrefixLength(address)).filter(Boolean) ?? [],
        ),
  };
}
