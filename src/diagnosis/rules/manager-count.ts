import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { hostnameOf, shortList, theSwarm } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { describeSingleManager } from '../../rules/nodes/single-manager';
import { describeTwoManagers } from '../../rules/nodes/two-managers';

/** Finds a swarm that can't afford to lose a manager. */
export function managerCount({ nodes = [] }: Observation): Finding[] {
  const managers = nodes.filter(({ ManagerStatus }) => ManagerStatus);
  if (managers.length !== 1 && managers.length !== 2) return [];

  // A single manager needs two more, because a swarm with two managers is worse off than a swarm with one.
  const promoted = managers.length === 1 ? ['NODE', 'OTHER'] : ['NODE'];
  const workers = nodes.filter(({ ManagerStatus, Status }) => !ManagerStatus && Status.State === 'ready');
  return [
    {
      ...(managers.length === 1 ? describeSingleManager() : describeTwoManagers()),
      severity: managers.length === 1 ? 'note' : 'warning',
      subject: theSwarm,
      evidence: [say('Managers: {0}', shortList(managers.map(hostnameOf).sort()))],
      command: workers.length >= promoted.length ? `docker node promote ${promoted.join(' ')}` : undefined,
    },
  ];
}
