import { isSwitchedOff } from '../../formats/proxies/traefik/faults';
import type { TraefikSetting } from '../../formats/proxies/traefik/table';
import { traefikSettings } from '../../formats/proxies/traefik/table';
import { headerName } from '../../simulation/unix/programs/http/http-client';

export const splitCommaList = (text = ''): string[] => text.split(',').flatMap((one) => one.trim() || []);

/**
 * Returns the configured fields of a group, such as `routers.*.tls`, as the API shows them. The keys of `options` are
 * lower case and start with `prefix`.
 */
export const shownFields = (group: string, options: ReadonlyMap<string, string>, prefix = '') =>
  fieldsOf(traefikSettings.labels.at(`http.${group}`), options, prefix);

function fieldsOf(
  group: TraefikSetting | undefined,
  options: ReadonlyMap<string, string>,
  prefix: string,
): Record<string, unknown> {
  const shown = (group?.fieldsIn(undefined) ?? []).map((field) => [
    field.name,
    shownValue(field, options, prefix + field.name.toLowerCase()),
  ]);
  return Object.fromEntries(shown.filter(([, value]) => value !== undefined));
}

function shownValue(field: TraefikSetting, options: ReadonlyMap<string, string>, key: string): unknown {
  const value = options.get(key);
  const inner = [...options].filter(([one]) => one.startsWith(`${key}.`));
  if (value === undefined && inner.length === 0) return undefined;

  switch (field.kindsIn(undefined).at(-1)) {
    case 'names':
      if (!key.endsWith('headers')) return undefined;
      return Object.fromEntries(inner.map(([one, text]) => [headerName(one.slice(key.length + 1)), text]));
    case 'items':
      return undefined;
    case 'list':
      return splitCommaList(value);
    case 'integer':
      return Number(value);
    case 'boolean':
      return value?.toLowerCase() === 'true';
    case 'group':
    case 'switch':
      return isSwitchedOff(value) ? undefined : fieldsOf(field, options, `${key}.`);
    default:
      return value;
  }
}
