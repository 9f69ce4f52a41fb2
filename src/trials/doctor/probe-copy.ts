import { simulatedEngines } from '../../client/engines/simulated-engines';
import type { ProbeOptions, ProbePlan, ProbeResult } from '../../diagnosis/probe/probe';
import { probe } from '../../diagnosis/probe/probe';
import type { TrialOptions } from '../copy/trial-cluster';
import { TrialCluster } from '../copy/trial-cluster';

/** Probes a copy of a simulated swarm. The copy has the same faults, and needs no running clock. */
export async function probeCopy({
  plan,
  host,
  state,
  ...options
}: ProbeOptions & Pick<TrialOptions, 'host' | 'state'> & { readonly plan: ProbePlan }): Promise<ProbeResult> {
  const trial = await TrialCluster.open({ host, state });
  try {
    const { client } = trial;
    client.engines = simulatedEngines(client, (machine) => trial.clientOf(machine));
    return await probe(client, plan, { ...options, pause: (milliseconds) => trial.pass(milliseconds) });
  } finally {
    await trial.close();
  }
}
