// Gets the connections of stack files as `plan` does, and those of a running swarm as `doctor` does.

import { defaultProfile } from '../../api';
import { withoutPrivateData } from '../../diagnosis/passed-on';
import { english } from '../../formats/message';
import type { ReadLogs } from '../../observation/logs';
import { LogReader } from '../../observation/logs';
import { stackOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { ClusterView } from '../../stack/checks';
import type { StackConnections } from '../../trials/analysis/connections';
import { withdrawSilenced } from '../../trials/analysis/project-silences';
import { connectionsIn, readForReport } from '../../trials/doctor/examine';
import type { ConnectionsReportOptions } from '../../trials/report/of-connections';
import type { SkippedFiles } from '../../trials/report/of-folder';
import type { Basis } from '../../trials/report/report';
import { engineOf } from '../arguments';
import { clusterOf } from '../chosen-cluster';
import { readProjectSilences } from '../doctor-project';
import { openForTrial } from '../open';
import type { OptionValues } from '../options/read';
import { isPassedOn } from '../passed-on';
import { skippedFiles, swarmSentences } from '../plans/basis';
import { Progress } from '../plans/progress';
import { leftOutText } from '../project';
import { withSwarm } from '../real-swarm';
import type { Outcome } from '../try-stack';
import { isSeveral, tryOpened } from '../try-stack';

export type Values = OptionValues<'connections'>;

export interface FoundConnections
  extends StackConnections,
    Pick<Outcome, 'tried'>,
    Pick<ConnectionsReportOptions, 'unsure' | 'correction'> {
  readonly source: 'files' | 'swarm';
  /** The stacks that the user asked for. Undefined for a whole swarm. */
  readonly stacks: readonly string[] | undefined;
  /** A sentence for each kind of file that the search of a folder left out. */
  readonly leftOut: readonly string[];
  readonly skipped: SkippedFiles;
  readonly basis: Basis;
}

export const namesSwarm = ({ cluster, context, host }: Values): boolean => (cluster ?? context ?? host) !== undefined;

export const stacksOf = ({ services = [] }: ClusterView): string[] =>
  services.flatMap((service) => stackOf(service) ?? []).sort();

export async function connectionsOfFiles(values: Values, positionals: readonly string[]): Promise<FoundConnections> {
  const opened = await openForTrial(values, positionals);
  // Without a swarm, examples fill all gaps, as they do in the editor's preview.
  const depth = { listsConnections: true, assumesAll: values.assume || !namesSwarm(values) };
  const result = await tryOpened(opened, values, depth);
  const { connections: found, unsureConnections, unsure, unread, basis, tried, correction } = result;

  const folders = isSeveral(opened, values) ? opened.folders : [];
  const starts = new Map(basis.stacks.map(({ stack, files: [file = ''] }) => [stack, { file, line: 1 }]));
  return {
    ...found,
    source: 'files',
    stacks: basis.stacks.map(({ stack }) => stack),
    refused: [...found.refused, ...unread.map((one) => ({ ...one, place: starts.get(one.stack) }))],
    leftOut: folders.flatMap(leftOutText),
    skipped: skippedFiles(folders),
    basis,
    tried,
    unsure: unsure.length > 0 ? { found: unsureConnections, count: unsure.length } : undefined,
    correction,
  };
}

/** Throws if the file, or one of the swarm's lists, can't be read. */
export async function readSwarm(values: Values): Promise<ClusterView> {
  const saved = values.cluster !== undefined && (await clusterOf(values));
  if (saved) return saved;

  const swarm = await withSwarm(values, (client) => readForReport(client));
  if (swarm.nodes && swarm.services && swarm.tasks && swarm.networks) return swarm;

  const reasons = new Set(swarm.unread?.map(({ why }) => english(why)));
  throw new Error(["the swarm can't be read. Run 'swarmscope doctor' to find out why.", ...reasons].join('\n'));
}

/** Throws if the swarm has no such stack, or can't be copied. */
export async function connectionsOfSwarm(
  cluster: ClusterView,
  stack: string | undefined,
  values: Values,
): Promise<FoundConnections> {
  const running = stacksOf(cluster);
  if (stack !== undefined && !running.includes(stack)) {
    throw new Error(`the swarm has no stack ${stack}. It has ${shortList(running, 20) || 'no stacks'}`);
  }

  const readLogs: ReadLogs = (requests) => withSwarm(values, (client) => new LogReader(client).readAll(requests));
  const options = { cluster, stack, host: nodeTimers, profile: engineOf(values), readLogs };
  const found = await new Progress(1).during(() => connectionsIn(options), 'Trying the connections…');
  const { tried, failure } = isPassedOn(values) ? withoutPrivateData(found, cluster) : found;
  if (failure) throw new Error(`not checked: ${english(failure)}`);

  const hasFailure = tried.some(({ result }) => result === 'fails');
  return {
    source: 'swarm',
    stacks: stack === undefined ? undefined : [stack],
    connections: hasFailure ? await withdrawSilenced(tried, await readProjectSilences(stack, values, cluster)) : tried,
    services: (cluster.services ?? []).map((service) => ({ name: service.Spec.Name, stack: stackOf(service) })),
    refused: [],
    failures: [],
    leftOut: [],
    skipped: skippedFiles([]),
    basis: {
      swarm: await swarmSentences(values, { cluster, profile: engineOf(values) ?? defaultProfile }),
      stacks: [],
    },
  };
}
