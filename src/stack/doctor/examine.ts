// Reads a swarm for the doctor, and tries its connections on a copy.
import { profileFor } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { read } from '../../diagnosis';
import { withTimeout } from '../../diagnosis/requests';
import { shownText } from '../../formats/credentials';
import { say } from '../../formats/message';
import type { CopyTrialOptions } from '../connections/try-on-copy';
import { tryOnCopy } from '../connections/try-on-copy';
import type { Connections, ExaminedSwarm, Report } from './report';
import { ofStack, reportOf } from './report';

/** The timeout for the lists of configs and volumes, in milliseconds. The report can do without them. */
const timeout = 5_000;

/** Reads a swarm with GET requests. It lists the configs and the volumes only if a service has one. */
export async function readForReport(
  client: EngineClient,
  { stack, signal }: Pick<CopyTrialOptions, 'stack' | 'signal'> = {},
): Promise<ExaminedSwarm> {
  const swarm = await read(client, { counts: ofStack(stack), signal });
  const containers = (swarm.services ?? []).flatMap(({ Spec }) => Spec.TaskTemplate.ContainerSpec ?? []);
  const listIf = async <T>(isNeeded: boolean, list: () => Promise<T>) =>
    isNeeded ? withTimeout(timeout, list, signal).catch(() => undefined) : undefined;
  const [configs, volumes] = await Promise.all([
    listIf(
      containers.some(({ Configs }) => Configs?.length),
      () => client.configs.list(),
    ),
    listIf(
      containers.some(({ Mounts }) => Mounts?.some(({ Type }) => Type === 'volume')),
      () => client.volumes.list(),
    ),
  ]);
  return { ...swarm, configs, volumes };
}

/** Tries a swarm's connections on a copy. A copy that fails doesn't end the diagnosis. */
export async function connectionsIn(options: CopyTrialOptions): Promise<Connections> {
  const { nodes, tasks, networks } = options.cluster;
  if (!nodes || !tasks || !networks) return { tried: [] };
  const version = nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.Description?.Engine?.EngineVersion;
  try {
    return {
      tried: await tryOnCopy({ ...options, profile: options.profile ?? (version ? profileFor(version) : undefined) }),
    };
  } catch (error) {
    options.signal?.throwIfAborted();
    const why = shownText((error as Error).message);
    return { tried: [], failure: say("Connections, because the swarm couldn't be copied: {0}", why) };
  }
}

/** Builds the doctor's report with the connections. Throws if the swarm has no such stack. */
export async function fullReport({
  swarm,
  ...options
}: Omit<CopyTrialOptions, 'cluster'> & { readonly swarm: ExaminedSwarm }): Promise<Report> {
  return reportOf(swarm, options.stack, await connectionsIn({ ...options, cluster: swarm }));
}
