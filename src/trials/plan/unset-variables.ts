// Finds the errors that unset variables cause.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { giveVariable } from '../../rules/variables/emptied-value';
import { emptiedVariables, isFreeText } from '../../stack/change/unset-uses';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { findTemplates } from '../../stack/compose/rendering';
import { lookupIn } from '../../stack/compose/template';
import { beforeDeploy } from '../../stack/deploy/read';
import type { OpenVariable } from '../complete/fitting/variables';
import { openVariables } from '../complete/fitting/variables';

const giveVariables = say('Export them, or give their file with --variables or under "variables" in swarmscope.yml.');

type Environment = Readonly<Record<string, string>>;

export const unsetVariables = ({ sources }: LoadedStack, env: Environment): OpenVariable[] =>
  openVariables(
    sources.map(({ raw }) => raw),
    lookupIn(env),
  );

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

  const fact =
    causes.length === 1
      ? say('The variable {0} isn’t set. docker stack deploy doesn’t read .env.', names)
      : say('The variables {0} aren’t set. docker stack deploy doesn’t read .env.', names);
  return say('{0} {1}', [fact], [causes.length === 1 ? giveVariable : giveVariables]);
}
