// Builds the facts of a running swarm, and of a change to it, from plain inputs. The service is `shop_db`.
import type { ContainerSpec, Mount, Node, Service, ServiceSpec, Task } from '../../../api';
import type { VolumeSummary } from '../../../client/engine-client';
import type { Stage } from '../../../diagnosis/testing/timeline';
import { at, serviceOf, taskOf } from '../../../diagnosis/testing/timeline';
import { english } from '../../../formats/message';
import type { TrialService } from '../../../stack/change/changed-service';
import type { ClusterView } from '../../../stack/checks';
import { withStackLabel } from '../../../stack/convert/namespace';
import type { Cause } from '../../cause';
import type { ExaminedSwarm, ReportScope } from '../../in-swarm';
import type { ChangeFacts } from '../../on-copy';
import { describeProblem, onCopy } from '../../testing/finders';
import { nfsOptions } from './files';

export const dataFolder = '/var/lib/postgresql/data';

export const volume = (Source: string, Target = dataFolder): Mount => ({ Type: 'volume', Source, Target });
export const folder = (Source: string, Target = dataFolder): Mount => ({ Type: 'bind', Source, Target });

export const rows = volume('rows');
export const perSlot = volume('rows-{{.Task.Slot}}');
export const anonymous: Mount = { Type: 'volume', Target: dataFolder };
export const onFileServer: Mount = { ...rows, VolumeOptions: { DriverConfig: { Name: 'local', Options: nfsOptions } } };
/** The path doesn't show whether the nodes share this folder. */
export const mayBeShared = folder('/mnt/rows');

export const localVolume: VolumeSummary = { Name: 'rows', Driver: 'local', Options: {} };
export const nfsVolume: VolumeSummary = { ...localVolume, Options: nfsOptions };

export interface Settings extends ContainerSpec {
  readonly stack?: string;
  readonly replicas?: number;
  readonly mode?: ServiceSpec['Mode'];
  readonly constraints?: string[];
  readonly maxPerNode?: number;
  readonly order?: 'start-first' | 'stop-first';
}

export const postgres: Settings = { Image: 'postgres:17', Mounts: [rows] };

export const mounting = (...Mounts: Mount[]) => ({ service: { Mounts } });

export const only = (node: string) => ({ constraints: [`node.hostname == ${node}`] });

function buildService(name: string, settings: Settings): Service {
  const { stack = 'shop', replicas, mode, constraints, maxPerNode, order, ...ContainerSpec } = settings;
  return serviceOf(name, {
    replicas,
    task: { ContainerSpec, Placement: { Constraints: constraints, MaxReplicas: maxPerNode } },
    Labels: withStackLabel(stack, {}),
    UpdateConfig: { Parallelism: 1, Order: order },
    ...(mode && { Mode: mode }),
  });
}

/** A task. By default it runs, and has done so since the service was created. Times are seconds after that. */
export interface Run {
  readonly node: string;
  readonly stage?: Stage;
  readonly from?: number;
  readonly to?: number;
  readonly slot?: number;
  /** Where its spec differs from the service's. */
  readonly spec?: Settings;
}

const stagesWithoutContainer: readonly Stage[] = ['pending', 'preparing', 'rejected'];

function buildTask(name: string, settings: Settings, run: Run): Task {
  const { node, stage = 'running', from = 0, to = from + 99, slot = 1, spec } = run;
  const task = taskOf(buildService(name, { ...settings, ...spec }), stage, from, to, { NodeID: node, Slot: slot });
  const { ContainerStatus, ...Status } = task.Status;
  return stagesWithoutContainer.includes(stage) ? { ...task, Status } : task;
}

/** Returns a running task for each letter, which is the name of its node. */
export const runningOn = (nodes: string): Run[] => [...nodes].map((node, index) => ({ node, slot: index + 1 }));

interface NodeInput {
  readonly state?: string;
  readonly availability?: string;
  /** Set for a node that has answered. */
  readonly volumes?: readonly VolumeSummary[];
}

interface SwarmInput {
  readonly service: Settings;
  readonly tasks?: readonly Run[];
  /** The other services by their names, each with the nodes that run it. */
  readonly others?: Readonly<Record<string, Settings & { readonly on?: string; readonly isRemoved?: boolean }>>;
  /** The swarm always has the nodes `a` and `b`. */
  readonly nodes?: Readonly<Record<string, NodeInput>>;
}

const name = 'shop_db';

function buildNode(ID: string, { state = 'ready', availability = 'active' }: NodeInput): Node {
  const Spec = { Role: 'worker', Availability: availability };
  return { ID, CreatedAt: at(0), Spec, Status: { State: state }, Description: { Hostname: ID } } as Node;
}

