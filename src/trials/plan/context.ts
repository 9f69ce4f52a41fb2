import type { Node, Service, ServiceSpec, Task, TaskSpec } from '../../api';
import { isRunning, takesTasks } from '../../observation/observation';
import { nodeMeetsConstraints } from '../../observation/slots';
import type { StoredService } from '../../simulation/swarm/objects';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { ClusterView } from '../../stack/checks';
import { riskyChangesBetween, uncertainSettings } from '../../stack/change/fields';
import type { Guess } from './guesses';
import type { PlannedRollout, PlanOptions } from './plan';
import type { RiskyChange } from '../../stack/change/risky-changes';

/**
 * The facts against which a change is judged. Only a deployment has `stack`, `loaded` and `read`. Once the change is
 * made, `cluster` has the original services and tasks, and the nodes as the change leaves them.
 */
export interface ChangeContext extends Partial<PlanOptions> {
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

export const wordsFor =
  ({ translations }: Pick<ChangeContext, 'translations'>) =>
  (message: Message): string =>
    formatMessage(message, (text, ...values) => english({ text: translations?.[text] ?? text, values }));

