// Builds the report of a running swarm.

import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import { oneLine } from '../../formats/one-line';
import type { SwarmProblem } from '../../observation/finding';
import { shortList } from '../../observation/finding';
import type { Examination } from '../doctor/report';
import type { Table } from '../doctor/sections';
import { headlineOf, listUnchecked, tablesOf } from '../doctor/sections';
import type { Entry, Report, ReportedProblem, ReportTable } from './report';
import { entriesOf, entryOf, withEntries } from './report';

const line = (message: Message): string => oneLine(english(message)).replaceAll('\t', ' ');

/** The gate has already made errors of the findings that it stops. */
export function reportOfSwarm(examination: Examination): Report {
  const { findings, requests = [] } = examination;
  const sections = [
    { title: 'Notes', entries: noteEntries(findings.filter(({ severity }) => severity === 'note')) },
    { title: 'Not checked', entries: entriesOf(foldLimits(listUnchecked(examination))) },
  ];

  return {
    title: line(headlineOf(examination)),
    basis: { swarm: requests.map(line), stacks: [] },
    problems: findings.filter(({ severity }) => severity !== 'note').map(problemEntry),
    counts: [],
    tables: tablesOf(examination).map(wordTable),
    sections: withEntries(sections),
    advice: [],
  };
}

function problemEntry(finding: SwarmProblem): ReportedProblem {
  const { severity, command, services = [] } = finding;
  const isError = severity === 'error';
  return {
    ...entryOf(finding, line),
    severity,
    command: command && oneLine(command),
    services,
    rank: isError ? 'failure' : 'doubt',
    mood: isError ? 'bad' : 'warn',
  };
}

/** Returns one entry for each kind of note. A note about a task quotes its log, so it stands alone. */
function noteEntries(notes: readonly SwarmProblem[]): Entry[] {
  return [...groupBy(notes, (note) => (note.task ? note : note.code)).values()].flatMap(([first, ...others]) => {
    if (!first) return [];

    const names = shortList(
      others.map(({ subject }) => subject.name),
      3,
    );
    return { message: line(first.message) + (names ? oneLine(` The same goes for ${names}.`) : '') };
  });
}

/** Returns a line for each open question, and one for all standing limits. */
function foldLimits(unchecked: Examination['unchecked']): string[] {
  const questions = unchecked.filter(({ topic }) => !topic).map(line);
  const topics = unchecked.flatMap(({ topic }) => (topic ? line(topic) : [])).join('; ');
  return topics ? [...questions, `${topics.charAt(0).toUpperCase()}${topics.slice(1)}.`] : questions;
}

const wordTable = ({ title, header, rows, legend }: Table): ReportTable => ({
  title: line(title),
  header: header.map(line),
  rows: rows.map((cells) => cells.map(({ lines }) => lines.map(line))),
  legend: line(legend),
});
