import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';

/** Returns the gzipped shell library, as it is shipped beside the programs. */
export function packedLibrary(): Buffer {
  return gzipSync(fs.readFileSync(path.resolve('node_modules/.cache/swarmscope/just-bash.cjs')));
}
