// Tries all connections of a copy: once for the doctor, or before and after a change.
import type { Service } from '../../api';
import { stackOf } from '../../diagnosis/observation';
import { say } from '../../formats/message';
import { isStarting } from '../../simulation/daemon/containers/processes/unknown-work';
import type { TrialCluster } from '../copy/trial-cluster';
import type { Declared } from './collect';
import { connectionsOf } from './collect';
import type { ComparedConnections } from './compare';
import { compareConnections } from './compare';
import type { Connection, Outcome, TriedConnection } from './connection';
import { CopyView } from './copy-view';
import { notChecked, unknownSetup } from './outcomes';
import { tryConnection } from './try';

/** The most connections that are tried, to bound the time. Further connections are reported as "not checked". */
export const maxConnections = 2_000;

/** A filter for services. A connection is tried if it starts or ends at a selected service. */
export type ServiceScope = (service: Service) => boolean;

export const inStack =
  (stack: string | undefined): ServiceScope =>
  (service) =>
    stack === undefined || stackOf(service) === stack;

export function withOutcome(declared: Declared, outcome: Outcome): TriedConnection {
  const { isDoubtful: _, isUdp: __, backend: ___, ...connection } = declared;
  return { ...connection, ...outcome };
}

/** Tries the connections in a scope. `known` may return an outcome that needs no new attempt. */
export async function tryAll(
  copy: CopyView,
  scope: ServiceScope,
  known?: (connection: Declared) => Outcome | undefined,
): Promise<TriedConnection[]> {
  const { names } = copy;
  const earlier = copy.earlier?.names;
  // If a Traefik proxy is in scope, all routes are tried.
  const hasRouter = copy.routers.some(({ task }) => scope(copy.service(task.service)));
  const tooMany = notChecked(say('Only the first {0} connections are tried.', maxConnections));
  const tried: TriedConnection[] = [];
  for (const service of names.services) {
    const counts = ({ kind, host }: Connection) =>
      scope(service) ||
      (kind === 'route' ? hasRouter : [names, earlier].some((index) => index?.meant(service, host).some(scope)));
    const backends = copy.proxyOf(service.Spec.Name)?.backends?.();
    for (const connection of connectionsOf(service, names, earlier, backends).filter(counts))
      tried.push(
        withOutcome(
          connection,
          tried.length < maxConnections ? (known?.(connection) ?? attempt(copy, connection)) : tooMany,
        ),
      );
    await copy.trial.yieldToHost();
  }
  return tried;
}

function attempt(copy: CopyView, connection: Declared): Outcome {
  try {
    return tryConnection(copy, connection);
  } catch {
    // An error in an imitated server, caused by the user's settings, must not abort the other connection tests.
    return unknownSetup(connection.service);
  }
}

/** The longest wait for servers that run but don't listen yet, in virtual milliseconds. */
const startTimeout = 2 * 60_000;

/** Advances the clock until all running servers listen, and returns the copy's view at that time. */
export async function whenListening(trial: TrialCluster, earlier?: CopyView): Promise<CopyView> {
  const copy = new CopyView(trial, earlier);
  const starts = () => copy.running.some(({ container }) => isStarting(container, trial.clock * 1_000));
  if (!starts()) return copy;
  for (const end = trial.now + startTimeout; starts() && trial.now < end; ) await trial.pass(2_000);
  return new CopyView(trial, earlier);
}

/**
 * Tries a copy's connections before a change, without advancing its clock. The returned function tries them again and
 * compares. It may advance the clock, so call it last. `isAssumed` selects connections whose earlier state is only
 * assumed, such as those in a snapshot's hidden variables.
 */
export async function compareAroundChange(
  trial: TrialCluster,
  scope: ServiceScope = () => true,
  isAssumed: (connection: Connection) => boolean = () => false,
): Promise<() => Promise<ComparedConnections>> {
  const old = new CopyView(trial);
  const before = { copy: old, tried: await tryAll(old, scope) };
  return async () => {
    const now = await whenListening(trial, old);
    return compareConnections(before, { copy: now, tried: await tryAll(now, scope) }, () => true, isAssumed);
  };
}

export async function tryBeforeChange(...given: Parameters<typeof compareAroundChange>) {
  const compare = await compareAroundChange(...given);
  return async () => (await compare()).connections;
}
