// Withdraws the failure of a connection that rests on an example value, which a plan gave to an unset variable.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { containsWords } from '../inventions/quotes';
import type { TriedConnection } from './connection';
import { notChecked } from './outcomes';

/** Returns the example values in a service's settings. `what` names the real value. */
export type ExampleValues = (service: string) => readonly { readonly value: string; readonly what: Message }[];

/** Returns the names, ports and URLs that a cause is about. */
const factsOf = ({ values }: Message): string[] =>
  values.flat().flatMap((value) => (typeof value === 'object' ? factsOf(value) : String(value)));

export function withoutInventedFailure(tried: TriedConnection, examplesOf: ExampleValues): TriedConnection {
  const { result, cause, service, proxy = service, leadsTo = [] } = tried;
  if (result !== 'fails' || !cause) return tried;

  const facts = factsOf(cause);
  const example = [service, proxy, ...leadsTo]
    .flatMap((name) => examplesOf(name))
    .find(({ value }) => value !== '' && facts.some((fact) => containsWords(fact, value)));
  if (!example) return tried;

  const reason = say('The connection fails, but the test used an example value in place of the real {0}.', [
    example.what,
  ]);
  return { ...tried, ...notChecked(reason, 'stand-in') };
}
