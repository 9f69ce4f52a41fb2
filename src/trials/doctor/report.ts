import type { Service } from '../../api';
import type { Diagnosis, SwarmProblem } from '../../diagnosis';
import { diagnose, mergeByCause } from '../../diagnosis/diagnose';
import type { Matrix, ProbeResult } from '../../diagnosis/probe/probe';
import { latestChange } from '../../diagnosis/read';
import { runReportRules } from '../../diagnosis/run-rules';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { orInEditor, say } from '../../formats/message';
import { byID, stackOf } from '../../observation/observation';
import type { Unchecked } from '../../observation/swarm-problem';
import { shortList, standingLimit, theSwarm, verbatim } from '../../observation/swarm-problem';
import { isTemporary } from '../../observation/temporary';
import { byLevel } from '../../problems/level';
import type { Problem } from '../../problems/problem';
import { codesOf } from '../../problems/problem';
import type { Description } from '../../rules/cause';
import { silencedCodes } from '../../rules/check/silencing';
import type { ExaminedSwarm, ReportScope } from '../../rules/in-swarm';
import type { Site } from '../../rules/routes/site-failed';
import { describeProbeFailed } from '../../rules/unchecked/probe-failed';
import { describeWhatIfFailed } from '../../rules/unchecked/what-if-failed';
import type { ClusterView } from '../../stack/checks';
import type { OpenedProject } from '../../stack/project/open';
import type { AnalysisRequest } from '../analysis/analysis';
import { failuresByService, mergeSpecProblems } from '../analysis/merge-running';
import { readSilences } from '../analysis/project-silences';
import { checkRunningSpecs, runningStacks } from '../analysis/running';
import type { TriedConnection } from '../connections/connection';
import { connectionKey } from '../connections/connection';
import type { LogEvidence } from '../connections/logs/evidence';
import { isSite } from '../connections/logs/visits';
import type { Suspect } from '../connections/symptoms/test-causes';
import { uncheckedConnections, withBrokenConnections } from './broken';
import { settleByProbe } from './probed-causes';
import { findEdgeProxies, readDeclaredWaits } from './report-scope';
import { describeCertificates } from './sites';
import type { LoggedCauses } from './tested-causes';
import { withTestedCauses } from './tested-causes';
import { allTopics, describeUnseenNodes, isNearTo, urgentTopics } from './unseen-nodes';
import type { PowerLoss, WhatIf } from './what-if';

/** A problem with its parts, each of which a comment in a stack file can silence. */
export interface ExaminedProblem extends SwarmProblem {
  readonly connections?: readonly TriedConnection[] | undefined;
  /** The cause of its error, if that isn't among its codes. */
  readonly confirmed?: Description | undefined;
  /** The causes that its error may have. A probe may decide them later. */
  readonly suspects?: readonly Suspect[];
  /** True if `--ignore` or the project silences it. */
  readonly isSilenced?: boolean;
}

/** The doctor's results for a swarm. It has one list of problems, which `trials/report` draws. */
export interface Examination extends Diagnosis {
  readonly problems: readonly ExaminedProblem[];
  /** The numbers of objects that were examined; absent when one of the lists couldn't be read. */
  readonly examined?: { readonly nodes: number; readonly services: number; readonly networks: number } | undefined;
  /** True if the connections and the logs couldn't be examined. */
  readonly lacksConnections?: boolean;
  /** The connections that the logs show to fail. */
  readonly logged?: readonly TriedConnection[];
  /** The share of good answers, for each route and each asked address. */
  readonly requests?: readonly Message[] | undefined;
  /** The names of the servers whose ports a connection needs, and the copy doesn't know. */
  readonly servers?: readonly string[] | undefined;
  readonly wait?: WaitEnd;
  readonly whatIf?: readonly PowerLoss[];
  readonly probe?: Matrix;
}

/** What the tasks have done until a wait ended. */
export interface WaitEnd {
  readonly stack: string;
  readonly took: string;
  /** It is `unread` if the time ran out while the swarm couldn't be read. */
  readonly outcome: 'steady' | 'failed' | 'open' | 'unread';
  /** The names of the services that the wait left out. */
  readonly excused: string;
  /** The evidence for steady tasks. A report prints it if it passes. */
  readonly basis?: Message | undefined;
  /** The facts that this sentence lists. */
  readonly evidence?: readonly Message[] | undefined;
}

