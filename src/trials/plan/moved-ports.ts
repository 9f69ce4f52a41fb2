// A published port that moves between services. That is risky, because Docker deploys services in random order.
import type { PortConfig } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { scopedName } from '../../stack/convert/namespace';
import type { Doubt } from './doubts';
import type { PlanOptions } from './plan';

export interface MovedPort {
  readonly port: number;
  /** The stack file's key for the service that gives up the port. `to` is the service that gets it. */
  readonly from: string;
  readonly to: string;
}

export function movedPorts({ stack, loaded: { config }, cluster }: PlanOptions): MovedPort[] {
  const present = new Map(cluster?.services?.map(({ Spec }) => [Spec.Name, Spec.EndpointSpec?.Ports]));
  const wanted = Object.entries(config.services).flatMap(([key, { ports = [] }]) =>
    ports.map((port) => ({ key, ...port })),
  );
  return Object.keys(config.services).flatMap((from) =>
    (present.get(scopedName(stack, from)) ?? []).flatMap(
      ({ PublishedPort: port, Protocol, PublishMode }: PortConfig) => {
        // ALLOC-53: only ports in host mode may share a number.
        const users = wanted.filter(
          ({ published, protocol, mode }) =>
            published === port &&
            (protocol || 'tcp') === (Protocol || 'tcp') &&
            (mode !== 'host' || PublishMode !== 'host'),
        );
        return port && !users.some(({ key }) => key === from) ? users.map(({ key }) => ({ port, from, to: key })) : [];
      },
    ),
  );
}

/** True if some order of the services frees each port in time. No such order exists if services swap ports. */
function hasWorkingOrder(moves: readonly MovedPort[]): boolean {
  const blocked = moves.filter(({ from }) => moves.some(({ to }) => to === from));
  return blocked.length === 0 || (blocked.length < moves.length && hasWorkingOrder(blocked));
}

/** Explains a port conflict that another order of the services would avoid. */
export function explainPortRace(refusal: string, options: PlanOptions): { doubt: Doubt; advice: Message } | undefined {
  const moves = movedPorts(options);
  const move = moves.find(({ port }) => refusal.includes(`port '${port}' is already in use`));
  if (!move || !hasWorkingOrder(moves)) return undefined;
  const [from, to] = [scopedName(options.stack, move.from), scopedName(options.stack, move.to)];
  const message = say(
    'Swarmscope doesn’t know whether {0} frees the port {1} before {2} asks for it.',
    from,
    move.port,
    to,
  );
  return {
    doubt: { kind: 'specific', code: 'service-order', services: [from, to], message },
    advice: say(
      'Docker updates the services in random order. Deploy in two steps: first remove the port from {0}, then publish it on the other service.',
      from,
    ),
  };
}
