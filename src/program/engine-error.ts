import { messageOf } from '../api/errors';
import { isRefusal } from '../client/transport';
import { explainEngineError } from '../rules/engine-errors';

/** Returns an error's text. If the engine has refused a request, the text also has the cause and its remedy. */
export function describeError(error: unknown): string {
  const isFromEngine = isRefusal(error) || (error instanceof Error && isRefusal(error.cause));
  return isFromEngine ? explainEngineError(messageOf(error)) : messageOf(error);
}
