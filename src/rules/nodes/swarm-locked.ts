import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const swarmLocked: Cause = {
  code: 'swarm-locked',
  page: {
    title: 'A manager waits for its unlock key',
    what: 'The swarm has autolock turned on, so a manager that restarts can’t read its data until you unlock it.',
    sample: 'This manager is locked.',
    fix: 'Run `docker swarm unlock` on that manager, and enter the unlock key.',
    manual: 'doctor.md#findings',
  },
};

export function describeSwarmLocked(): Description {
  return {
    code: swarmLocked.code,
    message: say('This manager is locked.'),
    fix: say('Unlock the manager with the unlock key.'),
  };
}
