// Finds changes to a container's fields that remove something a running program may need. No result contains a value
// that may be a credential.
import type { ConfigReference, ContainerSpec, HealthConfig, Mount, SecretReference } from '../../api';
import { formatDuration } from '../../formats/duration';

/** A setting that an update adds (`with`) or removes (`without`), and that may break the new tasks. */
export interface RiskyChange {
  readonly with?: string;
  readonly without?: string;
}

/** Compares the values of a field. `after` and `before` are the whole specs. */
export type Change<T> = (old: T, now: T | undefined, after: ContainerSpec, before: ContainerSpec) => RiskyChange[];

const isEmpty = (value: unknown): boolean => !value || (Array.isArray(value) && value.length === 0);

export const unsetFieldChange =
  <T>(field: string): Change<T> =>
  (old, now) =>
    !isEmpty(old) && isEmpty(now) ? [{ without: field }] : [];

export const droppedEntries =
  <T>(field: string, entriesOf: (value: T) => readonly string[]) =>
  (old: T, now: T | undefined): RiskyChange[] => {
    const kept = new Set(now && entriesOf(now));
    return entriesOf(old).flatMap((entry) => (kept.has(entry) ? [] : { without: `${field}: ${entry}` }));
  };

/** A variable that loses its value counts as removed. */
export const variableChanges = droppedEntries<readonly string[]>('environment', (variables) =>
  variables.flatMap((variable) => /^([^=]+)=./s.exec(variable)?.[1] ?? []),
);

export const resolverChanges: Change<NonNullable<ContainerSpec['DNSConfig']>> = (old, now = {}) => {
  const [was = [], is = []] = [old.Nameservers, now.Nameservers];
  const list = (entries: readonly string[]) => entries;
  return [
    // Setting name servers for the first time replaces those of the node.
    ...(was.length === 0 && is.length > 0 ? [{ with: `dns: ${is.join(' ')}` }] : []),
    ...droppedEntries('dns', list)(was, is),
    ...droppedEntries('dns_search', list)(old.Search ?? [], now.Search),
  ];
};

/** Returns a health check's timing with Docker's defaults, under the names of a stack file. */
const timingOf = ({ Interval, Timeout, Retries, StartPeriod }: HealthConfig) => ({
  start_period: StartPeriod || 0,
  interval: Interval || 30e9,
  retries: Retries || 3,
  timeout: Timeout || 30e9,
});

/** Finds changes that make a health check stricter: a shorter timeout, or less time for a starting task to pass. */
export const healthChanges: Change<HealthConfig> = (old, now = {}) => {
  if (now.Test?.[0] === 'NONE') return [];
  if (old.Test?.[0] === 'NONE') return now.Test?.length ? [] : [{ with: 'the health check of its image' }];
  // A newly added health check is reported as a new setting instead.
  if (!old.Test?.length && now.Test?.length) return [];
  const [was, is] = [timingOf(old), timingOf(now)];
  const patience = ({ start_period, interval, retries }: typeof was) => start_period + interval * retries;
  const fields = [
    ...(patience(is) < patience(was) ? (['start_period', 'interval', 'retries'] as const) : []),
    'timeout' as const,
  ];
  return fields
    .filter((field) => is[field] < was[field])
    .map((field) => ({ with: `healthcheck.${field}: ${field === 'retries' ? is[field] : formatDuration(is[field])}` }));
};

type FileReference = SecretReference | ConfigReference;

const pathOf = ({ File }: FileReference, folder: string): string =>
  File?.Name.startsWith('/') ? File.Name : `${folder}${File?.Name ?? ''}`;

/** Returns the paths at which a container has a secret, a config or a mount. */
const targetsOf = ({ Secrets = [], Configs = [], Mounts = [] }: ContainerSpec): string[] => [
  ...Secrets.map((secret) => pathOf(secret, '/run/secrets/')),
  ...Configs.map((config) => pathOf(config, '/')),
  ...Mounts.map(({ Target = '' }) => Target.replace(/(?<=.)\/$/, '')),
];

/** True if a container's variables or command contain `word` as a whole path or number. */
export const mentions = ({ Env = [], Command = [], Args = [] }: ContainerSpec, word: string): boolean =>
  [...Env, ...Command, ...Args].some((text) => text.split(/[^\w./-]+/).includes(word));

/**
 * True if the new spec no longer mounts anything at a path. False if the update also removes the path from the
 * program's variables and command.
 */
function isLost(path: string, after: ContainerSpec, before: ContainerSpec): boolean {
  // A mount of a parent folder or of a file inside may supply the same files.
  const isServed = targetsOf(after).some(
    (target) =>
      target === path ||
      (!targetsOf(before).includes(target) && (path.startsWith(`${target}/`) || target.startsWith(`${path}/`))),
  );
  return !isServed && !(mentions(before, path) && !mentions(after, path));
}

/**
 * Finds the secrets or configs that disappear from their path, or that fewer users can read. Relative targets are in
 * `folder`.
 */
export const fileChanges =
  (folder: string): Change<readonly FileReference[]> =>
  (old, now = [], after, before) =>
    old.flatMap((reference): RiskyChange[] => {
      const [was, path] = [reference.File, pathOf(reference, folder)];
      if (!was) return [];
      const is = now.find((other) => pathOf(other, folder) === path)?.File;
      if (!is) return isLost(path, after, before) ? [{ without: path }] : [];
      const isForAll = (is.Mode & 0o004) !== 0;
      const isNarrower = (was.Mode & ~is.Mode & 0o555) !== 0;
      const hasOtherOwner = !isForAll && (was.UID !== is.UID || was.GID !== is.GID);
      return isNarrower || hasOtherOwner ? [{ with: `the new owner or mode of ${path}` }] : [];
    });

/**
 * Finds the mounts that disappear from their path or become read-only. A dropped volume is reported as left-behind data
 * instead.
 */
export const mountChanges: Change<readonly Mount[]> = (old, now = [], after, before) =>
  old.flatMap(({ Type, Source, Target = '', ReadOnly }): RiskyChange[] => {
    if (/^\/etc\/(localtime|timezone)$/.test(Target)) return [];
    const next = now.find((mount) => mount.Target === Target);
    // Making a socket's mount read-only is no risk, because the socket still accepts requests.
    if (next) return next.ReadOnly && !ReadOnly && !Target.endsWith('.sock') ? [{ with: `${Target} read-only` }] : [];
    const isNeeded = Type === 'bind' || after.ReadOnly || (Source && now.some((mount) => mount.Source === Source));
    return isNeeded && isLost(Target.replace(/(?<=.)\/$/, ''), after, before) ? [{ without: Target }] : [];
  });
