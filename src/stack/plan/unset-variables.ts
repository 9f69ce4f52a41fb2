// Finds the values that unset variables empty, and the errors that they cause.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { ClusterView } from '../checks';
import type { FieldChange, ServiceChange } from '../compare/compare-stack';
import { compareStack } from '../compare/compare-stack';
import type { LoadedStack } from '../compose/load';
import { loadStack } from '../compose/load';
import { lookupIn, substitute, variablesIn } from '../compose/template';
import { scopedName } from '../convert/namespace';
import { beforeDeploy } from '../deploy/read';
import type { OpenVariable } from '../fitting/variables';
import { openVariables } from '../fitting/variables';
import type { Path } from '../yaml/values';

type Environment = Readonly<Record<string, string>>;

export const unsetVariables = ({ sources }: LoadedStack, env: Environment): OpenVariable[] =>
  openVariables(
    sources.map(({ raw }) => raw),
    lookupIn(env),
  );

/** A use of an unset variable, which expands to the empty string. */
interface EmptiedVariable {
  readonly name: string;
  readonly path: Path;
  readonly text: string;
}

function emptiedVariables({ sources, config }: LoadedStack, env: Environment): EmptiedVariable[] {
  const inTexts = sources
    .flatMap(({ templates }) => templates)
    .flatMap(({ path, text }) =>
      variablesIn(text).flatMap(({ name, fallback }) =>
        fallback || Object.hasOwn(env, name) ? [] : { name, path, text },
      ),
    );
  // An `environment` entry without a value takes it from the shell.
  const alone = Object.entries(config.services).flatMap(([service, { environment = {} }]) =>
    Object.entries(environment).flatMap(([name, value]) =>
      value === null ? { name, path: ['services', service, 'environment', name], text: '' } : [],
    ),
  );
  return [...inTexts, ...alone];
}

const isPairs = (path: Path): boolean => path.some((key) => key === 'environment' || key === 'labels');

/** True if a service's changed field comes from the string with the unset variable. */
function comesFrom(field: FieldChange, service: string, { path, text }: EmptiedVariable, env: Environment): boolean {
  const [section, key = '', ...rest] = path;
  if (section === 'services' && key !== service) return false;
  if (section === 'volumes' && field.path[0] === 'volume') return field.path[1] === key;
  if (section !== 'services') return field.path[0] === section && rest.includes('name');
  const isListed = isPairs(rest) && typeof rest.at(-1) === 'number';
  const place = [...rest.filter((part) => typeof part === 'string'), ...(isListed ? text.split('=', 1) : [])];
  if (place.some((part, at) => at < field.path.length && part !== field.path[at])) return false;
  // A later file may override the text.
  return !isPairs(rest) || substitute(text, lookupIn(env)).endsWith(String(field.new ?? ''));
}

/** Returns a warning for each unset variable that empties all or part of a running service's value. */
export function emptiedValues(cluster: ClusterView, loaded: LoadedStack, stack: string, env: Environment): Message[] {
  const blanks = loaded.refusal === undefined ? emptiedVariables(loaded, env) : [];
  if (blanks.length === 0) return [];
  let changes: readonly ServiceChange[];
  try {
    changes = compareStack(cluster, loaded.config, stack, true);
  } catch {
    // The deployment reports this error.
    return [];
  }
  const places = new Map<string, Set<string>>();
  for (const { service, fields } of changes) {
    for (const field of fields.filter(({ old }) => (old ?? '') !== '')) {
      for (const { name } of blanks.filter((blank) => comesFrom(field, service, blank, env)))
        places.set(name, (places.get(name) ?? new Set()).add(`${scopedName(stack, service)} ${field.path.join('.')}`));
    }
  }
  return [...places].map(([name, found]) =>
    say(
      'The variable {0} isn’t set, so it empties a value that is set now: {1}. docker stack deploy doesn’t read .env.',
      name,
      [...found].join(', '),
    ),
  );
}

/** Reloads the files with example values for the given variables. Doesn't read `env_file` files. */
function withExamples(loaded: LoadedStack, env: Environment, variables: readonly OpenVariable[]): LoadedStack {
  return loadStack({
    files: loaded.sources.map(({ name, document }) => ({ name, text: document.text })),
    folder: loaded.folder,
    env: { ...env, ...Object.fromEntries(variables.map(({ name, example }) => [name, example])) },
  });
}

/**
 * Names the unset variables that cause a refusal, or returns undefined if example values don't avoid it. `refusalOf`
 * tries a deployment, and is needed only for the engine's refusals.
 */
export async function variablesBehind(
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
    // The engine accepts any text in these fields.
    const isFreeText = (path: Path) => isPairs(path) || path[2] === 'command' || path[2] === 'entrypoint';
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
