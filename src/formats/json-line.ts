import { isRecord } from './collections';

/** Returns the JSON object with which a line ends. */
export function parseJsonLine(line: string): Readonly<Record<string, unknown>> | undefined {
  if (!line.endsWith('}')) return undefined;

  try {
    const value: unknown = JSON.parse(line.slice(line.indexOf('{')));
    return isRecord(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
