// Classifies each field of a service spec by whether a plan can predict its effect. A field without an entry is a
// compile error.

import type { ContainerSpec, Limit, ResourceRequirements, ServiceSpec, TaskSpec } from '../../api';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { NodeSetting } from '../../simulation/swarm/precedent';
import { formatFileSize } from '../compare/format-value';
import type { Change, RiskyChange } from './risky-changes';
import {
  droppedEntries,
  fileChanges,
  healthChanges,
  mountChanges,
  resolverChanges,
  unsetFieldChange,
  variableChanges,
} from './risky-changes';

/** A field value whose effect depends on a real node or program, which the simulation lacks. */
export interface Setting extends Omit<Dependency<never>, 'parts' | 'changes'> {
  /** The setting in stack file notation. */
  readonly text: string;
  /** A key that identifies equal settings. It includes the details that `text` omits. */
  readonly key: string;
  readonly limit?: Part['limit'];
}

interface Part {
  readonly text: string;
  /** Extra values that distinguish settings with the same text. They may contain credentials. */
  readonly details?: unknown;
  /** The name and values of a resource limit or ulimit. Raising a limit can't break a task. */
  readonly limit?: readonly [name: string, ...values: number[]];
}

interface Risk<T> {
  /** Lists the ways in which a change can break a program that relies on the old value. */
  readonly changes: (...compared: [...Parameters<Change<T>>, images?: string]) => RiskyChange[];
}

interface Dependency<T> extends Partial<Risk<T>> {
  /**
   * The thing that the setting depends on. `node`: the kernel or engine. `place`: a folder or volume that every node
   * needs, even if the field is unchanged. `program`: the image or its program.
   */
  readonly on: 'node' | 'place' | 'program';
  readonly parts: (value: T) => readonly (string | Part)[];
  /** Matches the simulation's error for this setting. The error is ignored if a real task runs with the setting. */
  readonly error?: RegExp;
  /**
   * The container setting that the copy ignores if a real task runs with it, and so disproves the simulation's `error`.
   */
  readonly waives?: NodeSetting;
}

/**
 * Classifies every field of a type. `decided`: the simulation decides the outcome. `inert`: can't stop a task from
 * starting. `nested`: has its own table. A `Dependency` marks new values as unchecked, and a `Risk` the loss of old
 * values.
 */
type Table<T> = {
  readonly [Field in keyof T]-?:
    | 'decided'
    | 'inert'
    | 'nested'
    | Risk<NonNullable<T[Field]>>
    | Dependency<NonNullable<T[Field]>>;
};

/** Describes a setting of the program that falls back to the image's value when it is removed. */
const ofProgram = <T>(name: string, text: (value: T) => string = String): Dependency<T> => ({
  on: 'program',
  parts: (value) => (text(value) ? [`${name}: ${text(value)}`] : []),
  changes: unsetFieldChange(name),
});
const limitOf = (name: string, text: (value: number) => string = String): Dependency<number> => ({
  on: 'program',
  parts: (value) => (value > 0 ? [{ text: `${name}: ${text(value)}`, limit: [name, value] }] : []),
});
const joined = (words: readonly string[]) => words.join(' ');
const sorted = (options: object | undefined) => Object.entries(options ?? {}).sort();

/** Matches paths that exist on every Linux machine with Docker. */
export const universalPath =
  /^\/(|dev(\/(null|zero|u?random|shm))?|proc(\/(cpuinfo|meminfo|stat))?|sys(\/fs\/cgroup)?|tmp|usr|etc(\/(localtime|hostname|hosts|passwd|group|resolv\.conf|os-release|machine-id|ssl\/certs))?|var(\/(log|tmp|lib\/docker(\/(containers|volumes))?))?|(var\/)?run(\/docker\.sock)?)\/?$/;

/** Returns the format of a database's files, such as `postgres 16`. */
function dataFormatOf(image: string, images: string | undefined): string | undefined {
  const { family, dataVersion } = imageFacts(image, images);
  return family && dataVersion && `${family.value} ${dataVersion.value}`;
}

