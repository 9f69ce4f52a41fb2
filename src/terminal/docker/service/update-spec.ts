import type {
  ConfigReference,
  ContainerSpec,
  HealthConfig,
  NetworkAttachmentConfig,
  ServiceSpec,
  TaskSpec,
} from '../../../api';
import { incremented } from '../../../api/exact-integers';
import type { Api } from '../api';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import type { NetworkOption } from '../flags/network';
import type { FileReference } from '../flags/references';
import { networkID, pairsToMap, restartPolicy, updateConfig } from './parts';
import { configReferences, secretReferences } from './references';
import { attachment } from './spec';
import {
  changedCapabilities,
  changedDns,
  changedEnv,
  changedHosts,
  changedList,
  changedMap,
  changedMounts,
  changedPorts,
  changedResources,
  changedUlimits,
} from './update-lists';

/** Returns a service's spec with the flags of `docker service update` applied. */
export async function updatedSpec(api: Api, flags: FlagValues, before: ServiceSpec): Promise<ServiceSpec> {
  const labels = changedMap(flags, 'label', before.Labels);
  const task = await updatedTask(api, flags, before);
  const mode = updatedMode(flags, before);
  const update = updateConfig(flags, 'update', before.UpdateConfig);
  const rollback = updateConfig(flags, 'rollback', before.RollbackConfig);
  const container = await updatedReferences(api, flags, task.ContainerSpec ?? {});
  const { Networks: _old, ...rest } = before;
  return {
    ...(flags.anyChanged('network-add', 'network-rm') ? rest : before),
    ...(labels && { Labels: labels }),
    TaskTemplate: { ...task, ContainerSpec: container },
    ...(mode && { Mode: mode }),
    ...(update && { UpdateConfig: update }),
    ...(rollback && { RollbackConfig: rollback }),
    ...(flags.anyChanged('endpoint-mode', 'publish-add', 'publish-rm') && {
      EndpointSpec: {
        ...before.EndpointSpec,
        ...(flags.changed('endpoint-mode') && { Mode: flags.text('endpoint-mode') as 'vip' }),
        ...(flags.anyChanged('publish-add', 'publish-rm') && {
          Ports: changedPorts(flags, before.EndpointSpec?.Ports),
        }),
      },
    }),
  };
}

function updatedMode(flags: FlagValues, { Mode }: ServiceSpec): ServiceSpec['Mode'] {
  if (!flags.changed('replicas')) return Mode;
  if (!Mode?.Replicated) throw new CliError('replicas can only be used with replicated mode');
  return { Replicated: { Replicas: flags.number('replicas') } };
}

async function updatedTask(api: Api, flags: FlagValues, before: ServiceSpec): Promise<TaskSpec> {
  const task = before.TaskTemplate;
  const placed = flags.anyChanged(
    'constraint-add',
    'constraint-rm',
    'placement-pref-add',
    'placement-pref-rm',
    'replicas-max-per-node',
  );
  const limited = flags.anyChanged('limit-cpu', 'limit-memory', 'limit-pids', 'reserve-cpu', 'reserve-memory');
  const resources = limited || flags.anyChanged('generic-resource-add', 'generic-resource-rm');
  const restart = restartPolicy(flags, task.RestartPolicy);
  return {
    ...task,
    ContainerSpec: updatedContainer(flags, task.ContainerSpec ?? {}),
    ...(resources && { Resources: updatedResources(flags, task.Resources) }),
    ...(restart && { RestartPolicy: restart }),
    ...(placed && { Placement: updatedPlacement(flags, task.Placement) }),
    ...(flags.anyChanged('network-add', 'network-rm') && { Networks: await updatedNetworks(api, flags, before) }),
    ...(flags.text('log-driver') !== '' && {
      LogDriver: { Name: flags.text('log-driver'), Options: pairsToMap(flags.all('log-opt')) },
    }),
    ...(flags.is('force') && { ForceUpdate: incremented(task.ForceUpdate) }),
  };
}

/** Returns the values of the flags that were given, keyed by spec field. `fields` maps each field to its flag. */
function given(flags: FlagValues, fields: Readonly<Record<string, string>>): Record<string, unknown> {
  const entries = Object.entries(fields).filter(([, name]) => flags.changed(name));
  return Object.fromEntries(entries.map(([field, name]) => [field, flags.last(name)]));
}

function updatedContainer(flags: FlagValues, before: ContainerSpec): ContainerSpec {
  const labels = changedMap(flags, 'container-label', before.Labels);
  const sysctls = changedMap(flags, 'sysctl', before.Sysctls);
  const { CapabilityAdd: _add, CapabilityDrop: _drop, ...rest } = before;
  const capabilities = flags.anyChanged('cap-add', 'cap-drop');
  const health = updatedHealth(flags, before.Healthcheck);
  return {
    ...(capabilities ? { ...rest, ...changedCapabilities(flags, before) } : before),
    ...given(flags, {
      Image: 'image',
      Args: 'args',
      Command: 'entrypoint',
      Dir: 'workdir',
      User: 'user',
      Hostname: 'hostname',
      Init: 'init',
      Isolation: 'isolation',
      OomScoreAdj: 'oom-score-adj',
      StopGracePeriod: 'stop-grace-period',
      TTY: 'tty',
      ReadOnly: 'read-only',
      StopSignal: 'stop-signal',
    }),
    ...(labels && { Labels: labels }),
    ...(sysctls && { Sysctls: sysctls }),
    Env: changedEnv(flags, before.Env),
    Mounts: changedMounts(flags, before.Mounts),
    Ulimits: changedUlimits(flags, before.Ulimits),
    ...(flags.anyChanged('group-add', 'group-rm') && { Groups: changedList(flags, 'group', before.Groups) }),
    ...(flags.anyChanged('dns-add', 'dns-rm', 'dns-option-add', 'dns-option-rm', 'dns-search-add', 'dns-search-rm') && {
      DNSConfig: changedDns(flags, before.DNSConfig),
    }),
    ...(flags.anyChanged('host-add', 'host-rm') && { Hosts: changedHosts(flags, before.Hosts) }),
    ...(health && { Healthcheck: health }),
  };
}

