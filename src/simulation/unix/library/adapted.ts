/**
 * Rewrites a command's arguments in cases where the shell library differs from the real program. It receives the
 * arguments without the command's name.
 */
type Adapt = (words: readonly string[]) => readonly string[];

/** Replaces octal escapes of `tr`, such as `\0` and `\012`, with their characters. */
function octal(word: string): string {
  return word.replace(/\\(\\|[0-7]{1,3})/g, (_, digits: string) => {
    const character = String.fromCharCode(Number.parseInt(digits, 8) & 255);
    return digits === '\\' || character === '\\' ? '\\\\' : character;
  });
}

/**
 * Expands `[x*3]` in the second set of `tr`. A final `[x*]` becomes `x`, because `tr` repeats the last character
 * anyway.
 */
const repeated = (word: string): string =>
  word
    .replace(/\[(\\?.)\*([1-9]\d{0,2})\]/gs, (_, one: string, count) => one.repeat(count))
    .replace(/\[(\\?.)\*\]$/s, '$1');

/** Returns the first range in the arguments of `tr` that ends before it starts, such as `_-.`. */
export function reversedRange(words: readonly string[]): string | undefined {
  const first = words.findIndex((word) => !/^-./.test(word));
  return (first < 0 ? [] : words.slice(first))
    .flatMap((word) => [...octal(word).matchAll(/\[:\w+:\]|\\.(?:-\\?.)?|([^\\])-([^\\])|./gs)])
    .find(([, from, to]) => from !== undefined && from > to!)?.[0];
}

const adaptations: Readonly<Record<string, Adapt>> = {
  // Insert `--`, because the second set may start with a dash: `tr '+/' '-_'`.
  tr: (words) => {
    const first = words.findIndex((word) => !/^-./.test(word));
    return (first < 0 || words.includes('--') ? words : words.toSpliced(first, 0, '--'))
      .map(octal)
      .map((word, at, all) => (at === all.length - 1 && words.length - first === 2 ? repeated(word) : word));
  },
};

/** Returns a command's arguments as the shell library needs them. */
export function libraryArguments(name: string, words: readonly string[]): readonly string[] {
  return Object.hasOwn(adaptations, name) ? adaptations[name]!(words) : words;
}
