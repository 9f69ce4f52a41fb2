// Marks lines in a pull request, with the workflow commands of GitHub Actions.

import path from 'node:path';
import { english } from '../formats/message';
import { escapeCiCommands, oneLine } from '../formats/one-line';
import type { FileProblem } from '../stack/checks';
import type { SourceDocument } from '../stack/yaml/source';
import type { Entry, Report } from '../trials/report/report';

const escapeText = (text: string): string => escapeCiCommands(oneLine(text)).replaceAll('%', '%25');
const escapeProperty = (text: string): string => escapeText(text).replace(/[:,]/g, encodeURIComponent);

/** Writes to the standard error, which the runner reads too, so that any format can go to a file. */
function annotate(level: 'error' | 'warning', { places = [], code, message, evidence = [], fix }: Entry): void {
  const properties = [`title=${escapeProperty(code ?? 'Swarmscope')}`];
  const [place] = places;
  if (place) {
    const file = path
      .relative(process.env.GITHUB_WORKSPACE ?? '.', place.file)
      .split(path.sep)
      .join('/');
    properties.unshift(`file=${escapeProperty(file)}`, `line=${place.line}`);
  }

  const lines = [message, ...evidence, ...(fix ? [`Fix: ${fix}`] : [])];
  process.stderr.write(`::${level} ${properties.join(',')}::${lines.map(escapeText).join('%0A')}\n`);
}

/** Marks a report's problems, and its other entries that have a line. */
export function annotateReport({ problems, sections }: Report): void {
  for (const problem of problems) {
    const [first, ...others] = problem.rank === 'refusal' ? (problem.affects ?? []) : [];
    for (const entry of [first ?? problem, ...others]) annotate(problem.mood === 'bad' ? 'error' : 'warning', entry);
  }
  for (const entry of sections.flatMap(({ entries }) => entries)) if (entry.places?.length) annotate('warning', entry);
}

export function annotateFindings(found: readonly FileProblem[], documents: ReadonlyMap<string, SourceDocument>): void {
  for (const { file, range, severity, code, message } of found) {
    const line = documents.get(file)?.position(range.start).line ?? 1;
    if (severity !== 'note') annotate(severity, { places: [{ file, line }], code, message: english(message) });
  }
}
