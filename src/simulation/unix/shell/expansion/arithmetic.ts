import type { Run } from '../../run-command';
import type { Arithmetic } from '../syntax';

/** An error in an arithmetic expression, with both BusyBox's message and bash's. */
export class ArithmeticError extends Error {
  constructor(
    message: string,
    readonly inBash = message,
  ) {
    super(message);
  }
}

/** The access to the shell that arithmetic expressions need. */
export interface ArithmeticHost {
  variable(name: string): string | undefined;
  element(name: string, key: string): string | undefined;
  isBash(): boolean;
  /** Returns true if a variable is an associative array. */
  isTable(name: string): boolean;
  assign(name: string, key: string | undefined, value: string): void;
  /** Expands a piece of script such as `${x}` or `$(command)`. */
  expanded(source: string): Run<string>;
}

const deepest = 64;
const wrap = (value: bigint) => BigInt.asIntN(64, value);
const truth = (value: boolean) => (value ? 1n : 0n);

/** The precedence of each binary operator. `**` is handled separately, because it is right-associative. */
const levels: ReadonlyMap<string, number> = new Map(
  ['||', '&&', '|', '^', '&', '== !=', '<= >= < >', '<< >>', '+ -', '* / %'].flatMap((operators, level) =>
    operators.split(' ').map((operator) => [operator, level] as const),
  ),
);
const tokens = /\s*(\w[\w#@]*|<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&^|<>=!]=|[\s\S]?)/y;
const assigning = /^(?:(?:<<|>>|[-+*/%&^|])?=)$/;

/** A variable or array element that an expression can read and assign. */
interface Place {
  readonly name: string;
  readonly key: string | undefined;
}

/** Evaluates arithmetic expressions with 64-bit integers, as shells do. */
export class Calculator {
  #depth = 0;

  constructor(private readonly host: ArithmeticHost) {}

  /** Evaluates an expression from a script. Each `$` is expanded first, then the result is parsed. */
  *value({ originalText: given = '' }: Arithmetic): Run<bigint> {
    // Remove the spaces that the parser inserts inside some operators.
    const originalText = given.replace(/([<>|&]) =/g, '$1=').replace(/< +<=/g, '<<=');
    return this.compute(yield* this.#replaced(originalText));
  }

  /** Evaluates an argument of `let`. Bash expands each `$` inside an array subscript first. */
  *word(text: string): Run<bigint> {
    const parts = this.host.isBash() ? text.split(/(?<=\w)(\[(?:[^[\]]|\[[^[\]]*\])*\])/) : [text];
    for (const [at, part] of parts.entries()) if (at % 2 === 1) parts[at] = yield* this.#replaced(part);
    return this.compute(parts.join(''));
  }

  *#replaced(text: string): Run<string> {
    if (!/[$`"\\]/.test(text)) return text;
    // Remove double quotes, except those inside command substitutions.
    const plain = text.replace(/(\$\((?:[^()]|\([^()]*\))*\)|`[^`]*`)|"/g, (_, command = '') => command);
    return yield* this.host.expanded(plain);
  }

  /** Evaluates an expression that is already fully expanded. */
  compute(text: string): bigint {
    // Bash doesn't treat the carriage return of a Windows line ending as white space.
    if (text.includes('\r') && this.host.isBash()) {
      const token = text.slice(text.indexOf('\r'));
      throw new ArithmeticError(`${text}: syntax error: invalid arithmetic operator (error token is "${token}")`);
    }
    const plain = text.trim();
    if (plain === '') return 0n;
    if (/^-?(?:[1-9]\d{0,17}|0)$/.test(plain)) return BigInt(plain);
    if (this.#depth >= deepest) throw new ArithmeticError('expression recursion level exceeded');
    this.#depth++;
    try {
      return new Evaluation(text.trimStart(), this.host, (inner) => this.compute(inner)).whole();
    } finally {
      this.#depth--;
    }
  }
}

/** Evaluates one expression while parsing it. */
class Evaluation {
  #at = 0;
  /** The start offsets of the current token and the previous one. */
  #from = 0;
  #before = 0;
  #token = '';
  /** Above 0 while parsing the skipped side of `&&`, `||` or `?`, which must have no side effects. */
  #idle = 0;

  constructor(
    private readonly text: string,
    private readonly host: ArithmeticHost,
    private readonly compute: (text: string) => bigint,
  ) {}

  whole(): bigint {
    this.#go();
    const value = this.#list();
    if (this.#token !== '')
      this.#fail(
        /^[\w$]/.test(this.#token) ? 'syntax error in expression' : 'syntax error: invalid arithmetic operator',
      );
    return value;
  }

  #fail(message: string, from = this.#from): never {
    const inBash = `${this.text}: ${message} (error token is "${this.text.slice(from)}")`;
    throw new ArithmeticError(message.startsWith('division') ? 'divide by zero' : 'arithmetic syntax error', inBash);
  }

  #go(): void {
    tokens.lastIndex = this.#at;
    this.#token = tokens.exec(this.text)?.[1] ?? '';
    this.#at = tokens.lastIndex;
    this.#before = this.#from;
    this.#from = this.#at - this.#token.length;
  }

  #takes(token: string): boolean {
    if (this.#token !== token) return false;
    this.#go();
    return true;
  }

  #list(): bigint {
    let value = this.#assignment();
    while (this.#takes(',')) value = this.#assignment();
    return value;
  }

  #assignment(): bigint {
    const [at, from, token] = [this.#at, this.#from, this.#token];
    const place = this.#place();
    if (!place) return this.#choice();
    if (assigning.test(this.#token)) {
      const operator = this.#token.slice(0, -1);
      const begin = this.#from;
      this.#go();
      const right = this.#assignment();
      if (this.#idle > 0) return 0n;
      const value = operator === '' ? right : this.#binary(operator, this.#read(place), right, begin);
      this.host.assign(place.name, place.key, String(value));
      return value;
    }
    [this.#at, this.#from, this.#token] = [at, from, token];
    const value = this.#choice();
    if (assigning.test(this.#token)) this.#fail('attempted assignment to non-variable');
    return value;
  }

  /** Parses a variable or an array element, if one comes next. */
  #place(): Place | undefined {
    if (!/^[A-Za-z_]\w*$/.test(this.#token)) return undefined;
    const name = this.#token;
    if (this.text[this.#at] !== '[') {
      this.#go();
      return { name, key: undefined };
    }
    let depth = 0;
    let end = this.#at;
    for (; end < this.text.length; end++) {
      if (this.text[end] === '[') depth++;
      if (this.text[end] === ']' && --depth === 0) break;
    }
    const inner = this.text.slice(this.#at + 1, end);
    this.#at = end + 1;
    this.#go();
    return { name, key: this.host.isTable(name) || this.#idle > 0 ? inner : String(this.compute(inner)) };
  }

  #read({ name, key }: Place): bigint {
    if (this.#idle > 0) return 0n;
    return this.compute((key === undefined ? this.host.variable(name) : this.host.element(name, key)) ?? '');
  }

  #aside(run: () => bigint, idle: boolean): bigint {
    if (idle) this.#idle++;
    try {
      return run();
    } finally {
      if (idle) this.#idle--;
    }
  }

  #choice(): bigint {
    const condition = this.#level(0);
    if (!this.#takes('?')) return condition;
    const yes = this.#aside(() => this.#list(), condition === 0n);
    if (!this.#takes(':')) this.#fail("`:' expected for conditional expression");
    const no = this.#aside(() => this.#assignment(), condition !== 0n);
    return condition === 0n ? no : yes;
  }

  /** Evaluates a chain of binary operators whose precedence is at least `least`. */
  #level(least: number): bigint {
    let left = this.#power();
    for (;;) {
      const operator = this.#token;
      const level = levels.get(operator);
      if (level === undefined || level < least) return left;
      this.#go();
      const settled = operator === '&&' ? left === 0n : operator === '||' ? left !== 0n : false;
      const begin = this.#from;
      const right = this.#aside(() => this.#level(level + 1), settled);
      if (operator === '&&') left = truth(left !== 0n && right !== 0n);
      else if (operator === '||') left = truth(left !== 0n || right !== 0n);
      else left = this.#idle > 0 ? 0n : this.#binary(operator, left, right, begin);
    }
  }

  #power(): bigint {
    const left = this.#unary();
    if (this.#token !== '**') return left;
    this.#go();
    const right = this.#power();
    if (right < 0n) this.#fail('exponent less than 0');
    return wrap(right > 64n && left !== 0n && left !== 1n && left !== -1n ? 0n : left ** right);
  }

  #unary(): bigint {
    const token = this.#token;
    if (token === '++' || token === '--') {
      this.#go();
      const place = this.#place();
      if (!place) {
        // Before a number, `--` is just two minus signs.
        const value = this.#unary();
        return value;
      }
      const value = wrap(this.#read(place) + (token === '++' ? 1n : -1n));
      if (this.#idle === 0) this.host.assign(place.name, place.key, String(value));
      return value;
    }
    if (!/^[-+!~]$/.test(token)) return this.#operand();
    this.#go();
    const value = this.#unary();
    if (token === '-') return wrap(-value);
    if (token === '!') return truth(value === 0n);
    return token === '~' ? ~value : value;
  }

  #operand(): bigint {
    if (this.#takes('(')) {
      const value = this.#list();
      if (!this.#takes(')')) this.#fail("missing `)'");
      return value;
    }
    if (/^\d/.test(this.#token)) {
      const value = this.#number(this.#token);
      this.#go();
      return value;
    }
    const place = this.#place();
    if (!place) this.#fail('syntax error: operand expected', this.#token === '' ? this.#before : this.#from);
    const value = this.#read(place);
    const token = this.#token;
    if (token !== '++' && token !== '--') return value;
    this.#go();
    if (this.#idle === 0) this.host.assign(place.name, place.key, String(wrap(value + (token === '++' ? 1n : -1n))));
    return value;
  }

  /** Parses a number such as `10`, `0x1f`, `017` or `2#101`. */
  #number(token: string): bigint {
    const [, given, digits = ''] = /^(\d+)#([\w@]*)$/.exec(token) ?? [];
    if (given === undefined) {
      if (/^0x[\da-f]*$/i.test(token)) return wrap(BigInt(token.length > 2 ? token : 0));
      if (/^0[0-7]*$/.test(token)) return wrap(BigInt(token.length > 1 ? `0o${token.slice(1)}` : 0));
      if (/^\d+$/.test(token) && !token.startsWith('0')) return wrap(BigInt(token));
      this.#fail('value too great for base');
    }
    const base = Number(given);
    if (base < 2 || base > 64) this.#fail('invalid arithmetic base');
    let value = 0n;
    for (const digit of digits) {
      const worth = (
        base <= 36
          ? '0123456789abcdefghijklmnopqrstuvwxyz'
          : '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_'
      ).indexOf(base <= 36 ? digit.toLowerCase() : digit);
      if (worth < 0 || worth >= base) this.#fail('value too great for base');
      value = value * BigInt(base) + BigInt(worth);
    }
    return wrap(value);
  }

  #binary(operator: string, left: bigint, right: bigint, begin: number): bigint {
    switch (operator) {
      case '+':
        return wrap(left + right);
      case '-':
        return wrap(left - right);
      case '*':
        return wrap(left * right);
      case '/':
      case '%':
        if (right === 0n) this.#fail('division by 0', begin);
        return wrap(operator === '/' ? left / right : left % right);
      case '<<':
        return wrap(left << (right & 63n));
      case '>>':
        return wrap(left >> (right & 63n));
      case '<':
        return truth(left < right);
      case '<=':
        return truth(left <= right);
      case '>':
        return truth(left > right);
      case '>=':
        return truth(left >= right);
      case '==':
        return truth(left === right);
      case '!=':
        return truth(left !== right);
      case '&':
        return left & right;
      case '|':
        return left | right;
      default:
        return left ^ right;
    }
  }
}
