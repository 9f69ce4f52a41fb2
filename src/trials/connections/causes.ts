// Says which connections share one cause, so that a report can show one problem with one fix.
import { shortList } from '../../diagnosis/finding';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { english, orInEditor, say } from '../../formats/message';
import type { Fault, NextStep, TriedConnection } from './connection';
import { generalReason, openReason } from './words';

/** Connections with one cause. The cause and the fix hold for each of them. */
export interface CauseGroup<Tried extends TriedConnection = TriedConnection> {
  readonly cause: Message;
  readonly fix: Message | undefined;
  readonly code: TriedConnection['code'];
  readonly fault: Fault | undefined;
  readonly connections: readonly Tried[];
}

/** Returns the service that lacks the networks of a connection's other end. */
const isolatedService = ({ result, fault }: TriedConnection): string | undefined =>
  result === 'fails' && fault?.kind === 'networks' ? fault.service : undefined;

/** Returns a key that is equal for the failing or open connections that share a cause. */
export function causeKey(connection: TriedConnection): string {
  const { result, code, fault, fix } = connection;
  if (isolatedService(connection)) return JSON.stringify(fault);

  return JSON.stringify([result, code, fault, generalReason(connection), fix]);
}

/** Groups failing or open connections by their cause, in the order in which the causes first appear. */
export function groupByCause<Tried extends TriedConnection>(connections: readonly Tried[]): CauseGroup<Tried>[] {
  return [...groupBy(connections, causeKey).values()].flatMap((same) => {
    const [first] = same;
    return first ? { ...wordsOf(first, same), code: first.code, fault: first.fault, connections: same } : [];
  });
}

function wordsOf(first: TriedConnection, same: readonly TriedConnection[]): Pick<CauseGroup, 'cause' | 'fix'> {
  const reasons = new Set(same.map((connection) => english(openReason(connection))));
  const cause = reasons.size > 1 ? generalReason(first) : openReason(first);

  const isolated = isolatedService(first);
  const others = new Set(same.flatMap(({ service, leadsTo = [] }) => (service === isolated ? leadsTo : service)));
  if (!isolated || others.size < 2) return { cause, fix: first.fix };

  return {
    cause: say('{0} shares no network with these services: {1}.', isolated, shortList(others)),
    fix: say('Let {0} share a network with each of them.', isolated),
  };
}

const nextSteps: Readonly<Record<NextStep, Message>> = {
  'read-images': orInEditor(
    say("Run 'swarmscope images' to read the image's ports from its registry."),
    say('Run "Read Images from Their Registries" to learn the ports of the image.'),
  ),
};

export const nextStepText = (step: NextStep): Message => nextSteps[step];
