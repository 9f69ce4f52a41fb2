import type { EngineRequest, EngineResponse } from '../simulation/engine/http';
import type { OpenSimulation } from './make-simulation';
import type { SimulationClock } from './simulation-clock';

/** The editor's interface to a simulation, which runs in this thread or in a worker. */
export interface HostedSimulation {
  readonly nodeNames: readonly string[];
  readonly clock: SimulationClock;
  /** The damage found in the journal that the simulation was restored from. */
  readonly damage?: string;
  /** Handles a request to a node's engine. Rejects with EngineUnreachable. */
  request(node: string, request: EngineRequest): Promise<EngineResponse>;
  /** Like `request`, for callers that forward the response: JSON may be returned as bytes. */
  relay(node: string, request: EngineRequest): Promise<EngineResponse>;
  /** Replaces the cluster with the cluster of another journal. */
  load(lines: readonly string[]): Promise<void>;
  /** Replays new lines of a journal that another program writes. Rejects if they don't continue the current history. */
  follow(lines: readonly string[]): Promise<void>;
  /** Writes the current virtual time to the journal. */
  checkpoint(): Promise<void>;
  /** Retries writing the journal, and rejects if that still fails. */
  settle(): Promise<void>;
  /** Stops storing the journal; the simulation keeps running. */
  release(): Promise<void>;
  /** Stops the clock and closes the journal. */
  close(): Promise<void>;
}

export function asHostedSimulation(simulation: OpenSimulation): HostedSimulation {
  const { live, clock, damage } = simulation;
  const request = (node: string, asked: EngineRequest) => live.request(node, asked);
  return {
    get nodeNames() {
      return simulation.cluster.engines.map(({ name }) => name);
    },
    clock,
    ...(damage !== undefined && { damage }),
    request,
    relay: request,
    load: async (lines) => void (await live.load(lines)),
    follow: (lines) => live.follow(lines),
    checkpoint: () => live.checkpoint(),
    settle: () => live.settle(),
    release: () => live.release(),
    close: () => simulation.close(),
  };
}
