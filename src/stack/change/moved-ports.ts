// A published port that moves between services. That is risky, because Docker deploys services in random order.
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { LoadedStack } from '../compose/load';
import { portsClash, toComposePort } from '../compose/port-clash';
import { scopedName } from '../convert/namespace';

export interface MovedPort {
  readonly port: number;
  /** The stack file's key for the service that gives up the port. `to` is the service that gets it. */
  readonly from: string;
  readonly to: string;
}

interface Deployment {
  readonly stack: string;
  readonly loaded: LoadedStack;
  readonly cluster?: ClusterView | undefined;
}

export function movedPorts({ stack, loaded: { config }, cluster }: Deployment): MovedPort[] {
  const present = new Map(cluster?.services?.map(({ Spec }) => [Spec.Name, Spec.EndpointSpec?.Ports]));
  const wanted = Object.entries(config.services).flatMap(([key, { ports = [] }]) =>
    ports.map((port) => ({ key, ...port })),
  );
  return Object.keys(config.services).flatMap((from) =>
    (present.get(scopedName(stack, from)) ?? []).map(toComposePort).flatMap((held) => {
      const users = wanted.filter((port) => portsClash(port, held));
      const isKept = users.some(({ key }) => key === from);
      return isKept ? [] : users.map(({ key, published = 0 }) => ({ port: published, from, to: key }));
    }),
  );
}

/** True if some order of the services frees each port in time. No such order exists if services swap ports. */
function hasWorkingOrder(moves: readonly MovedPort[]): boolean {
  const blocked = moves.filter(({ from }) => moves.some(({ to }) => to === from));
  return blocked.length === 0 || (blocked.length < moves.length && hasWorkingOrder(blocked));
}

/** Finds the port conflict behind a refusal, if another order of the services would avoid it. It has their full names. */
export function findPortRace(refusal: string, deployment: Deployment): MovedPort | undefined {
  const moves = movedPorts(deployment);
  const move = moves.find(({ port }) => refusal.includes(`port '${port}' is already in use`));
  if (!move || !hasWorkingOrder(moves)) return undefined;

  return { port: move.port, from: scopedName(deployment.stack, move.from), to: scopedName(deployment.stack, move.to) };
}
