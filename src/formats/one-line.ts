/**
 * Matches characters that are unsafe in reports: line breaks, terminal sequences and bidirectional marks. In a name or
 * value from a file, they could forge lines, clear the screen or issue commands to a build server.
 */

// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern finds characters to escape
const hidden = /[\0-\x08\n-\x1F\x7F-\x9F\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069\uFEFF]|\p{Surrogate}/gu;
const short: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r' };

/** Replaces line breaks, control characters and bidirectional marks with escapes. */
export function oneLine(text: string): string {
  return text.replace(
    hidden,
    (character) => short[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Escapes unsafe characters like `oneLine`, but keeps line breaks. */
export function escapeEachLine(text: string): string {
  return text.split('\n').map(oneLine).join('\n');
}

/** Copies data, applying `oneLine` to every string. */
export const oneLineIn = <T>(data: T): T => mapTexts(data, oneLine);

/** Applies a function to each text in plain data. */
export function mapTexts<T>(data: T, change: (text: string) => string): T {
  if (typeof data === 'string') return change(data) as T;
  if (Array.isArray(data)) return data.map((item) => mapTexts(item, change)) as T;
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, mapTexts(value, change)])) as T;
}

/** Escapes the text that build servers would treat as commands (`::error::`, `##[group]`, `##vso[...]`). */
export function escapeCiCommands(report: string): string {
  return report.replace(/^(\s*):(?=:)/gm, '$1\\u003a').replace(/##(?=\[|vso\[|teamcity\[)/g, '#\\u0023');
}

/** Escapes a JSON text as the other formats are. It still parses to the same data. */
export const escapeJson = (json: string): string => escapeCiCommands(escapeEachLine(json));

/** Formats data as JSON for the output, with a line break at its end. */
export const formatJson = (data: unknown): string => `${escapeJson(JSON.stringify(data, null, 2))}\n`;
