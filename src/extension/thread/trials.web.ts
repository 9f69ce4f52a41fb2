import type { Trials } from './trial-functions';
import { trialFunctions } from './trial-functions';
import type { TrialThread } from './trials';

/** In a browser, trials run in the extension host's thread, in time slices. */
export const trials: Pick<TrialThread, 'run' | 'prepare' | 'close'> = {
  run<N extends keyof Trials>(trial: N, ...given: Parameters<Trials[N]>) {
    const act = trialFunctions[trial] as (...args: readonly unknown[]) => Promise<Awaited<ReturnType<Trials[N]>>>;
    return act(...given);
  },
  prepare() {},
  async close() {},
};

export const backgroundTrials = trials;
