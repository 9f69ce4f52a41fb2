import { normalizePath } from '../files/file-system';
import { isGnu } from '../gnu';
import { readAll } from '../input';
import { ExpressionError } from '../library/expression';
import type { Program } from '../process';
import { Interpreter } from './interpreter';
import { AwkSyntaxError } from './lexer';
import { AwkError } from './streams';
import type { AwkProgram } from './syntax';
import { parseAwk } from './syntax';

/** Runs an awk program on files or stdin: `awk [-F TEXT] [-v NAME=VALUE] [-f FILE | PROGRAM] [FILE...]`. */
export const awk: Program = function* (process) {
  const words = process.argv.slice(1);
  const assignments: string[] = [];
  const texts: string[] = [];
  const complain = (message: string): void => process.stderr(`awk: ${message}\n`);
  while (words[0] !== undefined && /^-./.test(words[0])) {
    const word = words.shift()!;
    if (word === '--') break;
    if (word === '--version' || word === '-V' || word === '-Wversion') {
      process.stdout('mawk 1.3.4 20200120\n');
      return 0;
    }
    const letter = word[1]!;
    if (!'Fvf'.includes(letter)) {
      complain(`not an option: ${word}`);
      return 2;
    }
    const value = word.slice(2) || (words.shift() ?? '');
    if (letter === 'F') assignments.push(`FS=${value}`);
    else if (letter === 'v') assignments.push(value);
    else {
      const text = value === '-' ? yield* readAll(process) : process.fs.read(normalizePath(value, process.cwd));
      if (text === undefined) {
        complain(`cannot open "${value}" (No such file or directory)`);
        return 2;
      }
      texts.push(text);
    }
  }
  if (texts.length === 0) {
    const text = words.shift();
    if (text === undefined) {
      process.stderr("Usage: awk [-F value] [-v var=value] [--] 'program text' [file ...]\n");
      return 2;
    }
    texts.push(text);
  }
  let program: AwkProgram;
  try {
    program = parseAwk(texts.join('\n'));
  } catch (error) {
    if (!(error instanceof AwkSyntaxError)) throw error;
    complain(isGnu(process) ? `line ${error.line}: ${error.message}` : `cmd. line:${error.line}: Unexpected token`);
    return isGnu(process) ? 2 : 1;
  }
  try {
    return yield* new Interpreter(program, process, assignments, words).run();
  } catch (error) {
    if (!(error instanceof AwkError || error instanceof ExpressionError)) throw error;
    complain(error.message);
    return 2;
  }
};
