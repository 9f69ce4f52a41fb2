import { Budget, depthFirst } from './budget';
import { definitions } from './definitions';
import type { Copies } from './functions';
import {
  atPath,
  calculated,
  functions,
  indexed,
  inFormat,
  JqError,
  matches,
  sliced,
  tostring,
  withPath,
} from './functions';
import type { Json } from './json';
import { jsonText, typeOf } from './json';
import type { Definition, Filter, Shape } from './syntax';
import { JqSyntaxError, parseDefinitions } from './syntax';

/** A value in a filter. `path` is tracked only in path expressions, and is `none` for computed values. */
interface Point {
  readonly value: Json;
  readonly path?: readonly Json[] | 'none';
}

type Points = Generator<Point, void>;

/** A name binding in a linked list of scopes. The innermost binding of a name wins. */
interface Scope {
  readonly name: string;
  readonly outer: Scope | undefined;
  readonly value?: Json;
  readonly closure?: {
    readonly definition: Definition;
    readonly scope: Scope | undefined;
    readonly recursive: boolean;
  };
}

/** The environment of a jq program: further input, stderr and the clock. */
export interface World {
  /** Returns the next value for `input`, or undefined at the end. */
  next(): Json | undefined;
  /** Prints the output of `debug` and `stderr`. */
  say(text: string): void;
  readonly now: number;
  readonly file: string | undefined;
  readonly line: () => number;
}

/** Thrown by `halt` and `halt_error` to end the program. */
export class Halt extends Error {
  constructor(
    readonly code: number,
    readonly value?: Json,
  ) {
    super('halt');
  }
}

class Break extends Error {
  constructor(readonly label: object) {
    super('break');
  }
}

const isTrue = (value: Json): boolean => value !== null && value !== false;

let known: Scope | undefined;

/** Returns the scope with jq's built-in definitions, which are parsed on first use. */
function usual(): Scope | undefined {
  if (!known) for (const definition of parseDefinitions(definitions)) known = defined(definition, known);
  return known;
}

function defined(definition: Definition, outer: Scope | undefined): Scope {
  const name = `${definition.name}/${definition.parameters.length}`;
  return { name, outer, closure: { definition, scope: outer, recursive: true } };
}

function look(name: string, from: Scope | undefined): Scope | undefined {
  for (let scope = from; scope; scope = scope.outer) if (scope.name === name) return scope;
  return undefined;
}

/** The built-in filters that the interpreter below implements directly. */
const special = new Set(
  `empty/0 error/0 error/1 path/1 getpath/1 range/2 input/0 inputs/0 recurse/1 debug/0 debug/1 stderr/0 now/0 halt/0
  halt_error/1 input_filename/0 input_line_number/0 match/2 builtins/0 ltrimstr/0`.split(/\s+/),
);

/** Runs a jq program on input values. */
export class Jq {
  readonly #scope: Scope | undefined;
  readonly #budget = new Budget();

  /** Throws `JqSyntaxError` if the program uses an undefined name. */
  constructor(
    private readonly program: Filter,
    variables: ReadonlyMap<string, Json>,
    private readonly world: World,
  ) {
    let scope = usual();
    for (const [name, value] of variables) scope = { name: `$${name}`, outer: scope, value };
    this.#scope = scope;
    checkNames(program, scope);
  }

