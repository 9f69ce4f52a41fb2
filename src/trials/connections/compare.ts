// Compares the connections before and after a change, and says how serious each difference is.

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { placeName } from '../../formats/place';
import { stackOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import type { Level } from '../../problems/level';
import { brokenConnection } from '../../rules/connections/broken-connection';
import { lostServer } from '../../rules/connections/lost-server';
import { noTask } from '../../rules/connections/no-task';
import { redirectedConnection } from '../../rules/connections/redirected-connection';
import { tooManyConnections } from '../../rules/connections/too-many';
import { uncheckedConnection } from '../../rules/connections/unchecked-connection';
import { vanishedConnection } from '../../rules/connections/vanished-connection';
import { ambiguousName } from '../../rules/names/ambiguous-name';
import { changedPort } from '../../rules/ports/changed-port';
import { loopbackOnly } from '../../rules/ports/loopback-only';
import { otherPort } from '../../rules/ports/other-port';
import { portNotServed } from '../../rules/ports/port-not-served';
import { keepHostName, lostHost } from '../../rules/routes/lost-host';
import { misplacedLabels } from '../../rules/routes/misplaced-labels';
import { wrongService } from '../../rules/routes/wrong-service';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import type { Connection, ConnectionQuestion, TriedConnection } from './connection';
import { connectionKey } from './connection';
import type { CopyView } from './copy-view';
import type { LostHosts } from './lost-hosts';
import { findLostHosts } from './lost-hosts';
import { findLostServer } from './lost-servers';
import { decidedBy, fails, noTaskOutcome, notChecked } from './outcomes';
import { declaresRoutes, hasRouteLabels } from './roles';
import { connectionLine, connectionTitle, isNewlyBroken, openReason } from './words';

/** The kinds of change with their causes, from the worst to the mildest. A change without a level is only listed. */
const kinds = {
  taken: wrongService,
  broken: brokenConnection,
  lost: lostServer,
  mismatched: otherPort,
  shifted: changedPort,
  unserved: lostHost,
  unchecked: uncheckedConnection,
  redirected: redirectedConnection,
  vanished: vanishedConnection,
} as const;

export interface ConnectionChange {
  readonly kind: keyof typeof kinds;
  readonly level?: Level | undefined;
  readonly code: string;
  /** The service that declares the connection. */
  readonly service: string;
  readonly host: string;
  readonly connection: TriedConnection;
  readonly message: Message;
  readonly fix?: Message | undefined;
  readonly question?: ConnectionQuestion | undefined;
  readonly lost?: LostHosts | undefined;
}

export interface ComparedConnections {
  /** The connections after the change. */
  readonly connections: readonly TriedConnection[];
  /** The differences, worst first. A problem that breaks several connections of a service is listed once. */
  readonly changes: readonly ConnectionChange[];
}

type Change = ComparedConnections['changes'][number];

/** A copy at one moment, with the results of its connections. */
export interface TriedCopy {
  readonly copy: CopyView;
  readonly tried: readonly TriedConnection[];
}

/**
 * Pairs each connection with its earlier self. One that isn't `isOwn` is kept only if it worked and has changed.
 * `isAssumed` selects the connections whose earlier state is unknown.
 */
export function compareConnections(
  old: TriedCopy,
  now: TriedCopy,
  isOwn: (connection: TriedConnection) => boolean,
  isAssumed: (connection: Connection) => boolean,
): ComparedConnections {
  const { pairs, gone } = paired(old.tried, now.tried);
  const connections: TriedConnection[] = [];
  const changes: Change[] = [];

  for (const tried of now.tried) {
    const earlier = pairs.get(tried);
    const worked = earlier?.result === 'works' && !isAssumed(tried) ? earlier : undefined;
    const before = isAssumed(tried) ? 'not checked' : resultBefore(earlier, tried, old.copy, now.copy);
    const connection = before ? { ...tried, before } : tried;
    const change =
      (isAssumed(tried) ? undefined : changeOfLost(earlier, connection, old.copy, now.copy)) ??
      (worked ? changeOfWorking(worked, connection, old.copy, now.copy) : changeOfNew(earlier, connection));

    // The tasks of other stacks may come and go by themselves, and the limit may cut their list elsewhere.
    const isTouched = worked && change && tried.code !== noTask.code && tried.code !== tooManyConnections.code;
    if (!isTouched && !isOwn(tried)) continue;

    connections.push(change?.connection ?? connection);
    if (change) changes.push(change);
    if (worked && !change?.level) changes.push(...unservedHosts(worked, connection, old.copy, now.copy));
  }

  // A router that got another name on its way to the containers already fails under that name.
  const misplaced = new Set(
    changes.flatMap(({ service, connection }) => (connection.code === misplacedLabels.code ? service : [])),
  );
  for (const earlier of gone) {
    if (earlier.kind === 'route' && misplaced.has(earlier.service)) continue;
    if (earlier.result !== 'works' || !isOwn(earlier)) continue;

    const change = changeOfMissing(earlier, old.copy, now.copy);
    changes.push(change);
    if (!change.level) changes.push(...unservedHosts(earlier, earlier, old.copy, now.copy));
  }

  return { connections, changes: distinct(changes) };
}

const placeOf = ({ kind, service, declaredIn }: Connection) => [kind, service, placeName(declaredIn)];

/** The ways to recognize a connection after a change, from the surest to the loosest. */
const identities: readonly ((connection: TriedConnection) => unknown)[] = [
  connectionKey,
  // A route has another name, and takes the same request.
  (connection) => [connectionKey({ ...connection, router: undefined, routeID: undefined }), connection.url],
  // The same place names another port, or another host.
  (connection) => [
    placeOf(connection),
    connection.routeID,
    connection.kind === 'port' ? connection.port : connection.host,
  ],
  (connection) => [placeOf(connection), connection.routeID, connection.kind === 'port' && connection.port],
];

function paired(old: readonly TriedConnection[], now: readonly TriedConnection[]) {
  const pairs = new Map<TriedConnection, TriedConnection>();
  const gone = new Set(old);

  for (const identity of identities) {
    const candidates = Map.groupBy(gone, (earlier) => String(identity(earlier)));
    for (const connection of now.filter((other) => !pairs.has(other))) {
      const earlier = candidates.get(String(identity(connection)))?.find((candidate) => gone.has(candidate));
      if (!earlier) continue;

      pairs.set(connection, earlier);
      gone.delete(earlier);
    }
  }

  return { pairs, gone };
}

function resultBefore(earlier: TriedConnection | undefined, tried: TriedConnection, old: CopyView, now: CopyView) {
  const { service, host, port, targetPort, code, leadsTo = [] } = tried;

  // A wrong address that replaces another wrong address is a new fault.
  const isSameTarget = earlier?.host === host && earlier.port === port && earlier.targetPort === targetPort;
  if (earlier?.result !== 'works' && !isSameTarget) return undefined;

  // A server that was still starting left its port unchecked. If neither end has changed, the fault isn't new.
  const isUnchanged = (name: string) => sameSpec(old.services.get(name)?.Spec, now.services.get(name)?.Spec);
  const wasStarting = earlier.result === 'not checked' && (code === portNotServed.code || code === loopbackOnly.code);
  return wasStarting && [service, ...leadsTo].every(isUnchanged) ? 'fails' : earlier.result;
}

function changeOf(kind: Change['kind'], connection: TriedConnection, message = connectionLine(connection)): Change {
  const { service, host, fix, question } = connection;
  const { code, level } = kinds[kind];
  return { kind, code, level, service, host, message, fix, question, connection };
}

const newlyBroken = (connection: TriedConnection): Change | undefined =>
  isNewlyBroken(connection) ? changeOf('broken', connection) : undefined;

/** Two sources that disagree about a port are a doubt, even if nothing shows that the connection has ever worked. */
function disputedPort(earlier: TriedConnection | undefined, tried: TriedConnection): Change | undefined {
  const isNew = tried.code === otherPort.code && earlier?.code !== otherPort.code;
  return isNew ? { ...changeOf('mismatched', tried), level: 'doubt' } : undefined;
}

const changeOfNew = (earlier: TriedConnection | undefined, tried: TriedConnection): Change | undefined =>
  newlyBroken(tried) ?? disputedPort(earlier, tried);

/** A failure that the trial finds for the first time says more, so it comes first. */
function changeOfLost(earlier: TriedConnection | undefined, tried: TriedConnection, old: CopyView, now: CopyView) {
  const lost = isNewlyBroken(tried) ? undefined : findLostServer(earlier, tried, old, now);
  if (!lost) return undefined;

  const { servers, code, cause, fix } = lost;
  const message = say('{0} no longer reaches {1}. {2}', [connectionTitle(tried)], servers.join(', '), [cause]);
  return changeOf('lost', { ...tried, ...decidedBy(fix, notChecked(cause, code)) }, message);
}

function changeOfWorking(earlier: TriedConnection, tried: TriedConnection, old: CopyView, now: CopyView) {
  const title = [connectionTitle(tried)];
  const former = serversOf(earlier);

  const stranger = strangerIn(earlier, tried, old, now);
  if (stranger && tried.result === 'fails') return changeOf('taken', tried);
  if (stranger) {
    const cause = say(
      'Requests meant for {1} go to the service {0}, which belongs to another stack.',
      stranger,
      former,
    );
    const fix = say(
      'Make sure that the host name still resolves to {0}. If you do want to reach {1}, use its full name.',
      former,
      stranger,
    );
    return changeOf('taken', { ...tried, ...fails(wrongService.code, cause, fix), isPartial: undefined });
  }

  if (tried.result === 'fails') return changeOf('broken', tried);

  if (tried.result === 'not checked' && hasMovedToContainers(earlier, old, now)) return misplacedRoute(tried);

  if (tried.result === 'not checked') return uncheckedChange(tried);

  if (tried.code === otherPort.code && !earlier.hasOpenPort && earlier.leadsTo?.length)
    return changeOf('mismatched', tried);

  if (serversOf(tried) !== former) {
    return changeOf('redirected', tried, say('{0} reaches {1} instead of {2}.', title, serversOf(tried), former));
  }

  const ofPort = shiftedPort(earlier, tried, old, now) ?? disputedPort(earlier, tried);
  if (ofPort) return ofPort;

  if (!tried.isPartial || earlier.isPartial) return undefined;

  const message = say(
    '{0} worked before the change. With the change, it can be only partly checked. {1}',
    title,
    reasonFor(tried),
  );
  return { ...changeOf('unchecked', tried, message), level: undefined };
}

const serverPortOf = ({ port, question }: TriedConnection) => question?.port ?? port;

/** The port that worked is evidence, as long as its server stays the same and no source confirms the new port. */
function shiftedPort(
  earlier: TriedConnection,
  tried: TriedConnection,
  old: CopyView,
  now: CopyView,
): Change | undefined {
  const was = serverPortOf(earlier);
  const is = serverPortOf(tried);
  if (tried.kind === 'port' || !tried.hasOpenPort || !was || !is || was === is) return undefined;

  const containerIn = (copy: CopyView, name: string) => copy.services.get(name)?.Spec.TaskTemplate.ContainerSpec;
  const server = tried.leadsTo?.find((name) => sameSpec(containerIn(old, name), containerIn(now, name)));
  if (!server) return undefined;

  const message = say(
    '{0} moves from port {1} to port {2}, but the image and settings of {3} stay the same.',
    [connectionTitle(tried)],
    was,
    is,
    server,
  );
  return {
    ...changeOf('shifted', tried, message),
    fix: say('Keep port {0}, unless {1} also listens on port {2}.', was, server, is),
  };
}

function unservedHosts(earlier: TriedConnection, tried: TriedConnection, old: CopyView, now: CopyView): Change[] {
  const lost = findLostHosts(earlier, old, now);
  if (!lost) return [];

  const message = say('Requests for {0} no longer reach {1}.', shortList(lost.hosts), serversOf(earlier));
  return [{ ...changeOf('unserved', tried, message), fix: keepHostName, question: undefined, lost }];
}

const serversOf = ({ leadsTo, host }: TriedConnection): string => leadsTo?.join(', ') || host;
const reasonFor = (connection: TriedConnection) => [openReason(connection)];

/** Returns the service of another stack that answers under a name or route that led only to the stack's own. */
function strangerIn(earlier: TriedConnection, tried: TriedConnection, old: CopyView, now: CopyView) {
  const stack = stackOf(now.service(tried.service));
  const isAnswered = tried.result === 'works' || tried.code === wrongService.code || tried.code === ambiguousName.code;
  const wasOwn = earlier.leadsTo?.length && earlier.leadsTo.every((name) => stackOf(old.service(name)) === stack);
  // A route that works reaches the services that its labels name, so its author has chosen them.
  const isChosen = earlier.host !== tried.host || (tried.kind === 'route' && tried.result === 'works');
  if (stack === undefined || !isAnswered || !wasOwn || isChosen) return undefined;

  // An alias that services share on purpose still reaches the stack's own.
  if (tried.result === 'works' && tried.leadsTo?.some((name) => earlier.leadsTo?.includes(name))) return undefined;

  return tried.leadsTo?.find((name) => stackOf(now.service(name)) !== stack);
}

function uncheckedChange(tried: TriedConnection): Change {
  const message = say(
    '{0} worked before the change, but can no longer be checked. {1}',
    [connectionTitle(tried)],
    reasonFor(tried),
  );
  const change = changeOf('unchecked', tried, message);

  // The trial itself judges a service without tasks, which may have been stopped on purpose.
  return tried.code === noTask.code ? { ...change, level: undefined } : change;
}

/** Returns true if a route's label has moved from its service to the containers, where its proxy doesn't look. */
function hasMovedToContainers({ kind, service, declaredIn }: TriedConnection, old: CopyView, now: CopyView): boolean {
  const spec = now.services.get(service)?.Spec;
  if (kind !== 'route' || declaredIn.kind !== 'label' || !spec) return false;

  const { name } = declaredIn;
  const hasLeft = old.service(service).Spec.Labels?.[name] !== undefined && spec.Labels?.[name] === undefined;
  const onContainers = spec.TaskTemplate.ContainerSpec?.Labels ?? {};
  // The router may have got another name on the way.
  const isRenamed = !declaresRoutes(spec.Labels) && declaresRoutes(onContainers);
  return hasLeft && (onContainers[name] !== undefined || isRenamed);
}

function misplacedRoute(route: TriedConnection): Change {
  const message = say(
    '{0} is no longer served. Its labels are now on the containers, but the proxy reads those of the service.',
    [connectionTitle(route)],
  );
  return {
    ...changeOf('lost', route, message),
    fix: say('Move the labels of {0} back to "deploy.labels".', route.service),
  };
}

function changeOfMissing(earlier: TriedConnection, old: CopyView, now: CopyView): Change {
  if (hasMovedToContainers(earlier, old, now)) return misplacedRoute(earlier);

  const reader = earlier.proxy ?? earlier.service;
  const isOrphan = earlier.kind === 'route' && !now.services.has(reader) && now.services.has(earlier.service);
  if (isOrphan && hasRouteLabels(now.service(earlier.service))) {
    return changeOf(
      'lost',
      earlier,
      say('{0} is no longer served by the proxy {1}.', [connectionTitle(earlier)], reader),
    );
  }

  // Only a running task shows the connections in its files.
  const isUnread = now.services.has(earlier.service) && now.services.has(reader) && now.tasksOf(reader).length === 0;
  if (isUnread) return uncheckedChange({ ...earlier, ...noTaskOutcome(reader) });

  return changeOf(
    'vanished',
    earlier,
    say("{0} worked before, but after this change the services' settings no longer mention this connection.", [
      connectionTitle(earlier),
    ]),
  );
}

function distinct(changes: readonly Change[]): Change[] {
  const order = Object.keys(kinds);
  const sorted = changes.toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  const problemOf = ({ service, message, connection: { result, cause = message } }: Change) =>
    `${service} ${english(result === 'fails' ? cause : message)}`;

  return [...Map.groupBy(sorted, problemOf).values()].flatMap((same) => same.slice(0, 1));
}
