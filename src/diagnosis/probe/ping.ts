// Pings the probe's tasks from each node. Wrong checksums spoil TCP but not a ping, and a closed port stops both.
import type { Node } from '../../api';
import { isTerminal } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { LogReader, logRequestOf, textsOf } from '../../observation/logs';
import { forEachConcurrently } from '../../observation/requests';
import type { RunOptions } from './temporary';
import { TemporaryRun } from './temporary';

/** Prints the addresses that answer, in one line. */
const pingScript = `
echo answers $(for address in $ADDRESSES; do { timeout 5 ping -c 1 -W 3 $address >/dev/null 2>&1 && echo $address; } & done; wait)`;

/** The seconds for which the tasks may take. */
const patience = 30;

export interface PingTarget {
  readonly node: Node;
  readonly address: string;
}

/** Says whether the task on one node answers a ping from another. Undefined means that the ping couldn't be sent. */
export type Pings = (from: Node, to: Node) => boolean | undefined;

/** Runs a second temporary service on `network`, since BusyBox pings only as root with NET_RAW. Always cleans up. */
export async function pingTargets(
  client: EngineClient,
  { name, network }: { readonly name: string; readonly network: string },
  targets: readonly PingTarget[],
  options: RunOptions,
): Promise<Pings> {
  const run = new TemporaryRun(client, name, { ...options, pings: true });
  const answers = new Map<string, readonly string[]>();
  try {
    const Env = [`ADDRESSES=${targets.map(({ address }) => address).join(' ')}`];
    const task = { Networks: [{ Target: network }], Placement: { Constraints: ['node.platform.os==linux'] } };
    const service = await run.createService({ Global: {} }, pingScript, { Env }, task);

    const reader = new LogReader(client, options.signal);
    await forEachConcurrently(await awaitEnds(client, run, service, targets), async (ended) => {
      const log = await reader.read(logRequestOf(ended, { lines: 1 }));
      answers.set(ended.NodeID ?? '', textsOf(log.lines).join(' ').split(' '));
    });
  } catch {
    // The first test's result stands without a ping, as under a policy that forbids root.
    options.signal?.throwIfAborted();
  } finally {
    await run.remove();
  }

  const answered = (from: Node, to: Node) =>
    targets.some(({ node, address }) => node === to && answers.get(from.ID)?.includes(address));
  // The task on the same node answers every ping that can be sent.
  return (from, to) => (answered(from, from) ? answered(from, to) : undefined);
}

async function awaitEnds(client: EngineClient, run: TemporaryRun, service: string, targets: readonly PingTarget[]) {
  for (let second = 1; ; second++) {
    await run.pause(1_000);
    const ended = (await client.tasks.list({ service: [service] })).filter(({ Status }) => isTerminal(Status.State));
    const haveAllEnded = targets.every(({ node }) => ended.some(({ NodeID }) => NodeID === node.ID));
    if (haveAllEnded || second >= patience) return ended.filter(({ Status }) => Status.State === 'complete');
  }
}