  *values(value: Json): Generator<Json, void> {
    for (const point of this.#run(this.program, { value }, this.#scope)) yield point.value;
  }

  *#run(filter: Filter, point: Point, scope: Scope | undefined): Points {
    this.#budget.spend();
    const { value } = point;
    // A computed value has no path. Mark it `none` only if paths are being tracked.
    const made = (one: Json): Point => (point.path === undefined ? { value: one } : { value: one, path: 'none' });
    switch (filter.type) {
      case 'identity':
        yield point;
        return;
      case 'literal':
        yield made(filter.value);
        return;
      case 'variable':
        yield made((look(`$${filter.name}`, scope) ?? look(`$${filter.name}`, this.#scope))!.value!);
        return;
      case 'format':
        yield made(inFormat(filter.name, value));
        return;
      case 'text':
        for (const text of this.#texts(filter.parts, filter.format, value, scope)) yield made(text);
        return;
      case 'index':
        for (const of of this.#run(filter.of, point, scope))
          for (const key of this.#plain(filter.key, value, scope)) yield this.#at(of, key);
        return;
      case 'slice':
        for (const of of this.#run(filter.of, point, scope))
          for (const to of filter.to ? this.#plain(filter.to, value, scope) : [null])
            for (const from of filter.from ? this.#plain(filter.from, value, scope) : [null]) {
              const key = new Map([
                ['start', from],
                ['end', to],
              ]);
              yield below(of, key, sliced(of.value, from, to));
            }
        return;
      case 'each':
        for (const of of this.#run(filter.of, point, scope)) {
          if (Array.isArray(of.value)) this.#budget.spend(of.value.length >> 2);
          yield* each(of);
        }
        return;
      case 'list':
        yield made(filter.of ? [...this.#plain(filter.of, value, scope)] : []);
        return;
      case 'object':
        for (const one of this.#objects(filter.entries, value, scope)) yield made(one);
        return;
      case 'minus':
        for (const one of this.#plain(filter.of, value, scope)) {
          if (typeof one !== 'number') throw new JqError(`${typeOf(one)} (${jsonText(one)}) cannot be negated`);
          yield made(-one);
        }
        return;
      case 'pipe':
        for (const one of this.#run(filter.left, point, scope)) yield* this.#run(filter.right, one, scope);
        return;
      case 'comma':
        yield* this.#run(filter.left, point, scope);
        yield* this.#run(filter.right, point, scope);
        return;
      case 'and':
      case 'or':
        for (const left of this.#plain(filter.left, value, scope)) {
          if (isTrue(left) === (filter.type === 'or')) yield made(filter.type === 'or');
          else for (const right of this.#plain(filter.right, value, scope)) yield made(isTrue(right));
        }
        return;
      case 'otherwise':
        yield* this.#otherwise(filter, point, scope);
        return;
      case 'binary':
        for (const right of this.#plain(filter.right, value, scope))
          for (const left of this.#plain(filter.left, value, scope))
            yield made(this.#budget.made(calculated(filter.operator, left, right)));
        return;
      case 'assign':
        for (const one of this.#assigned(filter, value, scope)) yield made(one);
        return;
      case 'if':
        for (const condition of this.#plain(filter.condition, value, scope)) {
          const chosen = isTrue(condition) ? filter.yes : filter.no;
          if (chosen) yield* this.#run(chosen, point, scope);
          else yield point;
        }
        return;
      case 'try':
        try {
          yield* this.#run(filter.body, point, scope);
        } catch (error) {
          if (!(error instanceof JqError)) throw error;
          if (filter.caught) yield* this.#run(filter.caught, made(error.value), scope);
        }
        return;
      case 'reduce': {
        for (const start of this.#run(filter.start, point, scope)) {
          let state: Point = start;
          for (const one of this.#plain(filter.of, value, scope))
            for (const inner of this.#shaped(filter.as, one, scope)) {
              let last: Point = made(null);
              for (const next of this.#run(filter.step, state, inner)) last = next;
              state = last;
            }
          yield state;
        }
        return;
      }
      case 'foreach':
        for (const start of this.#run(filter.start, point, scope)) {
          let state: Point = start;
          for (const one of this.#plain(filter.of, value, scope))
            for (const inner of this.#shaped(filter.as, one, scope))
              for (const next of this.#run(filter.step, state, inner)) {
                state = next;
                if (filter.give) yield* this.#run(filter.give, next, inner);
                else yield next;
              }
        }
        return;
      case 'as':
        for (const one of this.#plain(filter.of, value, scope))
          for (const inner of this.#shaped(filter.as, one, scope)) yield* this.#run(filter.body, point, inner);
        return;
      case 'define':
        yield* this.#run(filter.body, point, defined(filter.definition, scope));
        return;
      case 'label': {
        const label = {};
        try {
          yield* this.#run(filter.body, point, { name: `*${filter.name}`, outer: scope, value: label as Json });
        } catch (error) {
          if (!(error instanceof Break) || error.label !== label) throw error;
        }
        return;
      }
      case 'break':
        throw new Break(look(`*${filter.name}`, scope)!.value as object);
      case 'call':
        yield* this.#call(filter.name, filter.words, point, scope);
    }
  }

  /** Yields the values of a filter, without tracking paths. */
  *#plain(filter: Filter, value: Json, scope: Scope | undefined): Generator<Json, void> {
    if (filter.type === 'literal') yield filter.value;
    else for (const point of this.#run(filter, { value }, scope)) yield point.value;
  }

  #at(of: Point, key: Json): Point {
    return below(of, key, indexed(of.value, key));
  }

  *#texts(
    [part, ...rest]: readonly (string | Filter)[],
    format: string | undefined,
    value: Json,
    scope: Scope | undefined,
  ): Generator<string, void> {
    if (part === undefined) {
      yield '';
      return;
    }
    for (const end of this.#texts(rest, format, value, scope)) {
      if (typeof part === 'string') yield part + end;
      else
        for (const one of this.#plain(part, value, scope)) yield (format ? inFormat(format, one) : tostring(one)) + end;
    }
  }

  *#objects(
    [entry, ...rest]: readonly (readonly [Filter, Filter])[],
    value: Json,
    scope: Scope | undefined,
    before: ReadonlyMap<string, Json> = new Map(),
  ): Generator<Json, void> {
    if (!entry) {
      this.#budget.spend(10);
      yield new Map(before);
      return;
    }
    for (const key of this.#plain(entry[0], value, scope)) {
      if (typeof key !== 'string') throw new JqError(`Object keys must be strings`);
      for (const one of this.#plain(entry[1], value, scope))
        yield* this.#objects(rest, value, scope, new Map(before).set(key, one));
    }
  }

  *#otherwise(
    { left, right }: { readonly left: Filter; readonly right: Filter },
    point: Point,
    scope: Scope | undefined,
  ): Points {
    let any = false;
    for (const one of this.#run(left, point, scope)) {
      if (!isTrue(one.value)) continue;
      any = true;
      yield one;
    }
    if (!any) yield* this.#run(right, point, scope);
  }

  /** Yields the paths that a filter selects. */
  *#paths(filter: Filter, value: Json, scope: Scope | undefined): Generator<readonly Json[], void> {
    for (const { path, value: found } of this.#run(filter, { value, path: [] }, scope)) {
      if (path === 'none') throw new JqError(`Invalid path expression with result ${jsonText(found)}`);
      yield path!;
    }
  }

  *#assigned(
    filter: Extract<Filter, { type: 'assign' }>,
    value: Json,
    scope: Scope | undefined,
  ): Generator<Json, void> {
    const { operator, left, right } = filter;
    const sign = operator.slice(0, -1);
    for (const given of sign === '|' ? [null] : this.#plain(right, value, scope)) {
      const copies: Copies = new Set();
      const gone: Json[] = [];
      let result = value;
      for (const path of this.#paths(left, value, scope)) {
        const old = atPath(result, path);
        // The new value may contain the old one twice, so changing it in place is no longer safe.
        if (copies.has(old) || path.some((key) => key instanceof Map)) copies.clear();
        const [put] =
          sign === '|'
            ? [...this.#plain(right, old, scope)]
            : [
                sign === ''
                  ? given
                  : sign === '//'
                    ? isTrue(old)
                      ? old
                      : given
                    : this.#budget.made(calculated(sign, old, given)),
              ];
        if (put === undefined) gone.push([...path]);
        else result = withPath(result, path, put, copies);
      }
      yield functions['delpaths/1']!(result, gone);
    }
  }

  /** Destructures a value, and yields the scopes in which the pattern's variables are bound. */
  *#shaped(shapes: readonly Shape[], value: Json, outer: Scope | undefined): Generator<Scope | undefined, void> {
    let scope = outer;
    if (shapes.length > 1) for (const name of namesIn(shapes)) scope = { name: `$${name}`, outer: scope, value: null };
    for (const [index, shape] of shapes.entries()) {
      try {
        yield* this.#shape(shape, value, scope);
        return;
      } catch (error) {
        if (!(error instanceof JqError) || index === shapes.length - 1) throw error;
      }
    }
  }

  *#shape(shape: Shape, value: Json, scope: Scope | undefined): Generator<Scope | undefined, void> {
    if (shape.type === 'name') {
      yield { name: `$${shape.name}`, outer: scope, value };
      return;
    }
    if (shape.type === 'list' && value !== null && !Array.isArray(value))
      throw new JqError(`Cannot index ${typeOf(value)} with number`);
    const parts =
      shape.type === 'list'
        ? shape.items.map((item, index) => ({
            key: { type: 'literal', value: index } as Filter,
            value: item,
            name: undefined,
          }))
        : shape.entries;
    const within = function* (this: Jq, index: number, inner: Scope | undefined): Generator<Scope | undefined, void> {
      const part = parts[index];
      if (!part) {
        yield inner;
        return;
      }
      for (const key of this.#plain(part.key, value, inner)) {
        const found = indexed(value, key);
        const named = part.name === undefined ? inner : { name: `$${part.name}`, outer: inner, value: found };
        if (!part.value) yield* within.call(this, index + 1, named);
        else for (const next of this.#shape(part.value, found, named)) yield* within.call(this, index + 1, next);
      }
    };
    yield* within.call(this, 0, scope);
  }

  *#call(name: string, words: readonly Filter[], point: Point, scope: Scope | undefined): Points {
    const full = `${name}/${words.length}`;
    // Built-in definitions can call each other regardless of their order.
    const found = look(full, scope) ?? look(full, usual());
    if (found?.closure) {
      yield* this.#closure(found, words, point, scope);
      return;
    }
    const { value } = point;
    const made = (one: Json): Point => (point.path === undefined ? { value: one } : { value: one, path: 'none' });
    const [first, other] = words;
    switch (full) {
      case 'empty/0':
        return;
      case 'error/0':
        throw new JqError(value);
      case 'error/1':
        for (const one of this.#plain(first!, value, scope)) throw new JqError(one);
        return;
      case 'path/1':
        for (const path of this.#paths(first!, value, scope)) yield made([...path]);
        return;
      case 'getpath/1':
        for (const path of this.#plain(first!, value, scope)) {
          const keys = path as Json[];
          yield { value: atPath(value, keys), ...(Array.isArray(point.path) && { path: [...point.path, ...keys] }) };
        }
        return;
      case 'range/2':
        for (const from of this.#plain(first!, value, scope))
          for (const to of this.#plain(other!, value, scope)) {
            if (typeof from !== 'number' || typeof to !== 'number') throw new JqError('Range bounds must be numeric');
            for (let at = from; at < to; at++) {
              this.#budget.spend();
              yield made(at);
            }
          }
        return;
      case 'match/2':
        for (const flags of this.#plain(other!, value, scope))
          for (const wanted of this.#plain(first!, value, scope))
            for (const one of matches(value, wanted, flags)) yield made(one);
        return;
      case 'input/0': {
        const next = this.world.next();
        if (next === undefined) throw new JqError('No more inputs');
        yield made(next);
        return;
      }
      case 'inputs/0':
        for (let next = this.world.next(); next !== undefined; next = this.world.next()) yield made(next);
        return;
      case 'recurse/1':
        return yield* depthFirst(point, (one) => this.#run(first!, one, scope));
      case 'debug/0':
      case 'debug/1':
        for (const one of first ? this.#plain(first, value, scope) : [value])
          this.world.say(`["DEBUG:",${jsonText(one)}]\n`);
        yield point;
        return;
      case 'stderr/0':
        this.world.say(jsonText(value));
        yield point;
        return;
      case 'now/0':
        yield made(this.world.now);
        return;
      case 'input_filename/0':
        yield made(this.world.file ?? null);
        return;
      case 'input_line_number/0':
        yield made(this.world.line());
        return;
      case 'halt/0':
        throw new Halt(0);
      case 'halt_error/1':
        for (const code of this.#plain(first!, value, scope)) throw new Halt(code as number, value);
        return;
    }
    const plain = functions[full]!;
    for (const given of this.#combined(words, value, scope)) yield made(this.#budget.made(plain(value, ...given)));
  }

  /** Yields every combination of the filters' results. The last filter varies slowest. */
  *#combined(words: readonly Filter[], value: Json, scope: Scope | undefined): Generator<Json[], void> {
    const last = words.at(-1);
    if (!last) {
      yield [];
      return;
    }
    for (const one of this.#plain(last, value, scope))
      for (const before of this.#combined(words.slice(0, -1), value, scope)) yield [...before, one];
  }

  *#closure(found: Scope, words: readonly Filter[], point: Point, scope: Scope | undefined): Points {
    const { definition, scope: own, recursive } = found.closure!;
    let inner = recursive ? found : own;
    const values: { readonly name: string; readonly word: Filter }[] = [];
    for (const [index, parameter] of definition.parameters.entries()) {
      const name = parameter.replace('$', '');
      const body = words[index]!;
      inner = {
        name: `${name}/0`,
        outer: inner,
        closure: { definition: { name, parameters: [], body }, scope, recursive: false },
      };
      if (parameter.startsWith('$')) values.push({ name: parameter, word: body });
    }
    for (const given of this.#combined(
      values.map(({ word }) => word),
      point.value,
      scope,
    )) {
      let with_ = inner;
      for (const [index, { name }] of values.entries()) with_ = { name, outer: with_, value: given[index]! };
      yield* this.#run(definition.body, point, with_);
    }
  }
}

function below(of: Point, key: Json, value: Json): Point {
  if (of.path === undefined) return { value };
  if (of.path === 'none') throw new JqError(`Invalid path expression with result ${jsonText(of.value)}`);
  return { value, path: [...of.path, key] };
}

function* each(of: Point): Points {
  const { value } = of;
  if (Array.isArray(value)) for (const [index, one] of value.entries()) yield below(of, index, one);
  else if (value instanceof Map) for (const [key, one] of value) yield below(of, key, one);
  else throw new JqError(`Cannot iterate over ${typeOf(value)} (${jsonText(value)})`);
}

function namesIn(shapes: readonly Shape[]): string[] {
  return shapes.flatMap((shape) => {
    if (shape.type === 'name') return [shape.name];
    if (shape.type === 'list') return namesIn(shape.items);
    return shape.entries.flatMap(({ name, value }) => [...(name ? [name] : []), ...(value ? namesIn([value]) : [])]);
  });
}

/** Throws `JqSyntaxError` for an undefined name, before the program runs. */
function checkNames(filter: Filter, scope: Scope | undefined): void {
  const inner = (one: unknown, within: Scope | undefined): void => {
    if (Array.isArray(one)) for (const item of one) inner(item, within);
    else if (typeof one === 'object' && one !== null && 'type' in one) checkNames(one as Filter, within);
  };
  const named = (names: readonly string[]) =>
    names.reduce<Scope | undefined>((outer, name) => ({ name: `$${name}`, outer, value: null }), scope);
  switch (filter.type) {
    case 'literal':
      return;
    case 'variable':
      if (!look(`$${filter.name}`, scope)) throw new JqSyntaxError(`$${filter.name} is not defined`);
      return;
    case 'call': {
      const full = `${filter.name}/${filter.words.length}`;
      if (!look(full, scope) && !special.has(full) && !Object.hasOwn(functions, full))
        throw new JqSyntaxError(`${full} is not defined`);
      inner(filter.words, scope);
      return;
    }
    case 'label':
      checkNames(filter.body, { name: `*${filter.name}`, outer: scope });
      return;
    case 'break':
      if (!look(`*${filter.name}`, scope)) throw new JqSyntaxError(`$*label-${filter.name} is not defined`);
      return;
    case 'define': {
      const { definition, body } = filter;
      let own: Scope | undefined = defined(definition, scope);
      for (const parameter of definition.parameters) {
        own = { name: `${parameter.replace('$', '')}/0`, outer: own };
        if (parameter.startsWith('$')) own = { name: parameter, outer: own, value: null };
      }
      checkNames(definition.body, own);
      checkNames(body, defined(definition, scope));
      return;
    }
    case 'as':
    case 'reduce':
    case 'foreach': {
      checkNames(filter.of, scope);
      const within = named(namesIn(filter.as));
      if (filter.type === 'as') checkNames(filter.body, within);
      else {
        checkNames(filter.start, scope);
        checkNames(filter.step, within);
        if (filter.type === 'foreach' && filter.give) checkNames(filter.give, within);
      }
      return;
    }
    default:
      inner(Object.values(filter), scope);
  }
}
