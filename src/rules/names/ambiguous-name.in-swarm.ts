// Finds the names that several services of a running swarm answer to.
import { say } from '../../formats/message';
import type { SwarmProblem } from '../../observation/finding';
import { aboutNetwork } from '../../observation/finding';
import { editFix, joinSentences } from '../../observation/fixes';
import type { Observation } from '../../observation/observation';
import { isJob, stackOf } from '../../observation/observation';
import { nameOwners } from '../../observation/peers';
import { replicasOf } from '../../observation/slots';
import { runningTextsOn, usesName } from '../../stack/checks/discovery/name-users';
import type { Cause } from '../cause';
import type { ExaminedSwarm, ReportScope, Sign } from '../in-swarm';

/** Finds names that services of different stacks share on a network. Within a stack, a shared alias is intentional. */
export function findSharedNames(swarm: Observation, words: NonNullable<Cause['onTrace']>): Sign[] {
  const { networks = [] } = swarm;
  const overlays = new Map(
    networks.filter(({ Driver }) => Driver === 'overlay').map((network) => [network.Id, network]),
  );
  return [...nameOwners(swarm).values()].flatMap((records): Sign[] => {
    const { name, network: id } = records[0]!;
    const network = overlays.get(id);
    const group = records.filter(({ service }) => !isJob(service) && replicasOf(service) > 0);
    if (!network || new Set(group.map(({ service }) => stackOf(service))).size < 2) return [];
    const owners = group.map(({ service }) => service.Spec.Name).sort();
    const trouble = { name, network: network.Name, services: owners } as never;
    return [
      {
        severity: 'warning',
        subject: aboutNetwork(network),
        host: name,
        message: words.explain(trouble),
        evidence: [say('Each of these services has the name or alias {0} on the shared network.', name)],
        ...editFix(
          joinSentences(
            words.fix(trouble),
            say(
              'A service that leaves the network loses all its connections on that network, including the one from its proxy.',
            ),
          ),
          'STACK',
        ),
        serviceIDs: group.map(({ service }) => service.ID),
      },
    ];
  });
}

/** Turns an ambiguous name into a note if no service on its network uses it. */
export function asNoteIfUnused(finding: SwarmProblem, swarm: ExaminedSwarm, { tried }: ReportScope): SwarmProblem {
  const { code, host, subject } = finding;
  if (host === undefined) return finding;

  const isUsed =
    tried.some((connection) => connection.code === code && connection.host === host) ||
    usesName(runningTextsOn(swarm, subject.name), host, subject.name);
  return isUsed ? finding : { ...finding, severity: 'note' };
}
