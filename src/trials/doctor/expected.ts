import type { LabDnsResponse } from '../../api';
import type { DnsQuestion } from '../../diagnosis/probe/ask';
import type { SwarmCopyOptions } from '../copy/copy-swarm';
import { withCopy } from '../copy/with-copy';

/**
 * Returns the DNS answers that tasks of a real swarm should get, from a copy with the same tasks and addresses. A task
 * that doesn't run gets undefined. The copy has neither the swarm's firewalls nor its upstream DNS servers.
 */
export const expectedAnswers = (options: SwarmCopyOptions & { readonly questions: readonly DnsQuestion[] }) =>
  withCopy(options, async ({ trial }) => {
    const answers: (LabDnsResponse | undefined)[] = [];
    for (const { task, name, type } of options.questions) {
      options.signal?.throwIfAborted();
      const runs = trial.swarm.store.get('task', task)?.Status.State === 'running';
      answers.push(runs ? await trial.client.lab.resolve({ from: task, name, type }) : undefined);
    }
    return answers;
  });
