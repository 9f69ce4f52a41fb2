type Settle<T> = (value: T | PromiseLike<T>) => void;
type Handler = ((value: never) => unknown) | null | undefined;

/** The queue of promise reactions that are ready to run. */
const due: (() => void)[] = [];

/**
 * Runs queued reactions until none are left, so anything still pending waits for an outside event. Returns false after
 * `limit` steps, and leaves the rest queued.
 */
export function runTurns(limit = Number.POSITIVE_INFINITY): boolean {
  left = limit;
  for (let index = 0; index < due.length; index++) {
    if (--left < 0) {
      due.splice(0, index);
      return false;
    }
    due[index]!();
    if (index === 4_095) {
      due.splice(0, 4_096);
      index = -1;
    }
  }
  due.length = 0;
  return true;
}

/** The number of steps that `runTurns` may still take. */
let left = 0;
/** The number of async functions nested on the call stack. */
let depth = 0;
const deepest = 100;

/** Discards the queued reactions, once their results are no longer needed. */
export function dropTurns(): void {
  due.length = 0;
}

/**
 * A promise whose reactions run only when `runTurns` is called. The shell library uses it instead of the native
 * Promise, so that a command computes within one simulation event and replays have no races.
 */
export class OwnPromise<T = unknown> implements PromiseLike<T> {
  #state: 'pending' | 'kept' | 'broken' = 'pending';
  #value: unknown;
  #reactions: (() => void)[] | undefined;

  constructor(executor?: (resolve: Settle<T>, reject: (reason: unknown) => void) => void) {
    if (!executor) return;
    let decided = false;
    const resolve: Settle<T> = (value) => {
      if (decided) return;
      decided = true;
      this.#resolve(value);
    };
    const reject = (reason: unknown): void => {
      if (decided) return;
      decided = true;
      this.#settle('broken', reason);
    };
    try {
      executor(resolve, reject);
    } catch (error) {
      reject(error);
    }
  }

  /**
   * Runs an async function, given as a generator that yields what it awaits. An already settled value resumes it
   * immediately, because commands await every word and line but rarely need to wait.
   */
  static run<T>(steps: Iterator<unknown, T, unknown>): OwnPromise<T> {
    const result = new OwnPromise<T>();
    result.#goOn(steps, false, undefined);
    return result;
  }

  /** Resumes the generator with `given`, or throws `given` into it if `failed` is true. */
  #goOn(steps: Iterator<unknown, T, unknown>, failed: boolean, given: unknown): void {
    depth++;
    try {
      for (;;) {
        const { done, value } = failed ? steps.throw!(given) : steps.next(given);
        if (done) {
          this.#resolve(value);
          return;
        }
        const awaited = OwnPromise.resolve(value);
        if (awaited.#state === 'pending' || depth > deepest || --left < 0) {
          awaited.#react(() => this.#goOn(steps, awaited.#state === 'broken', awaited.#value));
          return;
        }
        failed = awaited.#state === 'broken';
        given = awaited.#value;
      }
    } catch (error) {
      this.#settle('broken', error);
    } finally {
      depth--;
    }
  }

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  then<A = T, B = never>(
    kept?: ((value: T) => A | PromiseLike<A>) | null,
    broken?: ((reason: unknown) => B | PromiseLike<B>) | null,
  ): OwnPromise<A | B> {
    return new OwnPromise<A | B>((resolve, reject) => {
      this.#react(() => {
        const handler = (this.#state === 'kept' ? kept : broken) as Handler;
        if (typeof handler !== 'function') {
          if (this.#state === 'kept') resolve(this.#value as A);
          else reject(this.#value);
          return;
        }
        try {
          resolve(handler(this.#value as never) as A);
        } catch (error) {
          reject(error);
        }
      });
    });
  }

  catch<B = never>(broken?: ((reason: unknown) => B | PromiseLike<B>) | null): OwnPromise<T | B> {
    return this.then(undefined, broken);
  }

  finally(run?: (() => void) | null): OwnPromise<T> {
    return this.then(
      (value) => OwnPromise.resolve(run?.()).then(() => value),
      (reason) =>
        OwnPromise.resolve(run?.()).then(() => {
          throw reason;
        }),
    );
  }

  static resolve<T>(value?: T | PromiseLike<T>): OwnPromise<T> {
    if (value instanceof OwnPromise) return value;
    const result = new OwnPromise<T>();
    result.#resolve(value);
    return result;
  }

  static reject(reason: unknown): OwnPromise<never> {
    return new OwnPromise<never>((_, reject) => reject(reason));
  }

  static all<T>(values: Iterable<T | PromiseLike<T>>): OwnPromise<T[]> {
    return new OwnPromise<T[]>((resolve, reject) => {
      const all = [...values];
      const results: T[] = [];
      let missing = all.length;
      if (missing === 0) resolve(results);
      for (const [index, value] of all.entries()) {
        OwnPromise.resolve(value).then((result) => {
          results[index] = result;
          if (--missing === 0) resolve(results);
        }, reject);
      }
    });
  }

  static allSettled<T>(values: Iterable<T | PromiseLike<T>>): OwnPromise<PromiseSettledResult<T>[]> {
    return OwnPromise.all(
      [...values].map((value) =>
        OwnPromise.resolve(value).then(
          (result): PromiseSettledResult<T> => ({ status: 'fulfilled', value: result }),
          (reason): PromiseSettledResult<T> => ({ status: 'rejected', reason }),
        ),
      ),
    );
  }

  static race<T>(values: Iterable<T | PromiseLike<T>>): OwnPromise<T> {
    return new OwnPromise<T>((resolve, reject) => {
      for (const value of values) OwnPromise.resolve(value).then(resolve, reject);
    });
  }

  #react(reaction: () => void): void {
    if (this.#state !== 'pending') due.push(reaction);
    else if (this.#reactions) this.#reactions.push(reaction);
    else this.#reactions = [reaction];
  }

  #resolve(value: unknown): void {
    if (value === this) {
      this.#settle('broken', new TypeError('a promise cannot be kept by itself'));
      return;
    }
    let next: unknown;
    if (value !== null && (typeof value === 'object' || typeof value === 'function')) {
      try {
        next = (value as { then?: unknown }).then;
      } catch (error) {
        this.#settle('broken', error);
        return;
      }
    }
    if (typeof next !== 'function') {
      this.#settle('kept', value);
      return;
    }
    due.push(() => {
      let decided = false;
      const once = (run: () => void): void => {
        if (decided) return;
        decided = true;
        run();
      };
      try {
        next.call(
          value,
          (result: unknown) => once(() => this.#resolve(result)),
          (reason: unknown) => once(() => this.#settle('broken', reason)),
        );
      } catch (error) {
        once(() => this.#settle('broken', error));
      }
    });
  }

  #settle(state: 'kept' | 'broken', value: unknown): void {
    this.#state = state;
    this.#value = value;
    if (this.#reactions) due.push(...this.#reactions);
    this.#reactions = undefined;
  }
}
