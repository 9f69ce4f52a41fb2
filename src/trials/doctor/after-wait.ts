// Examines a stack at the end of a wait, as a plain `doctor` does.

import type { EngineClient } from '../../client/engine-client';
import type { SwarmProblem } from '../../diagnosis';
import { findRecentDeployment } from '../../diagnosis/wait-scope';
import { shownText } from '../../formats/credentials';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { LogReader } from '../../observation/logs';
import { markAsNews, shortList } from '../../observation/swarm-problem';
import { causeOf } from '../../rules/codes';
import { brokenConnection } from '../../rules/connections/broken-connection';
import type { ExaminedSwarm } from '../../rules/in-swarm';
import type { Site } from '../../rules/routes/site-failed';
import { findFailingSites, isFailingSite, siteFailed } from '../../rules/routes/site-failed';
import type { HostTimers } from '../../simulation/engine/lifecycle/pacer';
import type { TriedConnection } from '../connections/connection';
import { noTask } from '../../rules/connections/no-task';
import { connectionKey, isRoute } from '../connections/connection';
import type { Deployment } from '../connections/logs/repeats';
import { inStack } from '../connections/try-all';
import { uncheckedConnections } from './broken';
import { connectionsIn } from './examine';
import type { Examination } from './report';
import { listOpenQuestions, reportOf } from './report';
import { describeProxyAnswers, describeSite, explainFailingSites } from './sites';
import { withTriedRepairs } from './try-repairs';

/** What a wait learns beside the state of the tasks. */
export interface Look extends Examination {
  /** True if a server may still be starting, so that a later look may decide otherwise. */
  readonly isSettling?: boolean | undefined;
  /** The problems of routes that no waiting ends. */
  readonly outages?: readonly SwarmProblem[];
  /** The proxies of the stack's routes that surely write no access log. */
  readonly unloggedProxies?: readonly string[];
}

interface LookOptions extends Pick<Deployment, 'firstSeen'> {
  readonly sites: readonly Site[];
  /** The start of the deployment, if that is known. */
  readonly start: number | undefined;
  readonly readSwarm: () => Promise<ExaminedSwarm>;
}

export async function examineStack(
  client: EngineClient,
  stack: string,
  host: HostTimers,
  { sites, firstSeen, start, readSwarm }: LookOptions,
): Promise<Look> {
  try {
    const cluster = await readSwarm();
    const startedAt = start ?? findRecentDeployment(cluster.services?.filter(inStack(stack)) ?? [], cluster.now);
    const sitesAnswer =
      sites.length > 0 && sites.every((site) => !isFailingSite(site) && describeSite(site).length > 0);
    const readLogs = new LogReader(client).readAll;
    const connections = await connectionsIn({
      cluster,
      stack,
      host,
      readLogs,
      deployment: { startedAt, firstWrite: start, firstSeen, sitesAnswer },
    });

    const { problems, examined, lacksConnections, requests } = reportOf(cluster, stack, connections);
    if (!examined) return notExamined(cluster.unread?.slice(0, 1).map(({ why }) => why) ?? []);

    const isDoubted = (one: TriedConnection) =>
      one.result === 'not checked' && connections.doubted?.includes(connectionKey(one));
    const isBrokenRoute = (one: TriedConnection) =>
      isRoute(one) && one.code !== noTask.code && !connections.recovering?.includes(connectionKey(one));
    return {
      outages: problems.filter((problem) => problem.connections?.some(isBrokenRoute)),
      problems: await withTriedRepairs({
        problems: [...problems, ...explainFailingSites(sites, connections.tried, cluster)],
        cluster,
        host,
      }),
      unchecked: [
        ...uncheckedConnections(connections.tried.filter(isDoubted)).map(markAsNews),
        ...listOpenQuestions(
          cluster,
          stack,
          { ...connections, tried: connections.tried.filter((one) => !isDoubted(one)) },
          sites,
        ),
      ],
      unloggedProxies: listUnloggedProxies(connections.tried, cluster),
      requests,
      lacksConnections,
      isSettling: connections.isSettling,
    };
  } catch (error) {
    return notExamined(shownText((error as Error).message));
  }
}

