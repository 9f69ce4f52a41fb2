// Searches for the update that repairs a connection of a running service.
import type { NetworkResource, Service } from '../../api';
import type { ConnectionStep, Fix } from '../../problems/fix';
import { specWithStep } from '../../stack/fixes/spec-steps';
import type { TriedConnection } from '../connections/connection';
import type { ExamineOptions } from '../doctor/examine';
import { connectionsIn } from '../doctor/examine';
import type { TriedState } from './search';
import { searchRepair } from './search';
import { SwarmSpecs } from './swarm-specs';

type Cluster = ExamineOptions['cluster'];
type SwarmOptions = Pick<ExamineOptions, 'cluster' | 'host' | 'signal'>;

interface SwarmState extends TriedState {
  readonly cluster: Cluster;
}

/** Each trial is the doctor's, on a copy from the specs. */
export async function repairInSwarm(
  { cluster, host, signal }: SwarmOptions,
  connection: TriedConnection,
): Promise<Fix<ConnectionStep> | undefined> {
  const stateOf = async (changed: Cluster): Promise<SwarmState> => {
    signal?.throwIfAborted();
    const { tried } = await connectionsIn({ cluster: changed, host, signal });
    const swarm = new SwarmSpecs(changed.services ?? [], changed.networks ?? []);
    return { cluster: changed, swarm, connections: tried, failing: [] };
  };

  const found = await searchRepair(await stateOf(cluster), connection, async (state, step) => {
    const changed = clusterWithStep(state, step);
    return changed && stateOf(changed);
  });
  return found?.fix;
}

function clusterWithStep({ cluster, swarm }: SwarmState, step: ConnectionStep): Cluster | undefined {
  const networks = [...(cluster.networks ?? [])];
  if (step.kind === 'network' && step.isNew) networks.push(newNetwork(step.network));

  const service = swarm.service(step.service);
  const Spec = service && specWithStep(service.Spec, step, (name) => networks.find(({ Name }) => Name === name)?.Id);
  if (!service || !Spec) return undefined;

  // The copy stands for the time after the update, when all tasks have the new spec.
  const Endpoint = { ...service.Endpoint, Ports: publishedAfter(service, step) };
  const updated: Service = { ...service, Spec, Endpoint, UpdateStatus: undefined };
  return {
    ...cluster,
    networks,
    services: cluster.services?.map((other) => (other === service ? updated : other)),
    tasks: cluster.tasks?.map((task) => (task.ServiceID === service.ID ? { ...task, Spec: Spec.TaskTemplate } : task)),
  };
}

function publishedAfter({ Endpoint }: Service, step: ConnectionStep) {
  if (step.kind !== 'port' || step.place.kind !== 'ports') return Endpoint?.Ports;

  return Endpoint?.Ports?.map((port) =>
    port.TargetPort === Number(step.from) ? { ...port, TargetPort: Number(step.to) } : port,
  );
}

const newNetwork = (Name: string) =>
  ({ Id: 'repair'.padEnd(25, '0'), Name, Driver: 'overlay', Scope: 'swarm', IPAM: {} }) as NetworkResource;
