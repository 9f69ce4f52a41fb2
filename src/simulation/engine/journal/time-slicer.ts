import type { Micros } from '../../runtime';
import { millisecond } from '../../runtime';
import type { HostTimers } from '../lifecycle/pacer';

/** The longest time that work runs before it yields to the event loop. */
const slice: Micros = 4 * millisecond;
/** The pause between slices, in milliseconds, while no caller waits for the result. */
const pause = 16;

/** Splits long work into time slices, and yields to the event loop between them. */
export class TimeSlicer {
  readonly #host: HostTimers;
  readonly #isAwaited: () => boolean;
  #sliceStart: Micros;
  /** The total time spent yielding. */
  left: Micros = 0;

  constructor(host: HostTimers, isAwaited: () => boolean = () => true) {
    this.#host = host;
    this.#isAwaited = isAwaited;
    this.#sliceStart = host.now();
  }

  /** Yields to the event loop if the current time slice is used up. */
  async yieldIfDue(): Promise<void> {
    const began = this.#host.now();
    if (began - this.#sliceStart < slice) return;
    await new Promise<void>((resolve) => {
      this.#host.schedule(this.#isAwaited() ? 0 : pause, resolve);
    });
    this.#sliceStart = this.#host.now();
    this.left += this.#sliceStart - began;
  }
}
