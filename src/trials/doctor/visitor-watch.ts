// Notices during a wait that visitors keep failing, so that the wait can say so and examine the stack at once.
import type { EngineClient } from '../../client/engine-client';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isUnreached, listLastFailures, minFailures } from '../connections/logs/shares';
import { countAnswers } from '../connections/logs/visits';
import type { Traffic } from './traffic';
import { listVisitsSince, readAccessLogs } from './traffic';

/** In milliseconds: the pause between two readings, and the time before the deployment that shows what worked. */
const times = { pause: 3_000, lookBack: 30_000 };

export class VisitorWatch {
  #readAt = Number.NEGATIVE_INFINITY;
  #hasTold = false;

  /** `start` is the engine's time of the first write. */
  constructor(
    private readonly client: EngineClient,
    private readonly traffic: Traffic,
    private readonly start: number,
    private readonly tell: (news: Message) => void = () => {},
  ) {}

  /** True if a new reading shows that the last requests for a route, or for one of its pages, have all failed. */
  async seesFailures(now: number): Promise<boolean> {
    if (now - this.#readAt < times.pause) return false;

    this.#readAt = now;
    const logs = await readAccessLogs(this.client, this.traffic, { since: this.start - times.lookBack });
    const visits = listVisitsSince(logs, this.traffic, this.start);
    const failures = [
      ...Map.groupBy(visits, ({ traefik }) => traefik?.router).values(),
      ...Map.groupBy(visits, ({ path }) => path).values(),
    ]
      .map(listLastFailures)
      .find((run) => run.length >= minFailures && now - (run.at(-1)?.time ?? 0) < 2 * times.pause);
    if (!failures) return false;

    if (!this.#hasTold)
      this.tell(
        failures.every((one) => isUnreached(one) || one.status < 500)
          ? say(
              'Visitors reach no task ({0}). A new task that has opened no port yet may still be starting.',
              countAnswers(failures),
            )
          : say('Visitors get errors ({0}).', countAnswers(failures)),
      );
    this.#hasTold = true;
    return true;
  }
}
