import * as path from 'node:path';

/**
 * Returns the storage folder that all windows of a workspace share. VS Code gives a second window its own folder,
 * `<workspace>-1/<extension>`, where a saved cluster would never be found again.
 */
export function sharedStorage(folder: string): string {
  const workspace = path.dirname(folder);
  const name = /^(-?[0-9a-f]+)-\d+$/.exec(path.basename(workspace))?.[1];
  return name === undefined ? folder : path.join(path.dirname(workspace), name, path.basename(folder));
}
