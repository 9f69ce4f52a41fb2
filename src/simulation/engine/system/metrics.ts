import { kernelName, taskStateOrder } from '../../../api';
import type { NodeEngine } from '../machines/node-engine';
import { defaultKernel } from './version';

type Labels = Readonly<Record<string, string>>;
type Value = readonly [value: number, labels?: Labels];

interface Metric {
  readonly name: string;
  readonly help: string;
  readonly values: readonly Value[];
}

/** Counts the objects in each state, including states with a count of zero. */
function byState(label: string, states: readonly string[], all: Iterable<string>): Value[] {
  const counts = new Map(states.map((state) => [state, 0]));
  for (const state of all) counts.set(state, (counts.get(state) ?? 0) + 1);
  return [...counts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([state, count]) => [count, { [label]: state }]);
}

function* statesOf<T>(all: Iterable<T>, state: (item: T) => string): Generator<string> {
  for (const item of all) yield state(item);
}

function daemonMetrics(engine: NodeEngine): Metric[] {
  const { daemon, machine, profile, cluster } = engine;
  const states = statesOf(daemon.containers.list(), ({ status }) =>
    status === 'paused' ? status : status === 'running' || status === 'restarting' ? 'running' : 'stopped',
  );
  const info = {
    architecture: kernelName(machine.architecture),
    commit: profile.build.gitCommit,
    daemon_id: engine.engineId,
    graphdriver: profile.containerdStore ? 'overlayfs' : 'overlay2',
    kernel: cluster.config.kernelVersion ?? defaultKernel,
    os: profile.host.system,
    os_type: 'linux',
    os_version: profile.host.systemVersion,
    version: profile.engineVersion,
  };
  return [
    {
      name: 'engine_daemon_container_states_containers',
      help: 'The count of containers in various states',
      values: byState('state', ['paused', 'running', 'stopped'], states),
    },
    {
      name: 'engine_daemon_engine_cpus_cpus',
      help: 'The number of cpus that the host system of the engine has',
      values: [[machine.cpus]],
    },
    {
      name: 'engine_daemon_engine_info',
      help: 'The information related to the engine and the OS it is running on',
      values: [[1, info]],
    },
    {
      name: 'engine_daemon_engine_memory_bytes',
      help: 'The number of bytes of memory that the host system of the engine has',
      values: [[machine.memoryBytes]],
    },
  ];
}

/** Returns the swarm's metrics. Only the leader counts objects; other nodes report zeros. */
function swarmMetrics({ membership, managedSwarm, isManager }: NodeEngine): Metric[] {
  const isLeader = membership !== undefined && managedSwarm?.raft.leader === membership.nodeID;
  const store = isLeader ? managedSwarm?.store : undefined;
  const nodes = statesOf(store?.all('node') ?? [], ({ Status }) => Status.State);
  const tasks = statesOf(store?.all('task') ?? [], ({ Status }) => Status.State);
  const counted = (['config', 'network', 'secret', 'service'] as const).map((kind) => ({
    name: `swarm_manager_${kind}s_total`,
    help: `The number of ${kind}s in the cluster object store`,
    values: [[store?.count(kind) ?? 0] as const],
  }));
  return [
    ...counted,
    {
      name: 'swarm_manager_leader',
      help: 'Indicates if this manager node is a leader',
      values: [[isLeader ? 1 : 0]],
    },
    {
      name: 'swarm_manager_nodes',
      help: 'The number of nodes',
      values: byState('state', ['disconnected', 'down', 'ready', 'unknown'], nodes),
    },
    {
      name: 'swarm_manager_tasks_total',
      help: 'The number of tasks in the cluster object store',
      values: byState('state', Object.keys(taskStateOrder), tasks),
    },
    {
      name: 'swarm_node_info',
      help: 'Information related to the swarm',
      values: membership
        ? [[1, { node_id: membership.nodeID, swarm_id: membership.swarm.store.cluster?.ID ?? '' }]]
        : [],
    },
    {
      name: 'swarm_node_manager',
      help: 'Whether this node is a manager or not',
      values: [[isManager ? 1 : 0]],
    },
  ];
}

/** Formats a number as Go does: with an exponent from one million up. */
const numberText = (value: number): string =>
  value < 1e6 ? String(value) : value.toExponential().replace(/e\+(\d)$/, 'e+0$1');

export function engineMetrics(engine: NodeEngine): string {
  return [...daemonMetrics(engine), ...swarmMetrics(engine)]
    .filter(({ values }) => values.length > 0)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, help, values }) => {
      const lines = values.map(([value, labels = {}]) => {
        const named = Object.entries(labels).map(([label, text]) => `${label}="${text}"`);
        return `${name}${named.length > 0 ? `{${named.join(',')}}` : ''} ${numberText(value)}\n`;
      });
      return `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${lines.join('')}`;
    })
    .join('');
}
