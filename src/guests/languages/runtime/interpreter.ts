import { fromBase64 } from '../../../sim/base64';

/** WebAssembly of the machine, whose types come with browsers alone. */
const { WebAssembly } = globalThis as unknown as {
  readonly WebAssembly: { readonly Module: new (bytes: Uint8Array) => object };
};

const compiled = new Map<string, object>();

/** An interpreter's WebAssembly from its text in base64. Throws a `ProgramError` where a browser doesn't allow it. */
export function compiledOnce(program: string): object {
  let module = compiled.get(program);
  try {
    module ??= new WebAssembly.Module(fromBase64(program));
  } catch (error) {
    throw new ProgramError((error as Error).message);
  }
  compiled.set(program, module);
  return module;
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
