// Finds the settings that Traefik refuses while it decodes its flags, variables, labels or files.
import { tryParseDuration } from '../../duration';
import { compareNatural } from '../../natural';
import { closestSpelling } from '../../spelling';
import type { KeyPart, SettingKind, Span, TraefikPart, TraefikSetting } from './table';
import { partsOfKey, traefikSettings } from './table';

/** A dotted key with its value. The key of a label has no `traefik.` in front. */
export type TraefikEntry = readonly [key: string, value: string, ...rest: unknown[]];

interface Fault {
  /** Traefik's own words. They never quote a value. */
  readonly error: string;
  /** The part of the key at which Traefik stops. */
  readonly part: KeyPart;
}

export type SettingFault = Fault &
  (
    | {
        readonly kind: 'name';
        /** The name that was probably meant. */
        readonly nearest: string | undefined;
        /** The other releases that have this name. */
        readonly spans: readonly Span[];
      }
    | { readonly kind: 'alone'; readonly fields: readonly string[] }
    | { readonly kind: 'value'; readonly expected: SettingKind }
  );

const integer = /^[-+]?\d+$/;
const goBoolean = /^(?:[01tfTF]|true|True|TRUE|false|False|FALSE)$/;

const valueTests: Partial<Record<SettingKind, (value: string) => boolean>> = {
  boolean: (value) => goBoolean.test(value),
  integer: (value) => integer.test(value),
  number: (value) => value.trim() !== '' && !Number.isNaN(Number(value)),
  duration: (value) => integer.test(value) || tryParseDuration(value) !== undefined,
};

/** Returns true if a value turns a switch such as `tls` off. Only `true` and nothing turn it on, and `1` doesn't. */
export const isSwitchedOff = (value: string | undefined): boolean => Boolean(value) && value?.toLowerCase() !== 'true';

/** Returns the entries that a release refuses. Without a release, returns those that all releases refuse. */
export function traefikFaults<Entry extends TraefikEntry>(
  part: TraefikPart,
  entries: readonly Entry[],
  release: string | undefined,
): (SettingFault & { readonly entry: Entry })[] {
  let keys: readonly string[] | undefined;
  const hasFields = (group: string) => {
    keys ??= entries.map(([key]) => key.toLowerCase());
    return keys.some((key) => key.startsWith(`${group.toLowerCase()}.`));
  };

  return entries.flatMap((entry) => {
    const fault = faultOf(traefikSettings[part], entry, release);
    return !fault || (fault.kind === 'alone' && hasFields(entry[0])) ? [] : { ...fault, entry };
  });
}

function faultOf(
  top: TraefikSetting,
  [key, value]: TraefikEntry,
  release: string | undefined,
): SettingFault | undefined {
  const parts = partsOfKey(key);
  let setting = top;
  let isIgnored = false;

  for (const [at, part] of parts.entries()) {
    const field = setting.field(part.text);
    const kinds = field?.kindsIn(release) ?? [];
    if (!field || kinds.length === 0) return unknownName(setting, part, release);

    isIgnored ||= kinds.includes('ignored');
    setting = field;
    const rest = parts.length - at - 1;
    if (rest === 0) return isIgnored ? undefined : faultOfValue(field, part, value, release);

    // Traefik drops what follows a list's key or a header's name.
    const dropsRest = isIgnored || field.name === '*' || (kinds.includes('list') && rest === 1);
    if (kinds.includes('any') || (field.fields.size === 0 && dropsRest)) return undefined;
  }
  return undefined;
}

function unknownName(group: TraefikSetting, part: KeyPart, release: string | undefined): SettingFault {
  const names = group.fieldsIn(release).map(({ name }) => name);
  const spans = group.field(part.text)?.spans ?? [];
  const nearest = spans.length > 0 ? undefined : closestSpelling(part.text, names);
  return { kind: 'name', error: `field not found, node: ${part.text}`, part, nearest, spans };
}

function faultOfValue(
  setting: TraefikSetting,
  part: KeyPart,
  value: string,
  release: string | undefined,
): SettingFault | undefined {
  const kinds = setting.kindsIn(release);
  if (setting.name !== '*' && kinds.every((kind) => kind === 'group' || kind === 'names')) {
    const fields = setting.fieldsIn(release).map(({ name }) => name);
    return { kind: 'alone', error: `${part.text} cannot be a standalone element`, part, fields };
  }

  const [expected] = kinds;
  if (!expected || kinds.some((kind) => valueTests[kind]?.(value) ?? true)) return undefined;
  return { kind: 'value', error: `the value of ${part.text} is no ${expected}`, part, expected };
}

/** Returns Traefik's error, followed by the name that was probably meant or the release that has the name. */
export function errorWithHint(fault: SettingFault, release: string | undefined): string {
  if (fault.kind !== 'name') return fault.error;
  if (fault.nearest) return `${fault.error} (did you mean "${fault.nearest}"?)`;

  const { since, removedIn } = otherReleases(fault.spans, release);
  if (since) return `${fault.error} (it needs Traefik ${since})`;
  return removedIn ? `${fault.error} (Traefik ${removedIn} removed it)` : fault.error;
}

/** Returns the next release that has a name which `release` lacks, or else the release that removed the name. */
export function otherReleases(spans: readonly Span[], release = ''): { since?: string; removedIn?: string } {
  const later = spans.find(({ from }) => compareNatural(from, release) > 0);
  if (later) return { since: later.from };

  const last = spans.at(-1);
  return last ? { removedIn: last.before } : {};
}

/** The common flags of Traefik 1 that version 2 has removed. The table begins with version 2. */
const flagOfVersion1 =
  /^(?:acme|consul|consulcatalog|debug|defaultentrypoints|docker|etcd|file|insecureskipverify|loglevel|retry|web)$/i;

/** Returns true if no later release will accept a static setting either, because it belongs to an earlier one. */
export function isOutdated(fault: SettingFault, release: string | undefined): boolean {
  // Traefik 1 defined an entry point in the value of `--entrypoints`.
  if (fault.kind === 'alone') return fault.fields.includes('*');
  if (fault.kind === 'value') return false;

  const isOfVersion1 = fault.part.offset === 0 && flagOfVersion1.test(fault.part.text);
  return isOfVersion1 || otherReleases(fault.spans, release).removedIn !== undefined;
}

/** The error with which Traefik 3 ends after it has recognised a static setting of version 2. */
export const deprecationError = 'incompatible deprecated static option found';

const settingErrors = [
  'field not found, node: ',
  ' cannot be a standalone element',
  ' has been removed in v3',
  deprecationError,
];

/** Returns true if a log has one of Traefik's errors about the name of a setting. */
export const hasTraefikSettingError = (log: string): boolean => settingErrors.some((error) => log.includes(error));
