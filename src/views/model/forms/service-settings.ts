import type { ContainerSpec, HealthConfig, Resources, ServiceSpec, UpdateConfig } from '../../../api';
import { withContainer, withTask } from '../../../api/spec-edits';
import { formatDuration, parseDuration } from '../../../formats/duration';
import { formatCpus, formatSize, parseCpus, parseSize } from '../../../formats/size';
import { quoteIfNeeded, splitWords } from '../../../formats/words';
import { t } from '../l10n';
import { termHovers } from '../terms';
import type { Check } from './checks';
import {
  checkConstraints,
  checkCount,
  checkCpus,
  checkDuration,
  checkEndpoint,
  checkEnv,
  checkImage,
  checkLabels,
  checkMemory,
  checkRatio,
  checkWords,
} from './checks';
import { formatPorts, parsePortList } from './ports';
import { isGlobal, replicas, withReplicaCount } from './spec';
import { joinWords, parsePairs, splitList } from './units';

export type SettingGroup = 'service' | 'data' | 'network' | 'health' | 'placement' | 'update' | 'restart';

/** A setting of a service, with functions that read it as text, validate a text, and write it to the spec. */
export interface Setting {
  /** The setting's key in a command's argument, such as `{ env: 'A=1' }`. */
  readonly key: string;
  /**
   * The setting's title, named after the option of `docker service update`, so that users recognize it there and in
   * stack files.
   */
  readonly title: () => string;
  readonly group: SettingGroup;
  /** The input prompt, with an example. */
  readonly prompt: () => string;
  /** The allowed values. Without them, the setting takes free text. */
  readonly choices?: readonly string[];
  /** Further words by which the user finds the setting in the list. */
  readonly keywords?: () => string;
  readonly appliesTo?: (spec: ServiceSpec) => boolean;
  readonly read: (spec: ServiceSpec) => string;
  readonly check: (text: string, spec: ServiceSpec) => string | undefined;
  readonly write: (text: string, spec: ServiceSpec) => ServiceSpec;
  /** Matches the engine's errors that this setting causes. */
  readonly blame?: RegExp;
}

/** Adds `:latest` to an image without a tag, as Docker's clients do. */
function withTag(image: string): string {
  return image === '' || image.includes('@') || /:[^/]+$/.test(image) ? image : `${image}:latest`;
}

export const serviceContainerSpec = (spec: ServiceSpec): ContainerSpec => spec.TaskTemplate.ContainerSpec ?? {};

/**
 * Changes the update config. Also writes the default parallelism of 1, because a missing value means "all at once"
 * (ORCH-85).
 */
function update(spec: ServiceSpec, change: Partial<UpdateConfig>): ServiceSpec {
  return { ...spec, UpdateConfig: { Parallelism: 1, ...spec.UpdateConfig, ...change } };
}

function resource(
  spec: ServiceSpec,
  kind: 'Reservations' | 'Limits',
  field: keyof Pick<Resources, 'NanoCPUs' | 'MemoryBytes'>,
  value: number,
): ServiceSpec {
  const { [field]: _old, ...others } = spec.TaskTemplate.Resources?.[kind] ?? {};
  const resources = { ...others, ...(value > 0 && { [field]: value }) };
  return withTask(spec, { Resources: { ...spec.TaskTemplate.Resources, [kind]: resources } });
}

function cpus(key: string, title: () => string, kind: 'Reservations' | 'Limits'): Setting {
  return {
    key,
    title,
    group: 'placement',
    prompt: () => t('Number of CPUs, such as 0.5. Leave it empty to set no value.'),
    read: (spec) => {
      const nano = spec.TaskTemplate.Resources?.[kind]?.NanoCPUs;
      return nano ? formatCpus(nano) : '';
    },
    check: checkCpus,
    write: (text, spec) => resource(spec, kind, 'NanoCPUs', text === '' ? 0 : parseCpus(text)),
    blame: /invalid cpu value/,
  };
}

function memory(key: string, title: () => string, kind: 'Reservations' | 'Limits'): Setting {
  return {
    key,
    title,
    group: 'placement',
    prompt: () => t('Amount of memory, such as 100m or 1g. Leave it empty to set no value.'),
    read: (spec) => {
      const bytes = spec.TaskTemplate.Resources?.[kind]?.MemoryBytes;
      return bytes ? formatSize(bytes) : '';
    },
    check: checkMemory,
    write: (text, spec) => resource(spec, kind, 'MemoryBytes', text === '' ? 0 : parseSize(text)),
    blame: /invalid memory value/,
  };
}

