import type { Options } from '../../options';
import type { Process } from '../../process';

/** The long options of `comm` and `join` that are about the order of their input. */
export const orderOptions = { 'check-order': 'check', 'nocheck-order': 'nocheck' };

/** Watches the order of two files, as GNU's `comm` and `join` do. */
export class OrderCheck {
  /** Without `--check-order`, the order counts only behind a line that has no partner. */
  hasUnpaired = false;
  readonly #unsorted = new Set<number>();

  constructor(
    private readonly process: Process,
    private readonly options: Options,
  ) {}

  /** Whether `--check-order` has ended the program. */
  get hasStopped(): boolean {
    return this.options.has('check') && this.#unsorted.size > 0;
  }

  /** Warns of a line that belongs before the one in front of it, once for each file. */
  warn(side: number, message: string): void {
    const counts = this.options.has('check') || (this.hasUnpaired && !this.options.has('nocheck'));
    if (!counts || this.hasStopped || this.#unsorted.has(side)) return;
    this.#unsorted.add(side);
    this.process.stderr(`${this.process.argv[0]}: ${message}\n`);
  }

  /** Gives the exit code. */
  end(): number {
    if (this.#unsorted.size === 0) return 0;
    if (!this.hasStopped) this.process.stderr(`${this.process.argv[0]}: input is not in sorted order\n`);
    return 1;
  }
}
