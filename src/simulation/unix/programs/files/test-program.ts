import { messageOf } from '../../../../api/errors';
import type { Files } from '../../files';
import { normalizePath } from '../../files/file-system';
import type { Program } from '../../process';
import { onTerminal } from '../../process';

/** Matches the operators of `test` that ask for a file. */
export const fileTest = /^-[defhLrSswx]$/;

/** Evaluates a file test such as `test -f`. Returns undefined if the operator isn't a file test. */
export function testFile(operator: string, name: string, fs: Files, cwd: string): boolean | undefined {
  const path = normalizePath(name, cwd);
  if (name === '' || (name.endsWith('/') && !fs.isFolder(path))) return false;
  const found = fs.stat(path, operator === '-L' || operator === '-h');
  const device = found?.kind === 'device';
  switch (operator) {
    case '-e':
    case '-a':
      return found !== undefined;
    case '-f':
      return found?.kind === 'file';
    case '-d':
      return found?.kind === 'folder';
    case '-s':
      return (found?.size ?? 0) > 0;
    case '-L':
    case '-h':
      return found?.kind === 'link';
    case '-r':
      return found !== undefined && !fs.denies?.(path, 4);
    case '-w':
      return device || (found !== undefined && (found.mode & 0o222) !== 0 && !fs.denies?.(path, 2));
    case '-x':
      return found !== undefined && (found.mode & 0o111) !== 0;
    case '-u':
      return ((found?.mode ?? 0) & 0o4000) !== 0;
    case '-g':
      return ((found?.mode ?? 0) & 0o2000) !== 0;
    case '-k':
      return ((found?.mode ?? 0) & 0o1000) !== 0;
    case '-O':
    case '-G':
      return found !== undefined;
    case '-c':
      return device;
    case '-S':
      return found !== undefined && path.endsWith('.sock');
    case '-p':
      return found?.kind === 'pipe';
    case '-b':
    case '-N':
      return false;
    default:
      return undefined;
  }
}

/** Evaluates the arguments of `test` from left to right. */
class Evaluation {
  #at = 0;

  constructor(
    private readonly words: readonly string[],
    private readonly fs: Files,
    private readonly cwd: string,
    private readonly onTerminal: (descriptor: number) => boolean,
  ) {}

  whole(): boolean {
    if (this.words.length === 0) return false;
    const result = this.#or();
    if (this.#at < this.words.length) throw new Error(`${this.words[this.#at]}: unknown operand`);
    return result;
  }

  #or(): boolean {
    let result = this.#and();
    while (this.words[this.#at] === '-o') {
      this.#at++;
      result = this.#and() || result;
    }
    return result;
  }

  #and(): boolean {
    let result = this.#not();
    while (this.words[this.#at] === '-a') {
      this.#at++;
      result = this.#not() && result;
    }
    return result;
  }

  #not(): boolean {
    if (this.words[this.#at] === '!' && this.words.length - this.#at > 1 && !this.#binaryNext()) {
      this.#at++;
      return !this.#not();
    }
    return this.#primary();
  }

  #binaryNext(): boolean {
    return this.words[this.#at + 2] !== undefined && isBinary(this.words[this.#at + 1]);
  }

  #primary(): boolean {
    const word = this.words[this.#at];
    if (word === undefined) throw new Error('argument expected');
    const rest = this.words.length - this.#at;
    if (rest >= 3 && isBinary(this.words[this.#at + 1])) {
      const [left = '', operator = '', right = ''] = this.words.slice(this.#at, this.#at + 3);
      this.#at += 3;
      return this.#compare(left, operator, right);
    }
    if (word === '(' && rest > 1) {
      this.#at++;
      const result = this.#or();
      if (this.words[this.#at] !== ')') throw new Error('closing paren expected');
      this.#at++;
      return result;
    }
    if (/^-[a-zA-Z]$/.test(word) && rest >= 2) {
      const operand = this.words[this.#at + 1]!;
      const result = this.#unary(word, operand);
      if (result !== undefined) {
        this.#at += 2;
        return result;
      }
      if (rest === 2) throw new Error(`${word}: unknown operand`);
    }
    this.#at++;
    return word !== '';
  }

  #unary(operator: string, operand: string): boolean | undefined {
    if (operator === '-n') return operand !== '';
    if (operator === '-z') return operand === '';
    if (operator === '-t') return this.onTerminal(Number(operand));
    return testFile(operator, operand, this.fs, this.cwd);
  }

  #compare(left: string, operator: string, right: string): boolean {
    if (operator === '=' || operator === '==') return left === right;
    if (operator === '!=') return left !== right;
    if (operator === '<') return left < right;
    if (operator === '>') return left > right;
    if (operator === '-nt' || operator === '-ot' || operator === '-ef') {
      const time = (name: string) => this.fs.stat(normalizePath(name, this.cwd))?.modified ?? -1;
      const real = (name: string) => this.fs.resolve(normalizePath(name, this.cwd));
      if (operator === '-ef') return time(left) >= 0 && real(left) === real(right);
      return operator === '-nt' ? time(left) > time(right) : time(left) < time(right);
    }
    const [a, b] = [number(left), number(right)];
    if (operator === '-eq') return a === b;
    if (operator === '-ne') return a !== b;
    if (operator === '-lt') return a < b;
    if (operator === '-le') return a <= b;
    return operator === '-gt' ? a > b : a >= b;
  }
}

function isBinary(word: string | undefined): boolean {
  return /^(=|==|!=|<|>|-(eq|ne|lt|le|gt|ge|nt|ot|ef))$/.test(word ?? '');
}

function number(word: string): bigint {
  if (!/^\s*[+-]?\d+\s*$/.test(word)) throw new Error(`${word}: bad number`);
  return BigInt(word.trim());
}

/** Evaluates `test` or `[`. Returns 0 for true, 1 for false, and 2 for a syntax error. */
export function evaluateTest(
  name: 'test' | '[',
  given: readonly string[],
  fs: Files,
  cwd: string,
  onTerminal: (descriptor: number) => boolean,
  err: (text: string) => void,
): number {
  let words = given;
  if (name === '[') {
    if (words.at(-1) !== ']') {
      err('sh: missing ]\n');
      return 2;
    }
    words = words.slice(0, -1);
  }
  try {
    return new Evaluation(words, fs, cwd, onTerminal).whole() ? 0 : 1;
  } catch (error) {
    err(`sh: ${messageOf(error)}\n`);
    return 2;
  }
}

/** Runs `test` and `[` as programs rather than as shell builtins. */
export const test: Program = (process) => {
  const { argv, fs, cwd, stderr } = process;
  const [name, ...words] = argv;
  const isTerminal = (descriptor: number) => onTerminal(process, descriptor);
  return evaluateTest(name?.endsWith('[') ? '[' : 'test', words, fs, cwd, isTerminal, stderr);
};
