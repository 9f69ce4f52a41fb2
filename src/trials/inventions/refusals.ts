// Decides whether Docker refuses a deployment because of an example value.
import { valueAt } from '../../stack/checks/stack-view';
import type { LoadProblem, StackSource } from '../../stack/compose/load';
import { variablesIn } from '../../stack/compose/template';
import type { Path } from '../../stack/yaml/values';
import type { PlanOptions } from '../plan/plan';

/** Docker accepts any text below these keys. */
const freeText: ReadonlySet<unknown> = new Set(['environment', 'labels', 'command', 'entrypoint']);

/** Returns the variables whose example values Docker refuses: its error has their place, or repeats them. */
export function refusedExamples(refusal: string, { loaded, examples }: PlanOptions): string[] {
  const [problem] = loaded.problems;
  const isRefused = (source: StackSource, path: Path) =>
    problem ? isBadValueAt(problem, path) : isRepeated(refusal, source, path);

  const names = loaded.sources.flatMap((source) =>
    source.templates
      .filter(({ path }) => !path.slice(2).some((key) => freeText.has(key)) && isRefused(source, path))
      .flatMap(({ text }) => variablesIn(text).map(({ name }) => name)),
  );
  return [...new Set(names)].filter((name) => examples?.variables.includes(name));
}

/** A wrong type doesn't count, because a variable always gives a string. */
const isBadValueAt = ({ path, message }: LoadProblem, place: Path): boolean =>
  path.join('/') === place.join('/') && !message.startsWith('must be a');

const quotedText = /"([^"]+)"|(?<!\w)'([^']+)'/g;
const plainWord = /^\w*$/;
const asWords = (text: string): string => ` ${text.split(/\W+/).join(' ').trim()} `;

/** True if an error repeats a part of the value at a path, and the file doesn't spell that part out anywhere. */
function isRepeated(error: string, { value, document }: StackSource, path: Path): boolean {
  const expanded = String(valueAt(value, path));
  const parts = [...error.matchAll(quotedText)].map(([, double, single]) => double ?? single ?? '');

  // Without quotes, a plain word may belong to the error's own sentence.
  const isDistinct = !plainWord.test(expanded) || path.at(-1) === 'name';
  if (isDistinct && asWords(error).includes(asWords(expanded))) parts.push(expanded);

  return parts.map(asWords).some((part) => asWords(expanded).includes(part) && !asWords(document.text).includes(part));
}
