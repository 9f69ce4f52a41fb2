// Completes the doctor's report with a copy of the swarm, and with the recent logs of its tasks.

import type { Service } from '../../api';
import type { Observation } from '../../diagnosis';
import { shownText } from '../../formats/credentials';
import { say } from '../../formats/message';
import type { ReadLogs, TaskLog } from '../../observation/logs';
import { isTemporary } from '../../observation/temporary';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import type { TriedConnection } from '../connections/connection';
import { withLogEvidence } from '../connections/logs/evidence';
import { findUnprovenPort } from '../connections/logs/listeners';
import { LoggedSwarm } from '../connections/logs/logged-swarm';
import type { Deployment } from '../connections/logs/repeats';
import { isStandIn, withoutLocalConnections, withStandIns } from '../connections/manager/stand-ins';
import { hasRouteLabels, readsRouteLabels } from '../connections/roles';
import { inStack } from '../connections/try-all';
import type { CopyTrialOptions } from '../connections/try-on-copy';
import { tryOnCopy } from '../connections/try-on-copy';
import { findProfile } from '../copy/machines';
import { judgeCutOffNodes } from './cut-off';
import type { Connections, Examination } from './report';
import { reportOf } from './report';
import { findFileProxies, findRivals } from './rivals';
import { withTakenNames } from './taken-names';
import { testLoggedCauses } from './tested-causes';
import { withTriedRepairs } from './try-repairs';

export { readForReport } from './read-for-report';

export interface ExamineOptions extends CopyTrialOptions {
  readonly cluster: CopyTrialOptions['cluster'] & Partial<Pick<Observation, 'now'>>;
  /** Without this function, or without the swarm's `now`, no log is read. */
  readonly readLogs?: ReadLogs | undefined;
  readonly deployment?: Deployment | undefined;
}

/** Tries a swarm's connections on a copy. If copying fails, returns the reason instead of throwing. */
export async function connectionsIn({ readLogs, deployment, ...options }: ExamineOptions): Promise<Connections> {
  // An exact copy has the files itself, and has no place for further services.
  const cluster = options.state ? options.cluster : withStandIns(options.cluster);
  const { nodes, tasks, networks, services = [], now } = cluster;
  if (!nodes || !tasks || !networks) return { tried: [] };

  try {
    const { alsoTries, concerns } = scopeOf(cluster, options.stack);
    const profile = options.profile ?? findProfile(cluster);
    const onCopy = await tryOnCopy({ ...options, cluster, profile, alsoTries });
    const ofSwarm = withTakenNames(withoutLocalConnections(onCopy, cluster), services);
    const swarm = { ...cluster, now: now ?? 0 };
    const all = judgeCutOffNodes(ofSwarm, swarm, cluster.onManager?.cutOffNodes ?? []);
    if (!readLogs || now === undefined) return { tried: all.filter(concerns) };

    const searched = services.filter(
      (service) => inStack(options.stack)(service) && !isStandIn(service) && !isTemporary(service),
    );
    const { read, logs } = keepLatestLogs(readLogs);
    const evidence = await withLogEvidence(all, swarm, read, {
      isContainer: isStandIn,
      concerns,
      searched,
      deployment,
    });
    const logged = new LoggedSwarm(swarm);
    const servers = all.filter(concerns).flatMap((one) => findUnprovenPort(one, logged)?.server ?? []);
    return { ...testLoggedCauses(evidence, logs, swarm), servers: [...new Set(servers)] };
  } catch (error) {
    options.signal?.throwIfAborted();
    const why = shownText((error as Error).message);
    return { tried: [], failure: say("Connections weren't checked, because the swarm couldn't be copied: {0}", why) };
  }
}

/** The first request for a task's log gets its end. Later ones ask for its past. */
function keepLatestLogs(readLogs: ReadLogs) {
  const logs = new Map<string, TaskLog>();
  const read: ReadLogs = async (requests) => {
    const answers = await readLogs(requests);
    for (const [id, log] of answers) if (!logs.has(id)) logs.set(id, log);
    return answers;
  };
  return { read, logs };
}

/**
 * A stack also answers for the ways of others to its services, for the routes that its own proxy serves, and for the
 * names and routes of others that it may have taken.
 */
function scopeOf(cluster: CopyTrialOptions['cluster'], stack: string | undefined) {
  const { services = [] } = cluster;
  const own = services.filter(inStack(stack));
  const names = new Set(own.map(({ Spec }) => Spec.Name));
  const hasProxy = stack !== undefined && own.some(readsRouteLabels);
  const others = new Set(stack === undefined ? [] : [...findRivals(own, services), ...findFileProxies(stack, cluster)]);

  return {
    alsoTries: (service: Service) => isStandIn(service) || (hasProxy && hasRouteLabels(service)) || others.has(service),
    concerns: ({ service, host, proxy = service, leadsTo = [] }: TriedConnection) =>
      [service, proxy, ...leadsTo].some((name) => names.has(name)) || host.startsWith(`${stack}_`),
  };
}

/** Builds the doctor's report, including the connection tests. Throws if the requested stack doesn't exist. */
export async function fullReport({
  swarm,
  ...options
}: Omit<ExamineOptions, 'cluster'> & { readonly swarm: ExaminedSwarm }): Promise<Examination> {
  const report = reportOf(swarm, options.stack, await connectionsIn({ ...options, cluster: swarm }));
  return { ...report, problems: await withTriedRepairs({ ...options, cluster: swarm, problems: report.problems }) };
}
