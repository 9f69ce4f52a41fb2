import type { Options } from '../../options';
import type { Process } from '../../process';

/** The long options of `comm` and `join` that control the check for sorted input. */
export const orderOptions = { 'check-order': 'check', 'nocheck-order': 'nocheck' };

/** Checks that two files are sorted, as GNU `comm` and `join` do. */
export class OrderCheck {
  /**
   * True once a line had no match in the other file. Without `--check-order`, the order is checked only from then on.
   */
  hasUnpaired = false;
  readonly #unsorted = new Set<number>();

  constructor(
    private readonly process: Process,
    private readonly options: Options,
  ) {}

  /** True if `--check-order` has found an unsorted line, which ends the program. */
  get hasStopped(): boolean {
    return this.options.has('check') && this.#unsorted.size > 0;
  }

  /** Warns that a line is out of order, at most once for each file. */
  warn(side: number, message: string): void {
    const counts = this.options.has('check') || (this.hasUnpaired && !this.options.has('nocheck'));
    if (!counts || this.hasStopped || this.#unsorted.has(side)) return;
    this.#unsorted.add(side);
    this.process.stderr(`${this.process.argv[0]}: ${message}\n`);
  }

  /** Returns the exit code, after a final warning if a file wasn't sorted. */
  end(): number {
    if (this.#unsorted.size === 0) return 0;
    if (!this.hasStopped) this.process.stderr(`${this.process.argv[0]}: input is not in sorted order\n`);
    return 1;
  }
}
