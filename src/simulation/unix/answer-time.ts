// A server answers within one event, also through proxies, so it can't wait. Its client waits in its place.
import type { Micros } from '../runtime';
import { millisecond, second } from '../runtime';
import type { Process } from './process';
import { sleep } from './process';
import type { Holder, HttpOutcome } from './programs/http/http';
import type { Run } from './run-command';

/** The time that programs have waited for the answer that is being made. */
let waited: Micros = 0;
let holder: Holder | undefined;

export function delayAnswer(milliseconds: number): void {
  if (milliseconds > 0) waited += Math.round(Math.min(milliseconds, 1e9) * millisecond);
}

/** Gives a server's answer, the time that it and the servers behind it have waited, and the application that waited. */
export function timed<Answer>(answer: () => Answer): readonly [Answer, Micros, Holder | undefined] {
  const before = waited;
  waited = 0;
  holder = undefined;
  const result = [answer(), waited, holder] as const;
  waited += before;
  return result;
}

/** Names the application that has made the present answer wait. */
export function holdAnswer(by: Holder): void {
  holder = by;
}

/** Waits for an answer that took its server a while. False where the client gives up after `seconds`. */
export function* comesInTime({ sim }: Process, took: Micros = 0, seconds = Number.POSITIVE_INFINITY): Run<boolean> {
  if (took > 0) yield sleep(sim, Math.min(took, Math.round(seconds * second)));
  return took <= seconds * second;
}

type Answer = Extract<HttpOutcome, { kind: 'answer' }>;

/**
 * Waits for a slow answer; undefined where the client gives up after `seconds`. When the application's container ends meanwhile, the
 * connection closes without an answer, or a proxy in between answers 502.
 */
export function* awaited(
  process: Process,
  answer: Answer,
  seconds = Number.POSITIVE_INFINITY,
): Run<Answer | undefined> {
  const { took = 0, held } = answer;
  if (took === Number.POSITIVE_INFINITY) return undefined;
  if (!held) return (yield* comesInTime(process, took, seconds)) ? answer : undefined;
  const { sim } = process;
  const end = sim.now + Math.min(took, Math.round(seconds * second));
  const step = Math.max(100 * millisecond, Math.round(took / 100));
  // A server that ends in order does so just as its last answer leaves.
  while (sim.now + step < end) {
    yield sleep(sim, step);
    if (sim.now >= end || (yield* held.runs())) continue;
    return held.isPassed ? { ...answer, status: 502, headers: {}, body: 'Bad Gateway' } : { ...answer, raw: '' };
  }
  yield sleep(sim, Math.max(0, end - sim.now));
  return took <= seconds * second ? answer : undefined;
}
