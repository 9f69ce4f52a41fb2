import type { Run } from '../../../../../simulation/unix/run-command';
import type { Work } from './scope';
import { applyBinaryOperator, Left, operatorPrecedence, Scope, syncWork, Thrown } from './scope';
import { Callable, Host, readProperty, toScriptString } from './values';
import type { Word } from './words';
import { JavaScriptError, tokenizeJavaScript, unescapeLiteral } from './words';

export { Scope, Thrown } from './scope';

/** Parses JavaScript source and compiles it into generator functions. */
class Reader {
  readonly #words: readonly Word[];
  #next = 0;

  constructor(readonly source: string) {
    this.#words = tokenizeJavaScript(source);
  }

  get #word(): Word {
    return this.#words[this.#next] ?? { kind: 'end', text: '', at: this.source.length, first: true };
  }

  get atEnd(): boolean {
    return this.#next >= this.#words.length;
  }

  #sees(text: string, ahead = 0): boolean {
    const word = this.#words[this.#next + ahead];
    return word?.text === text && (word.kind === 'sign' || word.kind === 'name');
  }

  #take(text: string): boolean {
    const found = this.#sees(text);
    if (found) this.#next++;
    return found;
  }

  #need(text: string): void {
    if (!this.#take(text)) throw this.#unexpected();
  }

  #unexpected(): JavaScriptError {
    return new JavaScriptError(`SyntaxError: Unexpected ${this.atEnd ? 'end of input' : `token '${this.#word.text}'`}`);
  }

  #name(): string {
    const { kind, text } = this.#word;
    if (kind !== 'name') throw this.#unexpected();
    this.#next++;
    return text;
  }

  /**
   * Parses statements up to the token `end` or the end of the source. The block evaluates to its last statement's
   * value.
   */
  block(end?: string): Work {
    const all: Work[] = [];
    while (!this.atEnd && !(end && this.#sees(end))) if (!this.#take(';')) all.push(this.#statement());
    if (end) this.#need(end);
    return function* (scope) {
      let value: unknown;
      for (const one of all) value = yield* one(scope);
      return value;
    };
  }

  #statement(): Work {
    if (this.#take(';')) return syncWork(() => undefined);
    if (this.#sees('{')) {
      this.#next++;
      const work = this.block('}');
      return (scope) => work(new Scope(scope));
    }
    const word = this.#word.kind === 'name' ? this.#word.text : '';
    if (word === 'var' || word === 'let' || word === 'const') return this.#ended(this.#declaration());
    if (word === 'function' && this.#words[this.#next + 1]?.kind === 'name') {
      this.#next++;
      const name = this.#name();
      const made = this.#function();
      return function* (scope) {
        scope.declare(name, yield* made(scope));
      };
    }
    if (word === 'if') return this.#condition();
    if (word === 'for' || word === 'while') return this.#loop();
    if (word === 'try') return this.#attempt();
    if (word === 'return' || word === 'break' || word === 'continue' || word === 'throw') {
      this.#next++;
      const isBare = this.atEnd || this.#word.first || this.#sees(';') || this.#sees('}');
      const value = isBare ? undefined : this.#expression();
      return this.#ended(function* (scope) {
        const result = value && (yield* value(scope));
        throw word === 'throw' ? new Thrown(result) : new Left(word, result);
      });
    }
    return this.#ended(this.#list());
  }

  #ended(work: Work): Work {
    if (!this.#take(';') && !this.atEnd && !this.#word.first && !this.#sees('}')) throw this.#unexpected();
    return work;
  }

  #declaration(): Work {
    this.#next++;
    const all: Work[] = [];
    do {
      const name = this.#name();
      const value = this.#take('=') ? this.#expression() : undefined;
      all.push(function* (scope) {
        scope.declare(name, value && (yield* value(scope)));
      });
    } while (this.#take(','));
    return function* (scope) {
      for (const one of all) yield* one(scope);
    };
  }

  #condition(): Work {
    this.#next++;
    this.#need('(');
    const test = this.#expression();
    this.#need(')');
    const then = this.#statement();
    const other = this.#take('else') ? this.#statement() : undefined;
    return function* (scope) {
      if (yield* test(scope)) return yield* then(scope);
      return other && (yield* other(scope));
    };
  }

  #loop(): Work {
    const isWhile = this.#word.text === 'while';
    this.#next++;
    this.#need('(');
    const isOf = /^(?:var|let|const)$/.test(this.#word.text) && (this.#sees('of', 2) || this.#sees('in', 2));
    if (isOf) {
      this.#next++;
      const name = this.#name();
      const isIn = this.#name() === 'in';
      const list = this.#expression();
      this.#need(')');
      const work = this.#repeated(this.#statement());
      return function* (scope) {
        const value = yield* list(scope);
        const items = isIn ? Object.keys(value as object) : [...(value as Iterable<unknown>)];
        for (const item of items) {
          const inner = new Scope(scope);
          inner.declare(name, item);
          if (!(yield* work(inner))) break;
        }
      };
    }
    const start = isWhile || this.#take(';') ? undefined : this.#statement();
    const test = !isWhile && this.#sees(';') ? undefined : this.#expression();
    if (!isWhile) this.#need(';');
    const step = isWhile || this.#sees(')') ? undefined : this.#list();
    this.#need(')');
    const work = this.#repeated(this.#statement());
    return function* (around) {
      const scope = new Scope(around);
      if (start) yield* start(scope);
      while (!test || (yield* test(scope))) {
        if (!(yield* work(scope))) break;
        if (step) yield* step(scope);
      }
    };
  }

  /** Wraps a loop body so that it returns false after `break`, and enforces the step limit. */
  #repeated(work: Work): (scope: Scope) => Run<boolean> {
    return function* (scope) {
      if (scope.steps.left-- <= 0)
        throw new JavaScriptError('Error: the program takes too many steps: the limit is 1 million');
      try {
        yield* work(scope);
      } catch (error) {
        if (error instanceof Left && error.kind !== 'return') return error.kind === 'continue';
        throw error;
      }
      return true;
    };
  }

  #attempt(): Work {
    this.#next++;
    this.#need('{');
    const work = this.block('}');
    let name: string | undefined;
    let rescue: Work | undefined;
    if (this.#take('catch')) {
      if (this.#take('(')) {
        name = this.#name();
        this.#need(')');
      }
      this.#need('{');
      rescue = this.block('}');
    }
    const last = this.#take('finally') ? this.#statement() : undefined;
    return function* (scope) {
      try {
        return yield* work(new Scope(scope));
      } catch (error) {
        if (!rescue || !(error instanceof Thrown || error instanceof JavaScriptError)) throw error;
        const inner = new Scope(scope);
        if (name !== undefined) inner.declare(name, error instanceof Thrown ? error.value : { message: error.message });
        return yield* rescue(inner);
      } finally {
        if (last) yield* last(scope);
      }
    };
  }

  /** Parses the `(a, b) { … }` that follows the keyword `function`. */
  #function(): Work {
    if (this.#word.kind === 'name') this.#next++;
    this.#need('(');
    const names = this.#names();
    this.#need('{');
    return this.#callable(names, this.block('}'), false);
  }

  #names(): string[] {
    const names: string[] = [];
    while (!this.#take(')')) {
      names.push(this.#name());
      this.#take(',');
    }
    return names;
  }

  #callable(names: readonly string[], work: Work, gives: boolean): Work {
    return syncWork(
      (scope) =>
        new Callable(function* (...values) {
          if (scope.steps.left-- <= 0) throw new JavaScriptError('RangeError: Maximum call stack size exceeded');
          const inner = new Scope(scope);
          for (const [at, name] of names.entries()) inner.declare(name, values[at]);
          try {
            const value = yield* work(inner);
            return gives ? value : undefined;
          } catch (error) {
            if (error instanceof Left && error.kind === 'return') return error.value;
            throw error;
          }
        }),
    );
  }

  /** Parses a comma expression such as `a, b`. */
  #list(): Work {
    let value = this.#expression();
    while (this.#take(',')) {
      const [before, next] = [value, this.#expression()];
      value = function* (scope) {
        yield* before(scope);
        return yield* next(scope);
      };
    }
    return value;
  }

  #isArrow(): boolean {
    if (this.#word.kind === 'name') return this.#sees('=>', 1);
    if (!this.#sees('(')) return false;
    let depth = 0;
    for (let ahead = 0; this.#next + ahead < this.#words.length; ahead++) {
      if (this.#sees('(', ahead)) depth++;
      if (this.#sees(')', ahead) && --depth === 0) return this.#sees('=>', ahead + 1);
    }
    return false;
  }

  #expression(): Work {
    if (this.#take('async')) return this.#expression();
    if (this.#isArrow()) {
      const names = this.#take('(') ? this.#names() : [this.#name()];
      this.#need('=>');
      return this.#take('{')
        ? this.#callable(names, this.block('}'), false)
        : this.#callable(names, this.#expression(), true);
    }
    const begin = this.#next;
    const value = this.#binary(0);
    if (this.#take('?')) {
      const then = this.#expression();
      this.#need(':');
      const other = this.#expression();
      return function* (scope) {
        return yield* (yield* value(scope)) ? then(scope) : other(scope);
      };
    }
    const sign = ['=', '+=', '-=', '*=', '/='].find((one) => this.#take(one));
    return sign === undefined ? value : this.#assignment(begin, this.#next, sign, this.#expression());
  }

  /** Compiles an assignment whose target starts at the token index `begin`. */
  #assignment(begin: number, behind: number, sign: string, value: Work): Work {
    const after = this.#next;
    this.#next = begin;
    const [place, key] = this.#place(behind - 1);
    this.#next = after;
    return function* (scope) {
      const holder = place && (yield* place(scope));
      const name = typeof key === 'string' ? key : toScriptString(yield* key(scope));
      const before = sign === '=' ? undefined : place ? readProperty(holder, name) : scope.get(name);
      const given = yield* value(scope);
      const result = sign === '=' ? given : applyBinaryOperator(sign[0]!, before, given);
      if (!place) scope.set(name, result);
      else if (holder instanceof Host || typeof holder !== 'object' || holder === null)
        throw new JavaScriptError(`TypeError: Cannot set properties of ${toScriptString(holder)} (setting '${name}')`);
      else if (name !== '__proto__') (holder as Record<string, unknown>)[name] = result;
      return result;
    };
  }

  /** Parses an assignment's target into its object and property name. For a variable, the object is undefined. */
  #place(end: number): readonly [Work | undefined, string | Work] {
    let place = this.#primary();
    let last: readonly [Work | undefined, string | Work] = [undefined, this.#words[this.#next - 1]?.text ?? ''];
    while (this.#next < end) {
      const holder = place;
      if (this.#sees('.')) {
        const name = this.#words[this.#next + 1]?.text ?? '';
        last = [holder, name];
      } else if (this.#sees('[')) {
        const before = this.#next++;
        last = [holder, this.#expression()];
        this.#next = before;
      }
      const next = this.#suffix(holder);
      if (!next) break;
      place = next;
    }
    return last;
  }

  #binary(level: number): Work {
    const signs = operatorPrecedence[level];
    if (!signs) return this.#unary();
    let left = this.#binary(level + 1);
    for (;;) {
      const sign = signs.find((one) => this.#sees(one) && !this.#word.first) ?? signs.find((one) => this.#sees(one));
      if (sign === undefined) return left;
      this.#next++;
      const [first, second] = [left, this.#binary(level + 1)];
      left = function* (scope) {
        const value = yield* first(scope);
        if (sign === '||') return value || (yield* second(scope));
        if (sign === '&&') return value && (yield* second(scope));
        if (sign === '??') return value ?? (yield* second(scope));
        return applyBinaryOperator(sign, value, yield* second(scope));
      };
    }
  }

  #unary(): Work {
    const sign = ['!', '-', '+', 'typeof', 'await', 'new', 'delete', 'void'].find((one) => this.#take(one));
    if (sign !== undefined) {
      const inner = this.#unary();
      return function* (scope) {
        const value = yield* inner(scope);
        if (sign === '!') return !value;
        if (sign === '-') return -(value as number);
        if (sign === '+') return Number(value);
        if (sign === 'typeof') return value instanceof Callable ? 'function' : value === null ? 'object' : typeof value;
        return value;
      };
    }
    const begin = this.#next;
    const value = this.#postfix();
    const step = this.#take('++') ? 1 : this.#take('--') ? -1 : 0;
    if (step === 0) return value;
    const set = this.#assignment(
      begin,
      this.#next,
      '+=',
      syncWork(() => step),
    );
    return function* (scope) {
      const before = yield* value(scope);
      yield* set(scope);
      return before;
    };
  }

  #postfix(): Work {
    let value = this.#primary();
    for (;;) {
      const next = this.#suffix(value);
      if (!next) return value;
      value = next;
    }
  }

  #values(): Work[] {
    const values: Work[] = [];
    while (!this.#take(')')) {
      values.push(this.#expression());
      if (!this.#sees(')')) this.#need(',');
    }
    return values;
  }

  /** Parses a `.name`, `[key]` or `(arguments)` that follows a value. */
  #suffix(value: Work): Work | undefined {
    const isSafe = this.#take('?.');
    if (this.#take('.') || (isSafe && this.#word.kind === 'name')) {
      const name = this.#name();
      return function* (scope) {
        const holder = yield* value(scope);
        return isSafe && holder == null ? undefined : readProperty(holder, name);
      };
    }
    if (this.#take('[')) {
      const key = this.#expression();
      this.#need(']');
      return function* (scope) {
        const holder = yield* value(scope);
        return readProperty(holder, toScriptString(yield* key(scope)));
      };
    }
    if (this.#sees('(') && !this.#word.first) {
      const at = this.#word.at;
      this.#next++;
      const values = this.#values();
      const title = this.source.slice(0, at).match(/[\w$.]+$/)?.[0] ?? 'value';
      return function* (scope) {
        const called = yield* value(scope);
        const given: unknown[] = [];
        for (const one of values) given.push(yield* one(scope));
        if (!(called instanceof Callable)) throw new JavaScriptError(`TypeError: ${title} is not a function`);
        return yield* called.call(...given);
      };
    }
    return undefined;
  }

  #primary(): Work {
    const { kind, text } = this.#word;
    if (this.#take('(')) {
      const value = this.#list();
      this.#need(')');
      return value;
    }
    if (this.#take('[')) return this.#array();
    if (this.#take('{')) return this.#object();
    if (this.#take('function')) return this.#function();
    if (kind === 'end' || kind === 'sign') throw this.#unexpected();
    this.#next++;
    const constants: Readonly<Record<string, unknown>> = { true: true, false: false, null: null, undefined };
    const value =
      kind === 'number'
        ? Number(text)
        : kind === 'text'
          ? unescapeLiteral(text.slice(1, -1))
          : kind === 'pattern'
            ? { $regex: text.replace(/^\/|\/[a-z]*$/g, ''), $options: text.replace(/^.*\//s, '') }
            : constants[text];
    if (kind === 'template') return this.#template(text.slice(1, -1));
    if (kind === 'name' && !Object.hasOwn(constants, text)) return syncWork((scope) => scope.get(text));
    return syncWork(() => value);
  }

  #template(text: string): Work {
    const parts = text
      .split(/\$\{((?:[^{}]|\{[^}]*\})*)\}/)
      .map((part, at) => (at % 2 === 0 ? unescapeLiteral(part) : new Reader(part).block()));
    return function* (scope) {
      let result = '';
      for (const part of parts) result += typeof part === 'string' ? part : toScriptString(yield* part(scope));
      return result;
    };
  }

  #array(): Work {
    const items: { readonly value: Work; readonly spread: boolean }[] = [];
    while (!this.#take(']')) {
      const spread = this.#take('...');
      items.push({ spread, value: this.#expression() });
      if (!this.#sees(']')) this.#need(',');
    }
    return function* (scope) {
      const list: unknown[] = [];
      for (const { value, spread } of items) {
        const item = yield* value(scope);
        if (spread) list.push(...(item as Iterable<unknown>));
        else list.push(item);
      }
      return list;
    };
  }

  #object(): Work {
    const items: { readonly key: string | Work; readonly value: Work }[] = [];
    while (!this.#take('}')) {
      const { kind, text } = this.#word;
      this.#next++;
      if (text === '...') items.push({ key: '...', value: this.#expression() });
      else if (text === '[') {
        const key = this.#expression();
        this.#need(']');
        this.#need(':');
        items.push({ key, value: this.#expression() });
      } else {
        const key = kind === 'text' ? unescapeLiteral(text.slice(1, -1)) : text;
        if (kind === 'sign') throw this.#unexpected();
        const isShort = this.#sees(',') || this.#sees('}');
        if (isShort)
          items.push({
            key,
            value: syncWork((scope) => scope.get(key)),
          });
        else {
          this.#need(':');
          items.push({ key, value: this.#expression() });
        }
      }
      if (!this.#sees('}')) this.#need(',');
    }
    return function* (scope) {
      const pairs: [string, unknown][] = [];
      for (const { key, value } of items) {
        const name = typeof key === 'string' ? key : toScriptString(yield* key(scope));
        const item = yield* value(scope);
        if (key === '...') pairs.push(...Object.entries((item ?? {}) as object));
        else if (name !== '__proto__') pairs.push([name, item]);
      }
      return Object.fromEntries(pairs);
    };
  }
}

/**
 * Runs a JavaScript program and returns the value of its last statement. Throws `JavaScriptError` for invalid code, and
 * `Thrown` for an uncaught `throw`.
 */
export function* runProgram(source: string, scope: Scope): Run<unknown> {
  return yield* new Reader(source).block()(scope);
}
