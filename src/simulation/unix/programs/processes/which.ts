import type { Process, Program } from '../../process';
import { onPath } from '../../search-path';
import { toolName } from '../../table';

const pathOf = (process: Process, name: string): string | false =>
  onPath(process, name) ?? (process.hasTool(name) && process.placeOf(name));

/** `which NAME...` prints the paths of programs. It exits with 1 if one isn't found. */
export const which: Program = (process) => {
  let status = 0;
  for (const name of process.argv.slice(1).filter((word) => !word.startsWith('-'))) {
    const found = name.includes('/')
      ? (process.fs.exists(name) || process.hasTool(toolName(name))) && name
      : pathOf(process, name);
    if (found) process.stdout(`${found}\n`);
    else status = 1;
  }
  return status;
};

/** `whereis NAME...` prints each name with its program's path. Simulated machines have no manual pages. */
export const whereis: Program = (process) => {
  for (const name of process.argv.slice(1).filter((word) => !word.startsWith('-'))) {
    const found = pathOf(process, name);
    process.stdout(`${name}:${found ? ` ${found}` : ''}\n`);
  }
  return 0;
};
