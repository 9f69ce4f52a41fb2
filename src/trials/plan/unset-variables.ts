// Finds the values that unset variables empty or replace with a default, and the errors that they cause.

import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { ClusterView } from '../../stack/checks';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { compareStack } from '../../stack/compare/compare-stack';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { findTemplates } from '../../stack/compose/rendering';
import { lookupIn, substitute, variablesIn } from '../../stack/compose/template';
import { scopedName } from '../../stack/convert/namespace';
import { beforeDeploy } from '../../stack/deploy/read';
import type { Path } from '../../stack/yaml/values';
import type { OpenVariable } from '../complete/fitting/variables';
import { openVariables } from '../complete/fitting/variables';
import { defaultedCode, emptiedCode } from './verdict';

type Environment = Readonly<Record<string, string>>;

export const unsetVariables = ({ sources }: LoadedStack, env: Environment): OpenVariable[] =>
  openVariables(
    sources.map(({ raw }) => raw),
    lookupIn(env),
  );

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

function emptiedVariables({ sources, config }: LoadedStack, env: Environment): UnsetUse[] {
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

/** An unset variable that changes values of running services. */
export interface LostValue {
  readonly code: string;
  readonly variable: string;
  readonly services: readonly string[];
  readonly message: Message;
}

const emptied = (cluster: ClusterView, loaded: LoadedStack, stack: string, env: Environment): LostValue[] =>
  placesOf(cluster, loaded, stack, env, emptiedVariables, () => true).map(({ variable, services, places }) => ({
    code: emptiedCode,
    variable,
    services,
    message: say(
      'The variable {0} isn’t set, so the deployment would clear these settings of the running stack: {1}. docker stack deploy doesn’t read .env.',
      variable,
      places,
    ),
  }));

/** Returns a warning for each unset variable that empties all or part of a running service's value. */
export const emptiedValues = (...args: Parameters<typeof emptied>): Message[] =>
  emptied(...args).map(({ message }) => message);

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

/**
 * Returns the unset variables whose defaults would replace the current values of running services. No message shows a
 * value.
 */
export const defaultedValues = (
  cluster: ClusterView,
  loaded: LoadedStack,
  stack: string,
  env: Environment,
): LostValue[] =>
  placesOf(cluster, loaded, stack, env, defaultUses, replacesValue).map(({ variable, services, places }) => ({
    code: defaultedCode,
    variable,
    services,
    message: say(
      'The variable {0} isn’t set, so its default overwrites the current value in the running stack: {1}. docker stack deploy doesn’t read .env.',
      variable,
      places,
    ),
  }));

/** Returns the running values that unset variables would empty or replace. */
export const lostValues = (...args: Parameters<typeof defaultedValues>): LostValue[] => [
  ...emptied(...args),
  ...defaultedValues(...args),
];

/** Reloads the files with example values for the given variables. Doesn't read `env_file` files. */
export function withExamples(
  loaded: LoadedStack,
  env: Environment,
  variables: readonly Pick<OpenVariable, 'name' | 'example'>[],
): LoadedStack {
  return loadStack({
    files: loaded.sources.map(({ name, document }) => ({ name, text: document.text })),
    folder: loaded.folder,
    fillsPlaceholders: findTemplates(loaded).length > 0,
    env: { ...env, ...Object.fromEntries(variables.map(({ name, example }) => [name, example])) },
  });
}

/**
 * Names the unset variables that cause a refusal, or returns undefined if example values don't avoid it. `refusalOf`
 * tries a deployment, and is needed only for the engine's refusals.
 */
export async function variablesCausingRefusal(
  refusal: string,
  loaded: LoadedStack,
  env: Environment,
  refusalOf?: (loaded: LoadedStack) => Promise<string | undefined>,
): Promise<Message | undefined> {
  const unset = unsetVariables(loaded, env);
  if (unset.length === 0) return undefined;
  const filled = withExamples(loaded, env, unset);
  const { refusal: remaining } = beforeDeploy(filled);
  const refusalWithout = (variable: OpenVariable) => {
    const others = unset.filter((other) => other !== variable);
    return beforeDeploy(withExamples(loaded, env, others)).refusal;
  };
  let causes: readonly OpenVariable[] = [];
  if (beforeDeploy(loaded).refusal !== undefined) {
    causes = unset.filter((variable) => refusalWithout(variable) !== remaining);
  } else if (refusalOf) {
    const suspects = new Set(emptiedVariables(loaded, env).flatMap(({ name, path }) => (isFreeText(path) ? [] : name)));
    if (suspects.size > 0 && (await refusalOf(filled)) !== refusal)
      causes = unset.filter(({ name }) => suspects.has(name));
  }
  const names = causes.map(({ name }) => name).join(', ');
  if (names === '') return undefined;
  return causes.length === 1
    ? say('The variable {0} isn’t set. docker stack deploy doesn’t read .env.', names)
    : say('The variables {0} aren’t set. docker stack deploy doesn’t read .env.', names);
}
