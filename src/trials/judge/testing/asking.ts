// Asks about the stack `shop` in each way that a user can, with files in memory.
import type { Gate } from '../../../problems/gate';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import type { ClusterView } from '../../../stack/checks';
import { openProject } from '../../../stack/project/open';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import { analyse } from '../../analysis/analyse';
import type { Analysis, AnalysisRequest, TrialRequest } from '../../analysis/analysis';
import { compareWithBase } from '../../compare/compare';

/** The texts of the stack's files, each of which overrides those before it. */
export type Texts = readonly string[];
type Options = Partial<Pick<AnalysisRequest, 'gate' | 'ignore' | 'trial' | 'cluster'>>;

const trial = { host: nodeTimers };

export const gateAt = (failOn: Gate['failOn'], ...accept: string[]): Gate => ({ failOn, accept });

function filesOf(texts: Texts) {
  const named = texts.map((text, index) => [`${index}.yml`, text] as const);
  const project = `version: 2\nstacks:\n  shop: {files: [${named.map(([name]) => name)}]}\n`;
  const disk = memoryDisk({ '.git/HEAD': '', 'swarmscope.yml': project, ...Object.fromEntries(named) });
  return {
    disk,
    folder: '/repo',
    variablesOf: () => ({ HOME: '/home/me', SET: 'value' }),
    shownPath: (path: string) => path.replace('/repo/', ''),
  };
}

const open = ({ disk }: AnalysisRequest['files']) => openProject({ folders: ['/repo'] }, disk);

export async function planAlone(texts: Texts, options: Options = {}) {
  const files = filesOf(texts);
  return analyse(await open(files), { files, trial, ...options });
}

export async function planChange(before: Texts, after: Texts, options: Options = {}) {
  const files = filesOf(after);
  const changes = new Map(
    after.flatMap((text, index) => (text === before[index] ? [] : [[`/repo/${index}.yml`, undefined]])),
  );
  const base = { files: filesOf(before), history: { root: '/repo', changes, isCommitted: () => true } };
  return compareWithBase(await open(files), { files, trial, ...options }, base);
}

export const checkChange = (before: Texts, after: Texts, options: Options = {}) =>
  planChange(before, after, { ...options, trial: undefined });

/** Returns a swarm that runs the files, unless Docker refuses them. */
export async function swarmWith(texts: Texts): Promise<ClusterView | undefined> {
  let cluster: ClusterView | undefined;
  const afterTrial: TrialRequest['afterTrial'] = async ({ client }) => {
    cluster = await readCluster(client);
  };

  const { stacks } = await planAlone(texts, { trial: { ...trial, afterTrial } });
  return stacks[0]?.plan?.refusal === undefined ? cluster : undefined;
}

export const judgementsIn = ({ stacks }: Analysis) => stacks.flatMap(({ judgements }) => judgements);

/** Returns `CODE:SERVICE` of each problem that stops the deployment. */
export const stopping = (analysis: Analysis): string[] =>
  judgementsIn(analysis)
    .filter(({ outcome }) => outcome === 'stops')
    .map(({ problem }) => [problem.code, ...(problem.services ?? [])].join(':'));
