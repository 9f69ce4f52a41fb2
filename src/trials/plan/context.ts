import type { Message } from '../../formats/message';
import { english, formatMessage } from '../../formats/message';
import type { DeployedStacks } from '../../stack/change/moved-services';
import type { ClusterView } from '../../stack/checks';
import type { Guess } from '../copy/guess';
import type { StackInput, TrialSettings } from './inputs';

/**
 * The facts against which a change is judged. Only a deployment has `stack`, `loaded` and `read`. Once the change is
 * made, `cluster` has the original services and tasks, and the nodes as the change leaves them.
 */
export interface ChangeContext extends Partial<TrialSettings>, Partial<StackInput> {
  readonly deployedStacks?: DeployedStacks;
  readonly skipsConnections?: boolean;
  /** The swarm as it was read, if `cluster` has the files' values in place of hidden ones. */
  readonly snapshot?: ClusterView;
  /** The engine's errors for the objects that couldn't be copied. */
  readonly uncopied?: readonly string[];
  /** The assumptions that earlier trials of this change have asked for. */
  readonly guesses?: readonly Guess[];
  /** The contents of secrets, which no result may quote. */
  readonly secrets?: readonly string[];
}

/** The context of one stack's deployment. */
export type StackContext = ChangeContext & StackInput;

export const wordsFor =
  ({ translations }: Pick<ChangeContext, 'translations'>) =>
  (message: Message): string =>
    formatMessage(message, (text, ...values) => english({ text: translations?.[text] ?? text, values }));
