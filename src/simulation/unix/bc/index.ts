import { normalizePath } from '../files/file-system';
import { Source } from '../pipe';
import type { Program } from '../process';
import { Calculator, isEnd, SyntaxMistake, Unfinished } from './program';

/** Runs the `bc [-l] [FILE...]` calculator: first the files, then each statement from stdin as it arrives. */
export const bc: Program = function* (process) {
  const words = process.argv.slice(1);
  const calculator = new Calculator(
    process.stdout,
    words.some((word) => /^-\w*l|^--mathlib$/.test(word)),
  );
  let begun = '';
  let line = 0;
  /** Runs a line of input. Returns false when the program has ended. */
  const take = (text: string, place: string): boolean => {
    line += text.split('\n').length - 1;
    begun += text;
    try {
      const statements = calculator.read(begun);
      begun = '';
      for (const one of statements) one();
    } catch (error) {
      if (isEnd(error)) return false;
      if (error instanceof Unfinished) return true;
      begun = '';
      process.stderr(
        error instanceof SyntaxMistake
          ? `(${place}) ${line}: syntax error\n`
          : `Runtime error (func=(main), adr=3): ${(error as Error).message}\n`,
      );
    }
    return true;
  };
  for (const name of words.filter((word) => !word.startsWith('-'))) {
    const text = process.fs.read(normalizePath(name, process.cwd));
    if (text === undefined) {
      process.stderr(`File ${name} is unavailable.\n`);
      return 1;
    }
    for (const one of text.match(/[^\n]*\n|[^\n]+$/g) ?? []) if (!take(one, name)) return 0;
  }
  const source = new Source(process.stdin);
  for (;;) {
    const text = source.line();
    if (text === '') return 0;
    if (text === undefined) yield source.more();
    else if (!take(text, 'standard_in')) return 0;
  }
};
