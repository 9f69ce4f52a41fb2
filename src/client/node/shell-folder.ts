import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../../api/errors';

/**
 * Returns the current folder as the docker command knows it. Go takes the shell's PWD, which has the symbolic links
 * through which the user has entered the folder, unless that variable names another folder.
 */
export function shellFolder(): string {
  const { PWD = '' } = process.env;
  const physical = process.cwd();
  if (process.platform === 'win32' || !path.isAbsolute(PWD)) return physical;

  return attempt(() => fs.realpathSync(PWD) === fs.realpathSync(physical)) ? PWD : physical;
}
