import type { Message } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { NodeSetting } from '../../simulation/swarm/precedent';

/**
 * An assumption that lets a service's simulated tasks get past a failure. `doubt` is absent if a running task proves
 * the assumption, or the plan already lists it.
 */
export interface Guess {
  readonly service: string;
  /** The outcome that the copy should force for the service's tasks. */
  readonly kind: 'starts' | 'healthy' | 'runs';
  readonly waives?: NodeSetting;
  /** True if the failures that the swarm no longer shows don't happen again. */
  readonly isRepaired?: true;
  readonly doubt?: Problem;
  readonly warning?: Message;
}

/** Two guesses with one key have the same effect on a copy. */
export const keyOfGuess = ({ service, kind, waives, isRepaired }: Guess): string =>
  JSON.stringify([service, kind, waives, isRepaired]);
