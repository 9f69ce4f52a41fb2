import { say } from '../../formats/message';
import { millisecondsSince } from '../../observation/observation';
import type { ServiceRule } from '../../observation/slots';
import { isLive } from '../../observation/slots';
import { fullNetworkOf } from '../../observation/subnets';
import { describeNoAddress } from '../../rules/networks/no-address';

/** Finds tasks without an address. They stay `new`, without an error. */
export const noAddress: ServiceRule = ({ service, name, slots, swarm }) => {
  const waiting = slots.filter(({ current }) => current.Status.State === 'new' && isLive(current));
  if (waiting.length === 0) return undefined;
  const cause = fullNetworkOf(service, swarm);
  if (waiting.every(({ current }) => millisecondsSince(swarm, current.CreatedAt) < (cause ? 1_000 : 10_000)))
    return undefined;
  return {
    ...describeNoAddress(name, waiting.length),
    severity: 'error',
    reason: cause ? say('no free address in {0}', cause.Name) : say('gets no address'),
    evidence: [say('The tasks stay in the state "new", without an error.')],
    command: 'journalctl -u docker --grep allocat',
    cause: cause?.Id,
  };
};
