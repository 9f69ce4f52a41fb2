import { hostOf } from '../../network/address';
import type { SandboxEndpoint } from '../../network/libnetwork';
import type { Micros } from '../../sim';
import type { Store } from '../../swarm/store';
import type { Container } from './container';
import type { ContainerContext } from './context';
import { usageOf } from './stats';

/** What an engine's socket tells of the services and containers around. */
export interface Neighbours {
  /** The oldest version of the API that the engine speaks. */
  readonly minApiVersion: string;
  /** The swarm's services with their labels, as the node's own engine tells them if it is a manager's, or another manager. */
  services(asked: 'here' | 'a manager'): readonly Labelled[];
  /** All that the managers know, for those who may ask them. */
  swarm(asked: 'here' | 'a manager'): Store | undefined;
  /** The running containers of the node. */
  containers(): readonly Labelled[];
  /** The same containers with their variables, exposed ports and interfaces. */
  settings(): readonly Configured[];
  /** The running containers of the node that had started at a moment, with their use of the machine until then. */
  usage(at: Micros): readonly Usage[];
  /** Addresses of a container of the node. */
  addressesOf(name: string): readonly string[];
}

export interface Labelled {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The first port that its image exposes. */
  readonly port?: number | undefined;
  /** Whether a task of the service runs. */
  runs?(): boolean;
  /** The container has a health check, and isn't healthy. */
  readonly isUnwell?: boolean;
}

interface Configured extends Labelled {
  readonly env: readonly string[];
  readonly ports: readonly number[];
  readonly endpoints: readonly SandboxEndpoint[];
}

export const variablesOf = (env: readonly string[] = []): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(env.map((pair) => pair.split(/=(.*)/s)));

export interface Usage extends Labelled {
  readonly id: string;
  readonly image: string;
  readonly started: Micros;
  readonly cpuSeconds: number;
  /** Processors that it may use; infinite without a limit. */
  readonly quota: number;
  /** Bytes. */
  readonly memory: number;
  /** Bytes that it may use; 0 without a limit. */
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
    usage: (at) => running().flatMap((one) => (one.startedAt <= at ? usageOf(one, at, context) : [])),
    addressesOf: (name) =>
      running()
        .filter((one) => one.name === name)
        .flatMap(({ sandbox }) => sandbox?.endpoints.map(({ address }) => hostOf(address)).filter(Boolean) ?? []),
  };
}
