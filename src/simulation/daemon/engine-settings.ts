import type { GenericResource } from '../../api';
import { parsePrefix } from '../network/ipam';
import type { BridgeSettings } from '../network/libnetwork';
import type { FileSystem } from '../unix/files/file-system';
import type { LogConfig } from './containers/validation/check-log-config';

/** Settings that an engine reads from its machine's files. */
export interface EngineSettings {
  /** Registries that the engine may use without TLS, in addition to those on its own machine. */
  readonly insecureRegistries: readonly string[];
  readonly mirrors: readonly string[];
  /** The engine's labels, as `NAME=VALUE`. */
  readonly labels: readonly string[];
  readonly isExperimental?: true;
  readonly metricsPort?: number;
  /** The TCP port on which the engine serves its API without TLS, and whether it accepts only local clients. */
  readonly api?: { readonly port: number; readonly isLocal: boolean };
}

export const settingsFile = '/etc/docker/daemon.json';
const unit = 'systemd/system/docker.service';

/** The paths of the engine's systemd unit. Scripts add dockerd flags to its start line. */
export const serviceFiles: readonly string[] = [`/usr/lib/${unit}`, `/lib/${unit}`];

/** The paths of the engine's systemd unit, including a user's replacement in /etc. */
export const unitFiles: readonly string[] = [...serviceFiles, `/etc/${unit}`];

const dropInFolder = `/etc/${unit}.d`;
const flagFiles = [...unitFiles, '/etc/default/docker', '/etc/conf.d/docker', '/var/lib/boot2docker/profile'];

/** Returns the drop-in files that a user has added to the engine's systemd unit. */
export function dropIns(files: Pick<FileSystem, 'isFolder' | 'list'>): string[] {
  return files.isFolder(dropInFolder) ? files.list(dropInFolder).map((name) => `${dropInFolder}/${name}`) : [];
}

export const serviceText = `[Unit]
Description=Docker Application Container Engine
Documentation=https://docs.docker.com
After=network-online.target docker.socket firewalld.service containerd.service
Wants=network-online.target containerd.service
Requires=docker.socket

[Service]
Type=notify
ExecStart=/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock
ExecReload=/bin/kill -s HUP $MAINPID
TimeoutStartSec=0
RestartSec=2
Restart=always
LimitNPROC=infinity
LimitCORE=infinity
TasksMax=infinity
Delegate=yes
KillMode=process
OOMScoreAdjust=-500

[Install]
WantedBy=multi-user.target
`;

function readJson(text: string | undefined): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(text ?? '{}') as Readonly<Record<string, unknown>> | null) ?? {};
  } catch {
    return {};
  }
}

type ServiceFiles = Pick<FileSystem, 'read' | 'isWritten' | 'isFolder' | 'list'>;

