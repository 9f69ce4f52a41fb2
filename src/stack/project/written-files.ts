// Finds the files that a repository's own scripts write before they deploy, so that a checkout is meant to lack them.
import { anyVariable, withAnyVariable } from './deploy-commands';
import { filesWithCommands, readScript } from './deployments';
import type { ProjectDisk } from './disk';
import { pathParts } from './disk';

/** Captures the target of a redirection, of `tee`, or of an option for the output. A quotation starts its line. */
const outputPath = /(?:[^\s>=-][ \t]*>>?[ \t]*|\btee(?: -a)? +|[ \t](?:-o|-out|--output)[ =])["']?([^\s"'`;|&()<>]+)/g;
const commentLine = /^[ \t]*#.*/gm;

/** Returns a test for absolute paths. It reads the scripts among `files` when it is first asked. */
export function writtenByScripts(root: string, files: readonly string[], disk: ProjectDisk) {
  let ends: Promise<string[]> | undefined;

  async function readEnds(): Promise<string[]> {
    const found: string[] = [];
    for (const script of filesWithCommands(root, files)) {
      const text = withAnyVariable((await readScript(script, disk)).replace(commentLine, ''));
      for (const [, path = ''] of text.matchAll(outputPath)) found.push(literalEnd(path));
    }
    return found.filter(Boolean);
  }

  return async (path: string): Promise<boolean> => {
    ends ??= readEnds();
    const whole = `/${pathParts(path).join('/')}`;
    return (await ends).some((end) => whole.endsWith(`/${end}`));
  };
}

/** Returns `conf/a.json` for `$HERE/conf/a.json` and for `../conf/a.json`. */
function literalEnd(path: string): string {
  const parts = path.split('/');
  const lastOpen = parts.findLastIndex((part) => part.includes(anyVariable) || ['', '.', '..'].includes(part));
  return parts.slice(lastOpen + 1).join('/');
}
