// Finds the effects of variables that nothing sets: the values that they empty, and the refusals that they cause.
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

/** The variables that the files use, and that have neither a value nor a default. */
export const unsetVariables = ({ sources }: LoadedStack, env: Environment): OpenVariable[] =>
  openVariables(
    sources.map(({ raw }) => raw),
    lookupIn(env),
  );

/** A text of the files in which an unset variable becomes empty. */
interface Blank {
  readonly name: string;
  readonly path: Path;
  readonly text: string;
}

function blanksOf({ sources, config }: LoadedStack, env: Environment): Blank[] {
  const inTexts = sources
    .flatMap(({ templates }) => templates)
    .flatMap(({ path, text }) =>
      variablesIn(text).flatMap(({ name, fallback }) =>
        fallback || Object.hasOwn(env, name) ? [] : { name, path, text },
      ),
    );
  // A name without a value takes its value from outside.
  const alone = Object.entries(config.services).flatMap(([service, { environment = {} }]) =>
    Object.entries(environment).flatMap(([name, value]) =>
      value === null ? { name, path: ['services', service, 'environment', name], text: '' } : [],
    ),
  );
  return [...inTexts, ...alone];
}

const isPairs = (path: Path): boolean => path.some((key) => key === 'environment' || key === 'labels');

/** Whether a changed field of a service comes from the text. */
function comesFrom(field: FieldChange, service: string, { path, text }: Blank, env: Environment): boolean {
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

/** One warning for each unset variable that empties a value of a running service, or a part of it. */
export function emptiedValues(cluster: ClusterView, loaded: LoadedStack, stack: string, env: Environment): Message[] {
  const blanks = loaded.refusal === undefined ? blanksOf(loaded, env) : [];
  if (blanks.length === 0) return [];
  let changes: readonly ServiceChange[];
  try {
    changes = compareStack(cluster, loaded.config, stack, true);
  } catch {
    // The deployment reports it.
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

/** The same files with examples for some variables. Files of `env_file` aren't read. */
function withExamples(loaded: LoadedStack, env: Environment, variables: readonly OpenVariable[]): LoadedStack {
  return loadStack({
    files: loaded.sources.map(({ name, document }) => ({ name, text: document.text })),
    folder: loaded.folder,
    env: { ...env, ...Object.fromEntries(variables.map(({ name, example }) => [name, example])) },
  });
}

/**
 * Names the unset variables that cause a refusal; undefined if it also comes with examples for them. `refusalOf` tries a
 * deployment, and is needed only for refusals of the engine.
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
    // The engine takes any text in these places.
    const isFreeText = (path: Path) => isPairs(path) || path[2] === 'command' || path[2] === 'entrypoint';
    const suspects = new Set(blanksOf(loaded, env).flatMap(({ name, path }) => (isFreeText(path) ? [] : name)));
    if (suspects.size > 0 && (await refusalOf(filled)) !== refusal)
      causes = unset.filter(({ name }) => suspects.has(name));
  }
  const names = causes.map(({ name }) => name).join(', ');
  if (names === '') return undefined;
  return causes.length === 1
    ? say('The variable {0} isn’t set. docker stack deploy doesn’t read .env.', names)
    : say('The variables {0} aren’t set. docker stack deploy doesn’t read .env.', names);
}
