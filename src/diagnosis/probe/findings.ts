import type { Node } from '../../api';
import { groupBy } from '../../formats/collections';
import { orInEditor, say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNode, hostnameOf, shortList, theSwarm } from '../../observation/finding';
import { isEncrypted } from '../../observation/observation';
import { fixDataPortClosed } from '../../rules/networks/data-port-closed';
import { fixEspBlocked } from '../../rules/networks/esp-blocked';
import { fixLargePackets } from '../../rules/networks/large-packets';
import { describeMeshFailed } from '../../rules/networks/mesh-failed';
import { fixNoIpvs } from '../../rules/networks/no-ipvs';
import { describeVipFailed } from '../../rules/networks/vip-failed';
import { agreeOnEncryption, encryptionFault } from '../rules/engine-faults';
import { gossipFix } from '../rules/gossip';
import type { Matrix, ProbePlan } from './probe';
import type { BalancerOutcome, Step } from './script';

/** The probe's result for one pair of nodes: the first step that failed, `ok` or `unknown`. */
export type Cell = Step | 'ok' | 'unknown';

/**
 * The reasons why a path between two nodes fails: a failed probe step, or, if only encrypted packets are lost, a
 * firewall (`esp`) or incompatible engine versions.
 */
const failures = ['name', 'small', 'esp', 'engines', 'large'] as const;
type Failure = (typeof failures)[number];

/**
 * Returns findings for the failed node pairs, blaming as few nodes as possible. `worksPlain` says whether a pair that
 * fails on an encrypted network works without encryption.
 */
export function pathFindings(
  plan: ProbePlan,
  cells: Matrix['cells'],
  worksPlain: (row: number, column: number) => boolean,
): Finding[] {
  const ways = plan.nodes.flatMap((from, row) =>
    plan.nodes.flatMap((to, column) => {
      // If the answering node can't resolve the sender's name, it can't reply either, so blame the name lookup.
      const cell = cells[column]![row] === 'name' ? 'name' : cells[row]![column]!;
      if (from === to || cell === 'unknown') return [];
      const ofEncryption = agreeOnEncryption(from, to) ? 'esp' : 'engines';
      const failure = cell === 'small' && worksPlain(row, column) ? ofEncryption : cell;
      return [{ ends: [from, to], failure, isSeen: cell === cells[row]![column] }];
    }),
  );
  return failures.flatMap((step) => {
    const findings: Finding[] = [];
    let failed = ways.filter(({ failure }) => failure === step);
    while (failed.length > 0) {
      const [node] = [
        ...groupBy(
          failed.flatMap(({ ends }) => ends),
          (end) => end,
        ),
      ].sort((a, b) => b[1].length - a[1].length)[0]!;
      const isEverywhere = failed.length === ways.length;
      const own = isEverywhere ? failed : failed.filter(({ ends }) => ends.includes(node));
      const peers = shortList(own.flatMap(({ ends }) => ends.filter((end) => end !== node).map(hostnameOf)));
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
        evidence: [say('The network probe failed between these nodes: {0}', shortList(seen, 6))],
      });
      failed = isEverywhere ? [] : failed.filter(({ ends }) => !ends.includes(node));
    }
    return findings;
  });
}

