// Names the members of a spec as a stack file does. A member without an entry is a compile error.
import type { ContainerSpec, ServiceSpec, TaskSpec } from '../../api';

const containerKeys: Readonly<Record<keyof ContainerSpec, string>> = {
  Image: 'image',
  Env: 'environment',
  Secrets: 'secrets',
  Configs: 'configs',
  Labels: 'labels',
  TTY: 'tty',
  OpenStdin: 'stdin_open',
  StopGracePeriod: 'stop_grace_period',
  Hostname: 'hostname',
  Hosts: 'extra_hosts',
  DNSConfig: 'dns',
  Init: 'init',
  StopSignal: 'stop_signal',
  Command: 'entrypoint',
  Args: 'command',
  Healthcheck: 'healthcheck',
  Dir: 'working_dir',
  ReadOnly: 'read_only',
  User: 'user',
  Groups: 'group_add',
  CapabilityDrop: 'cap_drop',
  CapabilityAdd: 'cap_add',
  Sysctls: 'sysctls',
  Ulimits: 'ulimits',
  OomScoreAdj: 'oom_score_adj',
  Isolation: 'isolation',
  Privileges: 'security_opt',
  Mounts: 'volumes',
};

const taskKeys: Readonly<Record<keyof TaskSpec, string>> = {
  ContainerSpec: 'container',
  Resources: 'deploy.resources',
  RestartPolicy: 'deploy.restart_policy',
  Placement: 'deploy.placement',
  Networks: 'networks',
  ForceUpdate: 'forced update',
  Runtime: 'runtime',
  PluginSpec: 'plugin',
  NetworkAttachmentSpec: 'networks',
  LogDriver: 'logging',
};

const serviceKeys: Readonly<Record<keyof ServiceSpec, string>> = {
  Name: 'name',
  Labels: 'deploy.labels',
  TaskTemplate: 'tasks',
  Mode: 'deploy.mode',
  UpdateConfig: 'deploy.update_config',
  RollbackConfig: 'deploy.rollback_config',
  Networks: 'networks',
  EndpointSpec: 'ports',
};

/** The table for the members below each path, the longest path first. */
const tables: readonly (readonly [prefix: string, keys: Readonly<Record<string, string>>])[] = [
  ['Mode.Replicated.', { Replicas: 'deploy.replicas' }],
  ['EndpointSpec.', { Mode: 'deploy.endpoint_mode' }],
  ['TaskTemplate.ContainerSpec.', containerKeys],
  ['TaskTemplate.', taskKeys],
  ['', serviceKeys],
];

/** Returns `environment` for `TaskTemplate.ContainerSpec.Env`, and undefined for a path that isn't in a service's spec. */
export function findFileKey(specPath: string): string | undefined {
  for (const [prefix, keys] of tables) {
    const [member = ''] = specPath.slice(prefix.length).split('.');
    if (specPath.startsWith(prefix) && Object.hasOwn(keys, member)) return keys[member];
  }
  return undefined;
}
