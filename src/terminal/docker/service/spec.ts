import type { EndpointSpec, NetworkAttachmentConfig, PortConfig, ServiceMode, ServiceSpec } from '../../../api';
import type { Api } from '../api';
import type { VariableSource } from '../environment';
import { envFromFlags } from '../environment';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import type { NetworkOption } from '../flags/network';
import type { FileReference } from '../flags/references';
import type { Ulimit } from '../flags/swarm-values';
import {
  capabilities,
  capabilityLists,
  genericResources,
  healthConfig,
  hostLines,
  networkID,
  omitEmptyFields,
  pairsToMap,
  restartPolicy,
  updateConfig,
} from './parts';
import { configReferences, secretReferences } from './references';

/** Builds the service spec from the flags and operands of `docker service create`, as the real CLI would send it. */
export async function serviceSpec(
  cli: VariableSource,
  api: Api,
  flags: FlagValues,
  [image = '', ...args]: readonly string[],
): Promise<ServiceSpec> {
  const env = await envFromFlags(cli, flags);
  const health = healthConfig(flags);
  const mode = serviceMode(flags);
  const update = updateConfig(flags, 'update');
  const rollback = updateConfig(flags, 'rollback');
  if ((mode.ReplicatedJob || mode.GlobalJob) && (update || rollback)) {
    throw new CliError('update and rollback configuration is not supported for jobs');
  }
  const networks = await attachments(api, flags.all<NetworkOption>('network'));
  const resources = resourceRequirements(flags);
  const credentials = flags.last<{ readonly Config?: string }>('credential-spec');
  const secrets = await secretReferences(api, flags.all<FileReference>('secret'));
  const configs = await configReferences(api, flags.all<FileReference>('config'), credentials?.Config);
  const credentialConfig = configs.find(({ ConfigName }) => ConfigName === credentials?.Config)?.ConfigID;
  const restart = restartPolicy(flags);
  return {
    Name: flags.text('name'),
    Labels: pairsToMap(flags.all('label')),
    TaskTemplate: {
      ContainerSpec: {
        Image: image,
        ...omitEmptyFields({
          Labels: flags.changed('container-label') && pairsToMap(flags.all('container-label')),
          Command: flags.last<string[]>('entrypoint'),
          Args: args,
          Hostname: flags.text('hostname'),
          Env: env,
          Dir: flags.text('workdir'),
          User: flags.text('user'),
          Groups: flags.all('group'),
          StopSignal: flags.text('stop-signal'),
          TTY: flags.is('tty'),
          ReadOnly: flags.is('read-only'),
          Mounts: flags.all('mount'),
          StopGracePeriod: flags.last<number>('stop-grace-period'),
          Healthcheck: health,
          Hosts: hostLines(flags.all('host')),
          Secrets: secrets,
          Configs: configs,
          Isolation: flags.text('isolation'),
          Sysctls: flags.changed('sysctl') && pairsToMap(flags.all('sysctl')),
          Ulimits: [...flags.all<Ulimit>('ulimit')].sort((a, b) => (a.Name < b.Name ? -1 : 1)),
          OomScoreAdj: flags.number('oom-score-adj'),
        }),
        ...(credentials &&
          Object.keys(credentials).length > 0 && {
            Privileges: {
              CredentialSpec: credentialConfig ? { ...credentials, Config: credentialConfig } : credentials,
              SELinuxContext: null,
            },
          }),
        Init: flags.is('init'),
        DNSConfig: omitEmptyFields({
          Nameservers: flags.all('dns'),
          Search: flags.all('dns-search'),
          Options: flags.all('dns-option'),
        }),
        ...capabilityLists(capabilities(flags.all('cap-add')), capabilities(flags.all('cap-drop'))),
      },
      ...(networks.length > 0 && { Networks: networks }),
      Resources: resources,
      ...(restart && { RestartPolicy: restart }),
      Placement: omitEmptyFields({
        Constraints: flags.all('constraint'),
        Preferences: flags.all<{ readonly Spread: { readonly SpreadDescriptor: string } }>('placement-pref'),
        MaxReplicas: flags.number('replicas-max-per-node'),
      }),
      ...(flags.text('log-driver') !== '' && {
        LogDriver: { Name: flags.text('log-driver'), Options: pairsToMap(flags.all('log-opt')) },
      }),
      ForceUpdate: 0,
    },
    Mode: mode,
    ...(update && { UpdateConfig: update }),
    ...(rollback && { RollbackConfig: rollback }),
    EndpointSpec: endpointSpec(flags),
  } as ServiceSpec;
}

