import { english } from '../formats/message';
import { mapTexts } from '../formats/one-line';
import type { Gate } from '../problems/gate';
import { stops } from '../problems/judgement';
import { refusalProblem } from '../rules/syntax/refused';
import { uncheckedChange } from '../rules/unchecked/unchecked-change';
import { stackLabel } from '../stack/convert/namespace';
import type { OpenedProject } from '../stack/project/open';
import { isUnchecked } from '../trials/compare/account';
import { assumedLines } from '../trials/complete/fitting/assumption';
import type { UnreadStack } from '../trials/complete/repository/complete-stacks';
import { gateMessages } from '../trials/judge/gate-messages';
import { judge } from '../trials/judge/judge';
import type { JudgedPlan } from '../trials/plan/plan';
import { emptyPlan } from '../trials/plan/plan';
import { assumptionsOf, hasChanges, planSucceeds } from '../trials/plan/verdict';
import { reportMarkdown } from '../trials/report/markdown';
import { reportOfChange } from '../trials/report/of-change';
import { reportOfFolder } from '../trials/report/of-folder';
import { reportOfPlan } from '../trials/report/of-plan';
import { jsonVerdict, planData } from '../trials/report/plan-json';
import { touchedMap } from '../trials/report/plan-map';
import type { Report } from '../trials/report/report';
import { reportText } from '../trials/report/text';
import type { UnsurePlan } from '../trials/report/unsure';
import { annotateReport } from './annotations';
import { refuseSecondBase } from './arguments';
import { readGate } from './gate';
import { openAsDocker, openForTrial, readStatedSwarm } from './open';
import { printHelp } from './options/help';
import type { OptionValues } from './options/read';
import { readCommandLine } from './options/read';
import { paletteOf } from './palette';
import { skipOtherFiles } from './patterns';
import { skippedFiles } from './plans/basis';
import { makePathShortener } from './plans/checkout-paths';
import { askRegistries } from './plans/registries';
import { shownPath } from './project';
import type { Outcome } from './try-stack';
import { isSeveral, printTrial, tryOpened } from './try-stack';
import { printError } from './usage';

type Values = OptionValues<'plan'>;

interface Call extends Awaited<ReturnType<typeof tryOpened>> {
  readonly values: Values;
  readonly gate: Gate;
  readonly shortenPaths: (text: string) => string;
}

export const plan = (args: readonly string[]): Promise<number> => runPlan(args, true);

/** Reads only what `docker stack deploy` would, and so no project file. */
export const planWithoutProject = (args: readonly string[]): Promise<number> => runPlan(args, false);

export async function runPlan(args: readonly string[], usesProject: boolean, print = printTrial): Promise<number> {
  const { values, positionals } = readCommandLine('plan', args);
  if (values.help) return printHelp('plan');

  if ((values.host ?? values.context) !== undefined) refuseSecondBase(values);

  const gate = readGate(values);
  const paths = await skipOtherFiles(positionals, values.matches);
  const attempt = async () => {
    const swarm = usesProject ? await readStatedSwarm(values, paths) : undefined;
    const opened = usesProject ? await openForTrial(values, paths, swarm?.name) : openAsDocker(values.stack, paths);
    const options = { ...swarm?.settings, ...values, context: values.context };
    const result = await tryOpened(
      opened,
      { ...values, url: options.url, gate, judgesEdits: usesProject },
      {
        prune: options.prune,
        resolveImage: options['resolve-image'] ?? 'always',
        withRegistryAuth: options['with-registry-auth'],
        showValues: values['show-values'],
        askRegistries: (stacks, cluster) => askRegistries(stacks, options, cluster),
      },
    );

    const shortenPaths = await makePathShortener(result.tried.map(({ loaded }) => loaded));
    const call = { ...result, values, gate, shortenPaths };
    const [only] = isSeveral(opened, values) || result.base ? [] : result.plans;
    return { ...(only ? reportOne(only, call) : reportFolder(opened, call)), tried: result.tried };
  };
  return print(values, attempt, unreadableStatus(values));
}

function reportOne(found: JudgedPlan, call: Call): Outcome {
  const { plans, basis } = call;
  return {
    report: planData(found),
    ...drawn((isVerbose) => reportOfPlan(found, { basis, isVerbose, givesReasons: isVerbose }), plans, call),
    status: passGate(plans, call),
  };
}

