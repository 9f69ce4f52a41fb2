// Marks lines in a pull request, with the workflow commands of GitHub Actions.

import path from 'node:path';
import { escapeCiCommands, oneLine } from '../formats/one-line';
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
export function annotateReport({ problems, sections }: Pick<Report, 'problems' | 'sections'>): void {
  for (const problem of problems) {
    const [first, ...others] = problem.rank === 'refusal' ? (problem.affects ?? []) : [];
    for (const entry of [first ?? problem, ...others]) annotate(problem.mood === 'bad' ? 'error' : 'warning', entry);
  }
  for (const entry of sections.flatMap(({ entries }) => entries)) if (entry.places?.length) annotate('warning', entry);
}
