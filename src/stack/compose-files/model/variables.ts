import type { Casts } from '../../compose/casts';
import { castAt, castsUnderPrefix, commonCasts, placeText, toBoolean, toInteger, toNumber } from '../../compose/casts';
import { BadTemplate, MissingVariable, substitute } from '../../compose/substitute';
import type { Lookup } from '../../compose/template';
import { changeTexts } from '../../yaml/texts';
import type { Path, YamlMap, YamlValue } from '../../yaml/values';

/** The paths at which a string is converted to a number or boolean, whether or not it contains variables. */
const casts: Casts = new Map([
  ...commonCasts,
  ...castsUnderPrefix('services.*.', toInteger, [
    ...['cpu_count', 'cpu_period', 'cpu_quota', 'cpu_rt_period', 'cpu_rt_runtime', 'cpu_shares'],
    ...['pids_limit', 'scale'],
  ]),
  ...castsUnderPrefix('services.*.', toNumber, ['cpu_percent', 'cpus']),
  ...castsUnderPrefix('services.*.', toBoolean, ['init', 'oom_kill_disable']),
  ...castsUnderPrefix('networks.*.', toBoolean, ['enable_ipv4', 'enable_ipv6']),
]);

/**
 * Formats an interpolation error as one Compose version does. `why` is a BadTemplate, a MissingVariable or a conversion
 * error.
 */
export type TellTemplate = (path: Path, text: string, why: Error) => string;

/** Formats an interpolation error as `docker compose` does. */
export const interpolationErrorText: TellTemplate = (path, _, why) => {
  const place = placeText(path);
  if (why instanceof BadTemplate)
    return `invalid interpolation format for ${place}.\nYou may need to escape any $ with another $.\n${why.message}`;
  const reason = why.message === '' ? '' : `: ${why.message}`;
  const text =
    why instanceof MissingVariable
      ? `required variable ${why.variable} is missing a value${reason}`
      : `failed to cast to expected type${reason}`;
  return `error while interpolating ${place}: ${text}`;
};

export interface Interpolation {
  /** Looks up a variable. Undefined if variables are left uninterpolated. */
  readonly lookup?: Lookup | undefined;
  readonly tell: TellTemplate;
  /** Called for each variable that has neither a value nor a default. */
  unset(name: string): void;
}

/** Interpolates the variables in a whole Compose file. Throws with Compose's error message. */
export function interpolate(file: YamlMap, { lookup, tell, unset }: Interpolation): YamlMap {
  const textAt = (value: string, path: Path): YamlValue => {
    try {
      if (value.includes('$') && !lookup) return value;
      const text = lookup && value.includes('$') ? substitute(value, lookup, unset) : value;
      return castAt(casts, path)?.(text) ?? text;
    } catch (error) {
      throw new Error(tell(path, value, error as Error));
    }
  };
  return changeTexts(file, textAt);
}
