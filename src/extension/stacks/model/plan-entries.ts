// Draws the problems and the sections of a report as HTML.
import type { Entry, ReportedProblem, Section } from '../../../trials/report/report';
import { t } from '../../../views/model/l10n';
import { htmlList, htmlText, section } from './html';
import type { AskDns } from './plan-connections';
import type { PlaceLinks } from './plan-links';

export interface EntryLinks {
  readonly links: PlaceLinks;
  readonly askDns: AskDns;
}

export const problemPart = (problem: ReportedProblem, links: EntryLinks): string =>
  `<div class="problem ${problem.mood}-edge">${entryPart(problem, links, true)}</div>`;

export const sectionPart = ({ title, entries }: Section, links: EntryLinks): string =>
  section(title, entries.length, htmlList(entries.map((entry) => entryPart(entry, links, false))));

function entryPart(entry: Entry & Partial<ReportedProblem>, entryLinks: EntryLinks, isProblem: boolean): string {
  const { message, service = '', places = [], evidence = [], affects = [], fix, question } = entry;
  const { links, askDns } = entryLinks;

  return [
    ...places.map((place) => `${links.place(place)} `),
    links.text(message, service),
    markPart(entry),
    evidence.length > 0 ? `<pre>${links.text(evidence.join('\n'), service)}</pre>` : '',
    affects.length > 0 ? htmlList(affects.map((affected) => entryPart(affected, entryLinks, isProblem))) : '',
    fix ? `<p>${htmlText(t('Fix: {0}', fix))}</p>` : '',
    askDns(question, isProblem),
  ].join('');
}

/** Returns the level and code of an objection. */
function markPart({ level, code }: Partial<ReportedProblem>): string {
  if (!level) return '';

  const word = { failure: t('failure'), harm: t('harm'), doubt: t('doubt') }[level];
  return ` <span class="mark ${level}">${htmlText(`${word}: ${code}`)}</span>`;
}
