import type { IncomingMessage } from 'node:http';
import { mapValues } from 'es-toolkit/object';

/** Returns each header as one text. Node keeps the values of `Set-Cookie` in a list. */
export const flatHeaders = ({ headers }: IncomingMessage): Record<string, string> =>
  mapValues(headers, (value) => [value].flat().join(', '));
