/**
 * Words of commands as the library understands them, where it differs from the programs that it stands for. Each function gets
 * the words after the command's name.
 */
type Adapt = (words: readonly string[]) => readonly string[];

/** `\0` and `\012` of `tr` as the characters that they stand for. */
function octal(word: string): string {
  return word.replace(/\\(\\|[0-7]{1,3})/g, (_, digits: string) => {
    const character = String.fromCharCode(Number.parseInt(digits, 8) & 255);
    return digits === '\\' || character === '\\' ? '\\\\' : character;
  });
}

/** `[x*3]` and `[x*]` at the end of the second list of `tr`, which repeats its last character by itself. */
const repeated = (word: string): string =>
  word
    .replace(/\[(\\?.)\*([1-9]\d{0,2})\]/gs, (_, one: string, count) => one.repeat(count))
    .replace(/\[(\\?.)\*\]$/s, '$1');

/** The first range of `tr` that ends before it begins, as `_-.` in a list of signs. */
export function reversedRange(words: readonly string[]): string | undefined {
  const first = words.findIndex((word) => !/^-./.test(word));
  return (first < 0 ? [] : words.slice(first))
    .flatMap((word) => [...octal(word).matchAll(/\[:\w+:\]|\\.(?:-\\?.)?|([^\\])-([^\\])|./gs)])
    .find(([, from, to]) => from !== undefined && from > to!)?.[0];
}

const adaptations: Readonly<Record<string, Adapt>> = {
  // The second list may begin with a dash: `tr '+/' '-_'`.
  tr: (words) => {
    const first = words.findIndex((word) => !/^-./.test(word));
    return (first < 0 || words.includes('--') ? words : words.toSpliced(first, 0, '--'))
      .map(octal)
      .map((word, at, all) => (at === all.length - 1 && words.length - first === 2 ? repeated(word) : word));
  },
};

/** What the library gets for a command's words. */
export function adapted(name: string, words: readonly string[]): readonly string[] {
  return Object.hasOwn(adaptations, name) ? adaptations[name]!(words) : words;
}