function adviceFor(step: Failure, { port, network }: ProbePlan, node: Node, where: Finding['evidence']) {
  const options = network?.Options ?? {};
  switch (step) {
    case 'name':
      return {
        code: 'gossip-blocked',
        message: say("Names don't resolve {0}: gossip traffic doesn't get through.", where),
        ...gossipFix(node),
      };
    case 'small':
      return {
        code: 'vxlan-blocked',
        message: say('Names resolve, but no answer arrives {0}: VXLAN packets get lost.', where),
        fix: isEncrypted(network)
          ? say('Open {0}/udp {1}. The network is encrypted, so also allow IP protocol 50 (ESP).', port, where)
          : say('{0}. If the port is already open, capture the traffic to see where the packets stop.', [
              fixDataPortClosed({ port }),
            ]),
        command: `sudo tcpdump -ni any udp port ${Number(port)} or esp`,
      };
    case 'esp':
      return {
        code: 'esp-blocked',
        message: say(
          'An unencrypted network works {0}, but the encrypted one carries no traffic: ESP is blocked.',
          where,
        ),
        fix: say(
          '{0}. The suggested command lets the firewall accept ESP packets from any address, until the next boot.',
          [fixEspBlocked()],
        ),
        command: 'sudo iptables -I INPUT -p esp -j ACCEPT',
      };
    case 'engines':
      return {
        ...encryptionFault,
        message: say(
          'An unencrypted network works {0}, but the encrypted one carries no traffic: the engine versions differ.',
          where,
        ),
      };
    case 'large': {
      const mtu = Number(options['com.docker.network.driver.mtu']) || 1500;
      const lower = fixLargePackets({ network: network?.Name ?? 'NAME', largest: mtu - 100 });
      return {
        code: 'mtu-too-large',
        message: say(
          "Small responses arrive {0}, but large ones don't: the path's MTU is probably below {1}.",
          where,
          mtu,
        ),
        fix: orInEditor(
          say('{0}. Repeat this for each overlay network, and then test one of them with --probe and --network.', [
            lower,
          ]),
          say('{0}. Repeat this for each overlay network, and then run the network probe on one of them.', [lower]),
        ),
        command: `docker network create --driver overlay --opt com.docker.network.driver.mtu=${mtu - 100} NAME`,
      };
    }
  }
}

/** Returns findings for failing load balancers, unless a broken path between the nodes already explains the failure. */
export function balancerFindings(
  { nodes, needsEveryManager }: ProbePlan,
  { cells, virtualIP, mesh }: Matrix,
): Finding[] {
  const hasBrokenPath = (at: number) =>
    cells.some((row, other) => [row[at], cells[at]![other]].some((cell) => cell === 'name' || cell === 'small'));
  const loses = (outcome: BalancerOutcome | undefined, at: number) =>
    outcome === 'silent' || (outcome === 'partly' && !hasBrokenPath(at));
  const finding = (isHit: (at: number) => boolean, advice: (names: string) => Advice): Finding[] => {
    const hit = nodes.filter((_, at) => isHit(at));
    if (hit.length === 0) return [];
    const subject = hit.length === 1 ? aboutNode(hit[0]!) : theSwarm;
    return [{ ...advice(shortList(hit.map(hostnameOf))), severity: 'error', subject }];
  };

  const lacksIpvs = (at: number) => virtualIP[at] === 'refused';
  const risksQuorum = needsEveryManager && nodes.some((node, at) => lacksIpvs(at) && node.ManagerStatus);
  return [
    ...finding(lacksIpvs, risksQuorum ? noIpvsOnNeededManager : noIpvs),
    ...finding((at) => loses(virtualIP[at], at), lostAtVirtualIP),
    // Report the routing mesh only on nodes whose virtual IP works, because both use the same load balancer.
    ...finding(
      (at) =>
        virtualIP[at] !== 'refused' &&
        !loses(virtualIP[at], at) &&
        (mesh?.nodes[at] === 'refused' || loses(mesh?.nodes[at], at)),
      (names) => lostInMesh(names, mesh!.port),
    ),
  ];
}

type Advice = Omit<Finding, 'severity' | 'subject'>;

const noIpvs = (names: string): Advice => ({
  code: 'no-ipvs',
  message: say(
    "Virtual IPs refuse connections from {0}: the kernel's load balancer (IPVS) is missing on that node, or has lost its rules.",
    names,
  ),
  evidence: [say('On the affected node, DNS works and the test task responds at its own IP address.')],
  fix: fixNoIpvs({ node: names }),
  command: 'sudo modprobe -a ip_vs ip_vs_rr xt_ipvs && sudo systemctl restart docker',
});

const noIpvsOnNeededManager = (names: string): Advice => ({
  ...noIpvs(names),
  fix: say(
    'The fix needs a restart of the engine on {0}, and the swarm would lose its quorum. First bring back or add a manager, and then run the network probe again.',
    names,
  ),
  command: undefined,
});

const lostAtVirtualIP = (names: string): Advice => ({
  ...describeVipFailed(names),
  evidence: [say('On the affected node, DNS works and the test task responds at its own IP address.')],
});

const lostInMesh = (names: string, port: number): Advice => ({
  ...describeMeshFailed(names),
  evidence: [say('Requests to port {0} failed on the affected node, although virtual IPs work there.', port)],
});
