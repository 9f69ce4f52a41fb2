/** WebAssembly of the machine, whose types come with browsers alone. */
const { WebAssembly } = globalThis as unknown as {
  readonly WebAssembly: {
    readonly Module: new (bytes: Uint8Array) => object;
    readonly Instance: new (
      module: object,
      imports: object,
    ) => { readonly exports: { readonly fuel: { value: number } } };
  };
};

const compiled = new Map<string, object>();

/** An interpreter's WebAssembly from the text that `scripts/build/interpreters.mjs` makes of it. Throws a `ProgramError` where a browser doesn't allow it. */
export function compiledOnce(program: string): object {
  let module = compiled.get(program);
  try {
    module ??= new WebAssembly.Module(new Uint8Array(program.length).map((_, at) => program.charCodeAt(at) - 35));
  } catch (error) {
    throw new ProgramError((error as Error).message);
  }
  compiled.set(program, module);
  return module;
}

/** Millions of steps that an interpreter may take before its program waits or ends: a few seconds. */
const mostSteps = 1_200;

/** An interpreter's WebAssembly with a budget: see `scripts/build/metered.mjs`. */
export class MeteredProgram {
  #fuel = { value: 1 };
  #depth = 0;

  constructor(private readonly program: string) {}

  /** The interpreter's loader calls this. */
  instantiate(imports: object): object {
    const instance = new WebAssembly.Instance(compiledOnce(this.program), imports);
    this.#fuel = instance.exports.fuel;
    return instance;
  }

  get isSpent(): boolean {
    return this.#fuel.value < 0;
  }

  /** Runs a call into the interpreter. Throws `OverBudget`, and from then on always: the interpreter stopped in the middle of its work. */
  run<Result>(call: () => Result): Result {
    if (this.isSpent) throw new OverBudget();
    if (this.#depth++ === 0) this.#fuel.value = mostSteps * 1e6;
    try {
      return call();
    } catch (error) {
      throw this.isSpent ? new OverBudget() : error;
    } finally {
      this.#depth--;
    }
  }
}

/** Values that a program in another language gets from the simulation. */
export interface ProgramWorld {
  /** Milliseconds. */
  now(): number;
  /** See `Process`. */
  readonly entropy: (() => number) | undefined;
  /** The interpreter's memory grows no further. */
  readonly mostBytes: number;
  /** Answers a question of a language's `modules`, both as JSON. */
  ask(kind: string, value: string): string;
}

/** A program that was loaded into memory of its own. It reaches nothing but its `ProgramWorld`. What runs it throws a `ProgramError`. */
export interface Interpreter {
  start(): void;
  /** Hands the request that came to the program's server. */
  answer(): void;
  /** Milliseconds until the program does something by itself; undefined when it never does. */
  due(): number | undefined;
  /** Does what is due, or what it does with a signal. */
  goOn(signal?: number): void;
}

/** A program ended with an error, or needs something that isn't simulated. */
export class ProgramError extends Error {}

export class OverBudget extends ProgramError {
  constructor() {
    super(`it exceeds the limit of ${mostSteps} million steps without a pause`);
  }
}

/** Numbers of chance that follow from the time, so that a replay gets them again. */
export function chanceOf(now: number): () => number {
  let chance = (Math.floor(now) % 0x7fffffff) + 1;
  return () => {
    chance = (chance * 48_271) % 0x7fffffff;
    return chance;
  };
}

/** The date of a program: its clock is the simulation's. */
export function dateOf(now: () => number): DateConstructor {
  return class extends Date {
    static override now = now;
  } as unknown as DateConstructor;
}
