import { inKeyOrder } from '../../../api';
import type { PortMapping } from '../../../formats/ports';
import { parsePorts } from '../../../formats/ports';
import { strconvError } from '../../../formats/template/literals';
import { parseMount as parseVolume } from '../../../stack/compose/mounts';
import type { Cli } from '../cli';
import { envFromFlags, readEnvFileVariables } from '../environment';
import type { FlagValues } from '../flags/flag-values';
import type { DeviceRequest } from '../flags/gpus';
import { splitOnce } from '../flags/lists';
import type { Ulimit } from '../flags/swarm-values';
import { resolvePath } from '../paths';
import { pairsToMap } from '../service/parts';
import { proxyVariables } from '../settings';
import { devices } from './devices';
import { networking } from './networking';
import { securityOptions } from './security';

/** The body of `POST /containers/create`. Only the fields that the CLI itself reads are typed. */
export interface ContainerRequest {
  readonly Image: string;
  readonly Tty: boolean;
  readonly OpenStdin: boolean;
  readonly AttachStdin: boolean;
  readonly AttachStdout: boolean;
  readonly AttachStderr: boolean;
  readonly StdinOnce: boolean;
  readonly HostConfig: { readonly AutoRemove: boolean; readonly Dns: readonly string[] } & Readonly<
    Record<string, unknown>
  >;
  readonly NetworkingConfig: { readonly EndpointsConfig: Readonly<Record<string, object>> };
  readonly [other: string]: unknown;
}

/** Builds the request body for `docker run` and `docker create`. Throws with Docker's error message. */
export async function containerRequest(
  cli: Cli,
  flags: FlagValues,
  [image = '', ...command]: readonly string[],
): Promise<ContainerRequest> {
  const attached = flags.all('attach');
  const attach = (name: string) => attached.includes(name) || (attached.length === 0 && name !== 'stdin');
  const stdin = flags.is('interactive') || attached.includes('stdin');
  const { binds, volumes } = mounted(cli, flags.all('volume'));
  const ports = published(flags);
  const variables = await envFromFlags(cli, flags);
  const given = new Set(variables.map((variable) => splitOnce(variable, '=')[0]));
  const env = [...variables, ...proxyVariables(await cli.settings(), (await cli.api()).address, given)];
  const labels = [...(await labelsOf(cli, flags)), ...flags.all('label')];
  const health = healthConfig(flags);
  const restart = restartPolicy(flags.changed('restart') ? flags.text('restart') : 'no');
  if (flags.is('rm') && restart.Name && restart.Name !== 'no') {
    throw new Error('conflicting options: cannot specify both --restart and --rm');
  }
  const network = networking(flags);
  const security = await securityOptions(cli, flags.all('security-opt'));
  const entrypoint = flags.changed('entrypoint') ? [flags.text('entrypoint')] : null;
  return {
    Hostname: flags.text('hostname'),
    Domainname: flags.text('domainname'),
    User: flags.text('user'),
    AttachStdin: stdin,
    AttachStdout: attach('stdout'),
    AttachStderr: attach('stderr'),
    ...(ports.size > 0 && { ExposedPorts: inKeyOrder([...ports.keys()].map((port) => [port, {}])) }),
    Tty: flags.is('tty'),
    OpenStdin: flags.is('interactive'),
    StdinOnce: flags.is('interactive') && stdin,
    Env: env,
    Cmd: command.length > 0 ? command : null,
    ...(health && { Healthcheck: health }),
    Image: image,
    Volumes: volumes,
    WorkingDir: flags.text('workdir'),
    Entrypoint: entrypoint,
    Labels: pairsToMap(labels),
    ...(flags.text('stop-signal') !== '' && { StopSignal: flags.text('stop-signal') }),
    ...(flags.changed('stop-timeout') && { StopTimeout: flags.number('stop-timeout') }),
    ...(network.macAddress && { MacAddress: network.macAddress }),
    HostConfig: {
      Binds: binds.length > 0 ? binds : null,
      ContainerIDFile: flags.text('cidfile'),
      LogConfig: { Type: flags.text('log-driver'), Config: loggingOptions(flags) },
      NetworkMode: network.mode,
      PortBindings: bindings(ports),
      RestartPolicy: restart,
      AutoRemove: flags.is('rm'),
      VolumeDriver: flags.text('volume-driver'),
      VolumesFrom: orNull(flags.all('volumes-from')),
      ConsoleSize: consoleSize(cli),
      ...(flags.changed('annotation') && { Annotations: pairsToMap(flags.all('annotation')) }),
      CapAdd: orNull(kernelCapabilities(flags.all('cap-add'))),
      CapDrop: orNull(kernelCapabilities(flags.all('cap-drop'))),
      CgroupnsMode: oneOf(flags.text('cgroupns'), /^(private|host)?$/, '--cgroupns: invalid CGROUP mode'),
      Dns: flags.all('dns'),
      DnsOptions: [...flags.all('dns-option'), ...flags.all('dns-opt')],
      DnsSearch: flags.all('dns-search'),
      ExtraHosts: orNull(flags.all('add-host')),
      GroupAdd: orNull(flags.all('group-add')),
      IpcMode: flags.text('ipc'),
      Links: orNull(flags.all('link')),
      OomScoreAdj: flags.number('oom-score-adj'),
      PidMode: oneOf(flags.text('pid'), /^(host|container:.+)?$/, '--pid: invalid PID mode'),
      Privileged: flags.is('privileged'),
      PublishAllPorts: flags.is('publish-all'),
      ReadonlyRootfs: flags.is('read-only'),
      SecurityOpt: security.options,
      ...(flags.changed('storage-opt') && { StorageOpt: storageOptions(flags) }),
      ...(flags.changed('tmpfs') && { Tmpfs: tmpfs(flags) }),
      UTSMode: oneOf(flags.text('uts'), /^(host)?$/, '--uts: invalid UTS mode'),
      UsernsMode: oneOf(flags.text('userns'), /^(host)?$/, '--userns: invalid USER mode'),
      ShmSize: flags.number('shm-size'),
      ...(flags.changed('sysctl') && { Sysctls: pairsToMap(flags.all('sysctl')) }),
      ...(flags.text('runtime') !== '' && { Runtime: flags.text('runtime') }),
      Isolation: flags.text('isolation'),
      ...resources(flags),
      ...(await devices(cli, flags.all('device'), flags.all<DeviceRequest>('gpus'))),
      ...(flags.changed('mount') && { Mounts: flags.all('mount') }),
      MaskedPaths: security.open ? [] : null,
      ReadonlyPaths: security.open ? [] : null,
      ...(flags.changed('init') && { Init: flags.is('init') }),
    },
    NetworkingConfig: { EndpointsConfig: network.endpoints },
  };
}

