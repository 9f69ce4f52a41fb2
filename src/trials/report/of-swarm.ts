// Builds the report of a running swarm.

import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import { oneLine } from '../../formats/one-line';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import type { JudgedSwarm } from '../doctor/judged';
import { severityOf } from '../doctor/judged';
import type { Table } from '../doctor/sections';
import { headlineOf, tablesOf } from '../doctor/sections';
import type { Entry, Report, ReportedProblem, ReportTable } from './report';
import { entriesOf, entryOf, withEntries } from './report';

const line = (message: Message): string => oneLine(english(message)).replaceAll('\t', ' ');

export function reportOfSwarm(judged: JudgedSwarm): Report {
  const { judgements, requests = [], unchecked } = judged;
  const isNote = (judgement: Judgement) => severityOf(judgement) === 'note';
  const sections = [
    { title: 'Notes', entries: noteEntries(judgements.filter(isNote).map(({ problem }) => problem)) },
    { title: 'Not checked', entries: entriesOf(foldLimits(unchecked)) },
  ];

  return {
    title: line(headlineOf(judged)),
    basis: { swarm: requests.map(line), stacks: [] },
    problems: judgements.filter((one) => !isNote(one)).map(problemEntry),
    counts: [],
    tables: tablesOf(judged).map(wordTable),
    sections: withEntries(sections),
    advice: [],
  };
}

function problemEntry(judgement: Judgement<SwarmProblem>): ReportedProblem {
  const { problem, level } = judgement;
  const { command, services = [] } = problem;
  const isError = stops(judgement);
  return {
    ...entryOf(problem, line),
    severity: severityOf(judgement),
    level,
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
function foldLimits(unchecked: JudgedSwarm['unchecked']): string[] {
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
