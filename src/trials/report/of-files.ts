// Builds the report of what the stack files alone show.

import { english } from '../../formats/message';
import type { Judgement } from '../../problems/judgement';
import { byLevel } from '../../problems/level';
import type { FileProblem } from '../../stack/checks';
import { foldProblems, mergeRepeats } from './fold';
import { entryOf } from './report';

export type FileJudgement = Judgement<FileProblem>;

/** The problem gives the exact range and the edits. */
export const fileEntryOf = (one: FileJudgement) => ({ ...entryOf(one, english), problem: one.problem });

/** Warnings that are alike have one entry for the whole project, and other problems one for each file. */
export function listFileEntries(judgements: readonly FileJudgement[], isVerbose = false) {
  const isFolded = ({ level }: FileJudgement) => level === 'warning' && !isVerbose;
  const folded = foldProblems(judgements.filter(isFolded), fileEntryOf, { words: english });
  const others = mergeRepeats(judgements.filter((one) => !isFolded(one))).map(fileEntryOf);

  return [...others, ...folded].sort(byLevel);
}

export function countNotes(notes: readonly { readonly code?: string | undefined }[]): string[] {
  const codes = [...Map.groupBy(notes, ({ code }) => code)].map(([code, { length }]) =>
    length > 1 ? `${code} (${length})` : code,
  );
  return codes.length > 0 ? [`Notes: ${codes.join(', ')}. Add --notes to see them.`] : [];
}
