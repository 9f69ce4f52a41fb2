import { openFormer } from '../../simulation/engine/listeners/former/open-former';
import { nodeTimers, wallClock } from '../../simulation/engine/listeners/host-timers';
import type { HostedSimulation } from '../hosted-simulation';
import { asHostedSimulation } from '../hosted-simulation';
import { makeSimulation } from '../make-simulation';
import { browser } from './browser';
import type { BackgroundOptions } from './open';

/** In a browser, the simulation runs in time slices on the extension host's thread. */
export async function openInBackground({
  journal,
  config,
  speed,
  paused,
}: BackgroundOptions): Promise<HostedSimulation> {
  await browser.load?.();
  return asHostedSimulation(
    await makeSimulation({
      host: nodeTimers,
      wallClock,
      openFormer,
      ...(config && { config }),
      ...(journal && { journal }),
      ...(speed !== undefined && { speed }),
      ...(paused !== undefined && { paused }),
    }),
  );
}
