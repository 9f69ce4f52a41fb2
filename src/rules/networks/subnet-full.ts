import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const subnetFull: Cause = {
  code: 'subnet-full',
  page: {
    title: 'A network runs out of addresses',
    what: 'Each task, each virtual IP and each node on a network needs an address. None is left, so additional tasks stay in the state "new".',
    sample: 'The network shop_default has no free address, so tasks of shop_web don’t start.',
    fix: 'Create the network again with a larger subnet, because Docker can’t enlarge an existing one. Or run fewer tasks on it.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ network, service }: TroubleOf<'subnet-full'>) =>
      say('The network {0} has no free address, so tasks of {1} don’t start.', network, service),
    fix: fixSubnetFull,
  },
};

export function fixSubnetFull({ network }: { network: string }): Message {
  return say("A subnet can't grow. Recreate the network {0} with a larger subnet, or run fewer tasks on it.", network);
}
