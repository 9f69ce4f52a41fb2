// Lets containers with the same nginx files share one parsed configuration.
import type { Directive, Readable } from './conf';
import { readConfiguration } from './conf';

const questions = {
  read: (files: Readable, path: string) => files.read(path),
  isFolder: (files: Readable, path: string) => files.isFolder(path),
  list: (files: Readable, path: string) => files.list(path).join('/'),
};

/** One file access of the parser. It is plain data, because a function would keep its container's files in memory. */
interface Access {
  readonly question: keyof typeof questions;
  readonly path: string;
  readonly answer: unknown;
}

interface Parsed {
  readonly key: string;
  readonly directives: readonly Directive[];
  readonly accesses: readonly Access[];
}

const maxRecent = 8;
/** The configurations that were parsed last, newest first. */
let recent: readonly Parsed[] = [];

/** Works like `readConfiguration`. With `isExtended`, an unknown directive may belong to an add-on module. */
export function sharedConfiguration(files: Readable, file: string, isExtended: boolean): readonly Directive[] {
  const key = `${isExtended} ${file}`;
  const isSame = ({ question, path, answer }: Access) => questions[question](files, path) === answer;
  const known = recent.find((parsed) => parsed.key === key && parsed.accesses.every(isSame));
  if (known) return known.directives;

  const accesses: Access[] = [];
  const noted = (question: Access['question'], path: string): Readable => {
    accesses.push({ question, path, answer: questions[question](files, path) });
    return files;
  };
  const watched: Readable = {
    read: (path) => noted('read', path).read(path),
    isFolder: (path) => noted('isFolder', path).isFolder(path),
    list: (path) => noted('list', path).list(path),
  };

  const directives = readConfiguration(watched, file, { isAdded: () => isExtended });
  recent = [{ key, directives, accesses }, ...recent].slice(0, maxRecent);
  return directives;
}
