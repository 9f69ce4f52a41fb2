// Completes the doctor's report by trying the services' connections on a copy of the swarm.
import { shownText } from '../../formats/credentials';
import { say } from '../../formats/message';
import type { CopyTrialOptions } from '../connections/try-on-copy';
import { tryOnCopy } from '../connections/try-on-copy';
import type { Connections, ExaminedSwarm, Report } from './report';
import { reportOf } from './report';
import { leaderProfile, withTriedRepairs } from './try-repairs';

export { readForReport } from './read-for-report';

/** Tries a swarm's connections on a copy. If copying fails, returns the reason instead of throwing. */
export async function connectionsIn(options: CopyTrialOptions): Promise<Connections> {
  const { nodes, tasks, networks } = options.cluster;
  if (!nodes || !tasks || !networks) return { tried: [] };
  try {
    return {
      tried: await tryOnCopy({ ...options, profile: options.profile ?? leaderProfile(options.cluster) }),
    };
  } catch (error) {
    options.signal?.throwIfAborted();
    const why = shownText((error as Error).message);
    return { tried: [], failure: say("Connections weren't checked, because the swarm couldn't be copied: {0}", why) };
  }
}

/** Builds the doctor's report, including the connection tests. Throws if the requested stack doesn't exist. */
export async function fullReport({
  swarm,
  ...options
}: Omit<CopyTrialOptions, 'cluster'> & { readonly swarm: ExaminedSwarm }): Promise<Report> {
  const report = reportOf(swarm, options.stack, await connectionsIn({ ...options, cluster: swarm }));
  return { ...report, findings: await withTriedRepairs({ ...options, cluster: swarm, findings: report.findings }) };
}
