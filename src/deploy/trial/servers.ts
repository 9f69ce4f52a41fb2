// Finds the way to a trial's task and to a running one: an address of each, and a container that can ask both.
import type { Task } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { listSockets } from '../../diagnosis/probe/listeners';
import { addressesOfTask } from '../../observation/known';
import { LogReader, logRequestOf } from '../../observation/logs';
import { NodeReader } from '../../observation/node-reader';
import type { Listener, Observation } from '../../observation/observation';
import { byID, isRunning, stackOf } from '../../observation/observation';
import { listenerIn } from '../../trials/connections/logs/signs';
import { mayBeProxy } from '../../trials/connections/roles';
import { askFrom } from './ask';
import type { Server } from './compare';

/** So many containers are searched for a tool. */
const maxAskers = 6;
/** In milliseconds. It outlasts a request's own limit. */
const nodeTimeout = 12_000;

interface Place {
  readonly stack: string;
  readonly service: string;
  readonly host: string;
}

const addressOn = ({ NetworksAttachments = [], ...task }: Task, network: string): string | undefined =>
  addressesOfTask({ ...task, NetworksAttachments: NetworksAttachments.filter((one) => one.Network.ID === network) })[0];

/** Returns undefined if no task of the service runs on one of the trial's networks. */
export function findServers(client: EngineClient, swarm: Observation, trial: Task, { stack, service, host }: Place) {
  const running = (swarm.tasks ?? []).filter(isRunning);
  const old = running.find((task) => byID(swarm.services, task.ServiceID)?.Spec.Name === service);
  const networks = (trial.NetworksAttachments ?? []).map(({ Network }) => Network.ID);
  const shared = networks.filter((id) => old && addressOn(old, id));
  if (!old || shared.length === 0) return undefined;

  // We run a tool only in the stack's own tasks and in proxies.
  const proxies = new Set(swarm.services?.filter(mayBeProxy).map(({ ID }) => ID));
  const own = new Set(swarm.services?.filter((one) => stackOf(one) === stack).map(({ ID }) => ID));
  const isProxy = ({ ServiceID = '' }: Task) => proxies.has(ServiceID);
  const isOwn = ({ ID, ServiceID = '' }: Task) => ID === trial.ID || own.has(ServiceID);
  const rank = (task: Task) => 2 * Number(task.NodeID !== swarm.self?.NodeID) + Number(!isProxy(task));
  const near = running
    .filter((task) => (isProxy(task) || isOwn(task)) && shared.some((id) => addressOn(task, id)))
    .sort((a, b) => rank(a) - rank(b));

  const network = shared.find((id) => near[0] && addressOn(near[0], id)) ?? '';
  const nodes = new NodeReader(client, { nodes: swarm.nodes, manager: swarm.self?.NodeID, timeout: nodeTimeout });
  const ask = askFrom(near.filter((task) => addressOn(task, network)).slice(0, maxAskers), nodes);

  const toServer = (task: Task): Server => ({
    ask: (port, path) => ask({ address: addressOn(task, network) ?? '', port, host, path }),
    async listPorts() {
      const container = task.Status.ContainerStatus?.ContainerID ?? '';
      const sockets = await nodes.ask(task.NodeID, undefined, (engine) => listSockets(engine, container));
      return sockets ?? listAnnouncedPorts(client, task);
    },
  });
  return { fresh: toServer(trial), old: toServer(old) };
}

async function listAnnouncedPorts(client: EngineClient, task: Task): Promise<Listener[]> {
  const log = await new LogReader(client).read(logRequestOf(task, { part: 'start' })).catch(() => undefined);
  return (log?.lines ?? []).flatMap(({ text }) => {
    const listener = listenerIn(text);
    return listener?.isMain ? { port: listener.port, isLoopback: listener.isLoopback, isUdp: false } : [];
  });
}