function updatedHealth(flags: FlagValues, before: HealthConfig | undefined): HealthConfig | undefined {
  const settings = ['health-cmd', 'health-interval', 'health-retries', 'health-timeout', 'health-start-period'];
  if (!flags.anyChanged('no-healthcheck', ...settings)) return before;
  if (flags.is('no-healthcheck')) {
    if (flags.anyChanged(...settings)) throw new CliError('--no-healthcheck conflicts with --health-* options');
    return { Test: ['NONE'] };
  }
  const { Test, ...rest } = before ?? {};
  const command = flags.text('health-cmd');
  const kept = flags.changed('health-cmd') || Test?.[0] === 'NONE' ? undefined : Test;
  const test = command === '' ? kept : ['CMD-SHELL', command];
  const numbers = given(flags, {
    Interval: 'health-interval',
    Timeout: 'health-timeout',
    StartPeriod: 'health-start-period',
    StartInterval: 'health-start-interval',
    Retries: 'health-retries',
  });
  return { ...(test && { Test: test }), ...rest, ...numbers };
}

function updatedResources(flags: FlagValues, before: TaskSpec['Resources'] = {}): TaskSpec['Resources'] {
  const generic = flags.anyChanged('generic-resource-add', 'generic-resource-rm');
  return {
    Limits: {
      ...before.Limits,
      ...given(flags, { NanoCPUs: 'limit-cpu', MemoryBytes: 'limit-memory', Pids: 'limit-pids' }),
    },
    Reservations: {
      ...before.Reservations,
      ...given(flags, { NanoCPUs: 'reserve-cpu', MemoryBytes: 'reserve-memory' }),
      ...(generic && { GenericResources: changedResources(flags, before.Reservations?.GenericResources) }),
    },
  };
}

function updatedPlacement(flags: FlagValues, before: TaskSpec['Placement'] = {}): TaskSpec['Placement'] {
  type Preference = NonNullable<NonNullable<TaskSpec['Placement']>['Preferences']>[number];
  const by = ({ Spread }: Preference) => Spread?.SpreadDescriptor;
  const removed = new Set(flags.all<Preference>('placement-pref-rm').map(by));
  const preferences = (before.Preferences ?? []).filter((one) => !removed.has(by(one)));
  return {
    ...before,
    ...(flags.anyChanged('constraint-add', 'constraint-rm') && {
      Constraints: changedList(flags, 'constraint', before.Constraints),
    }),
    ...(flags.anyChanged('placement-pref-add', 'placement-pref-rm') && {
      Preferences: [...preferences, ...flags.all<Preference>('placement-pref-add')],
    }),
    ...given(flags, { MaxReplicas: 'replicas-max-per-node' }),
  };
}

async function updatedNetworks(api: Api, flags: FlagValues, before: ServiceSpec): Promise<NetworkAttachmentConfig[]> {
  const old = before.TaskTemplate.Networks?.length ? before.TaskTemplate.Networks : (before.Networks ?? []);
  const removed = new Set<string | undefined>();
  for (const name of flags.all('network-rm')) removed.add(await networkID(api, name));
  const networks = old.filter(({ Target }) => !removed.has(Target));
  for (const option of flags.all<NetworkOption>('network-add')) {
    const added = await attachment(api, option);
    if (networks.some(({ Target }) => Target === added.Target)) {
      throw new CliError(`service is already attached to network ${option.target}`);
    }
    networks.push(added);
  }
  return networks.sort((one, other) => (one.Target! < other.Target! ? -1 : 1));
}

/** Applies the update flags for secrets, configs and the credential spec, which may refer to one of the configs. */
async function updatedReferences(api: Api, flags: FlagValues, before: ContainerSpec): Promise<ContainerSpec> {
  const [goneSecrets, goneConfigs] = [new Set(flags.all('secret-rm')), new Set(flags.all('config-rm'))];
  const secrets = (before.Secrets ?? []).filter(({ SecretName }) => !goneSecrets.has(SecretName));
  const credentials = flags.last<{ readonly Config?: string }>('credential-spec');
  const old = (before.Privileges as { readonly CredentialSpec?: { readonly Config?: string } } | undefined)
    ?.CredentialSpec?.Config;
  const stays = ({ Runtime, ConfigName, ConfigID }: ConfigReference) => {
    if (!Runtime) return !goneConfigs.has(ConfigName);
    return credentials ? ConfigName === credentials.Config : ConfigID === old;
  };
  const configs = [
    ...(before.Configs ?? []).filter(stays),
    ...(await configReferences(api, flags.all<FileReference>('config-add'), credentials?.Config)),
  ];
  const config = configs.find(({ ConfigName }) => ConfigName === credentials?.Config)?.ConfigID;
  const specification = credentials && Object.keys(credentials).length > 0 ? credentials : null;
  return {
    ...before,
    Secrets: [...secrets, ...(await secretReferences(api, flags.all<FileReference>('secret-add')))],
    Configs: configs,
    ...(credentials && {
      Privileges: {
        ...before.Privileges,
        CredentialSpec: config ? { ...specification, Config: config } : specification,
      },
    }),
  };
}
