// The one analysis of stack files. Commands and views choose the stacks, the swarm and the depth, and draw the result.
import { hasOneNode } from '../../stack/project/one-node';
import type { OpenedProject } from '../../stack/project/open';
import type { Analysis, AnalysisRequest } from './analysis';
import { confineToRepository } from './node-paths';
import type { ReadStacks } from './read-stacks';
import { readStacks } from './read-stacks';
import { divideIntoRounds } from './rounds';
import type { Checked } from './rules';
import { applyRules, judgeStack } from './rules';
import { readSettings } from './settings';

/** Throws if the project's description of its swarm or images is wrong. An unreadable stack costs only its own result. */
export async function analyse(opened: OpenedProject, request: AnalysisRequest): Promise<Analysis> {
  const settings = await readSettings(opened.stacks[0]?.project, request);
  const read = await readStacks(opened, settings);
  const rounds = divideIntoRounds(read.stacks, read.neighbours);

  // The trial loads the simulation, which `check` must not wait for.
  const trial = request.trial && (await confineToRepository(request.trial, opened, settings));
  const result = trial
    ? await (await import('./trial')).tryRounds(rounds, read.absent, { ...settings, trial })
    : judgeFiles(await applyRules(rounds, request), request);

  return {
    ...result,
    unread: [...read.unread, ...result.unread],
    ...describeInputs(read, settings.cluster),
  };
}

const judgeFiles = ({ stacks, unread }: Checked, { gate }: AnalysisRequest) => ({
  stacks: stacks.map((stack) => judgeStack(stack, { gate })),
  unread,
});

/** Returns what an analysis says about its inputs. */
export function describeInputs(
  { stacks, neighbours, notices }: Pick<ReadStacks, 'stacks' | 'neighbours' | 'notices'>,
  cluster: Analysis['cluster'],
) {
  const all = [...stacks, ...neighbours];
  const loaded = all.map(({ stack, written }) => ({ stack, loaded: written }));
  const configs = all.flatMap(({ written, isUnsure }) => (isUnsure ? [] : written.config));

  return { loaded, notices, cluster, isOneNode: hasOneNode(configs, cluster, stacks[0]?.opened.project?.isOneNode) };
}
