import { oneLine } from '../../formats/one-line';

interface Terminal {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

const clearLine = '\r\x1b[K';

/** Shows the progress of a trial of several stacks in one line of a terminal. A log gets nothing. */
export class Progress {
  readonly #isShown: boolean;

  constructor(
    stackCount: number,
    private readonly terminal: Terminal = process.stderr,
  ) {
    this.#isShown = stackCount > 1 && terminal.isTTY === true && process.env.TERM !== 'dumb';
  }

  show(text: string): void {
    const width = (this.terminal.columns || 80) - 1;
    if (this.#isShown) this.terminal.write(clearLine + oneLine(text).slice(0, width));
  }

  /** Returns the stacks with the callbacks that show their deployment. */
  following<Stack extends { readonly stack: string }>(stacks: readonly Stack[]): Stack[] {
    this.show(`Preparing a simulated swarm for ${stacks.length} stacks…`);

    return stacks.map((stack, index) => {
      const isLast = index === stacks.length - 1;
      const next = isLast ? ', then waiting for the tasks and trying the connections' : '';
      return {
        ...stack,
        onDeploy: () => this.show(`Deploying ${stack.stack} (${index + 1} of ${stacks.length})${next}…`),
      };
    });
  }

  /** Runs `work`, and then clears the line. */
  async during<Result>(work: () => Promise<Result>): Promise<Result> {
    try {
      return await work();
    } finally {
      this.show('');
    }
  }
}
