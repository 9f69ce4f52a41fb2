/** Decides which files `.dockerignore` excludes from a build context. */
export class IgnoreList {
  readonly #patterns: readonly { readonly keep: boolean; readonly test: RegExp; readonly start: string | undefined }[];

  constructor(text: string) {
    this.#patterns = text
      .replace(/^\uFEFF/, '')
      .split('\n')
      .filter((line) => !line.startsWith('#') && line.trim() !== '')
      .map((line) => {
        const pattern = line.trim();
        const keep = pattern.startsWith('!');
        const plain = cleaned(keep ? pattern.slice(1).trim() : pattern);
        // A pattern without a slash matches only at the top level.
        const start = /\/|\*\*|\[/.test(plain) ? plain.replace(/[*?[\\].*/, '') : undefined;
        return { keep, test: patternOf(plain), start };
      });
  }

  /** Returns true if a path, relative to the build context, is excluded itself or lies in an excluded folder. */
  ignores(path: string): boolean {
    const names = path.split('/');
    const above = names.map((_name, place) => names.slice(0, place + 1).join('/'));
    let ignored = false;
    for (const { keep, test } of this.#patterns) {
      if (keep === ignored && above.some((ancestor) => test.test(ancestor))) ignored = !keep;
    }
    return ignored;
  }

  /** Returns true if a `!` pattern may re-include a file inside an excluded folder. */
  mayKeepIn(folder: string): boolean {
    return this.#patterns.some(
      ({ keep, start }) =>
        keep && start !== undefined && (start.startsWith(`${folder}/`) || `${folder}/`.startsWith(start)),
    );
  }
}

/** Removes `.`, `..` and redundant slashes from a pattern. */
function cleaned(pattern: string): string {
  const parts: string[] = [];
  for (const part of pattern.split('/')) {
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('/');
}

/** Compiles a glob: `*` and `?` match within one path segment, `**` across several. */
function patternOf(pattern: string): RegExp {
  const words = pattern.match(/\*\*\/?|\*|\?|\[[^\]]*\]|\\.|[^*?[\\]+|./g) ?? [];
  const source = words.map((word) => {
    if (word === '**/') return '(.*/)?';
    if (word === '**') return '.*';
    if (word === '*') return '[^/]*';
    if (word === '?') return '[^/]';
    if (word.startsWith('[') && word.length > 2) return word;
    return RegExp.escape(word.startsWith('\\') ? word.slice(1) : word);
  });
  return new RegExp(`^${source.join('')}$`);
}
