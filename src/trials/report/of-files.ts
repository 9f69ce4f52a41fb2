// Builds the report of what the stack files alone show.

import { groupBy } from '../../formats/collections';
import { english } from '../../formats/message';
import type { Severity } from '../../problems/problem';
import { groupProblems } from '../../rules/check/grouping';
import type { FileProblem } from '../../stack/checks';
import { foldProblems } from './fold';
import type { Report, ReportedProblem } from './report';
import { noBasis } from './report';

export interface FileEntry extends ReportedProblem {
  readonly severity: Severity;
  /** Gives the exact range and the edits, which the released formats print. */
  readonly problem: FileProblem;
}

export interface FilesReport extends Report {
  readonly problems: readonly FileEntry[];
  /** The number of entries of each severity, with the notes that are only counted. */
  readonly tally: Readonly<Record<Severity, number>>;
}

export interface FilesReportOptions {
  /** If true, warnings that are alike have one entry for the whole project. Otherwise they have one for each file. */
  readonly foldsWarnings?: boolean;
  /** If true, notes are only counted by their code. */
  readonly countsNotes?: boolean;
  /** True if nothing suggests that the swarm has several nodes. */
  readonly isOneNode?: boolean;
}

export function fileEntryOf(problem: FileProblem): FileEntry {
  const { code, severity, message, places, services = [] } = problem;
  const isError = severity === 'error';
  return {
    code,
    severity,
    message: english(message),
    places: places?.slice(0, 1),
    services,
    rank: isError ? 'failure' : 'doubt',
    mood: isError ? 'bad' : 'warn',
    problem,
  };
}

export function reportOfFiles(found: readonly FileProblem[], options: FilesReportOptions = {}): FilesReport {
  const entries = options.foldsWarnings ? foldEntries(found, options) : groupProblems(found).map(fileEntryOf);
  // A note that stands for warnings stays in view.
  const isCounted = ({ problem }: FileEntry) => options.countsNotes && problem.severity === 'note';
  const count = (wanted: Severity) => entries.filter(({ severity }) => severity === wanted).length;

  return {
    title: 'Check',
    basis: noBasis,
    problems: entries.filter((entry) => !isCounted(entry)),
    tally: { error: count('error'), warning: count('warning'), note: count('note') },
    counts: countNotes(entries.filter(isCounted)),
    sections: [],
    advice: [],
  };
}

function foldEntries(found: readonly FileProblem[], { isOneNode }: FilesReportOptions): FileEntry[] {
  const entriesOf = (wanted: Severity) =>
    groupProblems(found.filter(({ severity }) => severity === wanted)).map(fileEntryOf);

  const warnings = found.filter(({ severity }) => severity === 'warning');
  const folded = foldProblems(warnings, fileEntryOf, { words: english, isOneNode });
  return [...entriesOf('error'), ...folded, ...entriesOf('note')];
}

function countNotes(notes: readonly FileEntry[]): string[] {
  const codes = [...groupBy(notes, ({ code }) => code)].map(([code, { length }]) =>
    length > 1 ? `${code} (${length})` : code,
  );
  return codes.length > 0 ? [`Notes: ${codes.join(', ')}. Add --notes to see them.`] : [];
}
