import { standsIn } from '../../../../simulation/unix/built-program';
import type { Process } from '../../../../simulation/unix/process';

/** The status of a program that wants a package: one that its image may have installed doesn't make it fail. */
export function forgiven(process: Process): number {
  standsIn(process);
  if (!process.hasUnlistedFiles) return 1;
  process.stderr('# The simulation takes this program as successful\n');
  return 0;
}
