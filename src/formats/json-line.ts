import { attempt } from '../api/errors';
import { isRecord } from './collections';

/** Returns the JSON object with which a line ends. */
export function parseJsonLine(line: string): Readonly<Record<string, unknown>> | undefined {
  if (!line.endsWith('}')) return undefined;

  const value: unknown = attempt(() => JSON.parse(line.slice(line.indexOf('{'))));
  return isRecord(value) ? value : undefined;
}
