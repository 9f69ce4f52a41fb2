/** Keeps the displayed DNS answer or table current while the simulation changes. */

import { messageOf } from '../../api/errors';
import { t } from '../model/l10n';
import { askEverywhere } from './everywhere';
import { answerKey } from './model/answer-table';
import { pickContainerOnSharedNetwork, sameOrSiblingContainer } from './model/asker';
import type { ClientCaches } from './model/client-cache';
import { findMapCause } from './model/map-cause';
import { shortName } from './model/names';
import { resultText } from './model/result';
import { finalTargets } from './model/targets';
import type { Answer, AnswerRow, AnswerTable, Asker, Question } from './protocol';
import type { AskOptions } from './queries';
import { answerWithoutAsker, askDns, queryContextOf } from './queries';
import { NameWatch } from './watch';

export interface Follower {
  /** Signals that the swarm has changed. */
  touch(): void;
  stop(): void;
}

export interface FollowOptions<Shown> {
  readonly options: (signal: AbortSignal) => Promise<AskOptions>;
  /** The minimum wall time between two polls, in milliseconds. */
  readonly rest: number;
  /** Receives the current answer after each poll, and the reason if the answer can't be updated. */
  readonly show: (shown: Shown, halted?: string) => void;
}

/** No event says that a new task has begun to listen. So a refused connection is retried this often after each change. */
const retries = { most: 30, milliseconds: 2_000 };

/**
 * Keeps a DNS answer current. Polls with a plain lookup and repeats the full query only after a change, because the
 * full query may send an HTTP request or fill a client's cache.
 */
export function followAnswer(answer: Answer, caches: ClientCaches, how: FollowOptions<Answer>): Follower {
  const { question } = answer;
  // If the query has a port or a client cache, which a plain lookup ignores, compare only these fields of the first
  // lookup with the answer.
  const parts = question.port === undefined && question.cache === 'none' ? undefined : ['targets', 'behind', 'address'];
  let seen: string | undefined;
  let retriesLeft = retries.most;
  let isRetryDue = false;
  const serviceIn = ({ directory }: AskOptions) => directory.state.services.get(answer.service ?? '');
  // Like the form, the answer returns to the first container's slot once that has a task again.
  const firstAsker = answer.asker;
  const askerIn = (options: AskOptions) => {
    const service = serviceIn(options);
    const same = sameOrSiblingContainer(firstAsker || answer.asker, options.directory.askers);
    return service ? pickContainerOnSharedNetwork(service, options.directory, same?.id) : same;
  };

  const follower = follow(
    question,
    how,
    askerIn,
    async (watch, options, asker) => {
      const service = serviceIn(options);
      if (!asker && answer.asker !== '') return goneText(answer.asker, options);
      if (!asker && !service) return t('The service is gone.');
      const onMap = asker && findMapCause(question, asker, options.directory);
      const looked = JSON.stringify([asker?.id, watch.finding, watch.lines[0]?.text, onMap]);
      const isSame = seen
        ? seen === looked
        : asker?.id === question.from && JSON.stringify(watch.finding, parts) === JSON.stringify(answer.finding, parts);
      if (!isSame) retriesLeft = retries.most;
      if (!asker || !isSame || isRetryDue) {
        isRetryDue = false;
        const { replies: _, ...now } = asker
          ? await askDns({ ...question, from: asker.id }, asker, caches, options)
          : { ...answerWithoutAsker(question, service!, options.directory), replies: [] };
        const first =
          answer.asker === '' ? undefined : { result: resultText(answer), ends: finalTargets(answer.finding) };
        answer = { ...now, service: answer.service, first: answer.first ?? first };
      }
      seen = looked;
      return undefined;
    },
    () => answer,
  );

  const timer = setInterval(() => {
    isRetryDue = answer.finding.isRefused === true && retriesLeft-- > 0;
    if (isRetryDue) follower.touch();
  }, retries.milliseconds);
  const stop = () => {
    clearInterval(timer);
    follower.stop();
  };
  return { ...follower, stop };
}

/** Rebuilds the table of DNS answers after each change of the swarm, since any row may be affected. */
export function followTable(table: AnswerTable, how: FollowOptions<AnswerTable>): Follower {
  const { question } = table;
  const placesOf = ({ clients }: AnswerRow) =>
    clients.flatMap(({ name, nodes }) => nodes.map((node) => `${name} ${node}`));
  const first = new Map(
    table.rows.flatMap((row) => {
      const key = row.isChanged ? '' : answerKey(row);
      return placesOf(row).map((place) => [place, key]);
    }),
  );
  const markChange = (row: AnswerRow): AnswerRow => {
    const key = answerKey(row);
    return { ...row, isChanged: placesOf(row).some((place) => (first.get(place) ?? key) !== key) };
  };

  // The watched container sets the pace, and one from the first row is the likeliest to wait for gossip.
  const askerIn = ({ directory }: AskOptions) => {
    const { name, nodes = [] } = table.rows[0]?.clients[0] ?? {};
    const isFirst = (asker: Asker) =>
      asker.node === nodes[0] && (directory.serviceOf(asker)?.Spec.Name ?? asker.name) === name;
    return directory.askers.find(isFirst) ?? directory.askers[0];
  };
  return follow(
    question,
    how,
    askerIn,
    async (_, options) => {
      const now = await askEverywhere(question, options);
      table = { ...now, rows: now.rows.map(markChange) };
      return undefined;
    },
    () => table,
  );
}

function goneText(container: string, { directory }: AskOptions): string {
  const name = shortName(container);
  return directory.services.some(({ Spec }) => container.startsWith(`${Spec.Name}.`))
    ? t('{0} has stopped. The lookup will be repeated from the task that replaces it.', name)
    : t('{0} no longer exists, so this DNS answer is no longer updated.', name);
}

/**
 * Calls `renew` whenever a `NameWatch` polls, so that changes delayed by gossip are seen too. If `renew` can't update
 * the result, it returns the reason.
 */
function follow<Shown>(
  question: Question,
  { options, rest, show }: FollowOptions<Shown>,
  askerIn: (options: AskOptions) => Asker | undefined,
  renew: (watch: NameWatch, options: AskOptions, asker: Asker | undefined) => Promise<string | undefined>,
  current: () => Shown,
): Follower {
  const abort = new AbortController();
  let listed: AskOptions | undefined;
  const watch: NameWatch = new NameWatch(question, {
    rest,
    async findAsker() {
      listed = await options(abort.signal);
      const asker = askerIn(listed);
      return asker && { resolver: listed.resolver, view: queryContextOf(asker, listed) };
    },
    async changed() {
      const halted = listed ? await renew(watch, listed, askerIn(listed)).catch(messageOf) : watch.lines[0]?.text;
      if (!abort.signal.aborted) show(current(), halted);
    },
  });
  return {
    touch: () => watch.touch(),
    stop() {
      abort.abort();
      watch.stop();
    },
  };
}
