/** The simulation's thread ended unexpectedly. Confirmed changes are in its journal file, if it has one. */
export class SimulationEnded extends Error {
  /** `kept` is true if there is a journal file. `limit` is the memory limit that was exceeded, in MB. */
  constructor(
    message: string,
    readonly kept: boolean,
    readonly limit?: number,
  ) {
    super(message);
    this.name = 'SimulationEnded';
  }
}

export function toSimulationEnded(error: NodeJS.ErrnoException, kept: boolean, limit: number): SimulationEnded {
  if (error.code !== 'ERR_WORKER_OUT_OF_MEMORY') return new SimulationEnded(error.message, kept);
  return new SimulationEnded(`the simulation needs more than the ${limit} MB of memory that it may take`, kept, limit);
}
