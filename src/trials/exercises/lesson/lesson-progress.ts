import type { EngineClient } from '../../../client/engine-client';
import type { HostTimers } from '../../../simulation/engine/lifecycle/pacer';
import { expectationFailure } from '../scenario/judge';
import type { Expectation } from '../scenario/scenario';
import type { Lesson } from './lesson';

export interface LessonProgressOptions {
  readonly client: EngineClient;
  readonly host: HostTimers;
  /** The number of steps completed earlier. */
  readonly done?: number;
  /** Called when the lesson's progress changes. */
  changed(): void;
}

/** The milliseconds after which an unfinished step offers its hint. */
const hintAfter = 45_000;
/** DNS answers, HTTP responses and the loss of a manager cause no event, so they are polled at growing intervals. */
const firstPause = 100;
const longestPause = 4_000;

/** Follows a lesson on a running cluster, and completes each step in turn when its expectations hold. */
export class LessonProgress {
  #done: number;
  #missing: string | undefined;
  #offersHint = false;
  #pause = firstPause;
  #wake: (() => void) | undefined;
  readonly #stop = new AbortController();

  constructor(
    readonly lesson: Lesson,
    private readonly options: LessonProgressOptions,
  ) {
    this.#done = Math.min(options.done ?? 0, lesson.steps.length);
    void this.#follow();
    void this.#listen();
  }

  /** The number of completed steps, which is the index of the next step. */
  get done(): number {
    return this.#done;
  }

  get isOver(): boolean {
    return this.#done === this.lesson.steps.length;
  }

  /** Why the next step isn't complete, in English. Undefined before the first check, and in a mystery, as it names the cause. */
  get missing(): string | undefined {
    return this.lesson.isMystery ? undefined : this.#missing;
  }

  get offersHint(): boolean {
    return this.#offersHint;
  }

  /** Offers the next step's hint without the usual wait. */
  offerHint(): void {
    this.#offersHint = true;
    this.options.changed();
  }

  stop(): void {
    this.#stop.abort();
    this.#wake?.();
  }

  async #follow(): Promise<void> {
    const { client, host, changed } = this.options;
    const { signal } = this.#stop;
    let began = host.now();
    while (!signal.aborted && !this.isOver) {
      const missing = await firstUnmetExpectation(client, this.lesson.steps[this.#done]!.expectations);
      if (signal.aborted) return;
      const isLate = host.now() - began >= hintAfter * 1_000;
      if (missing === undefined) {
        this.#done++;
        began = host.now();
        this.#pause = firstPause;
      }
      const offersHint = missing !== undefined && (isLate || this.#offersHint);
      const isNews = missing !== this.#missing || offersHint !== this.#offersHint;
      this.#missing = missing;
      this.#offersHint = offersHint;
      if (isNews || missing === undefined) changed();
      if (missing !== undefined) await this.#sleep();
    }
    this.#stop.abort();
  }

  /** Subscribes to changes of the swarm's objects, and resubscribes when the cluster is replaced. */
  async #listen(): Promise<void> {
    const { client, host } = this.options;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        for await (const _ of client.lab.changes(signal)) {
          this.#pause = firstPause;
          this.#wake?.();
        }
      } catch {
        // The node is off, or the cluster was replaced. The loop retries.
      }
      await new Promise<void>((resolve) => void host.schedule(longestPause, resolve));
    }
  }

  /** Waits until shortly after the next change, or until the next poll is due. */
  #sleep(): Promise<void> {
    const { host } = this.options;
    return new Promise((resolve) => {
      const cancel = host.schedule(this.#pause, resolve);
      this.#pause = Math.min(this.#pause * 2, longestPause);
      this.#wake = () => {
        this.#wake = undefined;
        cancel();
        host.schedule(firstPause, resolve);
      };
    });
  }
}

/**
 * Returns the first unmet expectation's message, or undefined. Expectations that send requests have side effects, so
 * they are checked last.
 */
export async function firstUnmetExpectation(
  client: EngineClient,
  expectations: readonly Expectation[],
): Promise<string | undefined> {
  const isRequest = ({ check }: Expectation): boolean => check === 'request';
  const ordered = [...expectations.filter((expectation) => !isRequest(expectation)), ...expectations.filter(isRequest)];
  for (const expectation of ordered) {
    const message = await expectationFailure({ client }, expectation);
    if (message !== undefined) return message;
  }
  return undefined;
}
