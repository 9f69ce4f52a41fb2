import { ubuntuFor } from '../../docker-machine/ubuntu';
import { imagesWithBuild } from './called-scripts';
import type { Expected, Given } from './expected';
import { defaultNodeNamesIn, searchedNodeNames, workersIn } from './named-nodes';
import {
  dismissesOthers,
  fitSwarmToScript,
  lacksWorkers,
  letsOthersJoin,
  needsInit,
  registryAddress,
  returnAddress,
} from './own-swarm';
import { withMachinesOf, withOwnAddress } from './page-machines';
import { isServerOutsideSwarm } from './side-servers';
import { imagesBuiltIn, imagesPulledIn, startsRegistry } from './unbuilt-images';

/**
 * Works out which machines a script expects, with a note for the user. `page` is the script's text if it was copied
 * from a tutorial.
 */
export function expectedMachines(script: string, page: string, given: Given): Expected & { readonly note?: string } {
  const joinsOthers = letsOthersJoin(script);
  const fitted = withMachinesOf(
    page,
    fitSwarmToScript(script, {
      ...given,
      workers: workersIn(script, page),
      isBeside: (names) => isServerOutsideSwarm(names, script),
      sought: searchedNodeNames(script),
      kept: defaultNodeNamesIn(script),
      builds: [...imagesBuiltIn(page), ...imagesPulledIn(page || script)],
      hasRegistry: startsRegistry(script),
      withSources: imagesWithBuild(script),
      joinsOwn: page === '' ? joinsOthers : /\bnode\.hostname ?==[\s\S]*\bswarm join /.test(page),
      joinsByLogin: joinsOthers || /^ssh \S+\n(?:(?!exit$).*\n){0,20}?.*\bswarm join /m.test(script),
      tokenHosts:
        page.match(/(?<=\bssh .{0,80}[ @]|\bssh )[\d.]{7,15}(?= ["']?(?:sudo )?docker swarm join-token)/g) ?? [],
      dismissesOthers: dismissesOthers(script),
      ubuntu: ubuntuFor(script),
      ...(given.isOpen && page === '' && needsInit(script) && { mayInit: { lacksWorkers: lacksWorkers(script) } }),
      hasInnerNodes: /\bdocker run .*\bdind\b/.test(script),
    }),
  );
  return withOwnAddress(registryAddress(script) ?? returnAddress(script), fitted);
}

/**
 * Returns a sentence for each difference between the machines that the user asked for and those that the script gets.
 */
export function machineChangeNotes(
  given: Given,
  { swarm, machine }: Expected,
  note: string | undefined,
): readonly string[] {
  const nodes = typeof swarm.nodes === 'number' || swarm.nodes === given.swarm.nodes ? [] : swarm.nodes;
  const fitted = nodes
    .filter(({ name, address }) => address || (name && !note?.includes(name)))
    .map(({ name, address }) => [name, address].filter(Boolean).join(' at '));
  return [
    note ??
      (swarm.init !== given.swarm.init &&
        'This script makes its swarm elsewhere: the usual machines begin without one'),
    fitted.length > 0 && `The machines have names and addresses that fit this script: ${fitted.join(', ')}`,
    swarm.cpus !== undefined &&
      `This script stays on ${machine}, which gets ${swarm.cpus} processors and ${swarm.memoryGiB} GiB`,
  ].flatMap((line) => line || []);
}
