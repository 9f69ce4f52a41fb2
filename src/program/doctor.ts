import type { WaitSettings } from '../deploy/wait';
import { breakLongLines } from '../formats/long-lines';
import type { JudgedSwarm } from '../trials/doctor/judged';
import { judgeSwarm } from '../trials/doctor/judged';
import { ask } from './ask';
import { parseSiteUrl } from './doctor-sites';
import { Progress } from './plans/progress';
import { stopSignals } from './signals';
import '../imitations/guests/install';
import { messageOf } from '../api/errors';
import { withoutPrivateData } from '../diagnosis/passed-on';
import type { ProbeResult } from '../diagnosis/probe/probe';
import { announcementOf, planProbe, probe } from '../diagnosis/probe/probe';
import { LeftBehind } from '../diagnosis/probe/temporary';
import type { Message } from '../formats/message';
import { english } from '../formats/message';
import { escapeCiCommands, formatJson, oneLine } from '../formats/one-line';
import { isImageReference } from '../formats/reference';
import { LogReader } from '../observation/logs';
import type { ExaminedSwarm } from '../rules/in-swarm';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { ClusterView } from '../stack/checks';
import { readCluster } from '../stack/snapshot/read-swarm';
import { findProfile } from '../trials/copy/machines';
import { connectionsIn, fullReport, readForReport } from '../trials/doctor/examine';
import type { Examination } from '../trials/doctor/report';
import {
  listOpenServers,
  markIgnored,
  markSilenced,
  reportOfSnapshot,
  withFailure,
  withListeners,
  withProbe,
  withWhatIf,
} from '../trials/doctor/report';
import { withTriedRepairs } from '../trials/doctor/try-repairs';
import type { WaitLimits } from '../trials/doctor/wait';
import { whatIf } from '../trials/doctor/what-if';
import { idleAcceptances } from '../trials/judge/acceptance';
import { reportMarkdown } from '../trials/report/markdown';
import { reportOfSwarm } from '../trials/report/of-swarm';
import { swarmData } from '../trials/report/swarm-json';
import { reportText } from '../trials/report/text';
import { parseDurationOption } from './arguments';
import { clusterOf } from './chosen-cluster';
import { readProjectSilences, readWaitTarget } from './doctor-project';
import { waitWithProgress } from './doctor-wait';
import { readIgnoredCodes } from './explain/codes';
import { readGate } from './gate';
import { printHelp } from './options/help';
import type { OptionValues } from './options/read';
import { readCommandLine } from './options/read';
import { lineWidth, paletteOf } from './palette';
import { isPassedOn } from './passed-on';
import type { SwarmLocation } from './real-swarm';
import { withSwarm, withWritableSwarm } from './real-swarm';
import { catchFailure, isUsageError, printError, UsageError } from './usage';

type Values = OptionValues<'doctor'> & SwarmLocation;

const printers = {
  text(judged: JudgedSwarm) {
    const text = escapeCiCommands(reportText(reportOfSwarm(judged), paletteOf()));
    return process.stdout.isTTY ? breakLongLines(text, lineWidth()) : text;
  },
  markdown: (judged: JudgedSwarm) => escapeCiCommands(reportMarkdown(reportOfSwarm(judged))),
  json: (judged: JudgedSwarm) => formatJson(swarmData(judged)),
};

export function printJudged(judged: JudgedSwarm, format: Values['format']): void {
  process.stdout.write(printers[format](judged));
}

export async function doctor(args: readonly string[], print = printJudged): Promise<number> {
  const { values: options, positionals } = readCommandLine('doctor', args);
  const values = { ...options, namesSwarm: true };
  if (values.help) return printHelp('doctor');

  const ignored = readIgnoredCodes(values.ignore);
  const gate = readGate(values);
  const image = values['probe-image'];
  if (positionals.length > 1) throw new UsageError('give one stack at most');
  if (!values.probe && (values.network ?? image) !== undefined)
    throw new UsageError('--network and --probe-image need --probe');
  const port = values['probe-port'];
  if (port !== undefined && !values.probe) throw new UsageError('--probe-port needs --probe');
  if (port !== undefined && !(/^[1-9]\d*$/.test(port) && Number(port) <= 65_535))
    throw new UsageError(`--probe-port takes a port from 1 to 65535, not '${port}'`);
  if (values.probe && values.cluster !== undefined)
    throw new UsageError('--probe needs a running swarm, not --cluster');
  if (image !== undefined && !isImageReference(image)) throw new UsageError(`'${image}' isn't a valid image name`);
  const [stack] = positionals;
  const [timeout = 10 * 60_000, minUptime, gracePeriod] = (['timeout', 'min-uptime', 'grace-period'] as const).map(
    (name) => {
      const time = parseDurationOption(values[name], `--${name}`);
      if (!values.wait && time !== undefined) throw new UsageError(`--${name} needs --wait`);
      return time;
    },
  );
  if (!values.wait && values.url) throw new UsageError('--url needs --wait');
  if (values.wait && (values.probe || values['what-if'] || values.cluster !== undefined))
    throw new UsageError("--wait can't be combined with --cluster, --what-if or --probe");
  return catchFailure(async () => {
    const limits = { timeout, minUptime, gracePeriod };
    const work = values.wait
      ? wait(values, stack, { ...limits, gate, ignored })
      : examine(values, stack).then(
          async (found) => found && judgeSwarm(await markIgnored(found, ignored), gate, stack),
        );
    const judged = await work.finally(() => showProgress());
    if (!judged) return 130;

    print(judged, values.format);
    for (const text of idleAcceptances(judged.judgements, gate.accept))
      printError(`--accept ${text} matches no problem`);
    return judged.status;
  });
}