/** A comment has the unfolded report in its details, since its reader can't add --verbose. */
function drawn(build: (isVerbose: boolean) => Report, plans: readonly JudgedPlan[], { values, shortenPaths }: Call) {
  const reportWith = (isVerbose: boolean) => mapTexts(build(isVerbose), shortenPaths);
  const report = reportWith(values.verbose === true);
  if (values.annotate) annotateReport(report);
  if (values.format !== 'markdown') return { text: reportText(report, paletteOf()) };

  return { text: reportMarkdown(report, reportText(reportWith(true)), touchedMap(plans)) };
}

function reportFolder(opened: OpenedProject, call: Call): Outcome {
  const { folders, neighbours } = opened;
  const { values, plans, unread, basis, cluster, base, difference, unsure, correction } = call;
  const filesAt = (index: number) => basis.stacks[index]?.files ?? [];
  const all = [...plans, ...unread.map((stack, index) => refusedPlan(stack, filesAt(plans.length + index)[0]))];
  const stacks = all.map((plan, index) => ({ plan, files: filesAt(index), swarm: basis.stacks[index]?.swarm }));
  const toJson = ({ plan, ...place }: UnsurePlan) => ({
    ...planData({ ...plan, assumptions: undefined }),
    ...place,
  });

  const withFile = new Set([...all.map(({ stack }) => stack), ...neighbours.map(({ name }) => name)]);
  const running = new Set(cluster?.services?.flatMap(({ Spec }) => Spec.Labels?.[stackLabel] ?? []));
  const runningWithoutFile = [...running].filter((name) => !withFile.has(name)).sort();
  const options = { basis, unsure, correction };
  const reportWith = (isVerbose: boolean) =>
    base && difference
      ? reportOfChange(all, { ...options, difference, isVerbose })
      : reportOfFolder(all, {
          ...options,
          skipped: skippedFiles(folders),
          runningWithoutFile,
          isVerbose,
        });

  const repaired = difference?.repaired.map(({ code, message }) => ({ code, message: english(message) }));
  const changed = difference?.files.map((file) =>
    isUnchecked(file) ? { ...file, reason: english(file.reason), step: english(file.step) } : file,
  );
  const verdict = all.length === 0 && unsure.some(({ plan }) => !planSucceeds(plan)) ? 'not checked' : jsonVerdict(all);
  const status = passGate([...plans, ...unsure.map(({ plan }) => plan)], call);
  return {
    report: {
      verdict: verdict === 'works' && difference?.files.some(isUnchecked) ? 'not checked' : verdict,
      stacks: stacks.map(toJson),
      unsure: unsure.length > 0 ? unsure.map(toJson) : undefined,
      leftOut: folders
        .flatMap(({ leftOut }) => leftOut)
        .map(({ path, kind, reason }) => ({
          path: shownPath(path),
          kind,
          reason: english(reason),
        })),
      runningWithoutFile,
      assumed: assumedLines(assumptionsOf(all)),
      base: base && {
        name: base.name,
        commit: base.commit,
        ...difference,
        repaired,
        files: changed,
        assumptions: undefined,
        unchecked: undefined,
        untracked: undefined,
      },
    },
    ...drawn(reportWith, plans, call),
    status: unread.length > 0 ? unreadableStatus(values) : status,
  };
}

function refusedPlan({ stack, error }: UnreadStack, file: string | undefined): JudgedPlan {
  const places = { stack: file ? { file, line: 1 } : undefined, services: new Map(), connections: new Map() };
  return { ...emptyPlan(stack), refusal: error, places, judgements: judge([{ ...refusalProblem(error), stack }]) };
}

const unreadableStatus = (values: Values): number => (values['detailed-exitcode'] ? 1 : 2);

/** Prints why the gate stops the plans, and returns the exit status. */
function passGate(plans: readonly JudgedPlan[], { values, gate, difference }: Call): number {
  const judgements = [...plans.flatMap((plan) => plan.judgements), ...(difference?.unchecked ?? [])];
  for (const message of gateMessages(judgements, gate)) printError(message);

  const stopping = judgements.filter(stops);
  if (stopping.some(({ code }) => code !== uncheckedChange.code)) return 1;
  if (stopping.length > 0) return unreadableStatus(values);
  return values['detailed-exitcode'] && plans.some(hasChanges) ? 2 : 0;
}
