// Classifies each field of a service spec by whether a plan can predict its effect. A field without an entry is a
// compile error.
import type { ContainerSpec, Limit, ResourceRequirements, ServiceSpec, TaskSpec } from '../../api';
import type { NodeSetting } from '../../swarm/precedent';
import { formatFileSize } from '../compare/format-value';

/** A field value whose effect depends on a real node or program, which the simulation lacks. */
export interface Setting extends Omit<Dependency<never>, 'parts'> {
  /** The setting in stack file notation. */
  readonly text: string;
  /** A key that identifies equal settings. It includes the details that `text` omits. */
  readonly key: string;
}

/** A setting's text, optionally with details that may contain credentials. */
type Part = string | readonly [text: string, details: unknown];

interface Dependency<T> {
  /**
   * The setting's dependency. `node`: the kernel or engine. `place`: a folder or volume that every node needs, even if
   * the field is unchanged. `program`: the image or its program.
   */
  readonly on: 'node' | 'place' | 'program';
  readonly parts: (value: T) => readonly Part[];
  /** Matches the simulation's error for this setting. A real running task overrules that error. */
  readonly error?: RegExp;
  /** The container setting that the copy ignores once the error is overruled. */
  readonly waives?: NodeSetting;
}

/**
 * Classifies every field of a type. `decided`: the simulation decides the outcome. `inert`: can't stop a task from
 * starting. `routine`: depends on the program but changes with most releases, so one standing doubt covers it.
 * `nested`: has its own table.
 */
type Table<T> = {
  readonly [Field in keyof T]-?: 'decided' | 'inert' | 'routine' | 'nested' | Dependency<NonNullable<T[Field]>>;
};

const ofProgram = <T>(name: string, text: (value: T) => unknown = String): Dependency<T> => ({
  on: 'program',
  parts: (value) => (text(value) ? [`${name}: ${text(value)}`] : []),
});
const joined = (words: readonly string[]) => words.join(' ');
const sorted = (options: object | undefined) => Object.entries(options ?? {}).sort();

const containerFields: Table<ContainerSpec> = {
  Image: 'routine',
  Env: 'routine',
  Secrets: 'routine',
  Configs: 'routine',
  Labels: 'inert',
  TTY: 'inert',
  OpenStdin: 'inert',
  StopGracePeriod: 'inert',
  Hostname: 'decided',
  Hosts: 'decided',
  DNSConfig: 'decided',
  Init: 'decided',
  StopSignal: 'decided',
  Command: ofProgram('entrypoint', joined),
  Args: ofProgram('command', joined),
  Healthcheck: ofProgram('healthcheck', ({ Test = [] }) => joined(Test.slice(1))),
  Dir: ofProgram('working_dir'),
  ReadOnly: ofProgram('read_only'),
  User: { ...ofProgram('user'), error: /unable to find (user|group)/i },
  Groups: ofProgram('group_add', joined),
  CapabilityDrop: ofProgram('cap_drop', joined),
  CapabilityAdd: { on: 'node', parts: (names) => names.map((name) => `cap_add: ${name}`) },
  Sysctls: {
    on: 'node',
    parts: (sysctls) => Object.entries(sysctls).map(([name, value]) => `sysctls: ${name}=${value}`),
    error: /(open|write) sysctl/,
    waives: 'Sysctls',
  },
  Ulimits: {
    on: 'node',
    parts: (limits) => limits.map(({ Name, Soft, Hard }) => `ulimits: ${Name}=${Soft}:${Hard}`),
    error: /rlimit/,
    waives: 'Ulimits',
  },
  OomScoreAdj: { on: 'node', parts: (score) => (score < 0 ? [`oom_score_adj: ${score}`] : []) },
  Isolation: { on: 'node', parts: (kind) => (kind === 'default' ? [] : [`isolation: ${kind}`]) },
  Privileges: {
    on: 'node',
    parts: ({ CredentialSpec }) => (CredentialSpec ? [['credential_spec', CredentialSpec]] : []),
  },
  Mounts: {
    on: 'place',
    parts: (mounts) =>
      mounts.flatMap(({ Type, Source = '', VolumeOptions: { DriverConfig: driver } = {} }): Part[] => {
        if (Type === 'bind') return universalPath.test(Source) ? [] : [`the path ${Source}`];
        const details = [driver?.Name, sorted(driver?.Options)];
        return driver ? [[`the volume ${Source} with its driver and options`, details]] : [];
      }),
  },
};

/** Matches paths that exist on every Linux machine with Docker. */
const universalPath = /^\/(|dev|proc|sys|tmp|etc|etc\/localtime|var\/log|(var\/)?run(\/docker\.sock)?)\/?$/;

const limitFields: Table<Limit> = {
  NanoCPUs: 'decided',
  MemoryBytes: ofProgram('limits.memory', formatFileSize),
  Pids: ofProgram('limits.pids'),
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
      /^(|json-file|local|none)$/.test(Name) ? [] : [[`the log driver ${Name}`, sorted(Options)]],
    error: /logging driver: .*(connection refused|no such host)/,
    waives: 'LogConfig',
  },
};

/** Host-mode ports also depend on the node, but task specs lack them, so `doubts.ts` checks the service instead. */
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
export function settingsOf(task: TaskSpec): Setting[] {
  const image = task.ContainerSpec?.Image?.replace(/@.*/, '');
  const of = <T extends object>(table: Table<T>, values: T | undefined): Setting[] =>
    (Object.keys(table) as (keyof T)[]).flatMap((field) => {
      const [entry, value] = [table[field] as string | Dependency<unknown>, values?.[field]];
      if (typeof entry === 'string' || !value) return [];
      const { parts, ...dependency } = entry;
      return parts(value).map((part) => ({
        ...dependency,
        text: typeof part === 'string' ? part : part[0],
        key: JSON.stringify([part, entry.on === 'program' && image]),
      }));
    });
  return [
    ...of(containerFields, task.ContainerSpec),
    ...of(resourceFields, task.Resources),
    ...of(limitFields, task.Resources?.Limits),
    ...of(taskFields, task),
  ];
}