const orNull = <T>(list: readonly T[]) => (list.length > 0 ? list : null);

/** Returns the terminal's rows and columns, or zeros without a terminal. */
export function consoleSize(cli: Cli): readonly [number, number] {
  const size = cli.process.stdout.size;
  return [size?.rows ?? 0, size?.columns ?? 0];
}

function oneOf(value: string, allowed: RegExp, message: string): string {
  if (!allowed.test(value)) throw new Error(message);
  return value;
}

function mounted(cli: Cli, specs: readonly string[]) {
  const binds: string[] = [];
  const volumes: Record<string, object> = {};
  for (const spec of new Set(specs)) {
    const { source, type } = parseVolume(spec);
    if (source === undefined) volumes[spec] = {};
    else if (type === 'bind' && source.startsWith('.')) {
      binds.push(`${resolvePath(cli.process.cwd, source)}:${splitOnce(spec, ':')[1]}`);
    } else binds.push(spec);
  }
  return { binds, volumes: inKeyOrder(Object.entries(volumes)) };
}

/** Maps each exposed container port to the host addresses and ports on which it is published. */
function published(flags: FlagValues): Map<string, PortMapping[]> {
  const ports = new Map<string, PortMapping[]>();
  for (const given of flags.all('publish')) {
    for (const mapping of parsePorts(given.includes('=') ? shortForm(given) : given)) {
      ports.set(mapping.port, [...(ports.get(mapping.port) ?? []), mapping]);
    }
  }
  for (const given of flags.all('expose')) {
    if (given.includes(':')) throw new Error(`invalid port format for --expose: ${given}`);
    for (const { port } of exposed(given)) if (!ports.has(port)) ports.set(port, []);
  }
  return ports;
}

function exposed(given: string): PortMapping[] {
  try {
    return parsePorts(given);
  } catch (error) {
    const [port] = given.split('/');
    const why = port === '' ? 'empty string specified for ports' : (error as Error).message;
    const syntax = /^\d+(-\d+)?$/.test(port!) ? why : strconvError('ParseUint', port!);
    throw new Error(`invalid range format for --expose: ${given}, error: ${syntax}`);
  }
}

function shortForm(given: string): string {
  const parameters: Record<string, string> = { protocol: 'tcp' };
  for (const pair of given.split(',')) {
    const [key, value] = splitOnce(pair, '=');
    if (value === undefined || key === '') {
      throw new Error(`invalid publish opts format (should be name=value but got '${pair}')`);
    }
    parameters[key] = value;
  }
  return `${parameters.published ?? ''}:${parameters.target ?? ''}/${parameters.protocol}`;
}

function bindings(ports: ReadonlyMap<string, readonly PortMapping[]>) {
  const bound = [...ports].filter(([, mappings]) => mappings.length > 0);
  const place = ({ hostIP, hostPort }: PortMapping) => ({ HostIp: hostIP, HostPort: hostPort });
  return inKeyOrder(bound.map(([port, mappings]) => [port, mappings.map(place)]));
}

