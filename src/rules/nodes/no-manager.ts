import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const noManager: Cause = {
  code: 'no-manager',
  page: {
    title: 'The engine isn’t a working manager',
    what: 'The engine that Swarmscope asked can’t list the swarm. It is a worker, isn’t part of a swarm, or has lost its connection to the swarm.',
    sample: 'This node has no connection to its swarm.',
    fix: 'Name a manager with `--context` or `--host`. If this engine should be a manager, check that the other managers run, and read its log.',
    manual: 'doctor.md#findings',
  },
};

export function describeNoManager(): Description {
  return {
    code: noManager.code,
    message: say('This node has no connection to its swarm.'),
    fix: say("Check that the managers run, and read this engine's log."),
  };
}
