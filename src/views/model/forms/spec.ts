import type { NetworkCreateRequest, ServiceSpec } from '../../../api';
import { buildAttachment } from '../../../stack/convert/attachment';

/** The input of the wizard for a new network, as typed. */
export interface NetworkForm {
  readonly name: string;
  readonly driver?: string;
  readonly subnet?: string;
  readonly gateway?: string;
  readonly encrypted?: boolean;
  readonly attachable?: boolean;
  readonly internal?: boolean;
}

/** Returns the request that `docker network create` would send for the form. */
export function networkRequest(form: NetworkForm): NetworkCreateRequest {
  const config = { ...(form.subnet && { Subnet: form.subnet }), ...(form.gateway && { Gateway: form.gateway }) };
  return {
    Name: form.name,
    Driver: form.driver || 'overlay',
    CheckDuplicate: true,
    EnableIPv6: false,
    IPAM: { Driver: 'default', Config: Object.keys(config).length > 0 ? [config] : [] },
    Internal: form.internal ?? false,
    Attachable: form.attachable ?? false,
    Ingress: false,
    Options: form.encrypted ? { encrypted: '' } : {},
    Labels: {},
  };
}

export type Mode = 'replicated' | 'global';

/** Returns a default service spec: one replica, with a VIP. */
export function emptyService(name = ''): ServiceSpec {
  return {
    Name: name,
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: '' }, ForceUpdate: 0 },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: { Mode: 'vip' },
  };
}

export function withMode(spec: ServiceSpec, mode: Mode): ServiceSpec {
  if (mode === 'global') return { ...spec, Mode: { Global: {} } };
  return { ...spec, Mode: { Replicated: { Replicas: spec.Mode?.Replicated?.Replicas ?? 1 } } };
}

export function isGlobal(spec: ServiceSpec): boolean {
  return spec.Mode?.Global !== undefined || spec.Mode?.GlobalJob !== undefined;
}

/** Returns the desired replicas, or undefined for a global service. */
export function replicas(spec: ServiceSpec): number | undefined {
  if (spec.Mode?.ReplicatedJob) return spec.Mode.ReplicatedJob.TotalCompletions ?? 1;
  return isGlobal(spec) ? undefined : (spec.Mode?.Replicated?.Replicas ?? 1);
}

/** Returns the spec with another replica count. Throws Docker's error for a global service. */
export function withReplicaCount(spec: ServiceSpec, count: number): ServiceSpec {
  if (isGlobal(spec)) {
    throw new Error(`${spec.Name}: scale can only be used with replicated or replicated-job mode`);
  }
  if (spec.Mode?.ReplicatedJob) {
    return { ...spec, Mode: { ReplicatedJob: { MaxConcurrent: count, TotalCompletions: count } } };
  }
  return { ...spec, Mode: { Replicated: { Replicas: count } } };
}

/** Returns the spec with one more network. */
export function withNetwork(spec: ServiceSpec, network: string): ServiceSpec {
  // Move networks out of the deprecated `Spec.Networks`, since the engine accepts only one of the two lists.
  const { TaskTemplate, Networks, ...rest } = spec;
  const before = TaskTemplate.Networks ?? Networks ?? [];
  return { ...rest, TaskTemplate: { ...TaskTemplate, Networks: [...before, buildAttachment(spec, network)] } };
}

/** Returns the spec with exactly these networks. Those that the service is already on keep their aliases. */
export function replaceNetworks(spec: ServiceSpec, networks: readonly string[]): ServiceSpec {
  const before = spec.TaskTemplate.Networks ?? [];
  const Networks = networks.map((id) => before.find(({ Target }) => Target === id) ?? buildAttachment(spec, id));
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } };
}
