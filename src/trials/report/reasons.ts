// Says why each problem doesn't stop a deployment.

import { groupBy } from '../../formats/collections';
import { english, say } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { stops, worstLevelFirst } from '../../problems/judgement';
import { acceptanceOf } from '../judge/acceptance';
import type { Entry, Section, Words } from './report';

/** Lists the problems under their reasons. Notes never stop anything, and so need none. */
export function reasonSection(judgements: readonly Judgement[], words: Words = english): Section {
  const passing = worstLevelFirst(judgements).filter((one) => !stops(one) && one.problem.severity !== 'note');
  const byReason = groupBy(passing, ({ reason }) => (reason ? words(reason) : ''));

  const toEntry = ({ problem }: Judgement): Entry => ({
    message: acceptanceOf([problem]),
    places: problem.places?.slice(0, 1),
  });
  return {
    title: words(say('Why problems pass')),
    entries: [...byReason].map(([message, same]) => ({ message, affects: same.map(toEntry) })),
  };
}