const containerFields: Table<ContainerSpec> = {
  // Only a database's new major version is listed as a risk. Most deployments change the image, so one general caveat
  // covers the rest.
  Image: {
    changes(old, now = '', { Mounts = [] }, _before, images) {
      const [was, is] = [old, now].map((image) => dataFormatOf(image, images));
      const hasData = Mounts.some(({ Type, Source, ReadOnly }) => Type !== 'tmpfs' && Source && !ReadOnly);
      return was && is && was !== is && hasData ? [{ with: `the data of ${was}` }] : [];
    },
  },
  Env: { changes: variableChanges },
  Secrets: { changes: fileChanges('/run/secrets/') },
  Configs: { changes: fileChanges('/') },
  Labels: 'inert',
  TTY: { changes: unsetFieldChange('tty') },
  OpenStdin: { changes: unsetFieldChange('stdin_open') },
  StopGracePeriod: 'inert',
  Hostname: 'decided',
  Hosts: { changes: droppedEntries('extra_hosts', (hosts) => hosts.flatMap((line) => line.split(/\s+/).slice(1))) },
  DNSConfig: { changes: resolverChanges },
  Init: 'decided',
  StopSignal: 'decided',
  Command: ofProgram('entrypoint', joined),
  Args: ofProgram('command', joined),
  Healthcheck: { ...ofProgram('healthcheck', ({ Test = [] }) => joined(Test.slice(1))), changes: healthChanges },
  Dir: ofProgram('working_dir'),
  ReadOnly: { on: 'program', parts: () => ['read_only: true'] },
  User: { ...ofProgram('user'), error: /unable to find (user|group)/i },
  Groups: {
    on: 'program',
    // A group's name must exist in the image, but a numeric group always works.
    parts: (groups) => groups.flatMap((group) => (/^\d+$/.test(group) ? [] : `group_add: ${group}`)),
    changes: droppedEntries('group_add', (groups) => groups),
  },
  CapabilityDrop: { on: 'program', parts: (names) => names.map((name) => `cap_drop: ${name}`) },
  CapabilityAdd: {
    on: 'node',
    parts: (names) => names.map((name) => `cap_add: ${name}`),
    changes: droppedEntries('cap_add', (names) => names),
  },
  Sysctls: {
    on: 'node',
    parts: (sysctls) => Object.entries(sysctls).map(([name, value]) => `sysctls: ${name}=${value}`),
    changes: droppedEntries('sysctls', Object.keys),
    error: /(open|write) sysctl/,
    waives: 'Sysctls',
  },
  Ulimits: {
    on: 'node',
    parts: (limits) =>
      limits.map(({ Name, Soft, Hard }) => ({
        text: `ulimits: ${Name}=${Soft}:${Hard}`,
        limit: [Name, ...[Soft, Hard].map((value) => (value < 0 ? Infinity : value))],
      })),
    changes: droppedEntries('ulimits', (limits) => limits.map(({ Name }) => Name)),
    error: /rlimit/,
    waives: 'Ulimits',
  },
  OomScoreAdj: { on: 'node', parts: (score) => (score < 0 ? [`oom_score_adj: ${score}`] : []) },
  Isolation: { on: 'node', parts: (kind) => (kind === 'default' ? [] : [`isolation: ${kind}`]) },
  Privileges: {
    on: 'node',
    parts: ({ CredentialSpec: details }) => (details ? [{ text: 'credential_spec', details }] : []),
    changes: (old, now) => (old.CredentialSpec && !now?.CredentialSpec ? [{ without: 'credential_spec' }] : []),
  },
  Mounts: {
    on: 'place',
    parts: (mounts) =>
      mounts.flatMap(({ Type, Source = '', VolumeOptions: { DriverConfig: driver } = {} }): (string | Part)[] => {
        if (Type === 'bind') return universalPath.test(Source) ? [] : [`the path ${Source}`];
        const options = sorted(driver?.Options);
        // A plain local or tmpfs volume needs no check, because every node can create it.
        if ((driver?.Name || 'local') === 'local' && (options.length === 0 || driver?.Options?.type === 'tmpfs'))
          return [];
        return [{ text: `the volume ${Source} with its driver and options`, details: [driver?.Name, options] }];
      }),
    changes: mountChanges,
  },
};

