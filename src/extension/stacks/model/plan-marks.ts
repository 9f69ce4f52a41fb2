import { rulingsOn } from '../../../trials/plan/objections';
import type { Plan } from '../../../trials/plan/plan';
import { t } from '../../../views/model/l10n';
import { htmlText } from './html';

/** Returns the HTML that follows an entry of a plan: the level and code of its objection, if it raises one. */
export type MarkOf = (entry: object) => string;

export function objectionMarks(plan: Plan): MarkOf {
  const objections = new Map(rulingsOn(plan).map(({ entry, objection }) => [entry, objection]));
  return (entry) => {
    const objection = objections.get(entry);
    if (!objection) return '';

    const { level, code } = objection;
    const word = { failure: t('failure'), harm: t('harm'), doubt: t('doubt') }[level];
    return ` <span class="mark ${level}">${htmlText(`${word}: ${code}`)}</span>`;
  };
}
