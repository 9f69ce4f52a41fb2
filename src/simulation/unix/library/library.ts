import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import type { Bash, ScriptNode } from 'just-bash';
import type { Micros } from '../../runtime';
import { OwnPromise } from './own-promise';

/** The globals passed to the library's factory, in parameter order. All are simulated, not the host's. */
type World = readonly [
  promise: typeof OwnPromise,
  setTimer: () => object,
  clearTimer: () => void,
  date: DateConstructor,
  math: Math,
  performance: object,
  globals: object,
];

/** The library's exports that are used here. */
export interface Library {
  readonly Bash: typeof Bash;
  readonly RE2JS: {
    readonly CASE_INSENSITIVE: number;
    readonly DOTALL: number;
    readonly LONGEST_MATCH: number;
    compile(expression: string, flags: number): { matcher(text: string): Matcher };
  };
}

/** A search in one string with the library's regex engine, which can't backtrack endlessly. */
interface Matcher {
  find(from?: number): boolean;
  start(group?: number): number;
  end(group?: number): number;
  group(group: number): string | null;
  groupCount(): number;
}

/**
 * Creates the shell library, which is bundled so that its async functions are generators that use the given promise
 * class.
 */
export type LibraryFactory = ((...world: World) => Library) & {
  /** Returns the source code of a function that creates the interpreters. */
  readonly interpreters?: () => string;
};

let load: (() => LibraryFactory) | undefined;
let library: Library | undefined;
let parser: Bash | undefined;

/** The current time and random state for the running program. */
const present = { now: 0 as Micros, chance: 1 };

/** Registers the loader of the shell library, which is called when the first script runs. */
export function provideShellLibrary(from: () => LibraryFactory): void {
  load = from;
}

/** Sets the time and the random seed for the library's next steps. */
export function enterLibrary(now: Micros): void {
  present.now = now;
  present.chance = (Math.floor(now / 1_000) % 0x7fffffff) + 1;
}

/** Returns a pseudo-random number in [0, 1) that is seeded by the simulated time, so that replays repeat it. */
function libraryChance(): number {
  present.chance = (present.chance * 48_271) % 0x7fffffff;
  return (present.chance - 1) / 0x7ffffffe;
}

function ownDate(): DateConstructor {
  class SimulatedDate extends Date {
    constructor(...given: unknown[]) {
      if (given.length === 0) super(present.now / 1_000);
      else if (given.length === 1) super(given[0] as number);
      else super(Date.UTC(...(given as [number, number])));
    }
    static override now(): number {
      return Math.floor(present.now / 1_000);
    }
    // Containers use UTC, whatever the host's time zone.
    override getTimezoneOffset = () => 0;
    override getFullYear = this.getUTCFullYear;
    override getMonth = this.getUTCMonth;
    override getDate = this.getUTCDate;
    override getDay = this.getUTCDay;
    override getHours = this.getUTCHours;
    override getMinutes = this.getUTCMinutes;
    override getSeconds = this.getUTCSeconds;
    override getMilliseconds = this.getUTCMilliseconds;
  }
  return SimulatedDate as unknown as DateConstructor;
}

/** Synchronous versions of the hashes that the library requests from WebCrypto, which would answer in real time. */
const hashes: Readonly<Record<string, (data: Uint8Array) => Uint8Array>> = { 'SHA-1': sha1, 'SHA-256': sha256 };

function ownWorld(): World {
  // The library's timers never fire. Its time limits are off, and only simulated programs sleep.
  const setTimer = () => ({ unref: () => {} });
  const clearTimer = () => {};
  const date = ownDate();
  const math = Object.create(Math, { random: { value: libraryChance } }) as Math;
  const performance = { now: () => present.now / 1_000 };
  const crypto = {
    subtle: {
      digest: (algorithm: string, data: ArrayBuffer) => {
        const hash = Object.hasOwn(hashes, algorithm) ? hashes[algorithm]! : undefined;
        if (!hash) return OwnPromise.reject(new Error('unknown algorithm'));
        return OwnPromise.resolve(hash(new Uint8Array(data)).buffer);
      },
    },
  };
  const own = {
    Promise: OwnPromise,
    setTimeout: setTimer,
    setInterval: setTimer,
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    Date: date,
    Math: math,
    performance,
    crypto,
    process: undefined,
    // Accessing Node's `Headers` would load its whole HTTP client.
    Headers: undefined,
  };
  const globals = Object.create(globalThis) as object;
  for (const [name, value] of Object.entries(own)) Object.defineProperty(globals, name, { value });
  return [OwnPromise, setTimer, clearTimer, date, math, performance, globals];
}

/** Loads the source of the interpreters for other languages, which are bundled with the library. */
export const interpretersSource = (): LibraryFactory['interpreters'] => load?.().interpreters;

/** Returns the shell library, loading it on first use. Throws if no loader was registered. */
export function shellLibrary(): Library {
  if (!library) {
    if (!load) throw new Error('the shell library was not provided');
    library = load()(...ownWorld());
  }
  return library;
}

/** Warms up the library before the first script, yielding between steps so that the host can do other work. */
export function* readyShellLibrary(): Generator<undefined, void> {
  shellLibrary();
  yield;
  parseWithLibrary(':');
}

/** Limits on the library's work, so that no command blocks the simulation for long. */
export const libraryLimits = {
  maxExecutionTimeMs: Number.POSITIVE_INFINITY,
  maxOutputSize: 4 * 1024 ** 2,
  maxLoopIterations: 20_000,
  maxAwkIterations: 200_000,
  maxSedIterations: 20_000,
  maxJqIterations: 20_000,
  maxCommandCount: 20_000,
  maxCallDepth: 50,
  maxStringLength: 4 * 1024 ** 2,
};

/**
 * The limits on the user's own machine, where only memory matters. Every limit of the library is overridden, because
 * its defaults are low.
 */
export const hostLimits = {
  ...Object.fromEntries(
    [
      ...Object.keys(libraryLimits),
      ...['maxWorkUnits', 'maxInputBytes', 'maxLiveBytes', 'maxTraversalEntries'],
      ...['maxTraversalWork', 'maxGlobOperations', 'maxQueryElements', 'maxCsvRows', 'maxCsvCells'],
    ].map((name) => [name, Number.MAX_SAFE_INTEGER]),
  ),
  // The library splits strings into at most this number plus one, which must fit in 32 bits.
  maxArrayElements: 2 ** 32 - 2,
  maxExecutionTimeMs: Number.POSITIVE_INFINITY,
  maxCallDepth: 1_000,
};

/** Parses a script into a syntax tree. Throws the parser's error. */
export function parseWithLibrary(text: string): ScriptNode {
  parser ??= new (shellLibrary().Bash)({ defenseInDepth: false, executionLimits: libraryLimits });
  return parser.transform(text).ast;
}
