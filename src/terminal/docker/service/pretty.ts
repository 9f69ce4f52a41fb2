import type { ContainerSpec, HealthConfig, Service, TaskSpec, UpdateConfig } from '../../../api';
import { formatDuration } from '../../../formats/duration';
import { formatSize } from '../../../formats/size';
import { ago } from '../cells';
import type { Cli } from '../cli';

/** Returns the output of `service inspect --pretty`. Trailing spaces and blank lines match the real CLI. */
export function prettyService(cli: Cli, service: Service, networks: readonly string[]): string {
  const { Spec, Endpoint } = service;
  const task = Spec.TaskTemplate;
  const ports = (Endpoint?.Ports ?? []).map(
    ({ PublishedPort = 0, Protocol = '', TargetPort = 0, PublishMode = '' }) =>
      `\n PublishedPort = ${PublishedPort}\n  Protocol = ${Protocol}\n  TargetPort = ${TargetPort}\n  PublishMode = ${PublishMode}`,
  );
  return [
    `\nID:\t\t${service.ID}`,
    `\nName:\t\t${Spec.Name}`,
    section('Labels', pairs(Spec.Labels, ' ', '=')),
    modeText(service),
    updateStatus(cli, service),
    placementText(task.Placement),
    updateText('Update', Spec.UpdateConfig),
    updateText('Rollback', Spec.RollbackConfig),
    containerText(task.ContainerSpec ?? {}),
    logText(task.LogDriver),
    resourcesText(task.Resources),
    networks.length > 0 ? `\nNetworks:${networks.map((name) => ` ${name}`).join('')} ` : '',
    `\nEndpoint Mode:\t${Spec.EndpointSpec?.Mode ?? ''}`,
    ports.length > 0 ? `\nPorts:${ports.join('')} ` : '',
    healthText(task.ContainerSpec?.Healthcheck),
    '\n',
  ].join('');
}

function section(title: string, lines: readonly string[]): string {
  return lines.length > 0 ? `\n${title}:${lines.join('')}` : '';
}

function pairs(map: Readonly<Record<string, string>> | undefined, before: string, between: string): string[] {
  return Object.entries(map ?? {})
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, value]) => `\n${before}${key}${value === '' ? '' : `${between}${value}`}`);
}

function modeText({ Spec: { Mode } }: Service): string {
  if (Mode?.Global) return '\nService Mode:\tGlobal';
  if (!Mode?.Replicated) return '\nService Mode:';
  const { Replicas } = Mode.Replicated;
  return `\nService Mode:\tReplicated${Replicas === undefined ? '' : `\n Replicas:\t${Replicas}`}`;
}

function updateStatus(cli: Cli, { UpdateStatus: status }: Service): string {
  if (!status?.State) return '';
  const started = status.StartedAt ? `\n Started:\t${ago(cli, status.StartedAt)}` : '';
  const completed =
    status.State === 'completed' && status.CompletedAt ? `\n Completed:\t${ago(cli, status.CompletedAt)}` : '';
  return `\nUpdateStatus:\n State:\t\t${status.State}${started}${completed}\n Message:\t${status.Message ?? ''}`;
}

function placementText({ Constraints = [], Preferences = [], MaxReplicas = 0 }: TaskSpec['Placement'] = {}): string {
  const spread = Preferences.flatMap(({ Spread }) => (Spread ? [`spread=${Spread.SpreadDescriptor}`] : []));
  return [
    '\nPlacement:',
    Constraints?.length ? `\n Constraints:\t[${Constraints.join(' ')}]` : '',
    spread.length > 0 ? `\n Preferences:   [${spread.join(' ')}]` : '',
    MaxReplicas > 0 ? `\n Max Replicas Per Node:   ${MaxReplicas}` : '',
  ].join('');
}

function updateText(kind: 'Update' | 'Rollback', config: UpdateConfig | undefined): string {
  if (!config) return '';
  const { Parallelism, Delay = 0, FailureAction = '', Monitor = 0, MaxFailureRatio = 0, Order = '' } = config;
  return [
    `\n${kind}Config:\n Parallelism:\t${Parallelism}`,
    Delay > 0 ? `\n Delay:\t\t${formatDuration(Delay)}` : '',
    `\n On failure:\t${FailureAction}`,
    Monitor > 0 ? `\n Monitoring Period: ${formatDuration(Monitor)}` : '',
    `\n Max failure ratio: ${MaxFailureRatio}`,
    `\n ${`${kind} order:`.padEnd(18)} ${Order}`,
  ].join('');
}

