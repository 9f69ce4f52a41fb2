import type { EndpointSpec, ServiceMode, ServiceSpec, UpdateConfig } from '../../../api';
import { isIngressPort, protocolOf } from '../allocator/ports';
import type { Store } from '../store';
import { invalidArgumentStatus, validateName } from './names';
import { validateTaskSpec } from './validate-task';

/**
 * Throws StatusError for the first error in a service's spec, with the messages of API-25. The checks run in the same
 * order as in a real 20.10 engine.
 */
export function validateServiceSpec(spec: ServiceSpec): void {
  validateName(spec.Name);
  validateTaskSpec(spec.TaskTemplate);
  validateMode(spec);
  validateUpdateConfig(spec.UpdateConfig);
  validateEndpointSpec(spec.EndpointSpec);
}

function validateUpdateConfig(config: UpdateConfig | undefined): void {
  if (!config) return;
  if ((config.Delay ?? 0) < 0) throw invalidArgumentStatus('TaskSpec: update-delay cannot be negative');
  if ((config.Monitor ?? 0) < 0) throw invalidArgumentStatus('TaskSpec: update-monitor cannot be negative');
  const ratio = config.MaxFailureRatio ?? 0;
  if (ratio < 0 || ratio > 1) {
    throw invalidArgumentStatus('TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1');
  }
}

/** Refuses ingress ports in dnsrr mode, and duplicate published ports (ALLOC-32, ALLOC-53). */
function validateEndpointSpec(spec: EndpointSpec | undefined): void {
  const published = new Set<string>();
  for (const port of spec?.Ports ?? []) {
    if (spec?.Mode === 'dnsrr' && isIngressPort(port)) {
      throw invalidArgumentStatus("EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
    }
    if (!port.PublishedPort) continue;
    const key = `${protocolOf(port)}/${port.PublishedPort}`;
    if (published.has(key)) throw invalidArgumentStatus('EndpointSpec: duplicate published ports provided');
    published.add(key);
  }
}

function validateMode(spec: ServiceSpec): void {
  const { Replicated, ReplicatedJob, GlobalJob } = spec.Mode ?? {};
  if ((Replicated?.Replicas ?? 0) < 0) throw invalidArgumentStatus('Number of replicas must be non-negative');
  if ((ReplicatedJob?.MaxConcurrent ?? 0) < 0)
    throw invalidArgumentStatus('Maximum concurrent jobs must not be negative');
  if ((ReplicatedJob?.TotalCompletions ?? 0) < 0)
    throw invalidArgumentStatus('Total completed jobs must not be negative');
  if ((ReplicatedJob || GlobalJob) && spec.UpdateConfig)
    throw invalidArgumentStatus('Jobs may not have an update config');
}

/**
 * Throws if a service attaches to the ingress network explicitly (ALLOC-35). The deprecated `Networks` field isn't
 * checked.
 */
export function validateNetworks(store: Store, { TaskTemplate }: ServiceSpec): void {
  for (const { Target = '' } of TaskTemplate.Networks ?? []) {
    const network = store.get('network', Target);
    if (!network?.Spec.Ingress) continue;
    throw invalidArgumentStatus(`Service cannot be explicitly attached to the ingress network "${network.Spec.Name}"`);
  }
}

/** Throws unless every secret and config that a service refers to exists under the given name (API-25). */
export function checkReferences(store: Store, { TaskTemplate }: ServiceSpec): void {
  const { Secrets = [], Configs = [] } = TaskTemplate?.ContainerSpec ?? {};
  const secrets = Secrets.filter((secret) => store.get('secret', secret.SecretID)?.Spec.Name !== secret.SecretName);
  refuseMissing(
    'secret',
    secrets.map((secret) => secret.SecretName),
  );
  const configs = Configs.filter((config) => store.get('config', config.ConfigID)?.Spec.Name !== config.ConfigName);
  refuseMissing(
    'config',
    configs.map((config) => config.ConfigName),
  );
}

function refuseMissing(kind: string, names: readonly string[]): void {
  if (names.length > 0)
    throw invalidArgumentStatus(`${kind}${names.length > 1 ? 's' : ''} not found: ${names.join(', ')}`);
}

/** Returns the kind of a service's mode. An empty mode is replicated (ORCH-4). */
export function modeKind(mode: ServiceMode | undefined): 'Replicated' | 'Global' | 'ReplicatedJob' | 'GlobalJob' {
  if (mode?.Global) return 'Global';
  if (mode?.ReplicatedJob) return 'ReplicatedJob';
  return mode?.GlobalJob ? 'GlobalJob' : 'Replicated';
}
