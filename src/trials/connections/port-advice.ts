// Withdraws the advice to use another port of a server, where that port can't replace the missing one.
import { say } from '../../formats/message';
import { hasTls } from '../../simulation/daemon/guest';
import type { Outcome } from './connection';
import type { RunningTask } from './copy-view';
import { hasUnknownSetup } from './ports';

interface WantedPort {
  readonly port: number;
  readonly isTls: boolean;
  /** The server's ports that are published for another purpose. */
  readonly taken?: readonly (number | undefined)[] | undefined;
}

export function keepUsablePorts(
  outcome: Outcome,
  { service, container }: RunningTask,
  { port, isTls, taken = [] }: WantedPort,
): Outcome {
  const { servedPorts = [] } = outcome;
  const isPlain = (other: number) => (hasUnknownSetup(container) ? other === 80 : !hasTls(container.site, other));
  const usable = servedPorts.filter((other) => !taken.includes(other) && !(isTls && isPlain(other)));
  if (usable.length === servedPorts.length) return outcome;

  const [other] = usable;
  if (other !== undefined)
    return {
      ...outcome,
      servedPorts: usable,
      fix: say('Use port {0}, or let {1} listen on {2}.', other, service, port),
    };

  const fix = isTls
    ? say('Let {0} listen on {1} with TLS.', service, port)
    : say('Let {0} listen on {1}, or don’t publish that port.', service, port);
  return { ...outcome, servedPorts: usable, fix };
}
