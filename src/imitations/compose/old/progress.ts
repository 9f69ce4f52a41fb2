import type { HostOutput } from '../../../terminal/host-process';
import { settleAll } from '../engine/requests';

/** The verbs in the progress lines of `docker-compose`. */
export type Doing =
  | 'Creating'
  | 'Recreating'
  | 'Starting'
  | 'Stopping'
  | 'Restarting'
  | 'Killing'
  | 'Removing'
  | 'Pausing'
  | 'Pulling'
  | 'Unpausing';

export interface Deed {
  readonly name: string;
  run(): Promise<unknown>;
}

/** Runs actions and prints their progress. */
interface Progress {
  /** Runs an action on several containers in parallel. Waits for all, then rejects with the first failure. */
  together(doing: Doing, deeds: readonly Deed[]): Promise<void>;
  /** Runs an action on one network, volume or image. */
  one(kind: 'network' | 'volume' | 'image', doing: Doing, name: string, run: () => Promise<unknown>): Promise<void>;
}

const green = (text: string): string => `\x1b[32m${text}\x1b[0m`;
const red = (text: string): string => `\x1b[31m${text}\x1b[0m`;

/** Prints progress as `docker-compose` 1.29 does: one line per container, ending in `done`. */
export class LineProgress implements Progress {
  #lines = 0;

  constructor(
    private readonly output: HostOutput,
    private readonly networkDriver: string,
  ) {}

  async together(doing: Doing, deeds: readonly Deed[]): Promise<void> {
    const width = Math.max(0, ...deeds.map(({ name }) => name.length));
    const begun = deeds.map((deed) => {
      const text = `${doing} ${deed.name.padEnd(width)} ... `;
      this.output.write(`${text}\r\n`);
      return { deed, text, row: this.#lines++ };
    });
    await settleAll(
      begun.map(async ({ deed, text, row }) => {
        try {
          await deed.run();
          this.#end(row, text, 'done', green);
        } catch (error) {
          this.#end(row, text, 'error', red);
          throw error;
        }
      }),
    );
  }

  async one(
    kind: 'network' | 'volume' | 'image',
    doing: Doing,
    name: string,
    run: () => Promise<unknown>,
  ): Promise<void> {
    const driver = kind === 'network' ? this.networkDriver : 'default driver';
    this.output.write(
      doing === 'Creating' ? `Creating ${kind} "${name}" with ${driver}\n` : `${doing} ${kind} ${name}\n`,
    );
    await run();
  }

  /** Appends the result to a progress line. On a terminal it rewrites the line in place, above any later lines. */
  #end(row: number, text: string, word: string, colour: (text: string) => string): void {
    const up = this.#lines - row;
    this.output.write(
      this.output.isTerminal ? `\x1b[${up}A\x1b[2K\r${text}${colour(word)}\r\x1b[${up}B` : `${text}${word}\r\n`,
    );
  }
}
