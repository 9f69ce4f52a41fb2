import type { Path, YamlValue } from '../yaml/values';

/** Converts a string to a number or boolean. Throws Docker's error if the string is invalid. */
export type Cast = (text: string) => YamlValue;

export const toInteger: Cast = (text) => {
  if (/^[-+]?\d+$/.test(text)) return Number(text);
  throw new Error(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
};
export const toNumber: Cast = (text) => {
  if (/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(text)) return Number(text);
  throw new Error(`strconv.ParseFloat: parsing ${JSON.stringify(text)}: invalid syntax`);
};
export const toBoolean: Cast = (text) => {
  if (/^(y|yes|true|on)$/i.test(text)) return true;
  if (/^(n|no|false|off)$/i.test(text)) return false;
  throw new Error(`invalid boolean: ${text}`);
};

/** The type conversions by path pattern: `*` matches any name, `[]` any list item. */
export type Casts = ReadonlyMap<string, Cast>;

export function castsUnderPrefix(prefix: string, cast: Cast, paths: readonly string[]): (readonly [string, Cast])[] {
  return paths.map((path) => [prefix + path, cast]);
}

/** The string-to-type conversions shared by all tools that read stack files. Each tool adds its own. */
export const commonCasts: Casts = new Map([
  ...castsUnderPrefix('services.*.', toInteger, [
    'healthcheck.retries',
    'deploy.replicas',
    'deploy.update_config.parallelism',
    'deploy.rollback_config.parallelism',
    'deploy.restart_policy.max_attempts',
    'deploy.placement.max_replicas_per_node',
    'ports.[].target',
    'ulimits.*',
    'ulimits.*.hard',
    'ulimits.*.soft',
    'oom_score_adj',
  ]),
  ...castsUnderPrefix('services.*.', toNumber, [
    'deploy.update_config.max_failure_ratio',
    'deploy.rollback_config.max_failure_ratio',
  ]),
  ...castsUnderPrefix('services.*.', toBoolean, [
    'healthcheck.disable',
    'privileged',
    'read_only',
    'stdin_open',
    'tty',
    'volumes.[].read_only',
    'volumes.[].volume.nocopy',
  ]),
  ...castsUnderPrefix('', toBoolean, [
    'networks.*.external',
    'networks.*.internal',
    'networks.*.attachable',
    'volumes.*.external',
    'secrets.*.external',
    'configs.*.external',
  ]),
]);

/** Returns the cast for a path. The second segment is a user-chosen name, and so is the fourth under `ulimits`. */
export function castAt(casts: Casts, path: Path): Cast | undefined {
  const isName = (index: number) => index === 1 || (index === 3 && path[2] === 'ulimits');
  return casts.get(placeText(path.map((part, index) => (typeof part === 'string' && isName(index) ? '*' : part))));
}

/** Formats a path for interpolation errors: `services.web.ports.[].target`. */
export function placeText(path: Path): string {
  return path.map((part) => (typeof part === 'number' ? '[]' : part)).join('.');
}
