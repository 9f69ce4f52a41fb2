// Decides how long `doctor --wait --url` asks its sites, and sums up their answers.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Site } from '../../rules/routes/site-failed';
import { decidingAnswers, isFailedAnswer } from '../../rules/routes/site-failed';
import { countAnswers } from '../connections/logs/answers';
import { startTime } from '../connections/logs/logged-swarm';

export interface SiteWatch {
  readonly sites: readonly Site[];
  /** Sends no further request, and waits for the open ones. */
  stop(): Promise<void>;
  resume(): void;
}

/** In milliseconds. */
const times = {
  /** For so long after a change, a proxy may still serve the old routes. Traefik reads the labels every 15 seconds. */
  refresh: 20_000,
  /** A site that fails is asked for at least so long after its tasks are steady. */
  retry: 6_000,
};

/** True if asking on wouldn't change the result. The times since the last change and since steady tasks are in milliseconds. */
export function areSitesSettled(sites: readonly Site[], sinceChange: number, sinceSteady: number): boolean {
  const work = sites.every(
    ({ answers }) => answers.length >= decidingAnswers && !answers.slice(-decidingAnswers).some(isFailedAnswer),
  );
  const age = Math.max(sinceChange, sinceSteady);
  return work ? age >= times.refresh : age >= startTime && sinceSteady >= times.retry;
}

export function describeSite({ name, answers }: Site): Message {
  const failed = answers.filter(isFailedAnswer).length;
  return failed === 0
    ? say('No request to {0} failed: {1}.', name, countAnswers(answers))
    : say('Requests to {0} failed for {1}s of {2}s: {3}.', name, failed, answers.length, countAnswers(answers));
}
