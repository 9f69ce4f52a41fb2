// The problems of a plan without `--base` that couldn't compare the uncommitted edits with `HEAD`.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { uncheckedChange, uncheckedProblem } from './unchecked-change';

/** `reason` says why Git can't show the edits. There may be none, but they never count as unchanged. */
export const describeUnseenEdits = (reason: Message): Problem => ({
  kind: 'effect',
  code: uncheckedChange.code,
  level: 'harm',
  clause: 'uncommitted edits weren’t checked',
  message: say('Uncommitted edits weren’t compared with HEAD. {0}', [reason]),
});

/** The plan has tried the file on an empty swarm, so only the effect of its edit is unknown. */
export function doubtEditedFile(file: Parameters<typeof uncheckedProblem>[0]): Problem {
  const message = say('The edit of {0} wasn’t compared with HEAD: {1}.', file.path, [file.reason]);
  return { ...uncheckedProblem(file), kind: 'doubt', level: 'doubt', message };
}