const isReplicated = (spec: ServiceSpec): boolean => !isGlobal(spec);

/** The settings that the wizard for a new service always asks for. */
export const mainSettings = {
  image: {
    key: 'image',
    title: () => t('Image'),
    group: 'service',
    prompt: () => t('Image of the tasks, such as nginx or nginx:1.25'),
    read: (spec) => serviceContainerSpec(spec).Image ?? '',
    check: checkImage,
    write: (text, spec) => withContainer(spec, { Image: withTag(text) }),
    blame: /image reference|not a valid repository/,
  },
  replicas: {
    key: 'replicas',
    title: () => t('Replicas'),
    group: 'service',
    prompt: () => `${t('Number of tasks.')} ${termHovers.task()}`,
    appliesTo: isReplicated,
    read: (spec) => String(replicas(spec) ?? ''),
    check: (text) => checkCount()(text),
    write: (text, spec) => withReplicaCount(spec, Number(text)),
    blame: /replicas/,
  },
  endpointMode: {
    key: 'endpointMode',
    title: () => t('Endpoint mode'),
    group: 'network',
    prompt: () => t('vip: the name resolves to one virtual IP; dnsrr: the name resolves to the addresses of all tasks'),
    choices: ['vip', 'dnsrr'],
    keywords: () => t('virtual IP or DNS round robin'),
    read: (spec) => spec.EndpointSpec?.Mode ?? 'vip',
    check: (text, spec) => checkEndpoint(text, spec.EndpointSpec?.Ports ?? []),
    write: (text, spec) => ({ ...spec, EndpointSpec: { ...spec.EndpointSpec, Mode: text as 'vip' | 'dnsrr' } }),
    blame: /resolution mode/,
  },
  publish: {
    key: 'publish',
    title: () => t('Publish ports'),
    group: 'network',
    prompt: () =>
      `${t(
        'Published port and port of the container, such as 8080:80. Add @host to publish it only on the nodes that run a task.',
      )} ${termHovers.routingMesh()}`,
    read: (spec) => formatPorts(spec.EndpointSpec?.Ports ?? []),
    check: (text, spec) => {
      const ports = parsePortList(text);
      return 'error' in ports ? ports.error : checkEndpoint(spec.EndpointSpec?.Mode ?? 'vip', ports.value);
    },
    write: (text, spec) => {
      const { Ports: _old, ...endpoint } = spec.EndpointSpec ?? {};
      const read = parsePortList(text);
      if ('error' in read) throw new Error(read.error);
      const ports = read.value;
      return { ...spec, EndpointSpec: { ...endpoint, ...(ports.length > 0 && { Ports: ports }) } };
    },
    blame: /port/i,
  },
} satisfies Record<string, Setting>;

const durationOf = (duration: number | undefined): string => (duration ? formatDuration(duration) : '');

/** Formats a health check as a shell command, or `none` if disabled. */
export function healthCommand({ Test: [kind, ...words] = [] }: HealthConfig = {}): string {
  if (kind === 'NONE') return 'none';
  return (kind === 'CMD' ? words.map(quoteIfNeeded) : words).join(' ');
}

const health = (spec: ServiceSpec): HealthConfig => serviceContainerSpec(spec).Healthcheck ?? {};
const isChecked = (spec: ServiceSpec): boolean => health(spec).Test?.[0] !== 'NONE';

function healthTime(field: 'Interval' | 'Timeout' | 'StartPeriod', title: () => string, prompt: () => string): Setting {
  return {
    key: `health${field}`,
    title,
    group: 'health',
    prompt,
    appliesTo: isChecked,
    read: (spec) => durationOf(health(spec)[field]),
    check: checkDuration(`ContainerSpec: ${field} in HealthConfig cannot be negative`),
    write: (text, spec) =>
      withContainer(spec, { Healthcheck: { ...health(spec), [field]: text === '' ? 0 : parseDuration(text) } }),
    blame: new RegExp(`${field} in HealthConfig`),
  };
}