/** The results of a swarm's connections on a copy, or the reason why there are none. */
export interface Connections extends Partial<LogEvidence> {
  readonly tried: readonly TriedConnection[];
  readonly failure?: Message;
  readonly servers?: Examination['servers'];
  /** The tested causes, by the key of a connection or by the ID of a task that repeats an error. */
  readonly causes?: ReadonlyMap<string, LoggedCauses>;
}

export const stackServiceFilter = (stack: string | undefined) =>
  stack === undefined ? undefined : (service: Service) => stackOf(service) === stack;

const traffic = orInEditor(
  say(
    "Traffic between nodes wasn't tested. Only a network probe (--probe) can find a blocked VXLAN port or an MTU that is too small.",
  ),
  say('Traffic between nodes wasn’t tested. Press "Probe the Network…" to find a blocked VXLAN port or a small MTU.'),
);
const powerLoss = orInEditor(
  say("The loss of a node wasn't tested. Simulate it on a copy of the swarm with --what-if."),
  say('The loss of a node wasn’t tested. Press "What If a Node Fails?" to test it on a copy of the swarm.'),
);

/** Builds the doctor's report. Throws if the swarm has no such stack. */
export function reportOf(swarm: ExaminedSwarm, stack?: string, connections: Connections = { tried: [] }): Examination {
  const { tried, failure, quotes, visits = [] } = connections;
  const { nodes, networks, tasks } = swarm;
  const services = swarm.services?.filter(stackServiceFilter(stack) ?? ((service) => !isTemporary(service)));
  if (stack !== undefined && services?.length === 0) {
    const stacks = shortList(swarm.services!.flatMap((service) => stackOf(service) ?? []).sort(), 20);
    throw new Error(`the swarm has no stack ${stack}${stacks && `. It has ${stacks}`}`);
  }
  const diagnosis = diagnose(swarm, stackServiceFilter(stack));
  const unchecked: Unchecked[] = [
    ...diagnosis.unchecked,
    ...listOpenQuestions(swarm, stack, connections, [], allTopics),
  ];
  let specProblems: Problem[] = [];
  let awaitedBy: ReportScope['awaitedBy'];
  try {
    const stacks = services && networks ? runningStacks(swarm, services) : [];
    specProblems = checkRunningSpecs(swarm, stacks);
    if (stacks.length > 0) awaitedBy = readDeclaredWaits(swarm, stacks);
  } catch (error) {
    // A spec that no stack file can express must not abort the diagnosis.
    const reason = shownText((error as Error).message);
    unchecked.push(
      orInEditor(
        say('Risks in the service specs weren\'t checked ({0}). Run "swarmscope check" on the stack files.', reason),
        say(
          'Risks in the service specs weren’t checked ({0}). Open the stack files, where the editor underlines such risks.',
          reason,
        ),
      ),
    );
  }
  unchecked.push(
    { ...standingLimit(say('traffic between nodes (--probe)'), traffic), test: 'probe' },
    { ...standingLimit(say('the loss of a node (--what-if)'), powerLoss), test: 'what-if' },
    standingLimit(
      say('free disk space'),
      say(
        'Free disk space wasn\'t checked, so run "df" on the nodes. A service without a health check may run but not respond, so give each service a health check.',
      ),
    ),
  );
  const problems = runReportRules(diagnosis.problems, swarm, {
    services: services ?? [],
    tried,
    errors: connections.errors,
    removedSites: connections.removedSites,
    proxies: findEdgeProxies(swarm),
    failures: failuresByService(diagnosis.problems),
    awaitedBy,
  });
  const examined = nodes &&
    services &&
    networks &&
    tasks && { nodes: nodes.length, services: services.length, networks: networks.length };
  return {
    problems: mergeSpecProblems(
      withTestedCauses(withBrokenConnections(problems, connections, swarm), connections, swarm),
      specProblems,
      tried,
      swarm.services ?? [],
    ).sort(byLevel),
    unchecked,
    examined,
    lacksConnections: failure !== undefined,
    logged: tried.filter((one) => quotes?.has(connectionKey(one))),
    servers: connections.servers,
    requests: visits.length > 0 ? visits : undefined,
  };
}

/** Lists what the connections and the logs leave open. `asked` are the sites that have got real requests. */
export function listOpenQuestions(
  swarm: ExaminedSwarm,
  stack: string | undefined,
  { tried, failure, unread = [] }: Connections,
  asked: readonly Site[] = [],
  topics = urgentTopics,
): Unchecked[] {
  const services = swarm.services?.filter(stackServiceFilter(stack) ?? (() => true)) ?? [];
  return [
    ...(failure ? [failure] : uncheckedConnections(tried)),
    ...describeUnseenNodes(swarm, services, topics),
    ...unreadOnManager(swarm, services),
    ...unread,
    ...describeCertificates(tried.filter(isSite), asked),
  ];
}

