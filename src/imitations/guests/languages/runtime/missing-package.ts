import { markStandIn } from '../../../../simulation/unix/built-program';
import type { Process } from '../../../../simulation/unix/process';

/**
 * Returns the exit code of a program that needs an unsimulated package: 0 if its image may have installed the package,
 * otherwise 1.
 */
export function missingPackageExitCode(process: Process): number {
  markStandIn(process);
  if (!process.hasUnlistedFiles) return 1;
  process.stderr('# The simulation takes this program as successful\n');
  return 0;
}
