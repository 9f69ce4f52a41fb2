// Tries all connections of a copy: once for the doctor, or before and after a change.

import type { Service } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { tooManyConnections } from '../../rules/connections/too-many';
import { isStarting } from '../../simulation/daemon/containers/processes/unknown-work';
import type { TrialCluster } from '../copy/trial-cluster';
import type { Declared } from './collect';
import { connectionsOf } from './collect';
import type { ComparedConnections } from './compare';
import { compareConnections } from './compare';
import type { Connection, Outcome, TriedConnection } from './connection';
import { connectionKey, isRoute } from './connection';
import type { ServiceHints } from './copy-view';
import { CopyView } from './copy-view';
import type { ExampleValues } from './invented';
import { hasInventedHost, withoutInventedFailure } from './invented';
import { notChecked, unknownSetup } from './outcomes';
import { tryConnection } from './try';
import { findUnlistedRoutes } from './unlisted-routes';

/** The most connections that are tried, to bound the time. Further connections are reported as "not checked". */
export const maxConnections = 5_000;

/** A filter for services. A connection is tried if it starts or ends at a selected service. */
export type ServiceScope = (service: Service) => boolean;

export const inStack =
  (stack: string | undefined): ServiceScope =>
  (service) =>
    stack === undefined || stackOf(service) === stack;

export function withOutcome({ detail: _, ...connection }: Declared, outcome: Outcome): TriedConnection {
  return { ...connection, ...outcome };
}

/** Returns true if a connection starts or ends in a scope, or is a route of a proxy in that scope. */
function touches(copy: CopyView, scope: ServiceScope, { kind, service, host }: Connection): boolean {
  return [copy, copy.earlier].some((view) => {
    const client = view?.services.get(service);
    if (!view || !client) return false;
    if (scope(client)) return true;

    if (kind === 'route') return view.routesOwnedBy(service).some(({ proxy }) => scope(view.service(proxy.service)));
    return view.names.meant(client, host).some(scope);
  });
}

const declaredIn = (copy: CopyView): Declared[] =>
  copy.names.services.flatMap((service) => connectionsOf(copy, service));

/** Tries the connections in a scope. */
export function tryAll(copy: CopyView, scope: ServiceScope): Promise<TriedConnection[]> {
  return tryEach(
    copy,
    declaredIn(copy).filter((connection) => touches(copy, scope, connection)),
  );
}

/** `known` may return an outcome that needs no new attempt. */
async function tryEach(
  copy: CopyView,
  connections: readonly Declared[],
  known?: (connection: Declared) => Outcome | undefined,
): Promise<TriedConnection[]> {
  const tooMany = notChecked(
    say('Only the first {0} connections are tested.', maxConnections),
    tooManyConnections.code,
    'send-request',
  );
  const tried: TriedConnection[] = [];

  for (const connection of connections) {
    const outcome = tried.length < maxConnections ? (known?.(connection) ?? attempt(copy, connection)) : tooMany;
    tried.push(withOutcome(connection, outcome));
    await copy.trial.yieldToHost();
  }

  return tried;
}

function attempt(copy: CopyView, connection: Declared): Outcome {
  try {
    return tryConnection(copy, connection);
  } catch {
    // An error in an imitated server, caused by the user's settings, must not abort the other connection tests.
    return { ...unknownSetup(connection.service), nextStep: 'send-request' };
  }
}

/** The longest wait for servers that run but don't listen yet, in virtual milliseconds. */
const startTimeout = 2 * 60_000;

/** Advances the clock until all running servers listen, and returns the copy's view at that time. */
export async function whenListening(
  trial: TrialCluster,
  earlier?: CopyView,
  hintsOf?: ServiceHints,
): Promise<CopyView> {
  const copy = new CopyView(trial, earlier, undefined, hintsOf);
  const starts = () => copy.running.some(({ container }) => isStarting(container, trial.clock * 1_000));
  if (!starts()) return copy;
  for (const end = trial.now + startTimeout; starts() && trial.now < end;) await trial.pass(2_000);
  return new CopyView(trial, earlier, undefined, hintsOf);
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
  examplesOf: ExampleValues = () => [],
  hintsOf?: ServiceHints,
): Promise<() => Promise<ComparedConnections>> {
  // Any connection may change, as through a shared middleware. Those in the scope come first, because of the limit.
  const ordered = (copy: CopyView) => {
    const groups = Map.groupBy(declaredIn(copy), (connection) => touches(copy, scope, connection));
    return [...(groups.get(true) ?? []), ...(groups.get(false) ?? [])];
  };

  const old = new CopyView(trial, undefined, examplesOf, hintsOf);
  const isReal = (connection: TriedConnection) => !hasInventedHost(connection, examplesOf);
  const before = (await tryEach(old, ordered(old))).filter(isReal);

  return async () => {
    const now = await whenListening(trial, old);
    // A connection outside the scope counts only in comparison with its earlier self.
    const tried = await (before.length > 0
      ? tryEach(now, ordered(now), untouchedOutcomes(old, before, now))
      : tryAll(now, scope));
    const judged = tried.filter(isReal).map((connection) => withoutInventedFailure(connection, examplesOf));
    const after = now.isFromFiles ? judged : markEditedRoutes(before, judged);
    const isOwn = (connection: Connection) => touches(now, scope, connection);
    const compared = compareConnections({ copy: old, tried: before }, { copy: now, tried: after }, isOwn, isAssumed);
    return { ...compared, connections: [...compared.connections, ...findUnlistedRoutes(now, scope)] };
  };
}

/** Marks the routes that are new, or that take other requests or lead elsewhere than before. */
function markEditedRoutes(before: readonly TriedConnection[], after: readonly TriedConnection[]): TriedConnection[] {
  const describe = (route: TriedConnection) => [connectionKey(route), route.url, route.question?.port].join(' ');
  const known = new Set(before.filter(isRoute).map(describe));

  return after.map((one) => (isRoute(one) && !known.has(describe(one)) ? { ...one, isEdited: true } : one));
}

/** A name that worked still works if a change affected neither its client nor any service with that name. */
function untouchedOutcomes(old: CopyView, before: readonly TriedConnection[], now: CopyView) {
  const results = new Map(before.map((tried) => [connectionKey(tried), tried]));
  const isUntouched = (name: string) =>
    old.services.get(name)?.Spec === now.services.get(name)?.Spec &&
    old.tasksOf(name)[0]?.container === now.tasksOf(name)[0]?.container;

  return (connection: Declared): Outcome | undefined => {
    const { kind, service, host } = connection;
    const earlier = results.get(connectionKey(connection));
    if (kind !== 'reference' || earlier?.result !== 'works' || !earlier.leadsTo?.length) return undefined;

    const owners = now.names.near(now.service(service), host).map(({ Spec }) => Spec.Name);
    return [service, ...earlier.leadsTo, ...owners].every(isUntouched) ? earlier : undefined;
  };
}
