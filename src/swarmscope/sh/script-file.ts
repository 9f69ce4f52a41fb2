import fs from 'node:fs';
import path from 'node:path';
import { contentOf } from '../../formats/octets';
import { textAt } from '../../tutorials/machines/called-scripts';
import { optionsOf } from '../../unix/table';

/** The text of a script that comes through a pipe or an open descriptor, as with `<(...)`. It can be read only once. */
export function pipedScript([, file = '']: readonly string[], cwd: string): string | undefined {
  const own = path.resolve(cwd, file);
  const descriptor = own === '/dev/stdin' ? '0' : /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(own)?.[1];
  try {
    if (descriptor === undefined && !fs.statSync(own).isFIFO()) return undefined;
    return contentOf(fs.readFileSync(descriptor === undefined ? own : Number(descriptor)));
  } catch {
    return undefined;
  }
}

/** The shell's command line with the options of its script's first line, as in `#!/bin/bash -ex`. */
export function withFirstLine(argv: readonly string[], cwd: string, piped?: string): readonly string[] {
  const text = piped === undefined ? textAt(path.resolve(cwd, argv[1] ?? '')) : undefined;
  // The `echo` of Debian's and the Mac's `sh` reads backslashes, and the messages are those of Debian's.
  const ofSh = /^#! *(?:\/usr)?\/bin\/(?:env +)?sh\b/.test(text ?? '') ? ['-O', 'xpg_echo', '-O', 'dash_words'] : [];
  return argv.toSpliced(1, 0, ...ofSh, ...optionsOf(text ?? ''));
}
