// Finds the values that lack a variable, and the running values that a variable's default replaces.

import { isEqual } from 'es-toolkit/predicate';
import { attempt } from '../../api/errors';
import type { ClusterView } from '../checks/cluster/cluster-view';
import { valueAt } from '../checks/stack-view';
import type { FieldChange } from '../compare/compare-stack';
import { compareStack } from '../compare/compare-stack';
import type { LoadedStack } from '../compose/load';
import { loadStack } from '../compose/load';
import type { VariableUse } from '../compose/template';
import { lookupIn, substitute, variablesIn, withoutEmpty } from '../compose/template';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { readRecords } from '../releases/record';
import { listForeignChanges, listPossibleSources, readState, servicesOfStack } from '../releases/state';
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

/** Returns the names of the variables that expand to their defaults. */
export const listDefaultedVariables = (loaded: LoadedStack, env: Environment): string[] =>
  loaded.refusal === undefined ? [...new Set(defaultUses(loaded, env).map(({ name }) => name))].sort() : [];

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
  if (rest[0] === 'env_file') return field.path[0] === 'environment';
  const isListed = isPairs(rest) && typeof rest.at(-1) === 'number';
  const place = [...rest.filter((part) => typeof part === 'string'), ...(isListed ? text.split('=', 1) : [])];
  if (place.some((part, at) => at < field.path.length && part !== field.path[at])) return false;
  // A later stack file may override this string, so check that the new value really comes from it.
  return !isPairs(rest) || substitute(text, lookupIn(env)).endsWith(String(field.new ?? ''));
}

interface Place {
  readonly variable: string;
  readonly service: string;
  readonly path: string;
}

/** Lists the changed fields that `isAffected` attributes to a variable. */
function placesOf<Use extends UnsetUse>(
  cluster: ClusterView,
  loaded: LoadedStack,
  stack: string,
  env: Environment,
  find: (loaded: LoadedStack, env: Environment) => Use[],
  isAffected: (changes: readonly FieldChange[], use: Use) => boolean,
): Place[] {
  const found: Place[] = [];
  try {
    const uses = Map.groupBy(loaded.refusal === undefined ? find(loaded, env) : [], ({ path: [section, key] }) =>
      section === 'services' ? key : undefined,
    );
    for (const { service, fields } of uses.size > 0 ? compareStack(cluster, loaded.config, stack, true) : []) {
      for (const use of [...(uses.get(service) ?? []), ...(uses.get(undefined) ?? [])]) {
        const own = fields.filter((field) => comesFrom(field, service, use, env));
        for (const [path, changes] of Map.groupBy(own, (field) => field.path.join('.'))) {
          if (isAffected(changes, use)) found.push({ variable: use.name, service: scopedName(stack, service), path });
        }
      }
    }
  } catch {
    // Ignore the error here: the deployment reports an invalid service or template.
  }
  return found;
}

const byVariable = (found: readonly Place[]) =>
  [...Map.groupBy(found, ({ variable }) => variable)].map(([variable, uses]) => ({
    variable,
    services: [...new Set(uses.map(({ service }) => service))],
    places: [...new Set(uses.map(({ service, path }) => `${service} ${path}`))].join(', '),
  }));

const hadValue = (changes: readonly FieldChange[]): boolean => changes.some(({ old }) => (old ?? '') !== '');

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
  byVariable(placesOf(cluster, loaded, stack, env, emptiedVariables, hadValue));

/** A default that the running release has used too was only edited, so no variable is lost. */
export function findDefaultedValues(cluster: ClusterView, loaded: LoadedStack, stack: string, env: Environment) {
  const records = attempt(() => readRecords(cluster.records ?? [], stack)) ?? [];
  const sources = listPossibleSources(records);
  const foreign = sources.length > 0 ? listForeignChanges(readState(cluster, stack), records) : [];
  const isEdited = ({ variable, service }: Place) =>
    sources.length > 0 && !foreign.includes(service) && sources.every(({ defaulted }) => defaulted.includes(variable));

  const isLost = (changes: readonly FieldChange[], use: DefaultUse) => hadValue(changes) && replacesValue(changes, use);
  return byVariable(placesOf(cluster, loaded, stack, env, defaultUses, isLost).filter((place) => !isEdited(place)));
}

/** Returns the uses without a default of the variables that are unset, empty or cut off. */
function lackingUses(loaded: LoadedStack, env: Environment, cut: readonly string[]): UnsetUse[] {
  const whole = Object.fromEntries(Object.entries(withoutEmpty(env)).filter(([name]) => !cut.includes(name)));
  const lacks = ({ name, fallback }: VariableUse) =>
    cut.includes(name) || (fallback === undefined && !Object.hasOwn(whole, name));

  const inTexts = loaded.sources
    .flatMap(({ templates }) => templates)
    .flatMap(({ path, text }) =>
      variablesIn(text).flatMap((use) => (lacks(use) ? { name: use.name, path, text } : [])),
    );
  return [...inTexts, ...emptiedVariables(loaded, env).filter(({ text }) => text === '')];
}

const objectSections: readonly unknown[] = ['networks', 'volumes', 'secrets', 'configs'];

/** Returns a test for whether a use reaches the merged files, or a later file overrides it. */
function findMerged(loaded: LoadedStack, env: Environment, uses: readonly UnsetUse[]): (use: UnsetUse) => boolean {
  const files = loaded.sources.map(({ name, document }) => ({ name, text: document.text, document }));
  const load = (given: Environment) => loadStack({ files, folder: loaded.folder, env: given }).config;
  const lacking = load(env);
  const filled = load({ ...env, ...Object.fromEntries(uses.map(({ name }) => [name, '1'])) });

  const settingAt = (config: ComposeConfig, { path, text }: UnsetUse) => {
    const key = typeof path[3] === 'number' ? (text.split('=', 1)[0] ?? '') : (path[3] ?? '');
    return valueAt(config as never, path[2] === 'environment' ? [...path.slice(0, 3), key] : path.slice(0, 3));
  };
  return (use) => !isEqual(settingAt(lacking, use), settingAt(filled, use));
}

/** Finds the settings that would lack a variable, unless the running services have them just so. */
export function findLackingValues(
  cluster: ClusterView,
  { loaded, stack, env, cut }: { loaded: LoadedStack; stack: string; env: Environment; cut: readonly string[] },
) {
  const uses = loaded.refusal === undefined ? lackingUses(loaded, env, cut) : [];
  const changed = placesOf(
    cluster,
    loaded,
    stack,
    env,
    () => uses,
    () => true,
  );

  const running = new Set(servicesOfStack(cluster, stack).map(({ Spec }) => Spec.Name));
  const added = Object.keys(loaded.config.services).filter((key) => !running.has(scopedName(stack, key)));
  const findUsers = ({ path: [section, key] }: UnsetUse) => {
    if (section === 'services') return added.includes(String(key)) ? [String(key)] : [];
    return objectSections.includes(section) && running.size === 0 ? added.slice(0, 1) : [];
  };
  const ofNew = uses.filter((use) => findUsers(use).length > 0);

  const merged = ofNew.length > 0 ? ofNew.filter(findMerged(loaded, env, ofNew)) : [];
  const created = merged.flatMap((use) => {
    const path = use.path.slice(use.path[0] === 'services' ? 2 : 0).filter((part) => typeof part === 'string');
    return findUsers(use).map((key) => ({ variable: use.name, service: scopedName(stack, key), path: path.join('.') }));
  });
  return byVariable([...changed, ...created]);
}
