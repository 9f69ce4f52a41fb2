// Gets the connections of stack files as `plan` does, and those of a running swarm as `doctor` does.

import { defaultProfile } from '../../api';
import { shortList } from '../../diagnosis/finding';
import { stackOf } from '../../diagnosis/observation';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import type { ClusterView } from '../../stack/checks';
import { connectionsIn, readForReport } from '../../trials/doctor/examine';
import { assumedLines } from '../../trials/fitting/assumption';
import type { ReadLogs } from '../../trials/logs/read';
import { logReader } from '../../trials/logs/read';
import type { StackConnections } from '../../trials/project/stack-connections';
import { connectionsOfStacks } from '../../trials/project/stack-connections';
import type { SkippedFiles } from '../../trials/report/of-folder';
import type { Basis } from '../../trials/report/report';
import { engineOf } from '../arguments';
import type { OptionValues } from '../options/read';
import { skippedFiles, swarmSentences } from '../plans/basis';
import { Progress } from '../plans/progress';
import { readStacks, selectStacks } from '../plans/select-stacks';
import { leftOutText, withProjectCluster } from '../project';
import { clusterOf, withSwarm } from '../real-swarm';
import type { TrialStack } from '../try-stack';

export type Values = OptionValues<'connections'>;

export interface FoundConnections extends StackConnections {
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

export async function connectionsOfFiles(
  given: Values,
  positionals: readonly string[],
  noteStack: (stack: TrialStack) => void,
): Promise<FoundConnections> {
  // Without a swarm, examples fill all gaps, as they do in the editor's preview.
  const values = { ...given, assume: given.assume || !namesSwarm(given) };
  const selection = await selectStacks('connections', values, positionals);
  const { stacks, unread, ofNeighbours } = await readStacks(selection, values);
  for (const stack of stacks) noteStack(stack);

  const { surroundings, wanted, project, folder } = selection;
  const progress = new Progress(wanted.length);
  const tried = await progress.during(() =>
    connectionsOfStacks(progress.following(stacks).map((stack) => ({ ...surroundings, ...stack }))),
  );

  const found = await surroundings.outside.hiddenIn(tried, { stacks, project, known: surroundings.cluster });
  const swarm = await swarmSentences(withProjectCluster(values, project), {
    ...surroundings,
    nodeCount: found.nodeCount,
  });
  const starts = wanted.map(({ stack, files: [file = ''] }) => [stack, { file, line: 1 }] as const);
  return {
    ...found,
    source: 'files',
    stacks: wanted.map(({ stack }) => stack),
    refused: [...found.refused, ...unread],
    stackLines: new Map([...starts, ...(found.stackLines ?? [])]),
    assumed: [...found.assumed, ...assumedLines(ofNeighbours)],
    assumptions: [...(found.assumptions ?? []), ...ofNeighbours],
    leftOut: folder ? leftOutText(folder) : [],
    skipped: skippedFiles(folder),
    basis: { swarm, stacks: wanted.map(({ stack, files }) => ({ stack, files })) },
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

  const readLogs: ReadLogs = (requests) => withSwarm(values, (client) => logReader(client)(requests));
  const { tried, failure } = await connectionsIn({
    cluster,
    stack,
    host: nodeTimers,
    profile: engineOf(values),
    readLogs,
  });
  if (failure) throw new Error(`not checked: ${english(failure)}`);

  return {
    source: 'swarm',
    stacks: stack === undefined ? undefined : [stack],
    connections: tried,
    services: (cluster.services ?? []).map((service) => ({ name: service.Spec.Name, stack: stackOf(service) })),
    refused: [],
    failures: [],
    assumed: [],
    leftOut: [],
    skipped: skippedFiles(undefined),
    basis: {
      swarm: await swarmSentences(values, { cluster, profile: engineOf(values) ?? defaultProfile }),
      stacks: [],
    },
  };
}
