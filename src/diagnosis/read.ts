import type { NetworkResource, Node, Service, Swarm, SystemInfo, Task } from '../api';
import type { EngineClient } from '../client/engine-client';
import { isBrokenAnswer, refusalOf } from '../client/transport';
import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import { withMemory } from '../observation/history/memory';
import { taskCredentialContext } from '../observation/known';
import { LogReader, textsOf } from '../observation/logs';
import { NodeReader } from '../observation/node-reader';
import type { Observation, Unread } from '../observation/observation';
import { byID, isDown, tasksByService } from '../observation/observation';
import { forEachConcurrently, maxConcurrency, NoAnswer, withTimeout } from '../observation/requests';
import { verbatim } from '../observation/swarm-problem';
import { sameSpec } from '../simulation/swarm/orchestrator/spec-equality';
import { readContainerEnds } from './ended-containers';
import { StartingChecks } from './starting-checks';
import { diagnoseService } from './state';

/** The timeout of a list request, in milliseconds. A log or a network gets a third of it. */
const listTimeout = 15_000;

export interface ReadOptions {
  /** Selects the services whose logs are read. */
  readonly counts?: ((service: Service) => boolean) | undefined;
  /** If false, skips one request per network. The rules about gossip then find nothing. */
  readonly gossip?: boolean;
  /** The last poll of a deployment wait. The result then includes what the wait has seen. */
  readonly earlier?: Observation;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Reads a swarm with seven GET requests, plus one per overlay network and two per crashing service. A request that
 * fails or hangs is listed in `unread`. Throws if the engine answers no request, or if a list doesn't come from a
 * Docker engine.
 */
export async function readObservation(
  client: EngineClient,
  { counts, gossip = true, earlier, signal }: ReadOptions = {},
): Promise<Observation> {
  const unread: Unread[] = [];
  let firstError: Error | undefined;
  let date: string | undefined;
  const hung = new Set<NoAnswer>();

  async function attempt<T>(
    command: string,
    request: (signal: AbortSignal) => Promise<T>,
    limit = listTimeout,
  ): Promise<T | undefined> {
    try {
      return await withTimeout(limit, request, signal);
    } catch (error) {
      signal?.throwIfAborted();
      if (isBrokenAnswer(error) && limit === listTimeout) throw error;
      firstError ??= error as Error;
      // The reader throws a silent node's first time-out again, without a request.
      if (error instanceof NoAnswer) hung.add(error);
      unread.push({
        command,
        isTimeout: error instanceof NoAnswer,
        why:
          error instanceof NoAnswer ? say('no answer within {0} s', error.seconds) : verbatim((error as Error).message),
      });
      return undefined;
    }
  }
  /** Reads a log or network, unless too many requests have hung already. */
  async function detail<T>(command: string, request: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    if (hung.size <= maxConcurrency) return attempt(command, request, listTimeout / 3);
    unread.push({ command, why: say("the request wasn't sent, because too many other requests timed out") });
    return undefined;
  }
  const get =
    <T>(path: string) =>
    async (signal: AbortSignal) => {
      const request = { method: 'GET', path, signal } as const;
      const { status, headers, body } = await client.transport.request(request);
      if (status >= 400) throw refusalOf(request, status, body);
      date ??= headers.date;
      return body as T;
    };

  const [version, info, cluster, nodes, services, listed] = await Promise.all([
    // `/version` goes first: without a quorum the other requests can hang, and over SSH they would block it.
    withTimeout(listTimeout, get<{ readonly MinAPIVersion?: unknown } | null>('/version'), signal).catch(
      () => undefined,
    ),
    attempt('docker info', get<SystemInfo>('/info')),
    attempt('docker swarm ca', get<Swarm>('/swarm')),
    attempt('docker node ls', get<Node[]>('/nodes')),
    attempt('docker service ls', get<Service[]>('/services')),
    attempt('docker network ls', get<NetworkResource[]>('/networks')),
  ]);
  if (!info && !nodes && !services && !listed && !version) {
    const { label } = client.transport;
    const why = firstError?.message ?? '';
    throw new Error(why.includes(label) ? why : `${label}: ${why}`, { cause: firstError });
  }
  const self = info?.Swarm;
  const time = Date.parse(String(info?.SystemTime)) || Date.parse(date ?? '');
  if (self && !self.ControlAvailable) return { now: time, self };

  // Read the DNS records before the tasks, so that a task that starts in between doesn't look like a stale record.
  const networks = listed
    ?.filter(({ Scope }) => Scope === 'swarm')
    .map(({ Peers: _, ...network }): NetworkResource => network);
  await forEachConcurrently(gossip && services && networks ? [...networks.entries()] : [], async ([index, network]) => {
    if (network.Driver !== 'overlay') return;
    const request = get<NetworkResource>(`/networks/${encodeURIComponent(network.Id)}?verbose=true`);
    networks![index] = (await detail(`docker network inspect -v ${quoteIfNeeded(network.Name)}`, request)) ?? network;
  });
  const tasks = services && (await attempt('docker service ps SERVICE', get<Task[]>('/tasks')));

  const logs = new Map<string, readonly string[]>();
  const trustRoot = cluster?.TLSInfo?.TrustRoot ?? self?.Cluster?.TLSInfo?.TrustRoot;
  const now = time || latestChange([...(nodes ?? []), ...(tasks ?? [])]);
  // The default bridge's creation time is the engine's start time, because an engine recreates that bridge at each
  // start.
  const started = listed?.find(({ Name }) => Name === 'bridge')?.Created;
  const read: Observation = {
    now,
    started,
    minApiVersion: typeof version?.MinAPIVersion === 'string' ? version.MinAPIVersion : undefined,
    self,
    trustRoot,
    nodes,
    services,
    tasks,
    networks,
    localNetworks: listed?.filter(({ Scope }) => Scope === 'local'),
    logs,
    unread,
  };
  const counted = new Set((services ?? []).filter(counts ?? (() => true)).map(({ ID }) => ID));
  const unrunnableChecks = await new StartingChecks(client).read(read, ({ ServiceID = '' }) => counted.has(ServiceID));
  const swarm = { ...(earlier && tasks ? withMemory(earlier, read) : read), unrunnableChecks };
  const crashed = (services ?? [])
    .filter(({ ID }) => counted.has(ID))
    .filter(({ ID }) =>
      tasksByService(swarm)
        .get(ID)
        ?.some(({ Status }) => ['failed', 'complete', 'starting'].includes(Status.State)),
    )
    .flatMap((service) => diagnoseService(service, tasksByService(swarm).get(service.ID) ?? [], swarm))
    .flatMap(({ task }) => (task && byID(tasks, task)) || [])
    .filter((task) => !isDown(byID(nodes, task.NodeID)));
  const reader = new LogReader(client, signal);
  const log = (task: Task) =>
    detail(`docker service logs ${task.ID}`, () => readEndOfLog(reader, task, swarm, listTimeout / 4));
  hung.clear();
  const readLog = async (task: Task) => {
    // A node that has just stopped responding still counts as ready, so fall back to the log of a task that failed the
    // same way on another node.
    const other = tasksByService(swarm)
      .get(task.ServiceID)
      ?.find(
        ({ NodeID, Status, Spec }) =>
          NodeID !== task.NodeID &&
          !isDown(byID(nodes, NodeID)) &&
          Status.State === task.Status.State &&
          Status.Err === task.Status.Err &&
          sameSpec(Spec, task.Spec),
      );
    const lines = (await log(task)) ?? (other && (await log(other)));
    if (lines) logs.set(task.ID, lines);
  };

  const engines = new NodeReader(client, { nodes, manager: self?.NodeID, signal });
  const [ends] = await Promise.all([readContainerEnds(engines, crashed, swarm), forEachConcurrently(crashed, readLog)]);
  return { ...swarm, ...ends, unseen: engines.unseen, silentNodes: reader.silentNodes };
}

/** Returns the lines that may tell why a task has ended. The timeout is in milliseconds. */
export const readEndOfLog = async (reader: LogReader, task: Task, swarm: Observation, timeout: number) =>
  textsOf(await reader.readCleanLines(task, { lines: 50, timeout }, taskCredentialContext(task, swarm)));

/** Returns the latest `UpdatedAt`, as a substitute when the engine's time is unknown. */
export const latestChange = (objects: readonly { readonly UpdatedAt: string }[]): number =>
  objects.reduce((latest, { UpdatedAt }) => Math.max(latest, Date.parse(UpdatedAt) || 0), 0);
