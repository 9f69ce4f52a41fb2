// A cause's examples as a table: a faulty input, and one row for each condition of the rule.
import { isPlainObject } from 'es-toolkit';

/** Objects are merged into the faulty input, and other values replace their part. `undefined` removes a key. */
export type Change<Input> = Input extends readonly unknown[] | ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>
  ? Input
  : Input extends (...args: never[]) => unknown
    ? Input
    : Input extends object
      ? { readonly [Key in keyof Input]?: Change<Input[Key]> | undefined }
      : Input;

/** Has a part of each problem's text, in their order. One text stands for exactly one problem. */
export type Wanted = string | RegExp | readonly (string | RegExp)[];

/** A condition in words, the change that tests it, and what the rule reports then. By default it reports nothing. */
export type Row<Input> = readonly [condition: string, change: Change<Input>, wanted?: Wanted];

export interface Case {
  readonly condition: string;
  readonly find: () => readonly string[] | Promise<readonly string[]>;
  readonly wanted: readonly (string | RegExp)[];
}

/** The first case is the fault. */
export type Table = readonly [Case, ...Case[]];

function applyChange(value: unknown, change: unknown): unknown {
  if (!isPlainObject(value) || !isPlainObject(change)) return change;

  const changed = Object.entries(change).map(([key, part]) => [key, applyChange(value[key], part)]);
  const entries = Object.entries({ ...value, ...Object.fromEntries(changed) });
  return Object.fromEntries(entries.filter(([, part]) => part !== undefined));
}

/** `find` runs a rule on an input, and returns one text for each problem. */
export function table<Input>(
  find: (input: Input) => ReturnType<Case['find']>,
  fault: readonly [fault: string, input: NoInfer<Input>, wanted: Wanted],
  ...rows: readonly Row<NoInfer<Input>>[]
): Table {
  const [name, faulty, wanted] = fault;
  const toCase = ([condition, change, reported = []]: Row<Input>): Case => ({
    condition,
    find: () => find(applyChange(faulty, change) as Input),
    wanted: [reported].flat(),
  });

  return [{ condition: name, find: () => find(faulty), wanted: [wanted].flat() }, ...rows.map(toCase)];
}

export function isAsWanted(found: readonly string[], { wanted }: Case): boolean {
  const fits = (part: string | RegExp, text = '') => (typeof part === 'string' ? text.includes(part) : part.test(text));
  return found.length === wanted.length && wanted.every((part, index) => fits(part, found[index]));
}