/** Returns what couldn't be read on the manager, without the proxies that share no network with these services. */
function unreadOnManager({ onManager, services: all }: ExaminedSwarm, services: readonly Service[]): Message[] {
  if (!onManager?.unread.length) return [];

  const isNear = isNearTo(services);
  return onManager.unread.flatMap(({ owner, why }) => {
    const proxy = byID(all, owner);
    return !proxy || isNear(proxy) ? why : [];
  });
}

/** Marks the silenced problems for the judge. */
export async function markSilenced(
  report: Examination,
  isSilenced: (problem: ExaminedProblem) => boolean | Promise<boolean>,
): Promise<Examination> {
  const mark = async (problem: ExaminedProblem) =>
    (await isSilenced(problem)) ? { ...problem, isSilenced: true } : problem;
  return { ...report, problems: await Promise.all(report.problems.map(mark)) };
}

export function markIgnored(report: Examination, ignored: readonly string[]): Promise<Examination> {
  const codes = new Set(ignored.flatMap(silencedCodes));
  return markSilenced(report, (problem) => codesOf(problem).some((code) => codes.has(code)));
}

/** Takes both steps in one call, for a caller in another thread. */
export const silenceReport = async (
  report: Examination,
  opened: OpenedProject,
  request: AnalysisRequest,
): Promise<Examination> => markSilenced(report, await readSilences(opened, request));

/** Builds the doctor's report for a file from `swarmscope snapshot`. */
export function reportOfSnapshot(
  { nodes, services, networks, tasks, volumes, configs, images, time, lacksHistory }: ClusterView,
  stack?: string,
  connections?: Connections,
): Examination {
  if (!tasks || !nodes)
    throw new Error('the file has no tasks to examine. Save one with "swarmscope snapshot -o FILE"');
  const now = Date.parse(time ?? '') || latestChange([...nodes, ...tasks]);
  const trustRoot = nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.Description?.TLSInfo?.TrustRoot;
  const report = reportOf(
    {
      now,
      trustRoot,
      nodes,
      services,
      tasks,
      volumes,
      configs,
      images,
      localNetworks: networks?.filter(({ Scope }) => Scope === 'local'),
      networks: networks?.filter(({ Scope }) => Scope === 'swarm'),
    },
    stack,
    connections,
  );
  const open = [
    ...(lacksHistory
      ? [say("Crashes can't be detected, because this snapshot has no stopped tasks. Take a new snapshot.")]
      : []),
    say(
      "Logs and gossip weren't checked, because a snapshot doesn't contain them. Diagnose the running swarm with --context or --host.",
    ),
  ];
  return { ...report, unchecked: [...open, ...report.unchecked] };
}

const replaced = ({ unchecked }: Examination, test: Unchecked['test'], by: readonly Message[]) =>
  unchecked.flatMap((item) => (item.test === test ? by : [item]));

export const withWhatIf = (report: Examination, { losses, unchecked }: WhatIf): Examination => ({
  ...report,
  whatIf: losses,
  unchecked: replaced(report, 'what-if', unchecked),
});

/** Returns the names of the servers whose ports would decide something in a report. */
export const listOpenServers = ({ servers = [], problems }: Examination): string[] => [
  ...servers,
  ...problems.flatMap(({ suspects = [] }) => suspects.flatMap(({ server }) => server ?? [])),
];

/** Adds what a probe has found inside the servers. A report about the result judges their ports by it. */
export const withListeners = (swarm: ExaminedSwarm, { listeners, unseen = [] }: ProbeResult): ExaminedSwarm => ({
  ...swarm,
  listeners,
  unseen: [...(swarm.unseen ?? []), ...unseen],
});

export const withProbe = (report: Examination, probed: ProbeResult): Examination => ({
  ...report,
  probe: probed.matrix,
  problems: mergeByCause(settleByProbe(report.problems, probed)),
  unchecked: replaced(report, 'probe', probed.unchecked),
});

/** Adds an error for a requested test that didn't run, so that scripts don't mistake it for a pass. */
export function withFailure(report: Examination, test: 'probe' | 'what-if', error: unknown): Examination {
  const failure = {
    ...(test === 'probe' ? describeProbeFailed() : describeWhatIfFailed()),
    level: 'failure',
    subject: theSwarm,
    evidence: [verbatim(shownText((error as Error).message))],
  } as const;
  return { ...report, problems: mergeByCause([...report.problems, failure]) };
}
