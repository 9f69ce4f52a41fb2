// Withdraws the failure of a connection that rests on an example value, which a plan gave to an unset variable.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { otherPort } from '../../rules/ports/other-port';
import { restsOnExample } from '../../rules/unchecked/stand-in';
import { findInventionBehind } from '../copy/blame/blame';
import type { ExampleValue } from '../copy/blame/invention';
import type { TriedConnection } from './connection';
import { notChecked } from './outcomes';

/** Returns the example values in a service's settings. */
export type ExampleValues = (service: string) => readonly ExampleValue[];

/** Returns the names, ports and URLs that a cause is about. */
const factsOf = ({ values }: Message): string[] =>
  values.flat().flatMap((value) => (typeof value === 'object' ? factsOf(value) : String(value)));

/** The values that a cause is about, and that it must not show. */
const secretFacts = new WeakMap<Message, readonly string[]>();

export function restsOnSecrets(cause: Message, values: readonly string[]): void {
  secretFacts.set(cause, values);
}

/** Returns true if a connection's host names no service, and comes from an example value. */
export function hasInventedHost({ kind, service, host, leadsTo }: TriedConnection, examplesOf: ExampleValues): boolean {
  if (kind !== 'reference' || leadsTo?.length) return false;

  return findInventionBehind({ kind: 'name', host }, examplesOf(service)) !== undefined;
}

export function withoutInventedFailure(tried: TriedConnection, examplesOf: ExampleValues): TriedConnection {
  const { result, code, cause, service, proxy = service, leadsTo = [] } = tried;
  if ((result !== 'fails' && code !== otherPort.code) || !cause) return tried;

  const facts = secretFacts.get(cause) ?? factsOf(cause);
  const examples = [service, proxy, ...leadsTo].flatMap((name) => examplesOf(name));
  const example = findInventionBehind({ kind: 'connection', facts }, examples);
  if (!example) return tried;
  if (result !== 'fails')
    return {
      ...tried,
      code: undefined,
      cause: undefined,
      fix: undefined,
      servedPorts: undefined,
      nextStep: 'set-variable',
    };

  const reason = say('The connection fails, but the test used an example value in place of the real {0}.', [
    example.what,
  ]);
  return { ...tried, ...notChecked(reason, restsOnExample.code, 'set-variable') };
}
