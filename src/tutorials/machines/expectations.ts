import { ubuntuFor } from '../../cli/machine/ubuntu';
import { withSourcesIn } from './called-scripts';
import type { Expected, Given } from './expected';
import { keptIn, soughtIn, workersIn } from './named-nodes';
import {
  dismissesOthers,
  fittedTo,
  lacksWorkers,
  letsOthersJoin,
  needsInit,
  registryAddress,
  returnAddress,
} from './own-swarm';
import { withMachinesOf, withOwnAddress } from './page-machines';
import { standsBeside } from './side-servers';
import { builtIn, pulledIn, startsRegistry } from './unbuilt-images';

/** The machines that a script expects, and a note for its reader. `page` is its text where it was copied from a page. */
export function expectedBy(script: string, page: string, given: Given): Expected & { readonly note?: string } {
  const joinsOthers = letsOthersJoin(script);
  const fitted = withMachinesOf(
    page,
    fittedTo(script, {
      ...given,
      workers: workersIn(script, page),
      isBeside: (names) => standsBeside(names, script),
      sought: soughtIn(script),
      kept: keptIn(script),
      builds: [...builtIn(page), ...pulledIn(page || script)],
      hasRegistry: startsRegistry(script),
      withSources: withSourcesIn(script),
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
