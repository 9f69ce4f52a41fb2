// Finds the values of running services that unset variables empty, or replace with a default.

import { groupBy } from '../../formats/collections';
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { FieldChange } from '../compare/compare-stack';
import { compareStack } from '../compare/compare-stack';
import type { LoadedStack } from '../compose/load';
import { lookupIn, substitute, variablesIn } from '../compose/template';
import { scopedName } from '../convert/namespace';
import type { Path } from '../yaml/values';

type Environment = Readonly<Record<string, string>>;

/** A use of an unset variable in the string `text`. */
interface UnsetUse {
  readonly name: string;
  readonly path: Path;
  readonly text: string;
}

/**
 * A use of a variable that expands to its default. `before` and `after` are the expanded parts of the string around it.
 */
interface DefaultUse extends UnsetUse {
  readonly fallback: string;
  readonly before: string;
  readonly after: string;
}

function defaultUses({ sources }: LoadedStack, env: Environment): DefaultUse[] {
  const lookup = lookupIn(env);
  return sources
    .flatMap(({ templates }) => templates)
    .flatMap(({ path, text }) =>
      variablesIn(text).flatMap(({ name, start, end, fallback }) => {
        const expand = (from: number, to?: number) => substitute(text.slice(from, to), lookup);
        if (!fallback || lookup(name) || expand(start, end) !== fallback) return [];
        return { name, path, text, fallback, before: expand(0, start), after: expand(end) };
      }),
    );
}

export function emptiedVariables({ sources, config }: LoadedStack, env: Environment): UnsetUse[] {
  const inTexts = sources
    .flatMap(({ templates }) => templates)
    .flatMap(({ path, text }) =>
      variablesIn(text).flatMap(({ name, fallback }) =>
        fallback || Object.hasOwn(env, name) ? [] : { name, path, text },
      ),
    );
  // An `environment` entry without a value also uses a variable, because it takes its value from the shell.
  const alone = Object.entries(config.services).flatMap(([service, { environment = {} }]) =>
    Object.entries(environment).flatMap(([name, value]) =>
      value === null ? { name, path: ['services', service, 'environment', name], text: '' } : [],
    ),
  );
  return [...inTexts, ...alone];
}

const isPairs = (path: Path): boolean => path.some((key) => key === 'environment' || key === 'labels');

/** True for the places in a stack file where Docker accepts any text. */
export const isFreeText = (path: Path): boolean =>
  isPairs(path.slice(2)) || path[2] === 'command' || path[2] === 'entrypoint';

/** True if a service's changed field comes from the string with the unset variable. */
function comesFrom(field: FieldChange, service: string, { path, text }: UnsetUse, env: Environment): boolean {
  const [section, key = '', ...rest] = path;
  if (section === 'services' && key !== service) return false;
  if (section === 'volumes' && field.path[0] === 'volume') return field.path[1] === key;
  if (section !== 'services') return field.path[0] === section && rest.includes('name');
  const isListed = isPairs(rest) && typeof rest.at(-1) === 'number';
  const place = [...rest.filter((part) => typeof part === 'string'), ...(isListed ? text.split('=', 1) : [])];
  if (place.some((part, at) => at < field.path.length && part !== field.path[at])) return false;
  // A later stack file may override this string, so check that the new value really comes from it.
  return !isPairs(rest) || substitute(text, lookupIn(env)).endsWith(String(field.new ?? ''));
}

/** Lists the changed fields that `isAffected` attributes to an unset variable, by the variable's name. */
function placesOf<Use extends UnsetUse>(
  cluster: ClusterView,
  loaded: LoadedStack,
  stack: string,
  env: Environment,
  find: (loaded: LoadedStack, env: Environment) => Use[],
  isAffected: (changes: readonly FieldChange[], use: Use) => boolean,
): { variable: string; services: string[]; places: string }[] {
  const found: { variable: string; service: string; path: string }[] = [];
  try {
    const uses = groupBy(loaded.refusal === undefined ? find(loaded, env) : [], ({ path: [section, key] }) =>
      section === 'services' ? key : undefined,
    );
    for (const { service, fields } of uses.size > 0 ? compareStack(cluster, loaded.config, stack, true) : []) {
      for (const use of [...(uses.get(service) ?? []), ...(uses.get(undefined) ?? [])]) {
        const own = fields.filter((field) => comesFrom(field, service, use, env));
        for (const [path, changes] of groupBy(own, (field) => field.path.join('.'))) {
          if (changes.some(({ old }) => (old ?? '') !== '') && isAffected(changes, use))
            found.push({ variable: use.name, service: scopedName(stack, service), path });
        }
      }
    }
  } catch {
    // Ignore the error here: the deployment reports an invalid service or template.
  }
  return [...groupBy(found, ({ variable }) => variable)].map(([variable, uses]) => ({
    variable,
    services: [...new Set(uses.map(({ service }) => service))],
    places: [...new Set(uses.map(({ service, path }) => `${service} ${path}`))].join(', '),
  }));
}

/**
 * True if a variable's default replaces something else in a field's running value. A list field has several `changes`.
 */
function replacesValue(changes: readonly FieldChange[], { path, fallback, before, after }: DefaultUse): boolean {
  const textOf = (value: unknown) =>
    [value]
      .flat()
      .map((part) => (typeof part === 'object' ? JSON.stringify(part) : String(part ?? '')))
      .join(' ');
  const [old, now] = [changes.map((change) => textOf(change.old)), changes.map((change) => textOf(change.new))];
  const head = isPairs(path) && typeof path.at(-1) === 'number' ? before.replace(/^[^=]*=/, '') : before;
  const isScalar = changes.every(
    (change) => typeof change.old !== 'object' && change.old !== undefined && change.new !== undefined,
  );
  const isWhole = isScalar || now.includes(head + fallback + after);
  if (isWhole && old.some((text) => text !== '' && text.startsWith(head) && text.endsWith(after))) return true;
  // Other parts of the value change too, so report the default only if it occurs more often than in the running value.
  const words = (text: string) => ` ${text.replace(/[^\p{L}\p{N}]+/gu, '  ').trim()} `;
  const count = (texts: readonly string[]) => words(texts.join(' ')).split(words(fallback)).length;
  return count(now) > count(old);
}

export const findEmptiedValues = (cluster: ClusterView, loaded: LoadedStack, stack: string, env: Environment) =>
  placesOf(cluster, loaded, stack, env, emptiedVariables, () => true);

export const findDefaultedValues = (cluster: ClusterView, loaded: LoadedStack, stack: string, env: Environment) =>
  placesOf(cluster, loaded, stack, env, defaultUses, replacesValue);
