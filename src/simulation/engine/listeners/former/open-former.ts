import { createRequire } from 'node:module';
import path from 'node:path';
import { Script } from 'node:vm';
import { gunzipSync } from 'node:zlib';
import { isShippedFile, readShippedFile } from '../shipped-files';
import type { FrozenModule } from './frozen';
import { formerOpener } from './frozen';

const name = 'format-1.cjs.gz';

function load(): FrozenModule {
  // The earlier release's packed simulation is in this file's folder, or in its subfolder `former`.
  const file =
    [name, path.join('former', name)].map((candidate) => path.join(__dirname, candidate)).find(isShippedFile) ?? name;
  const source = gunzipSync(readShippedFile(file)).toString('utf8');
  return new Script(`(function (module, exports, require) {${source}\n})`, { filename: name }).runInThisContext();
}

/** Opens journals of format 1. */
export const openFormer = formerOpener(load, createRequire(__filename));
