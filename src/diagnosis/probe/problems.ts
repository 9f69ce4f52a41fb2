// Works out which nodes a probe's failures have in common, and runs the rules on that.

import { say } from '../../formats/message';
import { findAddressClash } from '../../observation/advertised';
import type { BrokenPaths } from '../../observation/probed';
import { pathFailures } from '../../observation/probed';
import type { SwarmProblem } from '../../observation/swarm-problem';
import { aboutNode, hostnameOf, shortList, theSwarm } from '../../observation/swarm-problem';
import { agreeOnEncryption } from '../../rules/nodes/engine-fault';
import { runProbeRules } from '../run-rules';
import type { Pings } from './ping';
import type { Matrix, ProbePlan } from './probe';
import type { BalancerOutcome, Step } from './script';

/** The probe's result for one pair of nodes: the first step that failed, `ok` or `unknown`. */
export type Cell = Step | 'ok' | 'unknown';

/** `worksPlain` says whether a pair that fails on an encrypted network works without encryption. */
export function judgeProbe(
  plan: ProbePlan,
  matrix: Matrix,
  worksPlain: (row: number, column: number) => boolean,
  passingMtu?: number,
  pings: Pings = () => undefined,
): SwarmProblem[] {
  const { network, port, needsEveryManager } = plan;
  const paths = findBrokenPaths(plan, matrix.cells, worksPlain, pings);
  return runProbeRules({ network, port, needsEveryManager, paths, passingMtu, ...findBrokenBalancers(plan, matrix) });
}

/** Groups the failed node pairs, blaming as few nodes as possible. */
function findBrokenPaths(
  plan: ProbePlan,
  cells: Matrix['cells'],
  worksPlain: (row: number, column: number) => boolean,
  pings: Pings,
): BrokenPaths[] {
  const ways = plan.nodes.flatMap((from, row) =>
    plan.nodes.flatMap((to, column) => {
      // If the answering node can't resolve the sender's name, it can't reply either, so blame the name lookup.
      const cell = cells[column]![row] === 'name' ? 'name' : cells[row]![column]!;
      if (from === to || cell === 'unknown') return [];
      const ofEncryption = agreeOnEncryption(from, to) ? 'esp' : 'engines';
      const ping = cell === 'small' ? pings(from, to) : undefined;
      const ofLoss = worksPlain(row, column) ? ofEncryption : ping ? 'checksum' : 'small';
      return [
        {
          ends: [from, to],
          failure: cell === 'small' ? ofLoss : cell,
          clash: findAddressClash(plan.advertised, from, to),
          isPinged: ping !== undefined,
          isSeen: cell === cells[row]![column],
        },
      ];
    }),
  );
  // One working path shows that addresses of different kinds can reach each other here.
  const isRouted = ways.some(({ failure, clash }) => clash && failure === 'ok');

  return pathFailures.flatMap((step) => {
    const groups: BrokenPaths[] = [];
    let failed = ways.filter(({ failure }) => failure === step);
    while (failed.length > 0) {
      const [node] = [
        ...Map.groupBy(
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
      const mayBeAddress = step === 'small' && !isRouted && own.every(({ clash }) => clash);
      const clash = mayBeAddress ? own[0]?.clash : undefined;
      groups.push({
        failure: clash ? 'address' : step,
        node,
        isPinged: own.some(({ isPinged }) => isPinged),
        where: [where],
        subject: isEverywhere ? theSwarm : aboutNode(node),
        evidence: [
          say('The network probe failed between these nodes: {0}', shortList(seen, 6)),
          ...(clash ? [clash] : []),
        ],
      });
      failed = isEverywhere ? [] : failed.filter(({ ends }) => !ends.includes(node));
    }
    return groups;
  });
}

/** Returns the nodes with a failing load balancer, unless a broken path between the nodes explains the failure. */
function findBrokenBalancers({ nodes }: ProbePlan, { cells, virtualIP, mesh }: Matrix) {
  const hasBrokenPath = (at: number) =>
    cells.some((row, other) => [row[at], cells[at]![other]].some((cell) => cell === 'name' || cell === 'small'));
  const loses = (outcome: BalancerOutcome | undefined, at: number) =>
    outcome === 'silent' || (outcome === 'partly' && !hasBrokenPath(at));
  // The routing mesh counts only on nodes whose virtual IP works, because both use the same load balancer.
  const failsInMesh = (at: number) =>
    virtualIP[at] !== 'refused' &&
    !loses(virtualIP[at], at) &&
    (mesh?.nodes[at] === 'refused' || loses(mesh?.nodes[at], at));

  return {
    refusedAtVirtualIP: nodes.filter((_, at) => virtualIP[at] === 'refused'),
    lostAtVirtualIP: nodes.filter((_, at) => loses(virtualIP[at], at)),
    mesh: mesh && { port: mesh.port, failing: nodes.filter((_, at) => failsInMesh(at)) },
  };
}
