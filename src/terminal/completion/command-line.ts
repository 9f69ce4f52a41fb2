/** The command that a cursor is in, and the word before the cursor. */
export interface CommandLine {
  /**
   * The complete words before the one at the cursor, unquoted. Excludes assignments and keywords before the command.
   */
  readonly words: readonly string[];
  /** The current word up to the cursor, unquoted. */
  readonly word: string;
  /** The offset in the text at which the current word starts. */
  readonly from: number;
  /** The quote that is open at the cursor. */
  readonly quote: '' | "'" | '"';
  /** True if the current word is the file name of a redirection. */
  readonly redirected: boolean;
}

interface State {
  words: string[];
  word: string | undefined;
  from: number;
  redirected: boolean;
}

const keywords = new Set(['!', '{', 'do', 'elif', 'else', 'exec', 'if', 'sudo', 'then', 'time', 'until', 'while']);
const fresh = (): State => ({ words: [], word: undefined, from: 0, redirected: false });

/**
 * Parses a script up to the offset `at`, and returns the command there. Handles quotes, substitutions, command
 * separators and line continuations. Never throws.
 */
export function commandAt(text: string, at: number): CommandLine {
  const outer: { readonly state: State; readonly quote: '' | '"' }[] = [];
  let state = fresh();
  let quote: CommandLine['quote'] = '';
  const add = (index: number, piece: string): void => {
    if (state.word === undefined) state.from = index;
    state.word = (state.word ?? '') + piece;
  };
  const endWord = (): void => {
    if (state.word === undefined) return;
    const before = state.words.length === 0 && (keywords.has(state.word) || /^[A-Za-z_]\w*=/.test(state.word));
    if (!state.redirected && !before) state.words.push(state.word);
    state.redirected = false;
    state.word = undefined;
  };
  const endCommand = (): void => {
    endWord();
    state = fresh();
  };
  for (let index = 0; index < at; index++) {
    const character = text[index]!;
    const next = text[index + 1];
    if (quote === "'") {
      if (character === "'") quote = '';
      else add(index, character);
    } else if (character === '\\' && next !== undefined) {
      index++;
      if (index >= at) add(index - 1, '');
      else if (next !== '\n') add(index - 1, quote === '"' && !/["$`\\]/.test(next) ? `\\${next}` : next);
    } else if (character === '$' && next === '(' && index + 1 < at) {
      add(index, '$(');
      outer.push({ state, quote: quote as '' | '"' });
      [state, quote] = [fresh(), ''];
      index++;
    } else if (quote === '"') {
      if (character === '"') quote = '';
      else add(index, character);
    } else if (character === '"' || character === "'") {
      add(index, '');
      quote = character;
    } else if (character === '#' && state.word === undefined) {
      const end = text.indexOf('\n', index);
      index = end < 0 ? at : end - 1;
    } else if (/[ \t]/.test(character)) endWord();
    else if (character === ')' && outer.length > 0) {
      ({ state, quote } = outer.pop()!);
      add(index, ')');
    } else if (/[;&|\n()`]/.test(character)) endCommand();
    else if (/[<>]/.test(character)) {
      endWord();
      state.redirected = true;
    } else add(index, character);
  }
  return {
    words: state.words,
    word: state.word ?? '',
    from: state.word === undefined ? at : state.from,
    quote,
    redirected: state.redirected,
  };
}

/**
 * Quotes a completed value for the command line: uses the open quote if there is one, or else escapes special
 * characters.
 */
export function quoteCompletion(value: string, quote: CommandLine['quote'], open: boolean): string {
  if (quote !== '') return quote + value + (open ? '' : quote);
  return value.replace(/[\s"'\\$`&|;<>()*?#![\]{}]/g, '\\$&');
}
