// Judges the answers that the sites of `doctor --wait --url` gave.
import type { Finding } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { theSwarm } from '../../observation/finding';
import { describeSiteFailed } from '../../rules/routes/site-failed';
import { countAnswers } from '../connections/logs/answers';
import { startTime } from '../connections/logs/logged-swarm';

/** An HTTP status, or the reason why there was none. */
export type SiteAnswer = number | string;

export interface Site {
  /** The URL without its login and its query. */
  readonly name: string;
  /** One answer for each second so far, in the order of the requests. */
  readonly answers: readonly SiteAnswer[];
}

export interface SiteWatch {
  readonly sites: readonly Site[];
  /** Sends no further request, and waits for the open ones. */
  stop(): Promise<void>;
  resume(): void;
}

/** So many answers decide. */
const recent = 4;

/** In milliseconds. */
const times = {
  /** For so long after a change, a proxy may still serve the old routes. Traefik reads the labels every 15 seconds. */
  refresh: 20_000,
  /** A site that fails is asked for at least so long after its tasks are steady. */
  retry: 6_000,
};

const isFailure = (answer: SiteAnswer): boolean => typeof answer === 'string' || answer === 404 || answer >= 500;

/** True if asking on wouldn't change the result. The times since the last change and since steady tasks are in milliseconds. */
export function areSitesSettled(sites: readonly Site[], sinceChange: number, sinceSteady: number): boolean {
  const work = sites.every(({ answers }) => answers.length >= recent && !answers.slice(-recent).some(isFailure));
  const age = Math.max(sinceChange, sinceSteady);
  return work ? age >= times.refresh : age >= startTime && sinceSteady >= times.retry;
}

/** One lost request is no outage, and two answers in a row end one. */
function stillFails({ answers }: Site): boolean {
  const last = answers.slice(-recent);
  return last.slice(-2).some(isFailure) && last.filter(isFailure).length >= Math.min(2, last.length);
}

export const findFailingSites = (sites: readonly Site[]): Finding[] =>
  sites.filter(stillFails).map(({ name, answers }) => ({
    ...describeSiteFailed(name, String(answers.findLast(isFailure))),
    severity: 'error',
    subject: { ...theSwarm, name },
    evidence: [],
  }));

export function describeSite({ name, answers }: Site): Message {
  const failed = answers.filter(isFailure).length;
  return failed === 0
    ? say('No request to {0} failed: {1}.', name, countAnswers(answers))
    : say('Requests to {0} failed for {1}s of {2}s: {3}.', name, failed, answers.length, countAnswers(answers));
}
