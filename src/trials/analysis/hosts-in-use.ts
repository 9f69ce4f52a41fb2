// Adds to a plan what only the running swarm knows about a lost host name: whether visitors use it.
import { say } from '../../formats/message';
import type { ReadLogs } from '../../observation/logs';
import type { Gate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import type { ClusterView } from '../../stack/checks';
import { findUseOfHosts } from '../connections/logs/used-hosts';
import { judge } from '../judge/judge';
import { isConnectionProblem } from '../plan/connection-problem';
import type { JudgedPlan } from '../plan/plan';

export interface HostEvidence {
  readonly cluster: ClusterView;
  readonly readLogs: ReadLogs;
  /** The addresses that the user has named as the sites. */
  readonly urls: readonly string[];
  readonly gate?: Gate | undefined;
}

/** The loss of a name that is in use is harm. It reads no log for a plan that loses no name. */
export async function addHostsInUse(plan: JudgedPlan, evidence: HostEvidence): Promise<JudgedPlan> {
  const { cluster, readLogs, urls, gate } = evidence;
  const swarm = { ...cluster, now: Date.parse(cluster.time ?? '') || 0 };
  const asked = urls.map((address) => new URL(address).hostname);

  async function complete(judgement: Judgement): Promise<Judgement> {
    const { problem, excuse } = judgement;
    const lost = isConnectionProblem(problem) && !excuse ? problem.change?.lost : undefined;
    if (!lost) return judgement;

    const named = lost.hosts.find((host) => asked.includes(host));
    const use = named
      ? say('You have named {0} as the address of your site.', named)
      : await findUseOfHosts(lost, swarm, readLogs);
    if (!use) return judgement;

    const [harm = judgement] = judge([{ ...problem, level: 'harm', evidence: [use] }], { plan, gate });
    return harm;
  }

  return { ...plan, judgements: await Promise.all(plan.judgements.map(complete)) };
}
