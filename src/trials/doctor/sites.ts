// Decides how long `doctor --wait --url` asks its sites, and sums up their answers.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Site } from '../../rules/routes/site-failed';
import { isFailedAnswer, isFailingSite, provingAnswers } from '../../rules/routes/site-failed';
import { mayBeProxyStatus } from '../connections/logs/access-log';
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
  retry: 12_000,
};

/** True if asking on wouldn't change the result. The times since the last change and since steady tasks are in milliseconds. */
export function areSitesSettled(sites: readonly Site[], sinceChange: number, sinceSteady: number): boolean {
  const works = ({ answers }: Site) =>
    answers.length >= provingAnswers && !answers.slice(-provingAnswers).some(isFailedAnswer);
  // After a good answer, the failures may have ended.
  const failsNow = (site: Site) => isFailingSite(site) && site.answers.slice(-1).some(isFailedAnswer);

  const age = Math.max(sinceChange, sinceSteady);
  if (sites.every(works)) return age >= times.refresh;
  return sites.some(failsNow) && age >= startTime && sinceSteady >= times.retry;
}

/** Traefik's own health page. */
const pingPath = /\/ping\/?$/;

/** Says that a site wasn't checked, if its proxy may have given all its answers without asking a server. */
export function describeProxyAnswers({ name, answers }: Site): Message[] {
  const good = answers.filter((answer) => !isFailedAnswer(answer));
  if (good.length === 0 || !(pingPath.test(name) || good.every(mayBeProxyStatus))) return [];

  return [
    say(
      "The site behind {0} wasn't checked, because a proxy may give these answers itself: {1}. Pass the address of a page that the application serves without a login.",
      name,
      countAnswers(good),
    ),
  ];
}

export function describeSite({ name, answers }: Site): Message {
  const failed = answers.filter(isFailedAnswer).length;
  return failed === 0
    ? say('No request to {0} failed: {1}.', name, countAnswers(answers))
    : say('Requests to {0} failed for {1}s of {2}s: {3}.', name, failed, answers.length, countAnswers(answers));
}
