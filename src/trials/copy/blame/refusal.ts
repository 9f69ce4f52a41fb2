// Decides whether Docker refuses a deployment because of an example value.

import { containsWords } from '../../../formats/word-search';
import { isFreeText } from '../../../stack/change/unset-uses';
import { valueAt } from '../../../stack/checks/stack-view';
import type { LoadedStack, LoadProblem, StackSource } from '../../../stack/compose/load';
import { variablesIn } from '../../../stack/compose/template';
import type { Path } from '../../../stack/yaml/values';
import { quotedParts, quotesValue } from './quotes';

export interface Refusal {
  readonly error: string;
  readonly loaded: LoadedStack;
  readonly env: Readonly<Record<string, string>>;
  /** Deploys the stack alone with other values, and returns Docker's refusal if there is one. */
  readonly retry: (
    values: readonly { readonly name: string; readonly example: string }[],
  ) => Promise<string | undefined>;
}

/** Returns the variables whose place the error has, or whose values it repeats. */
export function blameByText({ error, loaded }: Refusal, variables: readonly string[]): string[] {
  const [problem] = loaded.problems;
  return variablesAt(loaded, variables, (source, path) =>
    problem ? isBadValueAt(problem, path) : isRepeated(error, source, path),
  );
}

/** Returns those of the variables that stand at the chosen places, unless Docker accepts any text there. */
function variablesAt(
  loaded: LoadedStack,
  variables: readonly string[],
  isChosen: (source: StackSource, path: Path) => boolean,
) {
  const names = loaded.sources.flatMap((source) =>
    source.templates
      .filter(({ path }) => !isFreeText(path) && isChosen(source, path))
      .flatMap(({ text }) => variablesIn(text).map(({ name }) => name)),
  );
  return [...new Set(names)].filter((name) => variables.includes(name));
}

/** A wrong type doesn't count, because a variable always gives a string. */
const isBadValueAt = ({ path, message }: LoadProblem, place: Path): boolean =>
  path.join('/') === place.join('/') && !message.startsWith('must be a');

/** True if an error repeats a part of the value at a path, and the file doesn't spell that part out anywhere. */
function isRepeated(error: string, { value, document }: StackSource, path: Path): boolean {
  const expanded = String(valueAt(value, path));
  const parts = quotedParts(error);

  // Docker's errors have the name of an object without quotes.
  const isWhole = path.at(-1) === 'name' ? containsWords(error, expanded) : quotesValue(error, expanded);
  if (isWhole) parts.push(expanded);

  return parts.some((part) => containsWords(expanded, part) && !containsWords(document.text, part));
}

const anyNumber = /\d[\d.]*/g;

/**
 * Finds the numbers that Docker converts before it refuses them, as it converts 512k to bytes. If such a number is
 * doubled, the error goes away or has another number.
 */
export async function blameByRetry(
  { error, loaded, env, retry }: Refusal,
  variables: readonly string[],
): Promise<string[]> {
  const numbers = variablesAt(loaded, variables, () => true).filter((name) => Number(env[name]) > 0);
  const refusalWithDoubled = (names: readonly string[]) =>
    retry(names.map((name) => ({ name, example: String(2 * Number(env[name])) })));
  if (numbers.length === 0 || (await refusalWithDoubled(numbers)) === error) return [];

  // Another stack may cause the refusal, and these trials leave the other stacks out.
  if ((await refusalWithDoubled([])) !== error) return [];

  const refused: string[] = [];
  for (const name of numbers) {
    const other = await refusalWithDoubled([name]);
    const hasOtherNumber = other !== error && other?.replace(anyNumber, '') === error.replace(anyNumber, '');
    if (other === undefined || hasOtherNumber) refused.push(name);
  }
  return refused;
}