async function labelsOf(cli: Cli, flags: FlagValues): Promise<string[]> {
  const labels: string[] = [];
  for (const file of flags.all('label-file')) labels.push(...(await readEnvFileVariables(cli, file)));
  return labels;
}

function healthConfig(flags: FlagValues) {
  const numbers = ['interval', 'timeout', 'retries', 'start-period', 'start-interval'] as const;
  const given = Object.fromEntries(numbers.map((name) => [name, flags.number(`health-${name}`)]));
  const command = flags.text('health-cmd');
  const some = command !== '' || Object.values(given).some((value) => value !== 0);
  if (flags.is('no-healthcheck')) {
    if (some) throw new Error('--no-healthcheck conflicts with --health-* options');
    return { Test: ['NONE'] };
  }
  for (const name of numbers) if (given[name]! < 0) throw new Error(`--health-${name} cannot be negative`);
  if (!some) return undefined;
  return {
    ...(command !== '' && { Test: ['CMD-SHELL', command] }),
    ...(given.interval && { Interval: given.interval }),
    ...(given.timeout && { Timeout: given.timeout }),
    ...(given['start-period'] && { StartPeriod: given['start-period'] }),
    ...(given['start-interval'] && { StartInterval: given['start-interval'] }),
    ...(given.retries && { Retries: given.retries }),
  };
}

/** Normalizes capability names to the kernel's `CAP_` form, sorted and without duplicates. */
function kernelCapabilities(names: readonly string[]): string[] {
  const normal = names.map((name) => {
    const upper = name.trim().toUpperCase();
    return upper === 'ALL' || upper.startsWith('CAP_') ? upper : `CAP_${upper}`;
  });
  return [...new Set(normal)].sort();
}

/** Parses a `--restart` value such as `on-failure:3`. Throws with Docker's error message. */
export function restartPolicy(text: string): { readonly Name: string; readonly MaximumRetryCount: number } {
  const [name, count] = splitOnce(text, ':');
  if (count !== undefined && name === '') {
    throw new Error('invalid restart policy format: no policy provided before colon');
  }
  if (count && !/^[+-]?\d+$/.test(count)) {
    throw new Error('invalid restart policy format: maximum retry count must be an integer');
  }
  return { Name: name, MaximumRetryCount: Number(count || 0) };
}

function loggingOptions(flags: FlagValues): Record<string, string> {
  if (flags.text('log-driver') === 'none' && flags.changed('log-opt')) {
    throw new Error('invalid logging opts for driver none');
  }
  return pairsToMap(flags.all('log-opt'));
}

function storageOptions(flags: FlagValues): Record<string, string> {
  const options = flags.all('storage-opt');
  if (options.some((option) => !option.includes('='))) throw new Error('invalid storage option');
  return pairsToMap(options);
}

function tmpfs(flags: FlagValues): Record<string, string> {
  return inKeyOrder(flags.all('tmpfs').map((one) => [splitOnce(one, ':')[0], splitOnce(one, ':')[1] ?? '']));
}

function resources(flags: FlagValues) {
  const swappiness = flags.last<number>('memory-swappiness') ?? -1;
  if (swappiness !== -1 && (swappiness < 0 || swappiness > 100)) {
    throw new Error(`invalid value: ${swappiness}. Valid memory swappiness range is 0-100`);
  }
  const number = (name: string) => flags.number(name);
  return {
    CpuShares: number('cpu-shares'),
    Memory: number('memory'),
    NanoCpus: number('cpus'),
    CgroupParent: flags.text('cgroup-parent'),
    BlkioWeight: number('blkio-weight'),
    BlkioWeightDevice: flags.all('blkio-weight-device'),
    BlkioDeviceReadBps: flags.all('device-read-bps'),
    BlkioDeviceWriteBps: flags.all('device-write-bps'),
    BlkioDeviceReadIOps: flags.all('device-read-iops'),
    BlkioDeviceWriteIOps: flags.all('device-write-iops'),
    CpuPeriod: number('cpu-period'),
    CpuQuota: number('cpu-quota'),
    CpuRealtimePeriod: number('cpu-rt-period'),
    CpuRealtimeRuntime: number('cpu-rt-runtime'),
    CpusetCpus: flags.text('cpuset-cpus'),
    CpusetMems: flags.text('cpuset-mems'),
    DeviceCgroupRules: orNull(flags.all('device-cgroup-rule')),
    MemoryReservation: number('memory-reservation'),
    MemorySwap: number('memory-swap'),
    MemorySwappiness: swappiness,
    OomKillDisable: flags.is('oom-kill-disable'),
    PidsLimit: number('pids-limit'),
    Ulimits: [...flags.all<Ulimit>('ulimit')].sort((one, other) => (one.Name < other.Name ? -1 : 1)),
    CpuCount: number('cpu-count'),
    CpuPercent: number('cpu-percent'),
    IOMaximumIOps: number('io-maxiops'),
    IOMaximumBandwidth: number('io-maxbandwidth'),
  };
}
