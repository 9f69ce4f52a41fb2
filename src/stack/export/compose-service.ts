import type { ContainerSpec, HealthConfig, Mount, ServiceSpec } from '../../api';
import { comparable, hasDefaults } from '../compare/comparable';
import type { NamesByID } from '../compare/predefined';
import type { ComposeHealthcheck, ComposeMount, ComposeService, FileReference } from '../compose/types';
import { nonEmptyList, withoutUndefined } from '../convert/container';
import { imageLabel } from '../convert/namespace';
import { taggedImage } from '../deploy/image';
import { composeDeploy, nonEmptyObject } from './compose-deploy';

/** Translates the swarm's object names to their names in a stack file. */
export interface FileNames {
  readonly ids: NamesByID;
  readonly service: (name: string) => string;
  readonly network: (name: string) => string;
  readonly volume: (mount: Mount) => string;
  readonly secret: (name: string) => string;
  readonly config: (name: string) => string;
}

/**
 * Converts a spec to a Compose service. The inverse of `convertService`, except for fields that stack files can't
 * express.
 */
export function composeService(spec: ServiceSpec, names: FileNames): ComposeService {
  const { TaskTemplate: task, EndpointSpec } = comparable(spec, names.ids);
  const container = task.ContainerSpec ?? {};
  const own = names.service(spec.Name);
  const credentials = container.Privileges?.CredentialSpec;
  const networks = task.Networks ?? [];
  return withoutUndefined<ComposeService>({
    image: imageOf(spec),
    entrypoint: nonEmptyList(container.Command),
    command: nonEmptyList(container.Args),
    hostname: container.Hostname || undefined,
    environment: nonEmptyObject(Object.fromEntries((container.Env ?? []).map(variable))),
    labels: nonEmptyObject(container.Labels),
    working_dir: container.Dir || undefined,
    user: container.User || undefined,
    init: container.Init ?? undefined,
    stop_signal: container.StopSignal || undefined,
    tty: container.TTY || undefined,
    stdin_open: container.OpenStdin || undefined,
    read_only: container.ReadOnly || undefined,
    volumes: nonEmptyList((container.Mounts ?? []).map((mount) => composeMount(mount, names))),
    stop_grace_period: hasDefaults(spec) && container.StopGracePeriod === 10e9 ? undefined : container.StopGracePeriod,
    healthcheck: container.Healthcheck && composeHealthcheck(container.Healthcheck),
    extra_hosts: nonEmptyList((container.Hosts ?? []).map((line) => line.replace(/^(\S+)\s+(.*)$/, '$2:$1'))),
    dns: nonEmptyList(container.DNSConfig?.Nameservers),
    dns_search: nonEmptyList(container.DNSConfig?.Search),
    secrets: nonEmptyList(
      (container.Secrets ?? []).map((secret) => reference(names.secret(secret.SecretName), secret.File)),
    ),
    configs: nonEmptyList(
      (container.Configs ?? []).flatMap((config) =>
        config.File ? [reference(names.config(config.ConfigName), config.File)] : [],
      ),
    ),
    credential_spec: credentials
      ? withoutUndefined({
          config: credentials.Config ? names.config(credentials.Config) : undefined,
          file: credentials.File || undefined,
          registry: credentials.Registry || undefined,
        })
      : undefined,
    isolation: container.Isolation || undefined,
    sysctls: nonEmptyObject(container.Sysctls),
    cap_add: nonEmptyList(container.CapabilityAdd),
    cap_drop: nonEmptyList(container.CapabilityDrop),
    ulimits: nonEmptyObject(Object.fromEntries((container.Ulimits ?? []).map(limit))),
    logging:
      task.LogDriver &&
      withoutUndefined({ driver: task.LogDriver.Name || undefined, options: nonEmptyObject(task.LogDriver.Options) }),
    networks: nonEmptyObject(
      Object.fromEntries(
        networks.map(({ Target = '', Aliases = [], DriverOpts }) => {
          const aliases = nonEmptyList(Aliases.filter((alias) => alias !== own));
          const attachment = withoutUndefined({ aliases, driver_opts: nonEmptyObject(DriverOpts) });
          return [names.network(Target), nonEmptyObject(attachment) ?? null];
        }),
      ),
    ),
    ports: nonEmptyList(
      (EndpointSpec?.Ports ?? []).map(({ TargetPort, PublishedPort, Protocol, PublishMode }) =>
        withoutUndefined({
          target: TargetPort,
          published: PublishedPort || undefined,
          protocol: Protocol === 'tcp' ? undefined : Protocol || undefined,
          mode: PublishMode === 'ingress' ? undefined : PublishMode || undefined,
        }),
      ),
    ),
    deploy: composeDeploy(spec, names.ids),
  });
}

/**
 * Returns the image as written in the original file if the service still runs it, otherwise without the digest added by
 * the registry.
 */
function imageOf({ Labels, TaskTemplate }: ServiceSpec): string {
  const image = taggedImage(TaskTemplate.ContainerSpec?.Image ?? '');
  const named = Labels?.[imageLabel];
  const bare = image.replace(/@.*/, '');
  if (named && [image, bare].includes(taggedImage(named))) return named;
  return /:[^/]*$/.test(bare) ? bare : image;
}

function variable(text: string): [string, string | null] {
  const equals = text.indexOf('=');
  return equals < 0 ? [text, null] : [text.slice(0, equals), text.slice(equals + 1)];
}

function limit({ Name, Soft, Hard }: NonNullable<ContainerSpec['Ulimits']>[number]) {
  return [Name, Soft === Hard ? { single: Soft } : { soft: Soft, hard: Hard }] as const;
}

function composeHealthcheck(check: HealthConfig): ComposeHealthcheck | undefined {
  if (check.Test?.[0] === 'NONE') return { disable: true };
  return nonEmptyObject(
    withoutUndefined({
      test: nonEmptyList(check.Test),
      interval: check.Interval || undefined,
      timeout: check.Timeout || undefined,
      retries: check.Retries || undefined,
      start_period: check.StartPeriod || undefined,
      start_interval: check.StartInterval || undefined,
    }),
  );
}

function reference(
  source: string,
  file: { Name: string; UID: string; GID: string; Mode: number } | undefined,
): FileReference {
  return withoutUndefined({
    source,
    target: file && file.Name !== source ? file.Name : undefined,
    uid: file && file.UID !== '0' ? file.UID : undefined,
    gid: file && file.GID !== '0' ? file.GID : undefined,
    mode: file && file.Mode !== 0o444 ? file.Mode : undefined,
  });
}

function composeMount(mount: Mount, names: FileNames): ComposeMount {
  const { Type = 'volume', Source, Target, ReadOnly, Consistency, BindOptions, VolumeOptions, TmpfsOptions } = mount;
  const volume = withoutUndefined({
    nocopy: VolumeOptions?.NoCopy || undefined,
    subpath: VolumeOptions?.Subpath || undefined,
  });
  const isNamed = Source && (Type === 'volume' || (Type === 'cluster' && !Source.startsWith('group:')));
  return withoutUndefined<ComposeMount>({
    type: Type,
    source: isNamed ? names.volume(mount) : Source || undefined,
    target: Target,
    read_only: ReadOnly || undefined,
    consistency: Consistency && Consistency !== 'default' ? Consistency : undefined,
    bind: BindOptions?.Propagation ? { propagation: BindOptions.Propagation } : undefined,
    volume: nonEmptyObject(volume),
    tmpfs: TmpfsOptions?.SizeBytes ? { size: TmpfsOptions.SizeBytes } : undefined,
  });
}
