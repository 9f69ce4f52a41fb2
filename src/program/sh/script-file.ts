import fs from 'node:fs';
import path from 'node:path';
import { contentOf } from '../../formats/octets';
import { readSmallFile } from '../../imitations/tutorials/machines/called-scripts';
import { shebangOptions } from '../../simulation/unix/table';

/**
 * Reads a script from a pipe or an open descriptor, as with `<(...)`, which can be read only once. Returns undefined
 * for other files.
 */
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

/** Adds the options of the script's shebang line, as in `#!/bin/bash -ex`, to the shell's arguments. */
export function withShebangOptions(argv: readonly string[], cwd: string, piped?: string): readonly string[] {
  const text = piped === undefined ? readSmallFile(path.resolve(cwd, argv[1] ?? '')) : undefined;
  // For `#!/bin/sh`, `echo` interprets backslashes as on Debian and macOS, and messages are worded as on Debian.
  const ofSh = /^#! *(?:\/usr)?\/bin\/(?:env +)?sh\b/.test(text ?? '') ? ['-O', 'xpg_echo', '-O', 'dash_words'] : [];
  return argv.toSpliced(1, 0, ...ofSh, ...shebangOptions(text ?? ''));
}
