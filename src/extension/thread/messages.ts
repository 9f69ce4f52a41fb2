import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';

/** A placeholder for an argument that can't be copied to another thread, with its path in the arguments. */
export interface Stub {
  readonly path: readonly (string | number)[];
  /**
   * The argument's kind. A function is called back across threads, an abort signal is forwarded, and timers are
   * replaced by the receiving thread's own.
   */
  readonly kind: 'function' | 'signal' | 'host';
}

export type ToTrials =
  | {
      readonly kind: 'run';
      readonly id: number;
      readonly trial: string;
      readonly args: readonly unknown[];
      readonly stubs: readonly Stub[];
    }
  | { readonly kind: 'abort'; readonly id: number }
  /** The result of a callback, or its error with Node's error code. */
  | {
      readonly kind: 'returned';
      readonly call: number;
      readonly value?: unknown;
      readonly failure?: { readonly message: string; readonly code?: string };
    };

export type FromTrials =
  /** Asks the main thread to call a callback from a trial's arguments. `stub` is the callback's index. */
  | {
      readonly kind: 'call';
      readonly id: number;
      readonly stub: number;
      readonly call: number;
      readonly args: readonly unknown[];
    }
  | { readonly kind: 'done'; readonly id: number; readonly value: unknown }
  | { readonly kind: 'failed'; readonly id: number; readonly message: string };

/**
 * The depth to which arguments are searched for functions. A shallow search suffices: only options contain functions,
 * never stacks or clusters.
 */
const maxDepth = 3;

/** Removes the values that can't be copied from the arguments. `found` holds them, in the order of the stubs. */
export function extractStubs(args: readonly unknown[]): { args: unknown[]; stubs: Stub[]; found: unknown[] } {
  const stubs: Stub[] = [];
  const found: unknown[] = [];
  const copy = (value: unknown, path: readonly (string | number)[]): unknown => {
    const kind = kindOf(value);
    if (kind) {
      stubs.push({ path, kind });
      found.push(value);
      return undefined;
    }
    if (path.length > maxDepth || !isPlain(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, copy(member, [...path, name])]));
  };
  return { args: args.map((arg, index) => copy(arg, [index])), stubs, found };
}

/** Replaces each stub in the arguments with the result of `make`. */
export function restoreStubs(
  args: readonly unknown[],
  stubs: readonly Stub[],
  make: (stub: Stub, index: number) => unknown,
) {
  for (const [index, stub] of stubs.entries()) {
    const last = stub.path.at(-1)!;
    const holder = stub.path.slice(0, -1).reduce<unknown>((at, name) => (at as Record<string, unknown>)[name], args);
    (holder as Record<string, unknown>)[last] = make(stub, index);
  }
}

function kindOf(value: unknown): Stub['kind'] | undefined {
  if (typeof value === 'function') return 'function';
  if (value instanceof AbortSignal) return 'signal';
  return isPlain(value) && typeof (value as Partial<HostTimers>).drain === 'function' ? 'host' : undefined;
}

function isPlain(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
