// Compares the findings of the rules.

import type { Problem } from '../../problems/problem';
import { identityOf } from '../../problems/problem';
import type { FileProblem } from '../../stack/checks';
import type { AnalysedStack } from '../analysis/analysis';
import { problemsOfRules } from '../problems/of-rules';
import type { Matched } from './match';
import { matchItems } from './match';

export interface Finding extends Problem {
  readonly source: FileProblem;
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
    return { ...problem, source: problem.source as FileProblem, line: lines.get(file)?.[line - 1] ?? '' };
  });
}

/** Docker refuses many keys with one code, so the key tells these findings apart. */
const roughKey = (finding: Finding): string =>
  `${identityOf(finding)} ${finding.level} ${finding.source.isRefusal ? finding.line.replace(afterKey, '') : ''}`;

export function compareFindings(before: AnalysedStack | undefined, after: AnalysedStack): Matched<Finding> {
  const closeKey = (finding: Finding) => `${roughKey(finding)} ${finding.line}`;
  const matched = matchItems(before ? listFindings(before) : [], listFindings(after), [closeKey, roughKey]);

  const uncovered = before && isUnreadable(before) ? findOnLinesOf(before, matched.added) : [];
  const covered = after.written.problems.length > 0 ? findOnLinesOf(after, matched.gone) : [];
  return {
    added: matched.added.filter((finding) => !uncovered.includes(finding)),
    kept: [...matched.kept, ...uncovered, ...covered],
    gone: matched.gone.filter((finding) => !covered.includes(finding)),
  };
}

/** True if a mistake keeps the rules from the services, and so hides their findings. */
const isUnreadable = ({ written: { problems, config } }: AnalysedStack): boolean =>
  problems.some(({ kind }) => kind === 'syntax' || Object.keys(config.services).length === 0);

function findOnLinesOf(stack: AnalysedStack, findings: readonly Finding[]): Finding[] {
  const lines = new Set([...readLines(stack).values()].flat());
  return findings.filter(({ line }) => lines.has(line));
}
