// Handles a `docker swarm leave` that a tutorial shows in the manager's shell although it is meant for a worker.

import type { EngineClient } from '../../../client/engine-client';
import type { Process, Program } from '../../../simulation/unix';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { waitFor } from '../../../terminal/shell/wait-for';
import { sayGuess } from '../notes';
import { reachesOtherMachines } from '../pages/machine-remarks';
import { managerOnlyCommand } from '../pages/step-machines';

const anyWorker = '<worker>';

/** Returns, for each `docker swarm leave` in a tutorial, the nodes that the tutorial removes next. */
function leaversIn(page: string, countsForced: boolean): (readonly string[])[] {
  const remarked = page.replace(/^([ \t]*#.*)\n(.*swarm leave .*)/gm, '$2 $1');
  const lines = remarked.match(/^[ \t]*(?:\$ )?(?:sudo )?docker (?!(?:node (?:ls|list)|info|ps)\b).*/gm) ?? [];
  const removed = (line = '') =>
    /docker node (?:rm|remove)((?: +(?:\w[\w.-]*|<[^>]*>))+)/.exec(line)?.[1]?.match(/<.*?>|\S+/g) ?? [];
  const isLeave = (line = '') => /docker swarm leave(?: +(?:-f|--force))?\s*(?:#|$)/.test(line);
  const isForced = (line = '') => isLeave(line) && /leave +-/.test(line);
  return lines.flatMap((line, at) => {
    if (!isLeave(line) || (isForced(line) && !countsForced)) return [];
    if (isForced(line) && /#.*(?:leader|manager|master)/i.test(line)) return [[]];
    const [next = '', names] = [lines[at + 1], removed(lines[at + 1])];
    // A forced `swarm leave` is meant for a worker if a manager command or another forced leave follows (the manager
    // leaves last).
    return [
      names.length === 0 && isForced(line) && (isForced(next) || managerOnlyCommand.test(next)) ? [anyWorker] : names,
    ];
  });
}

/**
 * Runs a tutorial's `docker swarm leave` on the machines that it is meant for. `nodeFor` resolves an argument of
 * `docker node rm` to a node.
 */
export function redirectSwarmLeave(
  page: string,
  engine: (host: string | undefined) => EngineClient,
  nodeFor: (client: EngineClient, word: string) => Promise<string>,
) {
  const staysHere = !reachesOtherMachines.test(page);
  const leavers = leaversIn(page, staysHere);

  /**
   * Returns the hostnames of the workers that should leave instead of this manager: those that the tutorial removes
   * next.
   */
  async function leaving({ env }: Process): Promise<readonly string[]> {
    const client = engine(env.get('DOCKER_HOST'));
    const names: string[] = [];
    for (const word of leavers.shift() ?? []) {
      const meant =
        word === anyWorker ? await client.nodes.list() : [await client.nodes.inspect(await nodeFor(client, word))];
      // Prefer a machine whose node the tutorial has force-removed, as it still has to leave the swarm.
      const machines = word === anyWorker ? await client.lab.nodes() : [];
      const removed = machines.find(({ ID, power }) => ID && power === 'on' && meant.every((one) => one.ID !== ID));
      const worker = meant.find(({ Spec, Status }) => Spec.Role === 'worker' && Status.State === 'ready');
      const name = removed?.Hostname ?? worker?.Description.Hostname;
      if (name) names.push(name);
    }
    return [...new Set(names)];
  }

  return function* (program: Program, process: Process): Run {
    if (process.argv.length > 3 && !staysHere) return yield* finish(program, process);
    const names = yield* waitFor(leaving(process).catch(() => []));
    let status = names.length === 0 ? yield* finish(program, process) : 0;
    for (const name of names) {
      sayGuess(
        process,
        process.argv.length > 3
          ? `# The page goes on with this manager: ${name} leaves instead\n`
          : `# A manager doesn't leave without --force: ${name}, which is removed next, leaves instead\n`,
      );
      const env = new Map(process.env).set('DOCKER_HOST', `tcp://${name}:2375`);
      status = (yield* finish(program, derive(process, { env }))) || status;
    }
    return status;
  };
}
