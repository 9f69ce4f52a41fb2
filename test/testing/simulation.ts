import { once } from 'es-toolkit/function';
import { onTestFinished, TestRunner } from 'vitest';
import { EngineClient } from '../../src/client/engine-client';
import * as product from '../../src/client/simulation';
import { nodeTimers } from '../../src/simulation/engine/listeners/host-timers';

export interface TestSimulation extends product.OpenSimulation {
  /** A client of `swarm-1`. */
  readonly client: EngineClient;
  /** Lets virtual time pass. */
  pass(milliseconds: number): Promise<unknown>;
}

/** Opens a simulated swarm, which closes when the test ends. One that several tests share needs `close` in `afterAll`. */
export async function openSimulation(options: Partial<product.OpenSimulationOptions> = {}): Promise<TestSimulation> {
  const simulation = await product.openSimulation({ host: nodeTimers, ...options });
  const client = new EngineClient(simulation.transportFor('swarm-1'));
  const close = once(simulation.close);
  if (TestRunner.getCurrentTest()) onTestFinished(() => close());

  return Object.assign(simulation, {
    client,
    close,
    pass: (milliseconds: number) => client.lab.step({ milliseconds }),
  });
}
