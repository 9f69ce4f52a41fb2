// The steps that the commands share which try stacks on a simulated swarm.

import path from 'node:path';
import { breakLongLines } from '../formats/long-lines';
import { english } from '../formats/message';
import { escapeCiCommands, formatJson } from '../formats/one-line';
import { LogReader } from '../observation/logs';
import type { Gate } from '../problems/gate';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { ClusterView } from '../stack/checks';
import type { StackFiles } from '../stack/deploy/read';
import { isUnsure } from '../stack/project/open';
import { analyse } from '../trials/analysis/analyse';
import type { AnalysedStack, TrialRequest } from '../trials/analysis/analysis';
import type { RequestWithTrial } from '../trials/analysis/complete';
import { listConnections } from '../trials/analysis/connections';
import { profileOf } from '../trials/analysis/trial';
import { addHarmOfEdits } from '../trials/compare/uncommitted';
import type { CompleteStack } from '../trials/complete/fitting/complete-stack';
import { hasMissingInputs } from '../trials/complete/fitting/complete-stack';
import { readClusterForTrial } from '../trials/connections/manager/read';
import { reachesProxyFiles } from '../trials/connections/manager/stand-ins';
import type { JudgedPlan } from '../trials/plan/plan';
import { planOf } from '../trials/plan/verdict';
import type { GuessedStack } from '../trials/report/correction';
import { adviseCorrection } from '../trials/report/correction';
import { isTroubled } from '../trials/report/unsure';
import { engineOf, engineVersionOf } from './arguments';
import { clusterOf } from './chosen-cluster';
import { describeError } from './engine-error';
import { readIgnoredCodes } from './explain/codes';
import type { OpenedArguments } from './open';
import { machineFiles } from './open';
import type { OptionValues } from './options/read';
import type { trial } from './options/shared';
import { OutsideFiles } from './outside-files';
import { lineWidth } from './palette';
import { swarmSentences } from './plans/basis';
import { describeSentLogins } from './plans/logins';
import { Progress } from './plans/progress';
import { describeRunningReleases, readCommitFor } from './plans/releases';
import { shownPath, swarmNote, withProjectCluster } from './project';
import { readImagesFile, VariableFiles } from './stack-files';
import { isUsageError, printError } from './usage';

export type TrialValues = Pick<OptionValues<'plan'>, keyof typeof trial> & {
  readonly format: string;
  readonly 'show-values'?: boolean;
  readonly base?: string;
  readonly ignore?: readonly string[];
  readonly gate?: Gate;
  /** The addresses of the user's sites. */
  readonly url?: readonly string[];
  /** If true, the uncommitted edits are also compared with `HEAD`, unless there is another base. */
  readonly judgesEdits?: boolean;
};

export interface Outcome {
  readonly report: unknown;
  readonly text: string;
  readonly status: number;
  /** The stacks that were tried, so that missing inputs get a hint. */
  readonly tried?: readonly CompleteStack[] | undefined;
}

/** What `deploy` has read before its plan, so that the plan gets the very same. */
export interface ReadInputs extends Pick<StackFiles, 'read' | 'stdin'> {
  readonly cluster: ClusterView;
  readonly variables: VariableFiles;
}

export const missingHelp =
  'Give variables with --variables FILE, or under "variables" in swarmscope.yml. To go on with examples, add --assume.\n';

/** Turns a command's options into the request for a trial. Throws if the swarm or a named file can't be read. */
export async function readRequest(opened: OpenedArguments, values: TrialValues, known?: ReadInputs) {
  const { stacks, shownPath, isForDocker } = opened;
  const profile = engineOf(values);
  const variables = known?.variables ?? new VariableFiles(values);
  const names = stacks.map(({ name }) => name);
  const place = withProjectCluster(values, stacks[0]?.project);
  const cluster = known?.cluster ?? (await clusterOf(place, (client) => readClusterForTrial(client, names)));
  const outside = new OutsideFiles(values, (read) => reachesProxyFiles(cluster, read), known?.read);
  const { disk, onOutput } = outside;

  const request: RequestWithTrial = {
    cluster,
    files: machineFiles(
      {},
      {
        read: outside.read,
        shownPath,
        variablesOf: variables.valuesOf,
        cutVariablesOf: variables.cutOf,
        originsOf: (stack) => variables.originsOf(stack, shownPath),
        ...(known && { stdin: known.stdin }),
      },
    ),
    imagesFile: values.images === undefined ? undefined : readImagesFile(values.images),
    engine: engineVersionOf(values),
    ignore: readIgnoredCodes(values.ignore),
    gate: values.gate,
    trial: { profile, host: nodeTimers, disk, onOutput, assumesAll: values.assume, isForDocker },
  };
  return { request, outside };
}

