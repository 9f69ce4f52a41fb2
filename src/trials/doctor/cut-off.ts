// Gives the faults of the real nodes to the results of a small copy, which has other nodes.
import type { Observation } from '../../diagnosis';
import { isRunning, nodeNameOf, tasksByService } from '../../observation/observation';
import { describeTrouble } from '../../rules/codes';
import { gossipTrouble } from '../../rules/networks/gossip-port-closed';
import type { TriedConnection } from '../connections/connection';
import { failsBy, partly } from '../connections/outcomes';

/** A connection fails if a task of its client finds no server, and is partly checked if it finds only some. */
export function judgeCutOffNodes(
  tried: readonly TriedConnection[],
  swarm: Observation,
  cutOff: readonly string[],
): readonly TriedConnection[] {
  if (cutOff.length === 0) return tried;

  const ids = new Map(swarm.services?.map(({ ID, Spec }) => [Spec.Name, ID]));
  const findNodes = (services: readonly string[]) => {
    const tasks = services.flatMap((name) => tasksByService(swarm).get(ids.get(name) ?? '') ?? []).filter(isRunning);
    return [...Map.groupBy(tasks, (task) => nodeNameOf(swarm, task))].map(([name, own]) => ({
      name,
      isCutOff: own.some(({ NodeID = '' }) => cutOff.includes(NodeID)),
    }));
  };

  return tried.map((connection) => {
    const { kind, result, service, proxy = service, leadsTo = [] } = connection;
    if (kind === 'port' || result !== 'works') return connection;

    const servers = findNodes(leadsTo.filter((name) => name !== proxy));
    const ways = findNodes([proxy]).map((client) => ({
      from: client.name,
      lost: servers.filter(({ name, isCutOff }) => name !== client.name && (isCutOff || client.isCutOff)),
    }));
    const [worst] = ways.sort((a, b) => b.lost.length - a.lost.length);
    if (!worst?.lost[0]) return connection;

    const trouble = gossipTrouble(worst.from, worst.lost[0].name);
    if (worst.lost.length < servers.length)
      return { ...connection, ...partly(trouble.kind, describeTrouble(trouble).cause) };

    return {
      ...connection,
      ...failsBy(trouble, { name: `${trouble.from} ${trouble.to}` }),
      isPartial: undefined,
      nextStep: undefined,
    };
  });
}
