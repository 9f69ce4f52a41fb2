/** The timer of the next refresh. The earliest request wins. Times are in wall milliseconds. */
export class NextLook {
  readonly #look: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #due = Number.POSITIVE_INFINITY;
  #restUntil = 0;

  constructor(look: () => void) {
    this.#look = look;
  }

  get isPlanned(): boolean {
    return this.#due !== Number.POSITIVE_INFINITY;
  }

  /** Schedules a refresh unless an earlier one is due. `before` runs just before the refresh. */
  plan(delay: number, before: () => void = () => {}): void {
    if (Date.now() + delay >= this.#due) return;
    clearTimeout(this.#timer);
    this.#due = Date.now() + delay;
    this.#timer = setTimeout(
      () => {
        this.#due = Number.POSITIVE_INFINITY;
        before();
        this.#look();
      },
      Math.min(delay, 2 ** 31 - 1),
    );
  }

  /** Schedules a refresh for an event, no earlier than the end of the throttle period. */
  planSoon(delay: number): void {
    this.plan(Math.max(delay, this.#restUntil - Date.now()));
  }

  /** Delays event-driven refreshes for a while, to free the thread after heavy work. */
  rest(milliseconds: number): void {
    this.#restUntil = Date.now() + milliseconds;
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#due = Number.POSITIVE_INFINITY;
  }
}
