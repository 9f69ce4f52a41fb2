// Stands in for `thread/trials`, in tests that aren't about connections or forecasts.
import type { LiveResults } from '../../views/connections/live-trial';

export const trials = {
  async run(name: string): Promise<LiveResults> {
    if (name === 'forecastRequests' || name === 'planForPage') throw new Error('this test has no forecasts');
    return { surelyUsed: new Set() };
  },
  prepare() {},
  async close() {},
};

export const backgroundTrials = trials;
