import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';

export const uncheckedChange: Cause = {
  code: 'unchecked-change',
  level: 'harm',
  provenBy: 'files',
  clause: 'a changed file wasn’t checked',
  page: {
    title: 'A changed file wasn’t checked',
    what: 'A file has changed since the commit that you passed to `--base`, but Swarmscope couldn’t plan the change, so its effect is unknown. The file is a stack file, may be one, or is read by a stack.',
    details: [
      'If Swarmscope knows that you deploy the stack, the plan exits with 2. So it does for an unsure file whose problems would stop the change, for a stack outside a sparse checkout, and for one that the change both edits and excludes. Any other file only counts in the report’s first line.',
      'Without `--base`, the plan exits with 2 if Git can’t show your uncommitted edits.',
      'An edit of a proxy’s settings isn’t checked unless Swarmscope can list the proxy’s routes.',
      'A change can’t be checked if Docker refuses the stack both before and after it, or refuses an example value. The same holds if the earlier version can’t be read, if Git doesn’t track the stack file, or if the file is a template with loops or conditions.',
      'A file in a mounted folder isn’t checked if it is hidden, or if the folder is too large to copy. That stops nothing.',
    ],
    fix: 'Take the step that the report names for the file. To pass the change unchecked, add `--accept unchecked-change:STACK`.',
    manual: 'plan.md#changes-that-cant-be-checked',
  },
};

interface UncheckedInput {
  readonly path: string;
  readonly stack?: string | undefined;
  readonly reason: Message;
  readonly step: Message;
  readonly isDeployed: boolean;
  readonly isInQuestion?: boolean;
}

export function uncheckedProblem({ path, stack, reason, step, isDeployed, isInQuestion }: UncheckedInput): Problem {
  const { code } = uncheckedChange;
  const clause = isInQuestion ? 'the answer depends on whether you deploy an unsure file' : uncheckedChange.clause;
  const message = isInQuestion
    ? say('{0} is unsure: {1}.', path, [reason])
    : say('{0} wasn’t checked: {1}.', path, [reason]);

  return { kind: 'effect', code, level: isDeployed ? 'harm' : 'note', clause, stack, message, fix: step };
}