function endpointSpec(flags: FlagValues): EndpointSpec {
  const ports = flags.all<PortConfig>('publish');
  const mode = flags.changed('endpoint-mode') ? flags.text('endpoint-mode').toLowerCase() : 'vip';
  return { Mode: mode as 'vip', ...(ports.length > 0 && { Ports: ports }) };
}

function serviceMode(flags: FlagValues): ServiceMode {
  const mode = flags.changed('mode') ? flags.text('mode') : 'replicated';
  const replicas = flags.last<number>('replicas');
  const concurrent = flags.last<number>('max-concurrent');
  const replicatedOnly = 'can only be used with replicated or replicated-job mode';
  const refuse = (wrong: boolean, why: string) => {
    if (wrong) throw new CliError(why);
  };
  const isGlobal = mode === 'global' || mode === 'global-job';
  const refuseReplicas = () => refuse(isGlobal && replicas !== undefined, `replicas ${replicatedOnly}`);
  if (mode === 'global') refuseReplicas();
  refuse(isGlobal && flags.number('replicas-max-per-node') > 0, `replicas-max-per-node ${replicatedOnly}`);
  refuse(
    (isGlobal || mode === 'replicated') && concurrent !== undefined,
    'max-concurrent can only be used with replicated-job mode',
  );
  refuseReplicas();
  switch (mode) {
    case 'global':
      return { Global: {} };
    case 'global-job':
      return { GlobalJob: {} };
    case 'replicated':
      return { Replicated: replicas === undefined ? {} : { Replicas: replicas } };
    case 'replicated-job': {
      const most = concurrent ?? replicas;
      const job = {
        ...(most !== undefined && { MaxConcurrent: most }),
        ...(replicas !== undefined && { TotalCompletions: replicas }),
      };
      return { ReplicatedJob: job };
    }
    default:
      throw new CliError(`Unknown mode: ${mode}, only replicated and global supported`);
  }
}

/** Resolves `--network` values to network attachments, sorted by network ID. */
async function attachments(api: Api, networks: readonly NetworkOption[]): Promise<NetworkAttachmentConfig[]> {
  const found: NetworkAttachmentConfig[] = [];
  for (const network of networks) found.push(await attachment(api, network));
  return found.sort((one, other) => (one.Target! < other.Target! ? -1 : 1));
}

/** Resolves one `--network` value to an attachment with its aliases and driver options. */
export async function attachment(api: Api, network: NetworkOption): Promise<NetworkAttachmentConfig> {
  const { aliases = [], driverOptions } = network;
  return {
    Target: await networkID(api, network.target),
    ...(aliases.length > 0 && { Aliases: aliases }),
    ...(driverOptions && { DriverOpts: driverOptions }),
  };
}

function resourceRequirements(flags: FlagValues) {
  return {
    Limits: omitEmptyFields({
      NanoCPUs: flags.number('limit-cpu'),
      MemoryBytes: flags.number('limit-memory'),
      Pids: flags.number('limit-pids'),
    }),
    Reservations: omitEmptyFields({
      NanoCPUs: flags.number('reserve-cpu'),
      MemoryBytes: flags.number('reserve-memory'),
      GenericResources: genericResources(flags.all('generic-resource')),
    }),
    ...(flags.changed('memory-swap') && { SwapBytes: flags.number('memory-swap') }),
    ...(flags.changed('memory-swappiness') && { MemorySwappiness: flags.number('memory-swappiness') }),
  };
}
