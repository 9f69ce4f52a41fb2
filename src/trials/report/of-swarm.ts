// Builds the report of a running swarm.

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { oneLine } from '../../formats/one-line';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { shortList } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { rolledBack } from '../../rules/updates/rolled-back';
import { updatePaused } from '../../rules/updates/update-paused';
import type { JudgedSwarm } from '../doctor/judged';
import type { Entry, Report, Words } from './report';
import { entriesOf, entryOf, withEntries, wordTable } from './report';
import { headlineOf, tablesOf } from './swarm-sections';

const line = (message: Message): string => oneLine(english(message)).replaceAll('\t', ' ');

/** A page has room for each note and each limit, which a text joins. */
interface SwarmPage {
  readonly words: Words;
  readonly toEntry: (finding: Judgement<SwarmProblem>) => Entry;
}

export function reportOfSwarm(judged: JudgedSwarm, page?: SwarmPage): Report {
  const { findings, requests = [], unchecked } = judged;
  const { words, toEntry } = page ?? { words: line, toEntry: toTextEntry };

  const notes = findings.filter(({ level }) => level === 'note');
  const sections = [
    { title: words(say('Notes')), entries: page ? notes.map(toEntry) : noteEntries(notes) },
    { title: words(say('Not checked')), entries: entriesOf(page ? unchecked.map(words) : foldLimits(unchecked)) },
  ];

  return {
    title: words(headlineOf(judged)),
    usesWords: true,
    basis: { swarm: requests.map(words), stacks: [] },
    problems: findings.filter(({ level }) => level !== 'note').map(toEntry),
    counts: [],
    tables: tablesOf(judged).map((table) => wordTable(table, words)),
    sections: withEntries(sections),
    advice: [],
  };
}

const toTextEntry = (one: Judgement<SwarmProblem>): Entry => ({ ...entryOf(one, line), command: one.problem.command });

/** Leaves out the notes, and the caveats that were as true before the release. */
function shortReportOf(judged: JudgedSwarm): Report {
  const news = judged.unchecked.filter(({ isNews }) => isNews).map(line);
  return { ...reportOfSwarm(judged), sections: withEntries([{ title: 'Not checked', entries: entriesOf(news) }]) };
}

/** The short report of a release that is well, with its evidence. */
export function reportOfWellStack(judged: JudgedSwarm, release: number | undefined): Report {
  const { title, basis, ...report } = shortReportOf(judged);
  const evidence = judged.wait?.evidence?.map(line).join('; ');
  const own = release === undefined ? '' : ` It runs release ${release}.`;

  return {
    ...report,
    title: title + own,
    basis: { ...basis, swarm: [...(evidence ? [`Seen: ${evidence}.`] : []), ...basis.swarm] },
  };
}

/** The evidence for an update that has ended starts with the reason, and ends with the engine's own message. */
function putCauseFirst<One extends Judgement>(finding: One): One {
  const { code, message, evidence: [cause, ...rest] = [] } = finding;
  const isEffect = (code === updatePaused.code || code === rolledBack.code) && rest.length > 0;
  return isEffect && cause ? { ...finding, message: cause, evidence: rest.toSpliced(-1, 0, message) } : finding;
}

/** The short report of a release that has failed. The caller names the way back for all of it, so no service gets its own. */
export function reportOfFailedStack(judged: JudgedSwarm): Report {
  const findings = judged.findings.map((one) => {
    const rollsBack = one.problem.repair?.steps.some(({ kind }) => kind === 'rollback');
    return putCauseFirst(rollsBack ? { ...one, problem: { ...one.problem, command: undefined } } : one);
  });
  return { ...shortReportOf({ ...judged, findings }), startsWithProblems: true };
}

/** Returns one entry for each kind of note. A note about a task quotes its log, so it stands alone. */
function noteEntries(notes: readonly Judgement<SwarmProblem>[]): Entry[] {
  return [...Map.groupBy(notes, (note) => (note.problem.task ? note : note.code)).values()].flatMap(
    ([first, ...others]) => {
      const names = others.map(({ problem }) => problem.subject.name);
      const more = names.length > 0 ? ` The same goes for ${shortList(names, 3)}.` : '';
      return first ? { message: line(first.message) + more, code: first.code } : [];
    },
  );
}

/** Returns a line for each open question, and one for all standing limits. */
function foldLimits(unchecked: JudgedSwarm['unchecked']): string[] {
  const questions = unchecked.filter(({ topic }) => !topic).map(line);
  const topics = unchecked.flatMap(({ topic }) => (topic ? line(topic) : [])).join('; ');
  return topics ? [...questions, `${topics.charAt(0).toUpperCase()}${topics.slice(1)}.`] : questions;
}