function notExamined(why: string | readonly Message[]): Look {
  const line = say("The stack's connections, data and logs weren't examined: {0}", why);
  return { problems: [], unchecked: [line], lacksConnections: true };
}

const providerFlag = /^--providers\b/i;
const accessLogFlag = /^--accesslog\b(?!=false)/i;

/** Traefik takes its settings from one source, so flags show all of them. An empty log proves nothing. */
function listUnloggedProxies(tried: readonly TriedConnection[], { services = [] }: ExaminedSwarm): string[] {
  const proxies = new Set(tried.map(({ proxy }) => proxy));
  return services.flatMap(({ Spec }) => {
    const { Command = [], Args = [] } = Spec.TaskTemplate.ContainerSpec ?? {};
    const hasFlag = (flag: RegExp) => [Command, Args].flat().some((word) => flag.test(word ?? ''));
    return proxies.has(Spec.Name) && hasFlag(providerFlag) && !hasFlag(accessLogFlag) ? Spec.Name : [];
  });
}

const describeNoRequest = ({ unloggedProxies = [] }: Look): Message =>
  unloggedProxies.length > 0
    ? say(
        'No request was seen. To judge what visitors get, add --url or turn on the access log of {0}.',
        shortList(unloggedProxies),
      )
    : say('No request was seen. To judge what visitors get, add --url.');

/** Adds the sites' answers and the last look to what a wait has seen of the tasks. */
export function completeWait(waited: Examination, sites: readonly Site[], look?: Look): Examination {
  const { problems: seen = [], unchecked = [], lacksConnections = false } = look ?? {};
  const faults = seen.filter(({ code }) => code !== siteFailed.code);
  const failingSites = findFailingSites(sites).map((problem) => {
    const explained = seen.find(({ subject }) => subject.name === problem.subject.name);
    const { fix, command, repair } = explained ?? problem;
    return { ...problem, fix, command, repair, connections: explained?.connections };
  });

  const isSteady = waited.wait?.outcome === 'steady';
  const requests = [...sites.flatMap(describeSite), ...(look?.requests ?? [])];
  const lacksRequests =
    look && isSteady && !lacksConnections && sites.length + requests.length === 0 && !faults.some(isHarm);
  const problems = addFaults(waited.problems, faults);

  return {
    ...waited,
    lacksConnections: isSteady && lacksConnections,
    problems: [...problems, ...failingSites],
    requests: lacksRequests ? [describeNoRequest(look)] : requests,
    unchecked: [...sites.flatMap(describeProxyAnswers).map(markAsNews), ...unchecked, ...waited.unchecked],
  };
}

const isHarm = ({ level, code }: SwarmProblem): boolean => level === 'harm' || code === brokenConnection.code;

const isSame = (a: SwarmProblem, b: SwarmProblem): boolean => a.code === b.code && a.subject.id === b.subject.id;

/** Adds what else is wrong with a stack. The wait has seen more of the tasks, so its words stay. */
function addFaults(own: readonly SwarmProblem[], faults: readonly SwarmProblem[]): SwarmProblem[] {
  const isAboutTasks = (problem: SwarmProblem) => causeOf(problem)?.isTaskFailure;
  const repeats = (fault: SwarmProblem, problem: SwarmProblem) =>
    isSame(fault, problem) || (fault.subject.id === problem.subject.id && isAboutTasks(fault) && isAboutTasks(problem));

  const completed = own.map((problem) => {
    const hints = faults.find((fault) => repeats(fault, problem))?.hints ?? [];
    const sites = faults.flatMap((fault) => (repeats(fault, problem) && fault.sites) || []);
    return { ...problem, evidence: [...problem.evidence, ...hints], sites };
  });
  return [...completed, ...faults.filter((fault) => !own.some((problem) => repeats(fault, problem)))];
}
