// Says which connections share one cause, so that a report can show one problem with one fix.

import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { hashText } from '../../simulation/runtime/hash';
import type { Fault, Subject, TriedConnection } from './connection';
import { adviceFor } from './next-steps';
import { generalReason, openReason } from './words';

/** Connections with one cause. The cause and the fix hold for each of them. */
export interface CauseGroup<Tried extends TriedConnection = TriedConnection> {
  readonly cause: Message;
  readonly fix: Message | undefined;
  readonly code: TriedConnection['code'];
  readonly fault: Fault | undefined;
  readonly connections: readonly Tried[];
}

/** Identifies the cause of a failure, without our wording and without a line number. */
export interface CauseIdentity extends Subject {
  readonly code: TriedConnection['code'];
}

export function identifyCause({
  code,
  subject,
  fault,
  service,
  host,
  router,
  routeID,
}: TriedConnection): CauseIdentity {
  if (subject) return { code, ...subject };
  if (fault) return { code, service: fault.service };

  // A route's ID may quote a token.
  return { code, service, name: routeID === undefined ? (router ?? host) : String(hashText(routeID)) };
}

/** Returns a key that is equal for the failing or open connections that share a cause. */
export function causeKey(connection: TriedConnection): string {
  const { result, fault } = connection;
  // An open result is no problem with an identity. Its reason is only a heading.
  if (result !== 'fails')
    return JSON.stringify([result, connection.code, fault, generalReason(connection), adviceFor(connection)]);

  const { code, service, stack, name, port } = identifyCause(connection);
  return JSON.stringify([code, service, stack, name, port]);
}

/** Groups failing or open connections by their cause, in the order in which the causes first appear. */
export function groupByCause<Tried extends TriedConnection>(connections: readonly Tried[]): CauseGroup<Tried>[] {
  return [...Map.groupBy(connections, causeKey).values()].flatMap((same) => {
    const [first] = same;
    return first ? { ...wordsOf(first, same), code: first.code, fault: first.fault, connections: same } : [];
  });
}

function wordsOf(first: TriedConnection, same: readonly TriedConnection[]): Pick<CauseGroup, 'cause' | 'fix'> {
  const reasons = new Set(same.map((connection) => english(openReason(connection))));
  const cause = reasons.size > 1 ? generalReason(first) : openReason(first);

  const isolated = first.result === 'fails' && first.fault?.kind === 'networks' ? first.fault.service : undefined;
  if (!isolated || reasons.size < 2) return { cause, fix: adviceFor(first) };

  const others = new Set(same.flatMap(({ service, leadsTo = [] }) => (service === isolated ? leadsTo : service)));
  if (others.size < 2) return { cause, fix: adviceFor(first) };

  if (first.subject?.stack !== undefined && first.proxy) {
    return {
      cause: say('{0} shares no network with these services: {1}.', first.proxy, shortList(others)),
      fix: say(
        'Put them on a network of {0}. The stack {1} has to declare that network as external.',
        first.proxy,
        first.subject.stack,
      ),
    };
  }

  return {
    cause: say('{0} shares no network with these services: {1}.', isolated, shortList(others)),
    fix: say('Let {0} share a network with each of them.', isolated),
  };
}
