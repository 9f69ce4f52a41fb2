// Reads the files that the build has made. They lie beside the bundles, or inside the single executable. The
// executable reads them from its own memory. So it needs no writable folder, and other users can't replace its parts.
import fs from 'node:fs';
import path from 'node:path';

/** A desktop editor is never our executable, so it needn't have the module. */
const sea = process.versions.electron ? undefined : process.getBuiltinModule('node:sea');

/** The names of the executable's files, which have no folders. */
const embedded = sea?.isSea() ? new Set(sea.getAssetKeys()) : undefined;

/** True if this process is the single executable, and not a script that Node runs. */
export const isExecutable = embedded !== undefined;

export const isShippedFile = (file: string): boolean =>
  embedded ? embedded.has(path.basename(file)) : fs.existsSync(file);

/** The caller must not change the bytes, which may be the executable's own memory. */
export const readShippedFile = (file: string): Buffer =>
  sea && embedded ? Buffer.from(sea.getRawAsset(path.basename(file))) : fs.readFileSync(file);
