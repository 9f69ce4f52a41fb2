import type {
  NetworkAttachmentConfig,
  PortConfig,
  ProfileName,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../../api';
import { goQuote } from '../../../formats/template/literals';
import type { NetworkController } from '../../network/libnetwork';
import type { Random } from '../../runtime';
import type { Store } from '../../swarm/store';
import { EngineError } from '../http';
import { taskSpec } from '../projection/task-spec';
import { checkContainerSpec } from './container';
import { randomName } from './random-name';

const restartConditions = new Set(['', 'none', 'on-failure', 'any']);
const failureActions = new Set(['', 'pause', 'continue', 'rollback']);
const orders = new Set(['', 'stop-first', 'start-first']);

function invalid(message: string): EngineError {
  return new EngineError(400, message);
}

/**
 * Prepares a service spec for the managers: resolves network names to IDs, generates a missing name, and rejects
 * unknown enum values (API-26, API-27).
 */
export function convertServiceSpec(
  given: ServiceSpec,
  store: Store,
  network: NetworkController,
  random: Random,
  profile: ProfileName,
): ServiceSpec {
  const withNetworks = resolveNetworks(given, store, network);
  checkServiceEnums(withNetworks, profile);
  checkSwap(withNetworks.TaskTemplate);
  const { TaskTemplate: task, EndpointSpec: endpoint } = withNetworks;
  return {
    ...withNetworks,
    ...(endpoint?.Ports ? { EndpointSpec: { ...endpoint, Ports: endpoint.Ports.map(normalizePort) } } : {}),
    Name: withNetworks.Name || randomName(random),
    // The task template is stored as the API shows it, so that a client that sends it back changes nothing (ORCH-80).
    // `Object.assign` is used because object spread would give each service's spec its own V8 hidden class.
    TaskTemplate: Object.assign({}, taskSpec(task), { Runtime: task.Runtime || 'container' }),
  };
}

export function checkServiceEnums(spec: ServiceSpec, profile: ProfileName): void {
  const { TaskTemplate: task, EndpointSpec: endpoint } = spec;
  checkRuntime(spec);
  if (task.ContainerSpec) checkContainerSpec(task.ContainerSpec, profile);
  const condition = task.RestartPolicy?.Condition ?? '';
  if (!restartConditions.has(condition)) throw invalid(`invalid RestartCondition: ${goQuote(condition)}`);
  checkUpdate(spec.UpdateConfig);
  checkUpdate(spec.RollbackConfig);
  const mode = endpoint?.Mode ?? '';
  if (mode !== '' && mode !== 'vip' && mode !== 'dnsrr') throw invalid(`invalid resolution mode: ${goQuote(mode)}`);
  const modes = Object.values(spec.Mode ?? {}).filter((value) => value !== undefined && value !== null);
  if (modes.length > 1) throw invalid('must specify only one service mode');
}

/** An unknown protocol becomes `tcp`, and an unknown publish mode becomes `ingress` (API-27). */
function normalizePort(port: PortConfig): PortConfig {
  const protocol = (port.Protocol ?? 'tcp').toLowerCase();
  const mode = (port.PublishMode ?? 'ingress').toLowerCase();
  return {
    ...port,
    ...(port.Protocol === undefined ? {} : { Protocol: protocol === 'udp' || protocol === 'sctp' ? protocol : 'tcp' }),
    ...(port.PublishMode === undefined ? {} : { PublishMode: mode === 'host' ? 'host' : 'ingress' }),
  };
}

function checkSwap({ Resources: resources }: TaskSpec): void {
  if (typeof resources?.SwapBytes === 'number' && !resources.Limits?.MemoryBytes)
    throw invalid('memory swap provided, but no memory-limit was set');
}

function checkRuntime(spec: ServiceSpec): void {
  const { Runtime = '', ContainerSpec, PluginSpec } = spec.TaskTemplate;
  if (Runtime !== '' && Runtime !== 'container' && Runtime !== 'plugin') throw invalid('unsupported runtime');
  if (Runtime === 'plugin' ? !PluginSpec : !ContainerSpec) throw invalid('mismatched Runtime and *Spec fields');
  if (Runtime === 'plugin' && spec.Mode?.Replicated) throw invalid('plugins must not use replicated mode');
}

function checkUpdate(config: UpdateConfig | null | undefined): void {
  if (!config) return;
  const { FailureAction = '', Order = '' } = config;
  if (!failureActions.has(FailureAction)) throw invalid(`unrecognized update failure action ${FailureAction}`);
  if (!orders.has(Order)) throw invalid(`unrecognized update order ${Order}`);
}

function resolveNetworks(given: ServiceSpec, store: Store, network: NetworkController): ServiceSpec {
  const TaskTemplate = given.TaskTemplate ?? {};
  const resolve = (list: readonly NetworkAttachmentConfig[]) =>
    list.map((attachment) => ({ ...attachment, Target: networkId(attachment.Target ?? '', store, network) }));
  if (TaskTemplate.Networks && TaskTemplate.Networks.length > 0) {
    return { ...given, TaskTemplate: { ...TaskTemplate, Networks: resolve(TaskTemplate.Networks) } };
  }
  if (given.Networks && given.Networks.length > 0) {
    return { ...given, TaskTemplate, Networks: resolve(given.Networks) };
  }
  return { ...given, TaskTemplate };
}

/**
 * Resolves a network to its ID. An unknown network is an untyped error (500), and a network that isn't swarm-scoped is
 * forbidden (ALLOC-36).
 */
function networkId(target: string, store: Store, network: NetworkController): string {
  const exact = store.get('network', target) ?? store.named('network', target);
  if (exact) return exact.ID;
  const byPrefix = [...store.all('network')].filter((candidate) => candidate.ID.startsWith(target));
  if (byPrefix.length === 1) return byPrefix[0]!.ID;
  if (byPrefix.length > 1)
    throw new EngineError(400, `network ${target} is ambiguous (${byPrefix.length} matches found)`);
  const local = network.find(target);
  if (!local || local.scope === 'swarm') throw new EngineError(500, `network ${target} not found`);
  const predefined = store.named('network', local.name);
  if (predefined?.Predefined) return predefined.ID;
  if (local.driver === 'null') {
    throw new EngineError(
      404,
      `could not find the corresponding predefined swarm network: network ${target} not found`,
    );
  }
  throw new EngineError(
    403,
    `The network ${local.name} cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver.`,
  );
}