/** Analyses stacks with a trial, and returns what a report may show. Throws if a single named stack can't be read. */
export async function tryOpened(
  opened: OpenedArguments,
  values: TrialValues,
  more: Partial<TrialRequest>,
  known?: ReadInputs,
) {
  const { request, outside } = await readRequest(opened, values, known);
  const { cluster } = request;
  const project = opened.stacks[0]?.project;

  const progress = new Progress(opened.stacks.length);
  const [firstFile] = opened.stacks[0]?.files ?? [];
  const needsCommit = firstFile !== undefined && cluster?.records?.length && !known;
  const commit = needsCommit ? await readCommitFor(path.dirname(firstFile), cluster) : {};
  const trial = { ...request.trial, ...commit, ...more, onProgress: progress.onDeploy, onWait: progress.onWait };
  const whole = { ...request, trial };
  const compare = async () => (await import('./base')).analyseChange(opened, whole, values, outside);
  const change = values.base === undefined ? undefined : await progress.during(compare);
  const analysis = change ?? (await progress.during(() => analyse(opened, whole)));
  for (const notice of analysis.notices) printError(english(notice));

  const [unreadable] = analysis.unread;
  if (unreadable && !isSeveral(opened, values)) throw new Error(unreadable.error);

  const compareEdits = async () => (await import('./base')).analyseUncommitted(opened, whole, values, outside);
  const edits = values.judgesEdits && !change ? await progress.during(compareEdits) : undefined;
  const judged = edits ? analysis.stacks.map((stack) => addHarmOfEdits(stack, edits)) : analysis.stacks;

  const presented = await Promise.all(
    judged.map(async (stack) => ({ ...stack, plan: await addVisitors(planOf(stack), cluster, values) })),
  );
  const sure = presented.filter((stack) => !stack.isUnsure);
  const unread = analysis.unread.filter((one) => !isUnsure(one.opened));
  for (const one of analysis.unread) if (!unread.includes(one)) printError(one.error);

  const filesOf = ({ written }: AnalysedStack) => written.sources.map(({ name }) => name);
  const result = {
    plans: sure.flatMap(({ plan }) => plan ?? []),
    unsure: presented.flatMap((stack) =>
      stack.isUnsure && stack.plan ? { plan: stack.plan, files: filesOf(stack) } : [],
    ),
    unread: unread.map(({ stack, error }) => ({ stack, error })),
    connections: listConnections(analysis.stacks.filter((stack) => stack.connections && !stack.isUnsure)),
    unsureConnections: listConnections(analysis.stacks.filter((stack) => stack.connections && stack.isUnsure)),
    difference: change?.difference,
  };
  const stacks = [
    ...sure.map((one) => ({
      stack: one.stack,
      files: filesOf(one),
      swarm: one.swarm,
      note: one.opened.isNamed ? undefined : swarmNote(one.swarm),
    })),
    ...unread.map((one) => ({
      stack: one.stack,
      files: one.opened.files.map(opened.shownPath),
      swarm: one.opened.swarm,
    })),
  ];
  const { completed = [], nodeCount } = analysis.trial ?? {};
  const copy = { cluster, nodeCount, profile: profileOf(request), comparison: change?.base.title };
  const swarm = await swarmSentences(withProjectCluster(values, project), copy);
  swarm.push(...describeRunningReleases(result.plans, cluster));
  if (more.withRegistryAuth && cluster) swarm.push(...(await describeSentLogins(completed)));
  if (edits?.commit) swarm.push(`Your uncommitted edits were also tried on a swarm that runs HEAD (${edits.commit}).`);

  return {
    ...(await outside.hiddenIn(result, { stacks: change?.loaded ?? completed, project, known: cluster })),
    cluster,
    base: change?.base,
    // An edit shows that the owner cares for a stack, so a comparison asks only about the unsure ones.
    correction: adviseCorrection(presented.filter((stack) => stack.isUnsure || !change).map(withTrouble), shownPath),
    tried: completed,
    /** Lists the stacks of `plans` in their order, and then those of `unread`. */
    basis: { swarm, stacks },
  };
}

/** A plan for a running swarm also reads the access log, if it loses a host name. */
async function addVisitors(plan: JudgedPlan | undefined, cluster: ClusterView | undefined, values: TrialValues) {
  const { context, host, url = [], gate } = values;
  const losesHost = plan?.compared?.changes.some(({ lost }) => lost);
  if (!plan || !cluster || !losesHost || (context ?? host) === undefined) return plan;

  const { withSwarm } = await import('./real-swarm');
  const { addHostsInUse } = await import('../trials/analysis/hosts-in-use');
  return withSwarm({ context, host }, (client) =>
    addHostsInUse(plan, { cluster, urls: url, gate, readLogs: new LogReader(client).readAll }),
  );
}

const withTrouble = (stack: AnalysedStack & { readonly plan: JudgedPlan | undefined }): GuessedStack => ({
  ...stack,
  hasProblem: stack.isUnsure && stack.plan !== undefined && isTroubled(stack.plan),
});

/** True if the report has the form for a folder, even if that has only one stack. */
export const isSeveral = ({ stacks, folders }: OpenedArguments, values: TrialValues): boolean =>
  stacks.length > 1 || (folders.length > 0 && values.stack === undefined);

/** Runs `attempt`, prints its outcome or its error, and returns the exit status. Throws UsageError. */
export async function printTrial({ format }: TrialValues, attempt: () => Promise<Outcome>, unreadable = 2) {
  useShellLibrary();
  try {
    const { report, text, status, tried = [] } = await attempt();
    const shown = format === 'text' ? breakLongLines(text, lineWidth()) : text;
    process.stdout.write(format === 'json' ? formatJson(report) : escapeCiCommands(shown));
    if (tried.some(({ missing }) => hasMissingInputs(missing))) process.stderr.write(missingHelp);
    return status;
  } catch (error) {
    if (isUsageError(error)) throw error;
    printError(describeError(error));
    return unreadable;
  }
}
