// Turns an engine's error into words for a user: what the engine has refused, and the cause with its remedy.
import type { Message } from '../formats/message';
import { english } from '../formats/message';
import type { Cause } from './cause';
import { causesOfError } from './codes';

/** Matches what the client and the engine's layers put in front of the reason. */
const envelope = /Error response from daemon: |rpc error: code = \w+ desc = /g;

export const withoutEnvelope = (error: string): string => error.replace(envelope, '');

/** `words` may translate the cause's page, whose fix is Markdown. */
export function describeRemedy({ page }: Cause, words: (message: Message) => string = english): string {
  const [title, fix] = [page.title, page.fix].map((text) => words({ text, values: [] }));
  return `${title}. ${fix}`.replaceAll('`', '');
}

/** Returns the engine's reason, and in a second line its cause, if we know that. `shown` hides private values. */
export function explainEngineError(error: string, shown = (text: string) => text): string {
  const [cause] = causesOfError(error);
  const reason = shown(withoutEnvelope(error));
  return cause ? `${reason}\n${describeRemedy(cause)} [${cause.code}]` : reason;
}
