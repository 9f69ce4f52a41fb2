import type { Node } from '../../api';
import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import type { Finding } from '../finding';
import { aboutNode, hostnameOf, someOf, theSwarm } from '../finding';
import { addressesOf } from '../observation';
import type { ProbePlan } from './probe';
import type { Step } from './script';
import { steps } from './script';

/** The first step that failed between two nodes. */
export type Cell = Step | 'ok' | 'unknown';

/** Explains the failed cells with as few nodes as possible. */
export function probeFindings(plan: ProbePlan, cells: readonly (readonly Cell[])[]): Finding[] {
  const ways = plan.nodes.flatMap((from, row) =>
    plan.nodes.flatMap((to, column) => {
      // A node that has no record of a task can't answer it either.
      const cell = cells[column]![row] === 'name' ? 'name' : cells[row]![column]!;
      return from === to || cell === 'unknown'
        ? []
        : [{ ends: [from, to], cell, isSeen: cell === cells[row]![column] }];
    }),
  );
  return steps.flatMap((step) => {
    const findings: Finding[] = [];
    let failed = ways.filter(({ cell }) => cell === step);
    while (failed.length > 0) {
      const [node] = [
        ...groupBy(
          failed.flatMap(({ ends }) => ends),
          (one) => one,
        ),
      ].sort((a, b) => b[1].length - a[1].length)[0]!;
      const isEverywhere = failed.length === ways.length;
      const own = isEverywhere ? failed : failed.filter(({ ends }) => ends.includes(node));
      const peers = someOf(own.flatMap(({ ends }) => ends.filter((one) => one !== node).map(hostnameOf)));
      const isCutOff = own.length === 2 * (plan.nodes.length - 1);
      const where = isEverywhere
        ? say('between all probed nodes')
        : isCutOff
          ? say('between {0} and the other nodes', hostnameOf(node))
          : say('between {0} and {1}', hostnameOf(node), peers);
      const seen = own.filter(({ isSeen }) => isSeen).map(({ ends }) => ends.map(hostnameOf).join(' → '));
      findings.push({
        ...adviceFor(step, plan, node, [where]),
        severity: 'error',
        subject: isEverywhere ? theSwarm : aboutNode(node),
        evidence: [say('The probe failed on these paths: {0}', someOf(seen, 6))],
      });
      failed = isEverywhere ? [] : failed.filter(({ ends }) => !ends.includes(node));
    }
    return findings;
  });
}

function adviceFor(step: Step, { port, network }: ProbePlan, node: Node, where: Finding['evidence']) {
  const [address = 'ADDRESS'] = addressesOf(node);
  const options = network?.Options ?? {};
  switch (step) {
    case 'name':
      return {
        code: 'gossip-blocked',
        message: say("Names don't resolve {0}: the gossip doesn't get through.", where),
        fix: say('Open 7946/tcp and 7946/udp {0}, both ways.', where),
        command: `nc -zv ${address} 7946`,
        cause: node.ID,
      };
    case 'small':
      return {
        code: 'vxlan-blocked',
        message: say('Names resolve, but no answer arrives {0}: VXLAN packets get lost.', where),
        fix:
          'encrypted' in options
            ? say('Open {0}/udp and, as the network is encrypted, IP protocol 50 (ESP) {1}.', port, where)
            : say('Open {0}/udp {1}, both ways. If it is open, watch where the packets stop.', port, where),
        command: `sudo tcpdump -ni any udp port ${Number(port)} or esp`,
      };
    case 'large': {
      const mtu = Number(options['com.docker.network.driver.mtu']) || 1500;
      return {
        code: 'mtu-too-large',
        message: say(
          "Small answers arrive {0}, but large ones don't: the path's MTU is probably below {1}.",
          where,
          mtu,
        ),
        fix: say('Create the overlay networks again with an MTU that the path carries, and probe one with --network.'),
        command: `docker network create --driver overlay --opt com.docker.network.driver.mtu=${mtu - 100} NAME`,
      };
    }
  }
}
