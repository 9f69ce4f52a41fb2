// Finds the files that a repository's own scripts write before they deploy, so that a checkout is meant to lack them.
import type { ProjectDisk } from './disk';
import { baseName, pathParts } from './disk';
import { findOutputs } from './scripts/arguments';
import { scriptsAmong } from './scripts/repository-scripts';
import { anyText } from './scripts/variables';

/** Returns a test for absolute paths. It reads the scripts among `files` when it is first asked. */
export function writtenByScripts(root: string, files: readonly string[], disk: ProjectDisk) {
  const scripts = scriptsAmong(root, files, disk);

  return async (path: string): Promise<boolean> => {
    const whole = `/${pathParts(path).join('/')}`;
    const naming = await scripts.find((text) => text.includes(baseName(path)));
    const outputs = naming.flatMap(({ commands }) => commands.flatMap(findOutputs));
    return outputs.some((output) => whole.endsWith(`/${literalEnd(output)}`));
  };
}

/** Returns `conf/a.json` for `$HERE/conf/a.json` and for `../conf/a.json`. */
function literalEnd(path: string): string {
  const parts = path.split('/');
  const lastOpen = parts.findLastIndex((part) => part.includes(anyText) || ['', '.', '..'].includes(part));
  return parts.slice(lastOpen + 1).join('/');
}
