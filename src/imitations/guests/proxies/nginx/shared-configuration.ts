// Lets containers with the same nginx files share one parsed configuration.
import type { Directive, Readable } from './conf';
import { readConfiguration } from './conf';

interface Parsed {
  readonly key: string;
  readonly directives: readonly Directive[];
  /** Each test repeats one file access of the parser, and passes if it gets the same answer. */
  readonly tests: readonly ((files: Readable) => boolean)[];
}

const maxRecent = 8;
/** The configurations that were parsed last, newest first. */
let recent: readonly Parsed[] = [];

/** Works like `readConfiguration`. With `isExtended`, an unknown directive may belong to an add-on module. */
export function sharedConfiguration(files: Readable, file: string, isExtended: boolean): readonly Directive[] {
  const key = `${isExtended} ${file}`;
  const known = recent.find((parsed) => parsed.key === key && parsed.tests.every((test) => test(files)));
  if (known) return known.directives;

  const tests: Parsed['tests'][number][] = [];
  const noted = <Answer>(ask: (asked: Readable) => Answer): Answer => {
    const answer = ask(files);
    tests.push((other) => ask(other) === answer);
    return answer;
  };
  const watched: Readable = {
    read: (path) => noted((asked) => asked.read(path)),
    isFolder: (path) => noted((asked) => asked.isFolder(path)),
    list(path) {
      noted((asked) => asked.list(path).join('/'));
      return files.list(path);
    },
  };

  const directives = readConfiguration(watched, file, { isAdded: () => isExtended });
  recent = [{ key, directives, tests }, ...recent].slice(0, maxRecent);
  return directives;
}
