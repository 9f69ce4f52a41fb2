import type { LabDnsResponse } from '../../api';
import type { DnsQuestion } from '../../diagnosis/probe/ask';
import { copyCluster } from '../copy/copy-cluster';
import type { SwarmCopyOptions } from '../copy/copy-swarm';
import { machinesOf } from '../copy/machines';
import { TrialCluster } from '../copy/trial-cluster';

/**
 * Returns the DNS answers that tasks of a real swarm should get, from a copy with the same tasks and addresses. A task
 * that doesn't run gets undefined. The copy has neither the swarm's firewalls nor its upstream DNS servers.
 */
export async function expectedAnswers({
  cluster,
  questions,
  signal,
  ...options
}: SwarmCopyOptions & { readonly questions: readonly DnsQuestion[] }): Promise<(LabDnsResponse | undefined)[]> {
  const trial = await TrialCluster.open({ ...options, ...machinesOf(cluster) });
  try {
    await copyCluster(trial, cluster);
    const answers: (LabDnsResponse | undefined)[] = [];
    for (const { task, name, type } of questions) {
      signal?.throwIfAborted();
      const runs = trial.swarm.store.get('task', task)?.Status.State === 'running';
      answers.push(runs ? await trial.client.lab.resolve({ from: task, name, type }) : undefined);
    }
    return answers;
  } finally {
    await trial.close();
  }
}
