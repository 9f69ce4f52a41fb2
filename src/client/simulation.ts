import { openFormer } from '../simulation/engine/listeners/former/open-former';
import type { OpenSimulation, OpenSimulationOptions } from './make-simulation';
import { makeSimulation } from './make-simulation';

export type { OpenSimulation, OpenSimulationOptions } from './make-simulation';

/** Creates a simulated cluster in this process, or restores it from a journal, which may have the old format 1. */
export const openSimulation = (options: OpenSimulationOptions): Promise<OpenSimulation> =>
  makeSimulation({ openFormer, ...options });
