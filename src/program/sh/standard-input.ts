import { TextQueue } from '../../simulation/unix/pipe';

/** The milliseconds after which input that hasn't ended is treated as a pipe that stays open. */
const longestRead = 500;

/** The process's standard input, which is read only once a program requests it. */
export class StandardInput extends TextQueue {
  #begun = false;

  /** `hold` freezes the swarm's clock until a promise settles. */
  constructor(private readonly hold?: (work: Promise<void>) => Promise<void>) {
    super();
  }

  /** True if a program has started to read the input, and the input hasn't ended. */
  get awaited(): boolean {
    return this.#begun && !this.ended;
  }

  override onMore(listener: () => void): void {
    super.onMore(listener);
    if (this.#begun) return;
    this.#begun = true;
    process.stdin.setEncoding('utf8');
    process.stdin.on('data', (text: string) => this.write(text));
    process.stdin.on('end', () => this.end());
    if (process.stdin.isTTY) return;
    // Reading a file or a closed pipe takes no virtual time, however slow this machine is.
    void this.hold?.(
      new Promise((resolve) => {
        process.stdin.on('end', resolve);
        setTimeout(resolve, longestRead).unref();
      }),
    );
  }

  /** Closes stdin, so that the program can exit even if more input could arrive. */
  close(): void {
    if (this.#begun) process.stdin.destroy();
  }
}