const limitFields: Table<Limit> = {
  NanoCPUs: 'decided',
  MemoryBytes: limitOf('limits.memory', formatFileSize),
  Pids: limitOf('limits.pids'),
};

const resourceFields: Table<ResourceRequirements> = {
  Limits: 'nested',
  Reservations: 'decided',
  SwapBytes: 'inert',
  MemorySwappiness: 'inert',
};

const taskFields: Table<TaskSpec> = {
  ContainerSpec: 'nested',
  Resources: 'nested',
  RestartPolicy: 'decided',
  Placement: 'decided',
  Networks: 'decided',
  ForceUpdate: 'decided',
  Runtime: 'decided',
  PluginSpec: 'decided',
  NetworkAttachmentSpec: 'decided',
  LogDriver: {
    on: 'node',
    parts: ({ Name = '', Options }) =>
      /^(|json-file|local|none)$/.test(Name) ? [] : [{ text: `the log driver ${Name}`, details: sorted(Options) }],
    error: /logging driver: .*(connection refused|no such host)/,
    waives: 'LogConfig',
  },
};

/**
 * Classifies the fields of a service spec. `doubts.ts` checks ports and shared volumes, because a task's spec doesn't
 * show them.
 */
export const serviceFields: Table<ServiceSpec> = {
  Name: 'decided',
  Labels: 'inert',
  TaskTemplate: 'nested',
  Mode: 'decided',
  UpdateConfig: 'decided',
  RollbackConfig: 'decided',
  Networks: 'decided',
  EndpointSpec: 'decided',
};

/** Lists the settings of a task whose effect the simulation can't decide. */
export function uncertainSettings(task: TaskSpec): Setting[] {
  const image = task.ContainerSpec?.Image?.replace(/@.*/, '');
  const of = <T extends object>(table: Table<T>, values: T | undefined): Setting[] =>
    (Object.keys(table) as (keyof T)[]).flatMap((field) => {
      const [entry, value] = [table[field] as string | Risk<unknown> | Dependency<unknown>, values?.[field]];
      if (typeof entry === 'string' || !('parts' in entry) || !value) return [];
      const { on, error, waives } = entry;
      return entry.parts(value).map((part) => {
        const { text, details, limit }: Part = typeof part === 'string' ? { text: part } : part;
        return { on, error, waives, text, limit, key: JSON.stringify([text, details, on === 'program' && image]) };
      });
    });
  return [
    ...of(containerFields, task.ContainerSpec),
    ...of(resourceFields, task.Resources),
    ...of(limitFields, task.Resources?.Limits),
    ...of(taskFields, task),
  ];
}

/** True if `now` is the limit of `old` with a higher value. */
export function isRaised({ limit: old, text }: Setting, now: Setting): boolean {
  if (!old || !now.limit || old[0] !== now.limit[0] || text === now.text) return false;
  return now.limit.every((value, index) => value >= old[index]!);
}

/** Lists the changes between two specs that can break a program, apart from the new settings. */
export function riskyChangesBetween(
  { ContainerSpec: old = {} }: TaskSpec,
  { ContainerSpec: now = {} }: TaskSpec,
  images?: string,
): RiskyChange[] {
  return (Object.keys(containerFields) as (keyof ContainerSpec)[]).flatMap((field) => {
    const entry = containerFields[field] as string | Partial<Risk<unknown>>;
    // If `DNSConfig` or `Healthcheck` is absent, the task uses defaults, and a new value replaces those defaults.
    const value = old[field] ?? (field === 'DNSConfig' || field === 'Healthcheck' ? {} : undefined);
    return (
      (typeof entry !== 'string' && value && entry.changes?.(value, now[field] ?? undefined, now, old, images)) || []
    );
  });
}
