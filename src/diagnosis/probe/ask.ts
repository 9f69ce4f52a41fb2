// Looks a name up on a real swarm, as a task does. That writes to the swarm.

import type { Task } from '../../api';
import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import type { NodeEngines } from '../../client/engines/node-engines';
import { LogReader, logRequestOf, textsOf } from '../../observation/logs';
import { byID } from '../../observation/observation';
import { forEachConcurrently, NoAnswer, withTimeout } from '../../observation/requests';
import type { RealAnswer } from './dns-tools';
import { dnsToolsFor, readNslookup } from './dns-tools';
import { runTool } from './inside';
import type { RunOptions } from './temporary';
import { LeftBehind, newRunName, TemporaryRun } from './temporary';

export interface DnsQuestion {
  /** The ID of the task whose node and networks the query uses. */
  readonly task: string;
  readonly name: string;
  readonly type?: string | undefined;
}

export interface LookupOptions extends RunOptions {
  readonly progress?: ((done: number, of: number) => void) | undefined;
}

/** A task's query, with a valid name that ends in a dot. */
interface Lookup {
  readonly index: number;
  readonly task: Task;
  readonly name: string;
  readonly type: string;
}

const dnsName = /^\w[\w.-]{0,253}$/;
const recordType = /^[a-z]+$/i;
/** In milliseconds. */
const peersTimeout = 3_000;

/**
 * Runs each query in its task's container or, on a node that can't be reached, in a short job. A query that fails gets
 * its error. Throws for an invalid query before it runs anything, and if a job can't be removed.
 */
export async function lookUpInTasks(
  client: EngineClient,
  engines: NodeEngines,
  questions: readonly DnsQuestion[],
  options: LookupOptions = {},
): Promise<(RealAnswer | Error)[]> {
  for (const { name, type = 'A' } of questions) {
    if (!dnsName.test(name)) throw new Error(`${JSON.stringify(name)} isn't a valid DNS name`);
    if (!recordType.test(type)) throw new Error(`${JSON.stringify(type)} isn't a valid record type`);
  }

  const [nodes, tasks] = await Promise.all([client.nodes.list(), client.tasks.list({ 'desired-state': ['running'] })]);
  const lookups = questions.flatMap(({ task: id, name, type = 'A' }, index) => {
    const task = byID(tasks, id);
    return task ? { index, task, name: name.replace(/\.?$/, '.'), type: type.toUpperCase() } : [];
  });

  const results: (RealAnswer | Error)[] = questions.map(() => new Error('the task no longer runs'));
  let done = 0;
  async function record({ index }: Lookup, answer: Promise<RealAnswer>): Promise<void> {
    results[index] = await answer.catch((error: Error) => error);
    options.progress?.(++done, lookups.length);
  }

  await forEachConcurrently([...Map.groupBy(lookups, ({ task }) => task.NodeID)], async ([nodeID, own]) => {
    const node = byID(nodes, nodeID);
    if (!node || options.signal?.aborted) return;

    const engine = (await engines.engineOf(node)).client;
    const ask = engine ? askInside(engine, options) : askFromJobs(client, options);
    await forEachConcurrently(own, (lookup) => record(lookup, ask(lookup)));
  });

  const leftBehind = results.find((result) => result instanceof LeftBehind);
  if (leftBehind) throw leftBehind;
  options.signal?.throwIfAborted();
  return results;
}

/** Serves one node, and waits for it only once if it hangs. */
function askInside(engine: EngineClient, options: RunOptions) {
  let silence: NoAnswer | undefined;

  return async ({ task, name, type }: Lookup): Promise<RealAnswer> => {
    if (silence) throw silence;
    try {
      const container = task.Status.ContainerStatus?.ContainerID ?? '';
      const answer = await runTool(engine, container, dnsToolsFor(name, type), options);
      return {
        ...answer,
        hasNoPeers: await withTimeout(peersTimeout, () => hasNoPeers(engine, task)).catch(() => false),
      };
    } catch (error) {
      if (error instanceof NoAnswer) silence = error;
      throw error;
    }
  };
}

/** A node lists itself among a network's peers. */
async function hasNoPeers({ networks }: EngineClient, task: Task): Promise<boolean> {
  const own = await Promise.all(networksOf(task).map(({ Target }) => networks.inspect(Target)));
  return own.length > 0 && own.every(({ Peers }) => Peers?.length === 1);
}

const networksOf = ({ NetworksAttachments }: Task) =>
  (NetworksAttachments ?? []).flatMap(({ Network }) => (Network.Spec.Ingress ? [] : [{ Target: Network.ID }]));

/** Serves one node with one job at a time. Tasks with the same networks share a job, and a failure ends the series. */
function askFromJobs(client: EngineClient, options: RunOptions) {
  const jobs = new Map<string, Promise<RealAnswer>>();
  let last: Promise<unknown> = Promise.resolve();

  return (lookup: Lookup): Promise<RealAnswer> => {
    const { task, name, type } = lookup;
    const key = JSON.stringify([name, type, networksOf(task), task.Spec.ContainerSpec?.DNSConfig]);
    const known = jobs.get(key);
    if (known) return known;

    const job = last.then(() => askFromJob(client, lookup, options));
    jobs.set(key, job);
    last = job;
    return job;
  };
}

/** Sends a DNS query from a short job on a task's node and networks, and always cleans up. */
async function askFromJob(
  client: EngineClient,
  { task, name, type }: Lookup,
  options: RunOptions,
): Promise<RealAnswer> {
  const { NodeID, Spec } = task;
  // The job gets no network aliases, so that the service's names don't resolve to the job.
  const Networks = networksOf(task);
  const container = {
    Env: [`QUESTION=${name}`, `TYPE=${type.toLowerCase()}`],
    DNSConfig: Spec.ContainerSpec?.DNSConfig,
  };
  const run = new TemporaryRun(client, newRunName(), options);
  try {
    const service = await run.createService(
      { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
      'timeout 20 nslookup -type="$TYPE" "$QUESTION" 2>&1; true',
      container,
      { Networks, Placement: { Constraints: [`node.id==${NodeID}`] } },
    );
    for (let look = 0; look < 120; look++) {
      await run.pause(500);
      const [job] = await client.tasks.list({ service: [service] });
      if (job?.Status.Err) throw new Error(`the job can't run: ${job.Status.Err}`);
      if (job && isTerminal(job.Status.State)) {
        const log = await new LogReader(client, options.signal).read(logRequestOf(job, { lines: 500 }), 10_000);
        const text = textsOf(log.lines).join('\n').trim();
        const answer = readNslookup(text);
        if (!answer) throw new Error(`nslookup gave no answer: ${text || 'its log is empty'}`);
        return answer;
      }
    }
    throw new Error("the job didn't end within a minute");
  } finally {
    await run.remove();
  }
}
