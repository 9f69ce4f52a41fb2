/**
 * The timer of the model's next refresh. Of several scheduled times, the earliest wins. Times are in wall-clock
 * milliseconds.
 */
export class RefreshTimer {
  readonly #refresh: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #due = Number.POSITIVE_INFINITY;
  #throttledUntil = 0;

  constructor(refresh: () => void) {
    this.#refresh = refresh;
  }

  get isScheduled(): boolean {
    return this.#due !== Number.POSITIVE_INFINITY;
  }

  /** Schedules a refresh unless an earlier one is due. `before` runs just before the refresh. */
  schedule(delay: number, before: () => void = () => {}): void {
    if (Date.now() + delay >= this.#due) return;
    clearTimeout(this.#timer);
    this.#due = Date.now() + delay;
    this.#timer = setTimeout(
      () => {
        this.#due = Number.POSITIVE_INFINITY;
        before();
        this.#refresh();
      },
      Math.min(delay, 2 ** 31 - 1),
    );
  }

  /** Schedules a refresh for an event, no earlier than the end of the throttle period. */
  scheduleThrottled(delay: number): void {
    this.schedule(Math.max(delay, this.#throttledUntil - Date.now()));
  }

  /** Delays event-driven refreshes for a while, to free the thread after heavy work. */
  throttle(milliseconds: number): void {
    this.#throttledUntil = Date.now() + milliseconds;
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#due = Number.POSITIVE_INFINITY;
  }
}
