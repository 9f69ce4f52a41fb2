import type { Problem } from '../../../problems/problem';
import { deployStack } from '../../../stack/deploy/deploy';
import { beforeDeploy } from '../../../stack/deploy/read';
import { assumedImages } from '../../complete/fitting/assumed-images';
import { assumedLines } from '../../complete/fitting/assumption';
import { hasMissingInputs, missingText } from '../../complete/fitting/complete-stack';
import { RolloutRecorder } from '../../copy/rollout';
import { findNeeds, withCopy } from '../../copy/with-copy';
import type { StackInput, TrialSettings } from '../../plan/inputs';
import { applyGuesses } from '../../run/change/precedents';
import { findAssumed } from '../../run/stacks/plan-stacks';
import type { ChaosOptions, ChaosReport } from './chaos';
import { runChaos } from './chaos';

export interface ChaosTarget extends TrialSettings {
  /** A stack to deploy before the run. */
  readonly stack?: StackInput;
}

export interface ChaosResult extends ChaosReport {
  /** The engine's errors for the objects that couldn't be copied. */
  readonly doubts: readonly string[];
  /** The run's assumptions, as a plan lists them. */
  readonly assumed: readonly string[];
  readonly assumedImages: readonly string[];
  /** The questions about the services that run only by a guess. */
  readonly guessed: readonly Problem[];
}

/** Runs a chaos test on a copy of a swarm, or on a stack alone. Throws the engine's error if the stack is refused. */
export async function tryChaos({ stack, ...target }: ChaosTarget, options: ChaosOptions): Promise<ChaosResult> {
  if (stack?.missing && hasMissingInputs(stack.missing)) throw new Error(missingText(stack.missing));
  const refusal = stack && beforeDeploy(stack.loaded).refusal;
  if (refusal !== undefined) throw new Error(refusal);

  const { seed, signal } = options;
  const settings = { ...target, seed, signal };
  const ofStack = stack && { stacks: findNeeds([stack], target.disk), assumed: await findAssumed(settings, stack) };

  return withCopy({ ...settings, ...ofStack }, async ({ trial, uncopied, assumptions, guesses }) => {
    const recorder = new RolloutRecorder(trial);
    if (stack) {
      await deployStack(trial.client, stack.loaded.config, { stack: stack.stack }, { read: stack.read, signal });
      applyGuesses(trial, guesses);
    }

    return {
      ...(await runChaos(trial, recorder, options)),
      doubts: uncopied,
      assumed: assumedLines([...(stack?.assumptions ?? []), ...assumptions]),
      assumedImages: stack ? assumedImages(stack.loaded.config, target.images) : [],
      guessed: guesses.flatMap(({ doubt }) => doubt ?? []),
    };
  });
}
