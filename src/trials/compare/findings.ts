// Compares the findings of the rules.
import type { Diagnostic } from '../../stack/checks';
import type { AnalysedStack } from '../analysis/analysis';
import { problemsOfRules } from '../problems/of-rules';
import type { Problem } from '../problems/problem';
import { identityOf } from '../problems/problem';
import type { Matched } from './match';
import { matchItems } from './match';

export interface Finding extends Problem {
  readonly source: Diagnostic;
  /** The text of the marked line. */
  readonly line: string;
}

const lineBreak = /\r\n?|\n/;
const afterKey = /:.*/;

const readLines = ({ written }: AnalysedStack) =>
  new Map(
    written.sources.map(({ name, document }) => [name, document.text.split(lineBreak).map((line) => line.trim())]),
  );

function listFindings(stack: AnalysedStack): Finding[] {
  const lines = readLines(stack);

  return problemsOfRules(stack).map((problem) => {
    const { file = '', line = 0 } = problem.places?.[0] ?? {};
    return { ...problem, source: problem.source as Diagnostic, line: lines.get(file)?.[line - 1] ?? '' };
  });
}

/** Docker refuses many keys with one code, so the key tells these findings apart. */
const roughKey = (finding: Finding): string =>
  `${identityOf(finding)} ${finding.level} ${finding.source.isRefusal ? finding.line.replace(afterKey, '') : ''}`;

export function compareFindings(before: AnalysedStack | undefined, after: AnalysedStack): Matched<Finding> {
  const closeKey = (finding: Finding) => `${roughKey(finding)} ${finding.line}`;
  const matched = matchItems(before ? listFindings(before) : [], listFindings(after), [closeKey, roughKey]);
  // A new refusal may only hide the other findings.
  const isRefusedAnew = after.written.problems.length > 0 && before?.written.problems.length === 0;
  if (isRefusedAnew) return { added: matched.added, kept: [...matched.kept, ...matched.gone], gone: [] };
  if (!before?.written.problems.some(({ kind }) => kind === 'syntax')) return matched;

  // The rules couldn't look into the base, so its repair uncovers findings on lines that it had already.
  const oldLines = new Set([...readLines(before).values()].flat());
  const uncovered = matched.added.filter(({ line }) => oldLines.has(line));
  const added = matched.added.filter((finding) => !uncovered.includes(finding));
  return { ...matched, added, kept: [...matched.kept, ...uncovered] };
}
