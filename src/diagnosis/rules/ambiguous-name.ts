import { groupBy } from '../../formats/collections';
import { say } from '../../formats/message';
import { quoted } from '../../formats/words';
import { describeTrouble } from '../causes';
import type { Finding } from '../finding';
import { aboutNetwork } from '../finding';
import type { Observation } from '../observation';
import { attachmentsOf, isJob, stackOf } from '../observation';
import { replicasOf } from '../slots';

/** Finds names that services of different stacks share on a network. Within a stack, a shared alias is intentional. */
export function ambiguousName({ services = [], networks = [] }: Observation): Finding[] {
  const overlays = new Map(
    networks.filter(({ Driver }) => Driver === 'overlay').map((network) => [network.Id, network]),
  );
  const records = services
    .filter((service) => !isJob(service) && replicasOf(service) > 0)
    .flatMap((service) =>
      attachmentsOf(service).flatMap(({ Target = '', Aliases }) => {
        const network = overlays.get(Target);
        const names = new Set([service.Spec.Name, ...(Aliases ?? [])].map((name) => name.toLowerCase()));
        return network ? [...names].map((name) => ({ name, network, service })) : [];
      }),
    );
  return [...groupBy(records, ({ name, network }) => `${network.Id} ${name}`).values()].flatMap((group): Finding[] => {
    if (new Set(group.map(({ service }) => stackOf(service))).size < 2) return [];
    const { name, network } = group[0]!;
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
        message,
        evidence: [say('Each of them has the name or alias {0} on that network.', name)],
        fix,
        command: `docker service update --network-rm ${quoted(network.Name)} SERVICE`,
        services: group.map(({ service }) => service.ID),
      },
    ];
  });
}
