// Draws the problems, tables and sections of a report as HTML.

import { stops } from '../../../problems/judgement';
import type { Entry, Report, ReportCell, ReportedProblem, ReportTable, Section } from '../../../trials/report/report';
import { t } from '../../../views/model/l10n';
import { levelWord } from '../../../views/model/level-word';
import { htmlList, htmlText, section } from './html';
import type { AskDns } from './plan-connections';
import type { PlaceLinks } from './plan-links';

export interface EntryLinks {
  readonly links: PlaceLinks;
  readonly askDns?: AskDns;
}

/** Draws everything below a report's headline. */
export function reportParts({ basis, problems, counts, tables = [], sections }: Report, links: EntryLinks): string[] {
  return [
    ...basis.swarm.map((line) => `<p class="quiet">${htmlText(line)}</p>`),
    ...problems.map((problem) => problemPart(problem, links)),
    ...counts.map((line) => `<p>${htmlText(line)}</p>`),
    ...tables.map(tablePart),
    ...sections.map((part) => sectionPart(part, links)),
  ];
}

function tablePart({ title, header, rows, legend }: ReportTable): string {
  const head = header.map((text) => `<th>${htmlText(text)}</th>`).join('');
  const body = rows.map((cells) => `<tr>${cells.map(cellPart).join('')}</tr>`).join('');
  const table = `<table class="grid"><tr>${head}</tr>${body}</table>`;
  return section(title, rows.length, `${table}<p class="quiet">${htmlText(legend)}</p>`);
}

function cellPart({ lines, isBad }: ReportCell, column: number): string {
  const text = lines.map(htmlText).join('<br>');
  return column === 0 ? `<th>${text}</th>` : `<td${isBad ? ' class="bad"' : ''}>${text}</td>`;
}

function edgeOf(problem: ReportedProblem): string {
  if (problem.outcome === 'accepted') return 'quiet';
  return stops(problem) ? 'bad' : 'warn';
}

export const problemPart = (problem: ReportedProblem, links: EntryLinks): string =>
  `<div class="problem ${edgeOf(problem)}-edge">${entryPart(problem, links, true)}</div>`;

export const sectionPart = ({ title, entries }: Section, links: EntryLinks): string =>
  section(title, entries.length, htmlList(entries.map((entry) => entryPart(entry, links, false))));

function entryPart(entry: Entry, entryLinks: EntryLinks, isProblem: boolean): string {
  const { message, service = '', places = [], evidence = [], affects = [], fix, command, buttons = [] } = entry;
  const { links, askDns } = entryLinks;
  const linked = (text: string) => links.text(text, service);

  const head = [...places.map((place) => `${links.place(place)} `), linked(message), markPart(entry)].join('');
  const details = [
    evidence.length > 0 ? `<pre>${evidence.map(linked).join('\n')}</pre>` : '',
    affects.length > 0 ? htmlList(affects.map((affected) => entryPart(affected, entryLinks, isProblem))) : '',
    fix && entry.outcome !== 'accepted' ? `<p>${linked(t('Fix: {0}', fix))}</p>` : '',
    command ? `<pre class="command">${htmlText(command)}</pre>` : '',
    buttons.length > 0 ? `<p class="actions">${buttons.map(buttonPart).join('')}</p>` : '',
    askDns?.(entry.question, isProblem),
  ].join('');

  const summary = `<summary>${htmlText(t('Details'))}</summary>`;
  return head + (entry.isFolded ? `<details class="lookup">${summary}${details}</details>` : details);
}

const buttonPart = ({ id, label }: NonNullable<Entry['buttons']>[number]): string =>
  `<button id="${id}" class="link">${htmlText(label)}</button>`;

function markPart({ level, code, outcome }: Entry): string {
  if (!level || !code) return '';

  const [kind, word] = outcome === 'accepted' ? [outcome, t('accepted')] : [level, levelWord(level)];
  return ` <span class="mark ${kind}">${htmlText(`${word}: ${code}`)}</span>`;
}
