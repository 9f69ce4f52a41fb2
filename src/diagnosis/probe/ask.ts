import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { LogReader, logRequestOf, textsOf } from '../../observation/logs';
import type { RunOptions } from './temporary';
import { newRunName, TemporaryRun } from './temporary';

export interface DnsQuestion {
  /** The ID of the task whose node and networks the query uses. */
  readonly task: string;
  readonly name: string;
  readonly type?: string | undefined;
}

export interface RealAnswer {
  /** The response code, such as `NOERROR` or `NXDOMAIN`; `silence` if no server answered. */
  readonly rcode: string;
  /** The records' data: addresses, or names with their final dot. */
  readonly answers: readonly string[];
  /** The output of nslookup, which uses only UDP, so a long answer may be truncated. */
  readonly text: string;
}

/** Sends a DNS query from a short job on a task's node and networks. Writes to the swarm, and always cleans up. */
export async function queryDnsFromJob(
  client: EngineClient,
  { task, name, type = 'A' }: DnsQuestion,
  options: RunOptions = {},
): Promise<RealAnswer> {
  if (!/^\w[\w.-]{0,253}$/.test(name)) throw new Error(`${JSON.stringify(name)} isn't a valid DNS name`);
  if (!/^[a-z]+$/i.test(type)) throw new Error(`${JSON.stringify(type)} isn't a valid record type`);
  const { NodeID, Spec, NetworksAttachments } = await client.tasks.inspect(task);
  if (!NodeID) throw new Error('the task has no node yet');
  // The job gets no network aliases, so that the service's names don't resolve to the job.
  const Networks = (NetworksAttachments ?? []).flatMap(({ Network }) =>
    Network.Spec.Ingress ? [] : [{ Target: Network.ID }],
  );
  const container = {
    Env: [`QUESTION=${name.replace(/\.?$/, '.')}`, `TYPE=${type.toLowerCase()}`],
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
        return answerIn(textsOf(log.lines));
      }
    }
    throw new Error("the job didn't end within a minute");
  } finally {
    await run.remove();
  }
}

function answerIn(lines: readonly string[]): RealAnswer {
  const text = lines.join('\n').trim();
  if (/no servers could be reached/.test(text)) return { rcode: 'silence', answers: [], text };
  if (!/^Server:/m.test(text)) throw new Error(`nslookup gave no answer: ${text || 'its log is empty'}`);
  const records = text.matchAll(
    /^Name:.*\nAddress: *(\S+)|\t(?:name|canonical name|nameserver|mail exchanger|service) = (.+?)\.?$|\t(?:text|origin) = (.+)/gm,
  );
  const answers = [...records].map(([, address, name, other]) => address ?? other ?? `${name}.`);
  return { rcode: /server can't find .*: (\w+)/.exec(text)?.[1] ?? 'NOERROR', answers, text };
}
