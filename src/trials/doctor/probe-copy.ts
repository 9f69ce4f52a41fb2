import { simulatedEngines } from '../../client/engines/simulated-engines';
import type { ProbeOptions, ProbePlan, ProbeResult } from '../../diagnosis/probe/probe';
import { probe } from '../../diagnosis/probe/probe';
import type { TrialOptions } from '../copy/trial-cluster';
import { withCopy } from '../copy/with-copy';

/** Probes a copy of a simulated swarm. The copy has the same faults, and needs no running clock. */
export function probeCopy({
  plan,
  host,
  state,
  ...options
}: ProbeOptions & Pick<TrialOptions, 'host' | 'state'> & { readonly plan: ProbePlan }): Promise<ProbeResult> {
  return withCopy({ host, state }, ({ trial }) => {
    const { client } = trial;
    client.engines = simulatedEngines(client, (machine) => trial.clientOf(machine));
    return probe(client, plan, { ...options, pause: (milliseconds) => trial.pass(milliseconds) });
  });
}
