export interface PluginConfig {
  readonly Args: Settable & { readonly Description: string; readonly Value: readonly string[] | null };
  readonly Description: string;
  readonly Documentation: string;
  readonly Entrypoint: readonly string[];
  readonly Env: readonly (Settable & { readonly Description: string; readonly Value?: string | null })[] | null;
  readonly Interface: { readonly Socket: string; readonly Types: readonly string[] | null };
  readonly IpcHost: boolean;
  readonly Linux: {
    readonly AllowAllDevices: boolean;
    readonly Capabilities: readonly string[] | null;
    readonly Devices: readonly PluginDevice[] | null;
  };
  readonly Mounts: readonly PluginMount[] | null;
  readonly Network: { readonly Type: string };
  readonly PidHost: boolean;
  readonly PropagatedMount: string;
  readonly User: object;
  readonly WorkDir: string;
}

interface Settable {
  readonly Name: string;
  readonly Settable: readonly string[] | null;
}

export interface PluginDevice extends Settable {
  readonly Description: string;
  readonly Path: string | null;
}

export interface PluginMount extends Settable {
  readonly Description: string;
  readonly Destination: string;
  readonly Options: readonly string[] | null;
  readonly Source: string | null;
  readonly Type: string;
}

export interface PluginPrivilege {
  readonly Name: string;
  readonly Description: string;
  readonly Value: readonly string[];
}

const emptyConfig: PluginConfig = {
  Args: { Description: '', Name: '', Settable: null, Value: null },
  Description: '',
  Documentation: '',
  Entrypoint: [],
  Env: null,
  Interface: { Socket: '', Types: null },
  IpcHost: false,
  Linux: { AllowAllDevices: false, Capabilities: null, Devices: null },
  Mounts: null,
  Network: { Type: '' },
  PidHost: false,
  PropagatedMount: '',
  User: {},
  WorkDir: '',
};

const fields = new Map(
  (
    'Args Description Documentation Entrypoint Env Interface Socket Types IpcHost Linux AllowAllDevices Capabilities Devices Mounts ' +
    'Destination Options Source Type Network PidHost PropagatedMount User WorkDir Name Settable Value Path'
  )
    .split(' ')
    .map((name) => [name.toLowerCase(), name]),
);

/** Parses a user's plugin configuration, whose field names may be in lower case. Throws for invalid JSON. */
export function readPluginConfig(text: string): PluginConfig {
  const given = JSON.parse(text, (_, value: unknown) =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? value
      : Object.fromEntries(
          Object.entries(value).map(([name, field]) => [fields.get(name.toLowerCase()) ?? name, field]),
        ),
  ) as Partial<PluginConfig> | null;
  return {
    ...emptyConfig,
    ...given,
    Linux: { ...emptyConfig.Linux, ...given?.Linux },
    Args: { ...emptyConfig.Args, ...given?.Args },
  };
}

/**
 * Guesses a plugin's configuration from its name in the registry. Most plugins are volume drivers and request a volume
 * driver's privileges.
 */
export function assumedPluginConfig(repository: string): PluginConfig {
  const name = repository.slice(repository.lastIndexOf('/') + 1);
  const kind = /log|loki|fluent|splunk/.test(name)
    ? 'logdriver'
    : /net|weave/.test(name)
      ? 'networkdriver'
      : 'volumedriver';
  const mount = (own: string, Destination: string, Source: string): PluginMount => ({
    Description: '',
    Destination,
    Name: own,
    Options: ['rbind'],
    Settable: ['source'],
    Source,
    Type: 'bind',
  });
  return {
    ...emptyConfig,
    Description: `${name} plugin for Docker`,
    Documentation: 'https://docs.docker.com/engine/extend/plugins/',
    Entrypoint: [`/docker-${kind === 'volumedriver' ? 'volume-' : ''}${name}`],
    Env: [{ Description: '', Name: 'DEBUG', Settable: ['value'], Value: '0' }],
    Interface: { Socket: `${name}.sock`, Types: [`docker.${kind}/1.0`] },
    Network: { Type: 'host' },
    ...(kind === 'volumedriver' && {
      Linux: {
        AllowAllDevices: false,
        Capabilities: ['CAP_SYS_ADMIN'],
        Devices: [{ Description: '', Name: '', Path: '/dev/fuse', Settable: null }],
      },
      Mounts: [mount('state', '/mnt/state', '/var/lib/docker/plugins/'), mount('sshkey', '/root/.ssh', '')],
      PropagatedMount: '/mnt/volumes',
    }),
  };
}

/** Returns the privileges that a user must grant before a plugin is installed. */
export function privilegesOf(config: PluginConfig): readonly PluginPrivilege[] {
  const { Network, IpcHost, PidHost, Mounts, Linux } = config;
  const privilege = (Name: string, Description: string, ...Value: string[]) => ({ Name, Description, Value });
  const sources = (Mounts ?? []).flatMap(({ Source }) => (Source === null ? [] : [Source]));
  const paths = (Linux.Devices ?? []).flatMap(({ Path }) => (Path === null ? [] : [Path]));
  return [
    ...(['', 'null', 'bridge'].includes(Network.Type)
      ? []
      : [privilege('network', 'permissions to access a network', Network.Type)]),
    ...(IpcHost ? [privilege('host ipc namespace', 'allow access to host ipc namespace', 'true')] : []),
    ...(PidHost ? [privilege('host pid namespace', 'allow access to host pid namespace', 'true')] : []),
    ...sources.map((source) => privilege('mount', 'host path to mount', source)),
    ...paths.map((path) => privilege('device', 'host device to access', path)),
    ...(Linux.AllowAllDevices ? [privilege('allow-all-devices', "allow 'rwm' access to all devices", 'true')] : []),
    ...(Linux.Capabilities?.length
      ? [privilege('capabilities', 'list of additional capabilities required', ...Linux.Capabilities)]
      : []),
  ];
}
