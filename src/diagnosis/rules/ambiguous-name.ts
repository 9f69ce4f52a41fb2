import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNetwork } from '../../observation/finding';
import { editFix, joinSentences } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { isJob, stackOf } from '../../observation/observation';
import { nameOwners } from '../../observation/peers';
import { replicasOf } from '../../observation/slots';
import { describeTrouble } from '../../rules/codes';

/** Finds names that services of different stacks share on a network. Within a stack, a shared alias is intentional. */
export function ambiguousName(swarm: Observation): Finding[] {
  const { networks = [] } = swarm;
  const overlays = new Map(
    networks.filter(({ Driver }) => Driver === 'overlay').map((network) => [network.Id, network]),
  );
  return [...nameOwners(swarm).values()].flatMap((records): Finding[] => {
    const { name, network: id } = records[0]!;
    const network = overlays.get(id);
    const group = records.filter(({ service }) => !isJob(service) && replicasOf(service) > 0);
    if (!network || new Set(group.map(({ service }) => stackOf(service))).size < 2) return [];
    const owners = group.map(({ service }) => service.Spec.Name).sort();
    const { cause: message, fix } = describeTrouble({
      kind: 'ambiguous-name',
      name,
      network: network.Name,
      services: owners,
    });
    return [
      {
        code: 'ambiguous-name',
        severity: 'warning',
        subject: aboutNetwork(network),
        host: name,
        message,
        evidence: [say('Each of these services has the name or alias {0} on the shared network.', name)],
        ...editFix(
          joinSentences(
            fix,
            say(
              'A service that leaves the network loses all its connections on that network, including the one from its proxy.',
            ),
          ),
          'STACK',
        ),
        services: group.map(({ service }) => service.ID),
      },
    ];
  });
}