/** The settings besides `mainSettings`, in the order of the picker. */
export const moreSettings: readonly Setting[] = [
  {
    key: 'env',
    title: () => t('Environment'),
    group: 'service',
    prompt: () => t('Environment variables, separated by spaces, such as DB=go-demo-db GREETING="good day"'),
    read: (spec) => joinWords(serviceContainerSpec(spec).Env ?? []),
    check: checkEnv,
    write: (text, spec) => withContainer(spec, { Env: splitWords(text) }),
  },
  {
    key: 'command',
    title: () => t('Entrypoint'),
    group: 'service',
    prompt: () =>
      t(
        'The executable that the container runs, such as /bin/sh -c. Leave it empty to keep the entrypoint of the image.',
      ),
    read: (spec) => joinWords(serviceContainerSpec(spec).Command ?? []),
    check: checkWords,
    write: (text, spec) => withContainer(spec, { Command: splitWords(text) }),
  },
  {
    key: 'args',
    title: () => t('Args'),
    group: 'service',
    prompt: () => t('Arguments after the image, such as sleep 1000. A stack file calls them "command".'),
    read: (spec) => joinWords(serviceContainerSpec(spec).Args ?? []),
    check: checkWords,
    write: (text, spec) => withContainer(spec, { Args: splitWords(text) }),
  },
  {
    key: 'healthCmd',
    title: () => t('Health command'),
    group: 'health',
    prompt: () =>
      t(
        'A command such as curl -f localhost. Leave it empty to use the image’s health check, or type none to disable it.',
      ),
    read: (spec) => healthCommand(health(spec)),
    check: () => undefined,
    write: (text, spec) => {
      if (text === healthCommand(health(spec))) return spec;
      if (text.toLowerCase() === 'none') return withContainer(spec, { Healthcheck: { Test: ['NONE'] } });
      const { Test: _old, ...times } = health(spec);
      return withContainer(spec, {
        Healthcheck: { ...(text !== '' && { Test: ['CMD-SHELL', text] }), ...times },
      });
    },
  },
  healthTime(
    'Interval',
    () => t('Health interval'),
    () => t('Time between two health checks, such as 10s'),
  ),
  healthTime(
    'Timeout',
    () => t('Health timeout'),
    () => t('Time that one health check may take, such as 5s'),
  ),
  healthTime(
    'StartPeriod',
    () => t('Health start period'),
    () => t('Startup time during which failed health checks don’t count, such as 30s'),
  ),
  {
    key: 'healthRetries',
    title: () => t('Health retries'),
    group: 'health',
    prompt: () => t('Number of failed health checks in a row that make a task unhealthy'),
    appliesTo: isChecked,
    read: (spec) => String(health(spec).Retries || ''),
    check: (text) => (/^\d*$/.test(text) ? undefined : t('Enter a whole number.')),
    write: (text, spec) => withContainer(spec, { Healthcheck: { ...health(spec), Retries: Number(text) } }),
  },
  {
    key: 'constraints',
    title: () => t('Placement constraints'),
    group: 'placement',
    prompt: () => t('Placement constraints, separated by commas, such as node.role==worker, node.labels.disk!=slow'),
    read: (spec) => (spec.TaskTemplate.Placement?.Constraints ?? []).join(', '),
    check: checkConstraints,
    write: (text, spec) =>
      withTask(spec, { Placement: { ...spec.TaskTemplate.Placement, Constraints: splitList(text) } }),
    blame: /constraint|key '|value '/,
  },
  {
    key: 'maxReplicas',
    title: () => t('Replicas max per node'),
    group: 'placement',
    prompt: () => t('Maximum number of the service’s tasks on one node; 0 sets no limit'),
    appliesTo: isReplicated,
    read: (spec) => String(spec.TaskTemplate.Placement?.MaxReplicas ?? 0),
    check: (text) => checkCount()(text),
    write: (text, spec) => withTask(spec, { Placement: { ...spec.TaskTemplate.Placement, MaxReplicas: Number(text) } }),
  },
  memory('reserveMemory', () => t('Reserve memory'), 'Reservations'),
  cpus('reserveCpu', () => t('Reserve CPU'), 'Reservations'),
  memory('limitMemory', () => t('Limit memory'), 'Limits'),
  cpus('limitCpu', () => t('Limit CPU'), 'Limits'),
  {
    key: 'updateParallelism',
    title: () => t('Update parallelism'),
    group: 'update',
    prompt: () => t('Number of tasks that are replaced at the same time; 0 replaces all at once'),
    read: (spec) => String(spec.UpdateConfig?.Parallelism ?? 1),
    check: (text) => checkCount()(text),
    write: (text, spec) => update(spec, { Parallelism: Number(text) }),
  },
  {
    key: 'updateDelay',
    title: () => t('Update delay'),
    group: 'update',
    prompt: () => t('Time to wait between updating two batches of tasks, such as 5s or 1m30s'),
    read: (spec) => durationOf(spec.UpdateConfig?.Delay),
    check: checkDuration('TaskSpec: update-delay cannot be negative'),
    write: (text, spec) => update(spec, { Delay: text === '' ? 0 : parseDuration(text) }),
    blame: /update-delay/,
  },
  {
    key: 'updateOrder',
    title: () => t('Update order'),
    group: 'update',
    prompt: () =>
      t(
        'stop-first: the old task stops before the new one starts; start-first: the new task starts before the old one stops',
      ),
    choices: ['stop-first', 'start-first'],
    read: (spec) => spec.UpdateConfig?.Order ?? 'stop-first',
    check: () => undefined,
    write: (text, spec) => update(spec, { Order: text as 'stop-first' | 'start-first' }),
  },
  {
    key: 'updateFailureAction',
    title: () => t('Update failure action'),
    group: 'update',
    prompt: () => t('Action that the swarm takes when new tasks fail'),
    choices: ['pause', 'continue', 'rollback'],
    read: (spec) => spec.UpdateConfig?.FailureAction ?? 'pause',
    check: () => undefined,
    write: (text, spec) => update(spec, { FailureAction: text as 'pause' | 'continue' | 'rollback' }),
  },
  {
    key: 'updateMonitor',
    title: () => t('Update monitor'),
    group: 'update',
    prompt: () => t('How long the swarm watches each new task for a failure, such as 5s or 1m30s'),
    read: (spec) => durationOf(spec.UpdateConfig?.Monitor),
    check: checkDuration('TaskSpec: update-monitor cannot be negative'),
    write: (text, spec) => update(spec, { Monitor: text === '' ? 0 : parseDuration(text) }),
    blame: /update-monitor/,
  },
  {
    key: 'updateMaxFailureRatio',
    title: () => t('Update max failure ratio'),
    group: 'update',
    prompt: () => t('Fraction of new tasks that may fail, from 0 to 1, such as 0.1'),
    read: (spec) => String(spec.UpdateConfig?.MaxFailureRatio ?? 0),
    check: checkRatio,
    write: (text, spec) => update(spec, { MaxFailureRatio: Number(text) }),
  },
  {
    key: 'restartCondition',
    title: () => t('Restart condition'),
    group: 'restart',
    prompt: () => t('Condition under which the swarm restarts a task that has exited'),
    choices: ['any', 'on-failure', 'none'],
    read: (spec) => spec.TaskTemplate.RestartPolicy?.Condition || 'any',
    check: () => undefined,
    write: (text, spec) =>
      withTask(spec, {
        RestartPolicy: { ...spec.TaskTemplate.RestartPolicy, Condition: text as 'any' | 'on-failure' | 'none' },
      }),
  },
  {
    key: 'restartDelay',
    title: () => t('Restart delay'),
    group: 'restart',
    prompt: () => t('Time before the swarm starts a new task, such as 5s or 1m30s'),
    read: (spec) => durationOf(spec.TaskTemplate.RestartPolicy?.Delay),
    check: checkDuration('TaskSpec: restart-delay cannot be negative') satisfies Check,
    write: (text, spec) => {
      const { Delay: _old, ...policy } = spec.TaskTemplate.RestartPolicy ?? {};
      return withTask(spec, { RestartPolicy: { ...policy, ...(text !== '' && { Delay: parseDuration(text) }) } });
    },
    blame: /restart-delay/,
  },
  {
    key: 'labels',
    title: () => t('Labels'),
    group: 'service',
    prompt: () => t('Labels, separated by spaces, such as team=web tier=front'),
    read: (spec) => joinWords(Object.entries(spec.Labels ?? {}).map(([key, value]) => `${key}=${value}`)),
    check: checkLabels,
    write: (text, spec) => ({ ...spec, Labels: parsePairs(splitWords(text)) }),
  },
  {
    key: 'hostname',
    title: () => t('Hostname'),
    group: 'network',
    prompt: () => t('Host name of the containers. Templates work here, such as {0}.', '{{.Node.Hostname}}'),
    read: (spec) => serviceContainerSpec(spec).Hostname ?? '',
    check: () => undefined,
    write: (text, spec) => withContainer(spec, { Hostname: text }),
  },
];

export const allSettings: readonly Setting[] = [...Object.values(mainSettings), ...moreSettings];

/** Applies a form's values, by setting key, to a spec. Throws the message of the first failed check. */
export function applyForm(spec: ServiceSpec, form: Readonly<Record<string, unknown>>): ServiceSpec {
  let made = spec;
  for (const setting of allSettings) {
    const given = form[setting.key];
    if (given === undefined) continue;
    const text = Array.isArray(given)
      ? setting.key === 'constraints' || setting.key === 'publish'
        ? given.join(', ')
        : joinWords(given.map(String))
      : String(given);
    const error = setting.check(text, made);
    if (error) throw new Error(error);
    made = setting.write(text, made);
  }
  return made;
}
