import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const noAddress: Cause = {
  code: 'no-address',
  page: {
    title: 'A task gets no address',
    what: 'Tasks stay in the state "new" without an error, because the swarm can’t give them an address on one of their networks.',
    sample: 'The service shop_web gets no network address for 2 of its tasks.',
    fix: 'Look for a subnet that is full or overlaps another one. Running `journalctl -u docker --grep allocat` on the leader shows the error.',
    manual: 'doctor.md#findings',
  },
};

export function describeNoAddress(service: string, count: number): Description {
  return {
    code: noAddress.code,
    message: say('The service {0} gets no network address for {1} of its tasks.', service, count),
    fix: say(
      "Look for a full or overlapping subnet. The engine's log on the leader shows why no address was assigned.",
    ),
  };
}
