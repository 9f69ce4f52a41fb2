import type { Run } from '../../../../../simulation/unix/run-command';
import { isPlainDocument, toScriptString } from './values';
import { JavaScriptError } from './words';

export type Work = (scope: Scope) => Run<unknown>;

/** The variables of a block, with a link to the enclosing scope. */
export class Scope {
  readonly #own = new Map<string, unknown>();

  constructor(
    readonly around?: Scope,
    /** The number of steps that the program may still run. */
    readonly steps: { left: number } = around?.steps ?? { left: 1_000_000 },
  ) {}

  get(name: string): unknown {
    if (this.#own.has(name)) return this.#own.get(name);
    if (!this.around) throw new JavaScriptError(`ReferenceError: ${name} is not defined`);
    return this.around.get(name);
  }

  declare(name: string, value: unknown): void {
    this.#own.set(name, value);
  }

  set(name: string, value: unknown): void {
    if (this.#own.has(name) || !this.around) this.#own.set(name, value);
    else this.around.set(name, value);
  }
}

/** Carries a value that the interpreted program throws. `Left`, below, signals `break`, `continue` and `return`. */
export class Thrown extends Error {
  constructor(readonly value: unknown) {
    super(
      isPlainDocument(value) && value.message !== undefined
        ? `${toScriptString(value.name ?? 'Error')}: ${toScriptString(value.message)}`
        : toScriptString(value),
    );
  }
}
export class Left {
  constructor(
    readonly kind: 'break' | 'continue' | 'return',
    readonly value?: unknown,
  ) {}
}

export const operatorPrecedence: readonly (readonly string[])[] = [
  ['??', '||'],
  ['&&'],
  ['===', '!==', '==', '!='],
  ['<', '>', '<=', '>=', 'in', 'instanceof'],
  ['+', '-'],
  ['*', '/', '%'],
];

const timeOf = (value: unknown) => (isPlainDocument(value) ? Date.parse(String(value.$date)) : (value as number));

export function applyBinaryOperator(sign: string, left: unknown, right: unknown): unknown {
  const [a, b] = [left as number, right as number];
  switch (sign) {
    case '+':
      return typeof left === 'number' && typeof right === 'number'
        ? a + b
        : toScriptString(left) + toScriptString(right);
    case '-':
      return timeOf(a) - timeOf(b);
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    case '<':
      return a < b;
    case '>':
      return a > b;
    case '<=':
      return a <= b;
    case '>=':
      return a >= b;
    case '===':
      return left === right;
    case '!==':
      return left !== right;
    case '==':
      return (
        left === right ||
        (left == null && right == null) ||
        (left != null && right != null && toScriptString(left) === toScriptString(right))
      );
    case '!=':
      return !applyBinaryOperator('==', left, right);
    case 'in':
      return isPlainDocument(right) && Object.hasOwn(right, toScriptString(left));
    default:
      return false;
  }
}

/** Wraps a synchronous function as `Work` that takes no simulated time. */
export const syncWork = (read: (scope: Scope) => unknown): Work =>
  // biome-ignore lint/correctness/useYield: `Work` must be a generator even if it never waits.
  function* (scope) {
    return read(scope);
  };
