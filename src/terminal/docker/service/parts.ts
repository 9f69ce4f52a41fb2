import type { GenericResource, HealthConfig, RestartPolicy, UpdateConfig } from '../../../api';
import { inKeyOrder } from '../../../api';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';

/** Converts `name=value` pairs to a map. A bare name gets an empty value. */
export function pairsToMap(pairs: readonly string[]): Record<string, string> {
  return inKeyOrder(pairs.map((pair) => [splitOnce(pair, '=')[0], splitOnce(pair, '=')[1] ?? '']));
}

/** SwarmKit's default update settings. The CLI sends them all as soon as one of them is given. */
const usualUpdate: UpdateConfig = {
  Parallelism: 1,
  Monitor: 5e9,
  FailureAction: 'pause',
  MaxFailureRatio: 0,
  Order: 'stop-first',
};
const usualRestart: RestartPolicy = { Condition: 'any', Delay: 5e9, MaxAttempts: 0 };

/**
 * Applies the `--update-...` or `--rollback-...` flags to the previous settings. Returns undefined if there are neither
 * flags nor previous settings.
 */
export function updateConfig(
  flags: FlagValues,
  kind: 'update' | 'rollback',
  before?: UpdateConfig,
): UpdateConfig | undefined {
  const names = {
    Parallelism: 'parallelism',
    Delay: 'delay',
    FailureAction: 'failure-action',
    Monitor: 'monitor',
    MaxFailureRatio: 'max-failure-ratio',
    Order: 'order',
  };
  const given = Object.entries(names).filter(([, name]) => flags.changed(`${kind}-${name}`));
  if (given.length === 0) return before;
  const values = given.map(([field, name]) => [field, flags.last(`${kind}-${name}`)] as const);
  return { ...(before ?? usualUpdate), ...Object.fromEntries(values) };
}

/**
 * Applies the `--restart-...` flags to the previous policy. Returns undefined if there are neither flags nor a previous
 * policy.
 */
export function restartPolicy(flags: FlagValues, before?: RestartPolicy): RestartPolicy | undefined {
  const names = { Condition: 'condition', Delay: 'delay', MaxAttempts: 'max-attempts', Window: 'window' };
  const given = Object.entries(names).filter(([, name]) => flags.changed(`restart-${name}`));
  if (given.length === 0) return before;
  const values = given.map(([field, name]) => [field, flags.last(`restart-${name}`)] as const);
  return { ...(before ?? usualRestart), ...Object.fromEntries(values) };
}

/** Builds a health check from `--health-...` and `--no-healthcheck`. Returns undefined if none of them is given. */
export function healthConfig(flags: FlagValues): HealthConfig | undefined {
  const command = flags.text('health-cmd');
  const retries = flags.number('health-retries');
  const times = ['interval', 'timeout', 'start-period', 'start-interval'].map((name) => `health-${name}`);
  const some = command !== '' || retries !== 0 || flags.anyChanged(...times);
  if (flags.is('no-healthcheck')) {
    if (some) throw new CliError('--no-healthcheck conflicts with --health-* options');
    return { Test: ['NONE'] };
  }
  if (!some) return undefined;
  return {
    ...(command !== '' && { Test: ['CMD-SHELL', command] }),
    ...healthDurations(flags),
    ...(retries !== 0 && { Retries: retries }),
  };
}

/** Returns the health check durations that are set by flags. */
export function healthDurations(flags: FlagValues): HealthConfig {
  const names = {
    Interval: 'interval',
    Timeout: 'timeout',
    StartPeriod: 'start-period',
    StartInterval: 'start-interval',
  };
  const given = Object.entries(names).filter(([, name]) => flags.number(`health-${name}`) !== 0);
  return Object.fromEntries(given.map(([field, name]) => [field, flags.number(`health-${name}`)]));
}

/** Converts `name:address` entries to the hosts-file lines that SwarmKit expects. */
export function hostLines(hosts: readonly string[]): string[] {
  return hosts.map((host) => `${splitOnce(host, ':')[1]} ${splitOnce(host, ':')[0]}`);
}

/** Parses `--generic-resource` values such as `gpu=2`. Throws with Docker's error message. */
export function genericResources(pairs: readonly string[]): GenericResource[] {
  const invalid = (why: string) => new CliError(`invalid generic resource specification: ${why}`);
  const values: Record<string, string[]> = {};
  for (const pair of pairs) {
    const parts = pair.split('=').map((one) => one.trim());
    if (parts.length !== 2) throw invalid(`incorrect term ${pair}, missing '=' or malformed expression`);
    values[parts[0]!] = [...(values[parts[0]!] ?? []), parts[1]!];
  }
  return Object.entries(values).map(([Kind, given]) => {
    if (given.length !== 1 || !/^-?\d+$/.test(given[0]!)) {
      const request = `\`${Kind}=${given[0]}\``;
      const why = 'Named Generic Resources is not supported for service create or update';
      throw new CliError(`invalid generic-resource request ${request}, ${why}`);
    }
    if (given[0]!.startsWith('-')) throw invalid(`cannot ask for negative resource ${Kind}`);
    return { DiscreteResourceSpec: { Kind, Value: Number(given[0]) } };
  });
}

/** Normalizes capability names to the engine's `CAP_` form, sorted. ALL replaces every other capability in the list. */
export function capabilities(names: readonly string[]): Set<string> {
  const normal = names.map((name) => {
    const upper = name.trim().toUpperCase();
    return upper === 'ALL' || upper === 'RESET' || upper.startsWith('CAP_') ? upper : `CAP_${upper}`;
  });
  return new Set(normal.includes('ALL') ? ['ALL', ...normal.filter((name) => name === 'RESET')] : normal.sort());
}

/** Returns a spec's CapabilityAdd and CapabilityDrop lists. A capability in both sets is added, not dropped. */
export function capabilityLists(add: ReadonlySet<string>, drop: ReadonlySet<string>) {
  const known = (names: ReadonlySet<string>) => [...names].filter((name) => name !== 'RESET').sort();
  const [added, dropped] = [known(add), known(drop).filter((name) => !add.has(name))];
  return {
    ...(added.length > 0 && { CapabilityAdd: added }),
    ...(dropped.length > 0 && { CapabilityDrop: dropped }),
  };
}

/** Returns the ID of the swarm-scoped network with this name. */
export async function networkID(api: Api, name: string): Promise<string> {
  return (await api.get<{ readonly Id: string }>(`/networks/${encodePathSegment(name)}`, { scope: 'swarm' })).Id;
}

/** Removes an object's empty fields, as Go's `omitempty` does in JSON. */
export function omitEmptyFields<T extends object>(object: T): Partial<T> {
  const isEmpty = (value: unknown) =>
    value === undefined || value === '' || value === 0 || value === false || (Array.isArray(value) && !value.length);
  return Object.fromEntries(Object.entries(object).filter(([, value]) => !isEmpty(value))) as Partial<T>;
}
