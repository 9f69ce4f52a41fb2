import type { Message } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const engineFault: Cause = {
  code: 'engine-fault',
  page: {
    title: 'An engine has a known bug',
    what: 'A node runs a version of Docker that has a known bug, which affects this swarm.',
    fix: 'Follow the finding, which names the bug and the way to avoid it.',
    manual: 'upgrade-29.md#engines-with-known-faults',
  },
};

export function describeEngineFault(
  fault: { message(networks: string): Message; fix: Message },
  networks: string,
): Description {
  return {
    code: engineFault.code,
    message: fault.message(networks),
    fix: fault.fix,
  };
}