/** Returns the joined text of the files in which a user has set dockerd flags. */
function flagsOf(files: ServiceFiles): string {
  return (
    flagFiles
      .concat(dropIns(files))
      // Read only files that a user changed: the original ones have no relevant flags.
      .filter((path) => files.isWritten(path))
      .map((path) => (files.read(path) ?? '').replace(/^\s*#.*$/gm, ''))
      .join('\n')
  );
}

const valuesOf = (flags: string, flag: string): string[] =>
  [...flags.matchAll(new RegExp(`--${flag}[= ]\\s*["']?([^\\s"'\\\\]+)`, 'g'))].map(([, value = '']) => value);

/** Reads an engine's settings from `/etc/docker/daemon.json` and the flags of its service. */
export function engineSettings(files: FileSystem): EngineSettings {
  const json = readJson(files.read(settingsFile));
  const flags = flagsOf(files);
  if (flags === '' && Object.keys(json).length === 0) return { insecureRegistries: [], mirrors: [], labels: [] };
  const named = (key: string, flag: string): readonly string[] => {
    const listed = json[key];
    const given = valuesOf(flags, flag);
    return [
      ...new Set([...(Array.isArray(listed) ? listed.filter((entry) => typeof entry === 'string') : []), ...given]),
    ];
  };
  const [metrics = json['metrics-addr']] = named('metrics-addr', 'metrics-addr');
  const port = Number(/:(\d+)$/.exec(String(metrics))?.[1]);
  const hosts = `${flags} ${JSON.stringify(json.hosts ?? [])}`;
  const [, host, apiPort] = /(?:-H[ =]?|--host[ =]|[[,]")tcp:\/\/([\w.]*):(\d+)/.exec(hosts) ?? [];
  const isOpen = host !== undefined && !flags.includes('--tls') && !json.tls && !json.tlsverify;
  return {
    ...(isOpen && { api: { port: Number(apiPort), isLocal: /^(?:127\.|localhost)/.test(host) } }),
    insecureRegistries: named('insecure-registries', 'insecure-registry'),
    mirrors: named('registry-mirrors', 'registry-mirror').map((mirror) => mirror.replace(/\/*$/, '/')),
    labels: named('labels', 'label'),
    ...((json.experimental === true || /--experimental\b(?![= ]false)/.test(flags)) && { isExperimental: true }),
    ...(port > 0 && { metricsPort: port }),
  };
}

/** Returns true if the settings name a folder or disk for the engine's data. */
export const hasDataRoot = (files: ServiceFiles): boolean =>
  /data-root|(?:"|--)graph\b|["\s]-g[ =]/.test(`${files.read(settingsFile)} ${flagsOf(files)}`) ||
  /\s\/var\/lib\/docker\/?\s/.test(files.read('/etc/fstab') ?? '');

/** The file that holds the settings with which a shell last started the engine. */
export const activeSettingsFile = '/run/docker/daemon.json';

/** Returns true if the engine was started with `live-restore` and its settings still enable it. */
export const hasLiveRestore = (files: Pick<FileSystem, 'read'>): boolean =>
  [activeSettingsFile, settingsFile].every((path) => readJson(files.read(path))['live-restore'] === true);

export const liveRestoreRefusal = '--live-restore daemon configuration is incompatible with swarm mode';

/** Returns a list from `/etc/docker/daemon.json`, or an empty list if the key has none. */
function listIn(files: Pick<FileSystem, 'read'> | undefined, key: string): readonly unknown[] {
  const text = files?.read(settingsFile);
  const listed = text === undefined ? undefined : readJson(text)[key];
  return Array.isArray(listed) ? listed : [];
}

/** Returns the resources that the engine offers to tasks: `node-generic-resources` in `/etc/docker/daemon.json`. */
export function genericResourcesOf(files: Pick<FileSystem, 'read'>): readonly GenericResource[] {
  return listIn(files, 'node-generic-resources').flatMap((resource): GenericResource[] => {
    const [, Kind, Value] = /^([^=]+)=(.+)$/.exec(String(resource)) ?? [];
    if (Kind === undefined || Value === undefined) return [];
    return [
      /^\d+$/.test(Value)
        ? { DiscreteResourceSpec: { Kind, Value: Number(Value) } }
        : { NamedResourceSpec: { Kind, Value } },
    ];
  });
}

/** Returns `bip`, `mtu` and `default-address-pools` from `/etc/docker/daemon.json`, if they are valid for IPv4. */
export function bridgeSettings(files: Pick<FileSystem, 'read'>): BridgeSettings {
  const { bip, mtu } = readJson(files.read(settingsFile));
  const pools = listIn(files, 'default-address-pools').flatMap((pool) => {
    const { base, size } = Object(pool) as Readonly<Record<string, unknown>>;
    const prefix = parsePrefix(String(base));
    const fits = prefix?.family === 4 && Number.isInteger(size) && Number(size) >= prefix.length && Number(size) <= 30;
    return fits ? [{ base: String(base), size: Number(size) }] : [];
  });
  return {
    bip: typeof bip === 'string' && parsePrefix(bip)?.family === 4 ? bip : undefined,
    mtu: typeof mtu === 'number' && mtu > 0 ? mtu : undefined,
    pools: pools.length > 0 ? pools : undefined,
  };
}

/** Returns the default name servers of containers: `dns` in `/etc/docker/daemon.json`. */
export function defaultDns(files: Pick<FileSystem, 'read'> | undefined): readonly string[] {
  return listIn(files, 'dns').filter(
    (server): server is string => typeof server === 'string' && /^\d+(?:\.\d+){3}$/.test(server),
  );
}

/**
 * Returns the default logging driver and its options: `log-driver` and `log-opts` in `/etc/docker/daemon.json`, or the
 * same flags.
 */
export function defaultLogging(files: ServiceFiles): Required<LogConfig> {
  const text = files.read(settingsFile);
  const flags = flagsOf(files);
  const { 'log-driver': driver = valuesOf(flags, 'log-driver').at(-1), 'log-opts': options } = readJson(text);
  const given = [
    ...Object.entries((options as Readonly<Record<string, unknown>> | undefined) ?? {}),
    ...valuesOf(flags, 'log-opt').map((pair) => pair.split(/=(.*)/s)),
  ];
  return {
    Type: typeof driver === 'string' && driver !== '' ? driver : 'json-file',
    Config: Object.fromEntries(given.map(([name, value]) => [name, String(value)])),
  };
}

/** Merges a container's logging configuration with the engine's defaults. */
export function loggingOf(given: LogConfig | undefined, files: ServiceFiles): LogConfig | undefined {
  if (files.read(settingsFile) === undefined && flagsOf(files) === '') return given;
  const usual = defaultLogging(files);
  const Type = given?.Type || usual.Type;
  const isUsual = Type === 'json-file' && Object.keys(usual.Config ?? {}).length === 0;
  return isUsual || Type !== usual.Type ? given : { Type, Config: { ...usual.Config, ...given?.Config } };
}
