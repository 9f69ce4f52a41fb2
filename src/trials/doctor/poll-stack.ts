import type { EngineClient } from '../../client/engine-client';
import { compareNatural } from '../../formats/natural';
import { stackLabel } from '../../stack/convert/namespace';

/** Reads a stack's services and tasks, with the nodes and the engine's time. */
export async function pollStack(client: EngineClient, stack: string) {
  const label = [`${stackLabel}=${stack}`];
  // Tasks are read last, so that they are at least as new as the status of an update.
  const [info, nodes, services] = await Promise.all([
    client.system.info(),
    client.nodes.list(),
    client.services.list({ filters: { label } }),
  ]);
  const tasks = await client.tasks.list({ label });
  const now = Date.parse(String(info.SystemTime)) || Date.now();
  return {
    now,
    self: info.Swarm,
    nodes,
    tasks,
    services: services.sort((a, b) => compareNatural(a.Spec.Name, b.Spec.Name)),
  };
}

/** Docker has no status of its own for an election, so only its words show one. */
const electionWords = /(have a|lost|no elected cluster|not the) leader|deadline ?exceeded/i;

export const isElectionError = (message: string): boolean => electionWords.test(message);
