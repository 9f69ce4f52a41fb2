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
    private readonly stackCount: number,
    private readonly terminal: Terminal = process.stderr,
  ) {
    this.#isShown = stackCount > 1 && terminal.isTTY === true && process.env.TERM !== 'dumb';
  }

  show(text: string): void {
    const width = (this.terminal.columns || 80) - 1;
    if (this.#isShown) this.terminal.write(clearLine + oneLine(text).slice(0, width));
  }

  readonly onDeploy = (stack: string, position: number, count: number): void => {
    const next = position === count ? ', then waiting for the tasks and trying the connections' : '';
    this.show(`Deploying ${stack} (${position} of ${count})${next}…`);
  };

  /** Runs `work`, and then clears the line. */
  async during<Result>(work: () => Promise<Result>): Promise<Result> {
    this.show(`Preparing a simulated swarm for ${this.stackCount} stacks…`);
    try {
      return await work();
    } finally {
      this.show('');
    }
  }
}
