// The failures of a name that the specs alone explain. The DNS panel also needs them for names that no service declares.

import { say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import { unknownName } from '../../rules/names/unknown-name';
import type { Outcome } from './connection';
import { fails } from './outcomes';

export function explainMissingAlias(server: string, alias: string, network: string): Outcome {
  const cause = say('The service {0} lacks the alias {1} on the network {2}.', server, alias, network);
  const fix = say('Add the missing network alias to {0}, or use the full name {0}.', server);
  return { ...fails(unknownName.code, cause, fix, { service: server, name: alias }), leadsTo: [server] };
}

/** `networks` are the server's. */
export function explainNoSharedNetwork(
  host: string,
  client: string,
  server: string,
  networks: readonly string[],
): Outcome {
  const cause = say("{0} doesn't resolve, because {1} and {2} share no network.", host, client, server);
  const fix =
    networks.length > 0
      ? say('Put both services on the same network. {0} is on {1}.', server, shortList(networks))
      : say('Put both services on the same network.');
  return { ...fails(noSharedNetwork.code, cause, fix), leadsTo: [server] };
}
