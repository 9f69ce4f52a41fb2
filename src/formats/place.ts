// The place at which a service declares something, such as a connection or a route.
import { isRecord } from './collections';

/** A file in a service's containers. Lines are counted from 1. */
export interface FilePlace {
  readonly kind: 'file';
  readonly path: string;
  readonly line?: number | undefined;
}

export type Place =
  | FilePlace
  /** A `config` is a swarm's config that a proxy reads through the API, without a mount. */
  | { readonly kind: 'variable' | 'label' | 'config'; readonly name: string }
  /** `log` is for a host that the service declares nowhere, and names only in its errors. */
  | { readonly kind: 'command' | 'ports' | 'log' };

export const inFile = (path: string, line?: number): FilePlace => ({ kind: 'file', path, line });
export const inLabel = (name: string): Place => ({ kind: 'label', name });
export const inVariable = (name: string): Place => ({ kind: 'variable', name });
export const inCommand: Place = { kind: 'command' };

/** Returns the name of a variable, label or config, or a file's path. It stays the same when lines shift. */
export function placeName(place: Place): string {
  if (place.kind === 'file') return place.path;
  return 'name' in place ? place.name : place.kind;
}

/** Formats a place for output: `DB_URL`, `command` or `/etc/nginx/nginx.conf:7`. */
export function placeText(place: Place): string {
  return place.kind === 'file' && place.line !== undefined ? `${place.path}:${place.line}` : placeName(place);
}

/** Reads a place that a page has sent. */
export function readPlace(value: unknown): Place | undefined {
  if (!isRecord(value)) return undefined;

  const { kind, name, path, line } = value;
  switch (kind) {
    case 'file':
      if (typeof path !== 'string') return undefined;
      return inFile(path, Number.isInteger(line) && Number(line) > 0 ? Number(line) : undefined);
    case 'variable':
    case 'label':
    case 'config':
      return typeof name === 'string' ? { kind, name } : undefined;
    case 'command':
    case 'ports':
    case 'log':
      return { kind };
    default:
      return undefined;
  }
}

const pathWithLine = /(?<![\w:/.-])(\/[^\s:()[\]"']+):(\d+)/g;

/** Finds each `/path:line` in a text that quotes a program, such as nginx's refusal of its settings. */
export function filePlacesIn(
  text: string,
): { readonly place: FilePlace; readonly index: number; readonly end: number }[] {
  return [...text.matchAll(pathWithLine)].map(({ 0: whole, 1: path = '', 2: line, index }) => ({
    place: inFile(path, Number(line)),
    index,
    end: index + whole.length,
  }));
}
