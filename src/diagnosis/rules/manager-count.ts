import { say } from '../../formats/message';
import type { Finding } from '../finding';
import { hostnameOf, someOf, theSwarm } from '../finding';
import type { Observation } from '../observation';

/** The swarm can't afford to lose a manager. */
export function managerCount({ nodes = [] }: Observation): Finding[] {
  const managers = nodes.filter(({ ManagerStatus }) => ManagerStatus);
  const common = {
    subject: theSwarm,
    evidence: [say('Managers: {0}', someOf(managers.map(hostnameOf).sort()))],
    fix: say('Run three managers.'),
    command: 'docker node promote NODE',
  };
  if (managers.length === 1) {
    return [
      {
        ...common,
        code: 'single-manager',
        severity: 'note',
        message: say('The swarm has a single manager. While it is down, no task is replaced.'),
      },
    ];
  }
  if (managers.length !== 2) return [];
  return [
    {
      ...common,
      code: 'two-managers',
      severity: 'warning',
      message: say('The swarm has two managers, so it loses its quorum when either one fails.'),
    },
  ];
}