async function wait(
  values: Values,
  name: string | undefined,
  settings: WaitLimits & Pick<WaitSettings, 'gate' | 'ignored'>,
): Promise<JudgedSwarm> {
  const { stack, urls: addresses } = await readWaitTarget(values, name);
  const urls = [...new Set(addresses)].map(parseSiteUrl);
  const options = { ...settings, isSilenced: await readProjectSilences(stack, values), progressDetail: 'all' } as const;
  return withSwarm(values, (client) => waitWithProgress(client, stack, values, urls, options));
}

/** Builds the doctor's report. Returns undefined if a signal interrupted the probe. */
const whileTrying = <Result>(work: () => Promise<Result>) => new Progress(1).during(work, 'Trying the connections…');

async function examine(values: Values, stack: string | undefined): Promise<Examination | undefined> {
  const toShown = (report: Examination | undefined, swarm: ClusterView) =>
    isPassedOn(values) ? withoutPrivateData(report, swarm) : report;

  useShellLibrary();
  if (values.cluster !== undefined) {
    const cluster = (await clusterOf(values))!;
    const found = reportOfSnapshot(
      cluster,
      stack,
      await whileTrying(() => connectionsIn({ cluster, stack, host: nodeTimers })),
    );
    const problems = await withTriedRepairs({ problems: found.problems, cluster, host: nodeTimers });
    const report = await markSilenced({ ...found, problems }, await readProjectSilences(stack, values, cluster));
    return toShown(values['what-if'] ? await addWhatIf(report, async () => cluster, stack) : report, cluster);
  }

  const first = await diagnose(values, stack);
  const probed = values.probe ? await runProbe(first, values) : 'skipped';
  if (probed === 'interrupted') return undefined;

  // The ports that the probe has found decide connections, so the swarm is examined again with them.
  const result = probed === 'skipped' || probed instanceof Error ? undefined : probed;
  const { swarm, diagnosis } = result?.listeners ? await diagnose(values, stack, result) : first;

  let report = await markSilenced(diagnosis, await readProjectSilences(stack, values, swarm));
  const load = async () => ({ ...(await withSwarm(values, readCluster)), nodeVolumes: swarm.nodeVolumes });
  if (values['what-if']) report = await addWhatIf(report, load, stack);
  if (result) report = withProbe(report, result);
  if (probed instanceof Error) report = withFailure(report, 'probe', probed);
  return toShown(report, swarm);
}

interface Diagnosed {
  readonly swarm: ExaminedSwarm;
  readonly diagnosis: Examination;
}

const diagnose = (values: Values, stack: string | undefined, probed?: ProbeResult): Promise<Diagnosed> =>
  withSwarm(values, async (client) => {
    const read = await readForReport(client, { stack, measuresMemory: true });
    const swarm = probed ? withListeners(read, probed) : read;
    const readLogs = new LogReader(client).readAll;
    return { swarm, diagnosis: await whileTrying(() => fullReport({ swarm, stack, host: nodeTimers, readLogs })) };
  });

async function addWhatIf(
  report: Examination,
  load: () => Promise<ClusterView>,
  stack: string | undefined,
): Promise<Examination> {
  try {
    const cluster = await load();
    const profile = findProfile(cluster);
    return withWhatIf(report, await whatIf({ cluster, stack, profile, host: nodeTimers, progress: showProgress }));
  } catch (error) {
    return withFailure(report, 'what-if', error);
  }
}

async function runProbe(
  { swarm, diagnosis }: Diagnosed,
  values: Values,
): Promise<ProbeResult | Error | 'skipped' | 'interrupted'> {
  const controller = new AbortController();
  const { signal } = controller;
  const stop = () => controller.abort();
  // A closed terminal or pipe must not end the program before it has cleaned up.
  const ignore = () => {};
  try {
    const published = Number(values['probe-port']) || undefined;
    const servers = listOpenServers(diagnosis);
    const plan = planProbe(swarm, { network: values.network, image: values['probe-image'], published, servers });
    return await withWritableSwarm(values, async (client) => {
      showProgress();
      for (const sentence of announcementOf(plan)) process.stderr.write(`${oneLine(english(sentence))}\n`);
      if (!values.yes && !(await agrees(`Start it on ${oneLine(client.transport.label)}?`))) return 'skipped';
      for (const name of stopSignals) process.on(name, stop);
      process.stderr.on('error', ignore);
      return probe(client, plan, { signal, progress: showProgress });
    });
  } catch (error) {
    if (isUsageError(error)) throw error;
    if (!signal.aborted) return new Error(messageOf(error));
    showProgress();
    printError(error instanceof LeftBehind ? error.message : 'The probe was interrupted, and its objects are removed.');
    return 'interrupted';
  } finally {
    for (const name of stopSignals) process.off(name, stop);
    process.stderr.off('error', ignore);
  }
}

async function agrees(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) throw new UsageError('--probe writes to the swarm. Without a terminal, agree with --yes');
  return ask(question);
}

/**
 * Shows the current step: in place on a terminal, or as a new line in a log. Without a step it clears the terminal's
 * line.
 */
function showProgress(step?: Message): void {
  const text = step ? oneLine(english(step)) : '';
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
  else if (step) process.stderr.write(`${text}\n`);
}