function containerText(container: ContainerSpec): string {
  const words = (title: string, list: readonly string[] | undefined) =>
    list?.length ? `\n ${title}:\t\t${list.map((one) => `${one} `).join('')}` : '';
  const { CapabilityAdd = [], CapabilityDrop = [], Mounts = [], Init } = container;
  const capabilities = [
    ...(CapabilityAdd?.length ? [`\n Add: ${CapabilityAdd.join(', ')}`] : []),
    ...(CapabilityDrop?.length ? [`\n Drop: ${CapabilityDrop.join(', ')}`] : []),
  ];
  const mounts = (Mounts ?? []).map(
    ({ Target = '', Source = '', ReadOnly = false, Type = '' }) =>
      `\n Target:\t${Target}\n  Source:\t${Source}\n  ReadOnly:\t${ReadOnly}\n  Type:\t\t${Type}`,
  );
  const file = (target: string | undefined, source: string) => `\n Target:\t${target ?? ''}\n  Source:\t${source}`;
  return [
    `\nContainerSpec:\n Image:\t\t${container.Image ?? ''}`,
    words('Args', container.Args),
    words('Env', container.Env),
    container.Dir ? `\n Dir:\t\t${container.Dir}` : '',
    Init === undefined || Init === null ? '' : `\n Init:\t\t${Init}`,
    container.User ? `\n User: ${container.User}` : '',
    section('Capabilities', capabilities),
    section('SysCtls', pairs(container.Sysctls, ' ', ': ')),
    section(
      'Ulimits',
      (container.Ulimits ?? []).map(({ Name, Soft, Hard }) => `\n ${Name}: ${Soft}:${Hard}`),
    ),
    section('Mounts', mounts),
    section(
      'Configs',
      (container.Configs ?? []).map(({ File, ConfigName }) => file(File?.Name, ConfigName)),
    ),
    section(
      'Secrets',
      (container.Secrets ?? []).map(({ File, SecretName }) => file(File?.Name, SecretName)),
    ),
  ].join('');
}

function logText(driver: TaskSpec['LogDriver']): string {
  if (!driver) return '';
  const options = pairs(driver.Options, '  ', ':       ');
  const name = driver.Name ? `\n Name:\t\t${driver.Name}` : '';
  return `\nLog Driver:${name}${options.length > 0 ? `\n LogOpts:${options.join('')}` : ''}\n`;
}

function resourcesText(resources: TaskSpec['Resources']): string {
  if (!resources) return '';
  const part = (title: string, { NanoCPUs = 0, MemoryBytes = 0, Pids = 0 } = {}) => {
    if (NanoCPUs <= 0 && MemoryBytes <= 0 && Pids <= 0) return '';
    const cpu = NanoCPUs > 0 ? `\n  CPU:\t\t${NanoCPUs / 1e9}` : '';
    return `\n ${title}:${cpu}${MemoryBytes > 0 ? `\n  Memory:\t${formatSize(MemoryBytes)}` : ''}`;
  };
  const pids = resources.Limits?.Pids ?? 0;
  const limits = `${part('Reservations', resources.Reservations)}${part('Limits', resources.Limits)}`;
  return `\nResources:${limits}${pids > 0 ? `\n  PIDs:\t\t${pids}` : ''}`;
}

function healthText(health: HealthConfig | undefined): string {
  if (!health) return '';
  const time = (nanoseconds = 0) => formatDuration(nanoseconds);
  const tests = (health.Test ?? []).map((one) => `\n\t Test = ${one}`).join('');
  return [
    `\n Healthcheck:\n  Interval = ${time(health.Interval)}`,
    `\n  Retries = ${health.Retries ?? 0}`,
    `\n  StartPeriod =\t${time(health.StartPeriod)}`,
    `\n  Timeout =\t${time(health.Timeout)}`,
    tests === '' ? '' : `\n  Tests:${tests} `,
  ].join('');
}
