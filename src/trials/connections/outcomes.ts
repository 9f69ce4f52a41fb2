import type { Trouble } from '../../api';
import { describeTrouble } from '../../diagnosis/causes';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Outcome } from './connection';

export const works: Outcome = { result: 'works' };
export const worksInPart: Outcome = { result: 'works', isPartial: true };

export const fails = (code: string, cause: Message, fix: Message): Outcome => ({ result: 'fails', code, cause, fix });
export const failsBy = (trouble: Trouble): Outcome => ({
  result: 'fails',
  code: trouble.kind,
  ...describeTrouble(trouble),
});

export const notChecked = (cause: Message, code?: string): Outcome => ({ result: 'not checked', cause, code });
export const noTaskOutcome = (service: string): Outcome =>
  notChecked(say('{0} has no running task.', service), 'no-task');
export const unknownSetup = (service: string): Outcome =>
  notChecked(say("The copy doesn't know the settings of {0}.", service));
export const maybeUnused = (service: string, host: string): Outcome =>
  notChecked(say('{0} may not connect to {1} at all.', service, host));

/** Ranks outcomes from the best to the worst. */
export const rankOf = ({ result, isPartial }: Outcome): number =>
  result === 'fails' ? 3 : result === 'not checked' ? 2 : Number(isPartial === true);

export const worstOf = (outcomes: readonly Outcome[]): Outcome =>
  outcomes.reduce((worst, outcome) => (rankOf(outcome) > rankOf(worst) ? outcome : worst), works);
