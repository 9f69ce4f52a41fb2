import { parse as parseToml } from 'smol-toml';
import { parse } from 'yaml';

/** Matches the names of the files that Traefik reads. */
export const traefikFileName = /\.(?:ya?ml|toml)$/i;

export const isTomlFile = (path: string): boolean => path.toLowerCase().endsWith('.toml');

/** Parses one of Traefik's files by its extension. Throws the parser's error. */
export function parseTraefikFile(path: string, text: string): unknown {
  if (isTomlFile(path)) return parseToml(text.trimStart(), { integersAsBigInt: 'asNeeded' });
  return parse(text, { merge: true, logLevel: 'error' });
}
