import { english } from '../formats/message';
import { stackLabel } from '../stack/convert/namespace';
import type { Project } from '../stack/project/types';
import { touchedMap } from '../trials/map/plan-map';
import type { Gate } from '../trials/plan/objections';
import { blockingObjections, gateMessages, gateOf } from '../trials/plan/objections';
import type { Plan } from '../trials/plan/plan';
import { jsonVerdict, planReport } from '../trials/plan/report';
import { hasChanges } from '../trials/plan/verdict';
import type { UnreadStack } from '../trials/project/complete-stacks';
import { reportMarkdown } from '../trials/report/markdown';
import { assumedIn, reportOfFolder } from '../trials/report/of-folder';
import { reportOfPlan } from '../trials/report/of-plan';
import type { Report } from '../trials/report/report';
import { reportText } from '../trials/report/text';
import { printHelp } from './options/help';
import type { OptionValues } from './options/read';
import { readCommandLine } from './options/read';
import { paletteOf } from './palette';
import { skippedFiles, swarmSentences } from './plans/basis';
import type { PlanRequest } from './plans/plan-together';
import { planTogether } from './plans/plan-together';
import { selectStacks } from './plans/select-stacks';
import { targetOf } from './plans/target';
import { shownPath, withProjectCluster } from './project';
import type { Outcome } from './try-stack';
import { printTrial } from './try-stack';
import { printError, UsageError } from './usage';

type Values = OptionValues<'plan'>;

interface Call extends PlanRequest {
  readonly gate: Gate;
}

export const plan = (args: readonly string[]): Promise<number> => runPlan(args, true);

/** Reads only what `docker stack deploy` would, and so no project file. */
export const planWithoutProject = (args: readonly string[]): Promise<number> => runPlan(args, false);

async function runPlan(args: readonly string[], usesProject: boolean): Promise<number> {
  const { values, positionals } = readCommandLine('plan', args);
  if (values.help) return printHelp('plan');

  const gate = readGate(values);
  const attempt = async (noteStack: Call['noteStack']) => {
    const call = { ...(await selectStacks('plan', values, positionals, usesProject)), values, gate, noteStack };
    return call.folder ? planFolder(call.folder, call) : planOne(call);
  };
  return printTrial(values, attempt, unreadableStatus(values));
}

function readGate({ 'fail-on': failOn, strict, accept }: Values): Gate {
  try {
    return gateOf({ failOn, strict, accept });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

async function planOne(call: Call): Promise<Outcome> {
  const { gate, wanted } = call;
  const { plans, nodeCount } = await planTogether(call);

  const found = plans[0]!;
  const basis = { swarm: await swarmOf(call, nodeCount), stacks: wanted.map(({ stack, files }) => ({ stack, files })) };
  return {
    report: planReport(found, gate),
    ...drawn((isVerbose) => reportOfPlan(found, { gate, basis, isVerbose }), plans, call),
    status: passGate(plans, call),
  };
}

const swarmOf = ({ values, project, surroundings }: Call, nodeCount: number | undefined) =>
  swarmSentences(withProjectCluster(values, project), { ...surroundings, nodeCount });

/** A comment has the unfolded report in its details, since its reader can't add --verbose. */
function drawn(reportWith: (isVerbose: boolean) => Report, plans: readonly Plan[], { values }: Call) {
  const report = reportWith(values.verbose === true);
  if (values.format !== 'markdown') return { text: reportText(report, paletteOf()) };

  return { text: reportMarkdown(report, reportText(reportWith(true)), touchedMap(plans)) };
}

async function planFolder(project: Project, call: Call): Promise<Outcome> {
  const { values, gate, neighbours, surroundings } = call;
  const { plans, unread, nodeCount } = await planTogether(call);

  const files = new Map([...project.stacks, ...neighbours].map((stack) => [stack.name, targetOf(stack).files]));
  const refused = unread.map((stack) => refusedPlan(stack, files.get(stack.stack)?.[0]));
  const stacks = [...plans, ...refused].map((plan) => ({ plan, files: files.get(plan.stack) ?? [] }));
  const running = new Set(surroundings.cluster?.services?.flatMap(({ Spec }) => Spec.Labels?.[stackLabel] ?? []));
  const runningWithoutFile = [...running].filter((name) => !files.has(name)).sort();

  const all = stacks.map(({ plan }) => plan);
  const rows = stacks.map(({ plan, files }) => ({ stack: plan.stack, files }));
  const basis = { swarm: await swarmOf(call, nodeCount), stacks: rows };
  const options = { gate, basis, skipped: skippedFiles(project), runningWithoutFile };

  const status = passGate(plans, call);
  return {
    report: {
      verdict: jsonVerdict(all),
      stacks: stacks.map(({ plan, files }) => ({ ...planReport({ ...plan, assumed: undefined }, gate), files })),
      leftOut: project.leftOut.map(({ path, kind, reason }) => ({
        path: shownPath(path),
        kind,
        reason: english(reason),
      })),
      runningWithoutFile,
      assumed: assumedIn(all),
    },
    ...drawn((isVerbose) => reportOfFolder(all, { ...options, isVerbose }), plans, call),
    status: unread.length > 0 ? unreadableStatus(values) : status,
  };
}

function refusedPlan({ stack, error }: UnreadStack, file: string | undefined): Plan {
  const places = { stack: file ? { file, line: 1 } : undefined, services: new Map(), connections: new Map() };
  return { stack, refusal: error, places, objects: [], rollouts: [], pending: [], lostNames: [], doubts: [] };
}

const unreadableStatus = (values: Values): number => (values['detailed-exitcode'] ? 1 : 2);

/** Prints why the gate stops the plans, and returns the exit status. */
function passGate(plans: readonly Plan[], { values, gate }: Call): number {
  for (const message of gateMessages(plans, gate)) printError(message);

  if (plans.some((found) => blockingObjections(found, gate).length > 0)) return 1;
  return values['detailed-exitcode'] && plans.some(hasChanges) ? 2 : 0;
}
