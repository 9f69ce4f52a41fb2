import { NEWEST } from '../schema/compose-schema';
import { knownEntries } from '../schema/lookup';
import { goText } from '../yaml/scalars';
import { changeTexts } from '../yaml/texts';
import type { Path, YamlMap, YamlValue } from '../yaml/values';
import type { Casts } from './casts';
import { castAt, castsUnderPrefix, commonCasts, placeText, toInteger } from './casts';
import type { DecodeError } from './shape';
import type { Lookup, VariableUse } from './template';
import { substitute, TemplateError, variablesIn } from './template';
import type { UnsetVariable } from './unknown';
import { standInFor } from './unknown';

/** The paths at which interpolated text is converted to a number or boolean. */
const casts: Casts = new Map([
  ...commonCasts,
  ...castsUnderPrefix('services.*.', toInteger, ['configs.[].mode', 'secrets.[].mode', 'ports.[].published']),
]);

export interface InterpolationError extends DecodeError {
  /** The text that Docker can't read, unless the error is about the result's type. */
  readonly template?: string;
}

/** A string that contains a dollar sign, before interpolation. */
export interface Template {
  readonly path: Path;
  readonly text: string;
}

export interface Interpolation {
  readonly lookup: Lookup;
  /** Collects interpolation errors. A string with an error stays unchanged. */
  readonly errors: InterpolationError[];
  /** Collects all strings that contain a dollar sign. */
  readonly templates: Template[];
  /**
   * If present, collects the unset variables. They then become unknown parts of free text, and typed fields
   * that use them are omitted. Otherwise they expand to the empty string, as in Docker.
   */
  readonly unset?: UnsetVariable[];
}

export function interpolate(file: YamlMap, how: Interpolation): YamlMap {
  return changeTexts(file, (text, way) => {
    if (!text.includes('$')) return text;
    const path = [...way];
    how.templates.push({ path, text });
    return replacedText(text, path, how);
  });
}

function replacedText(value: string, path: Path, how: Interpolation): YamlValue | undefined {
  const unset = how.unset ? variablesIn(value).filter((use) => isUnset(use, how.lookup)) : [];
  const names = new Set(unset.map((use) => use.name));
  for (const name of names) {
    const { start, end } = unset.find((use) => use.name === name)!;
    how.unset!.push({ path, name, written: value.slice(start, end) });
  }

  if (names.size > 0 && !isFreeText(path) && !hasUnknownKey(path)) return undefined;
  const open = (variable: string) => (path[2] === 'ports' ? '0' : standInFor(variable));
  try {
    const filled = substitute(value, (variable) => (names.has(variable) ? open(variable) : how.lookup(variable)));
    // In `${ADDRESS}:${PORT}:80`, the first placeholder must be an IP address.
    const text = path[2] === 'ports' ? filled.replace(/^0(?=:[^:]*:[^:]*$)/, '0.0.0.0') : filled;
    const cast = text === value ? undefined : castAt(casts, path);
    return cast ? cast(text) : text;
  } catch (error) {
    if (error instanceof TemplateError) {
      const { template } = error;
      how.errors.push({ path, template, message: describeBadTemplate(path, goQuoted(template)) });
    } else {
      const why = `failed to cast to expected type: ${(error as Error).message}`;
      how.errors.push({ path, message: `error while interpolating ${placeText(path)}: ${why}` });
    }
    return value;
  }
}

/** Returns Docker's error for a text that it can't interpolate. */
export const describeBadTemplate = (path: Path, shown: string): string =>
  `invalid interpolation format for ${placeText(path)}: ${shown}; you may need to escape any $ with another $`;

function isUnset(use: VariableUse, lookup: Lookup): boolean {
  return use.fallback === undefined && lookup(use.name) === undefined;
}

/** Docker refuses a misspelt key whatever its value, so that entry must not be omitted. */
function hasUnknownKey(path: Path): boolean {
  const key = path.at(-1);
  const known = knownEntries(`3.${NEWEST}`, path.slice(0, -1));
  return typeof key === 'string' && known.length > 0 && !known.includes(key);
}

/** True if the field at this path accepts arbitrary text. */
function isFreeText(path: Path): boolean {
  if (castAt(casts, path)) return false;
  const [, , key, part] = path;
  if (key === 'deploy') return part === 'labels' || part === 'placement';
  if (key === 'healthcheck') return part === 'test';
  return !['stop_grace_period', 'restart', 'ulimits', 'init', 'external', 'ipam'].includes(String(key));
}

const goQuoted = (text: string) => JSON.stringify(goText(text));
