// Says why each problem doesn't stop a deployment.

import { english, say } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { byLevel } from '../../problems/level';
import { acceptanceOf } from '../judge/acceptance';
import type { Entry, Section, Words } from './report';

/** Lists the problems under their reasons. Notes never stop anything, and so need none. */
export function reasonSection(judgements: readonly Judgement[], words: Words = english): Section {
  const passing = judgements.filter((one) => !stops(one) && one.problem.level !== 'note').sort(byLevel);
  const byReason = Map.groupBy(passing, ({ reason, level, outcome, isListed }) => {
    const mildness = outcome === 'passes' && isListed && level !== 'note' && say('--fail-on {0} would stop it.', level);
    return [reason, mildness].flatMap((sentence) => (sentence ? words(sentence) : [])).join(' ');
  });

  const toEntry = (one: Judgement): Entry => ({ message: acceptanceOf([one]), places: one.places?.slice(0, 1) });
  return {
    title: words(say('Why problems pass')),
    entries: [...byReason].map(([message, same]) => ({ message, affects: same.map(toEntry) })),
  };
}