function buildSurroundings({ others = {}, nodes }: SwarmInput) {
  const allNodes = Object.entries<NodeInput>({ a: {}, b: {}, ...nodes });
  const built = Object.entries(others).map(([other, { on = 'a', isRemoved, ...settings }]) => ({
    service: buildService(other, settings),
    tasks: runningOn(on).map((run) => buildTask(other, settings, run)),
    isRemoved,
  }));

  return {
    nodes: allNodes.map((entry) => buildNode(...entry)),
    nodeVolumes: new Map(allNodes.flatMap(([id, { volumes }]) => (volumes ? [[id, volumes] as const] : []))),
    services: built.map(({ service }) => service),
    tasks: built.flatMap(({ tasks }) => tasks),
    removed: built.filter(({ isRemoved }) => isRemoved).map(({ service }) => service),
  };
}

export interface ReportInput extends SwarmInput {
  /** The time of the report. */
  readonly now?: number;
  readonly swarm?: Partial<ExaminedSwarm>;
  readonly scope?: Partial<ReportScope>;
}

export function buildReport(input: ReportInput): [ExaminedSwarm, ReportScope] {
  const { service: settings, tasks = [], now = 900 } = input;
  const around = buildSurroundings(input);
  const service = buildService(name, settings);

  const swarm = {
    ...around,
    now: Date.parse(at(now)),
    services: [service, ...around.services],
    tasks: [...tasks.map((run) => buildTask(name, settings, run)), ...around.tasks],
    ...input.swarm,
  };
  const proxies = { containers: [], services: [] };
  return [swarm, { services: [service], tried: [], proxies, failures: new Map(), ...input.scope }];
}

/** After a problem's usual text, `EVIDENCE:` has its evidence. */
export const inReport =
  (cause: Cause) =>
  (input: ReportInput): string[] =>
    (cause.inReport?.(...buildReport(input)) ?? []).map(
      (sign) => `${describeProblem(sign)}\nEVIDENCE: ${sign.evidence.map(english).join(' ')}`,
    );

/** `stopped`, `kept` and `started` have a node's letter for each task. `tasks` are those that don't run. */
export interface ChangeInput extends SwarmInput {
  /** What the change sets. */
  readonly edit?: Settings;
  /** Where the service's previous spec differs. */
  readonly previous?: Settings;
  readonly isNew?: boolean;
  /** False if the task spec stays as it is. */
  readonly isReplaced?: boolean;
  readonly stopped?: string;
  readonly kept?: string;
  readonly started?: string;
  readonly cluster?: ClusterView;
  readonly facts?: Partial<ChangeFacts>;
  /** True if nothing is known about the swarm. */
  readonly isInvented?: boolean;
  /** True if the deployed files have the other services too, and leave them as they are. */
  readonly keepsOthers?: boolean;
  /** True for a description of the swarm without its tasks. */
  readonly lacksTasks?: boolean;
}

export function buildChange(input: ChangeInput): ChangeFacts {
  const {
    service: settings,
    edit,
    previous,
    isNew,
    isReplaced = !isNew,
    stopped = '',
    kept = '',
    started = '',
  } = input;
  const tasksOf = (runs: readonly Run[]) => runs.map((run) => buildTask(name, settings, run));
  const running = tasksOf(runningOn(stopped + kept));
  const PreviousSpec = previous && buildService(name, { ...settings, ...previous }).Spec;
  const before = isNew ? undefined : { ...buildService(name, settings), PreviousSpec };

  const service = {
    name,
    before,
    wanted: buildService(name, { ...settings, ...edit }).Spec,
    running,
    stopped: running.slice(0, stopped.length),
    kept: running.slice(stopped.length),
    started: tasksOf(runningOn(started)),
    starts: started !== '',
    isReplaced,
    rollout: { updates: isReplaced ? [{}] : [] },
  } as unknown as TrialService;

  const { removed, ...around } = buildSurroundings(input);
  const cluster = {
    ...around,
    services: before ? [before, ...around.services] : around.services,
    tasks: input.lacksTasks ? undefined : [...running, ...tasksOf(input.tasks ?? []), ...around.tasks],
    ...input.cluster,
  };
  const unchanged = around.services.map((other) => {
    const { Spec } = other;
    return { ...service, name: Spec.Name, before: other, wanted: Spec, stopped: [], started: [], starts: false };
  });
  return {
    isTried: true,
    stack: 'shop',
    services: input.keepsOthers ? [service, ...unchanged] : [service],
    removed,
    cluster: input.isInvented ? undefined : cluster,
    ...input.facts,
  };
}

export const inChange = (cause: Cause) => (input: ChangeInput) => onCopy(cause)(buildChange(input));

/** An update of a database with one task. */
export const update: ChangeInput = { service: postgres, stopped: 'a', started: 'a' };

export const asNewService = { isNew: true, stopped: '' };
