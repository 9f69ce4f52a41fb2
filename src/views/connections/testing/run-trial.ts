import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import type { RunTrial } from '../live-trial';
import { tryLiveConnections } from '../live-trial';

export const runInThisThread: RunTrial = (trial) => tryLiveConnections(trial, nodeTimers);
