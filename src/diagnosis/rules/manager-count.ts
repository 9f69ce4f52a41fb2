import { say } from '../../formats/message';
import { causeOf } from '../causes';
import type { Finding } from '../finding';
import { hostnameOf, shortList, theSwarm } from '../finding';
import type { Observation } from '../observation';

/** Finds a swarm that can't afford to lose a manager. */
export function managerCount({ nodes = [] }: Observation): Finding[] {
  const managers = nodes.filter(({ ManagerStatus }) => ManagerStatus);
  if (managers.length !== 1 && managers.length !== 2) return [];
  return [
    {
      ...causeOf(managers.length === 1 ? 'single-manager' : 'two-managers'),
      severity: managers.length === 1 ? 'note' : 'warning',
      subject: theSwarm,
      evidence: [say('Managers: {0}', shortList(managers.map(hostnameOf).sort()))],
      // A single manager needs two more, because a swarm with two managers is worse off than a swarm with one.
      command: managers.length === 1 ? 'docker node promote NODE OTHER' : 'docker node promote NODE',
    },
  ];
}
