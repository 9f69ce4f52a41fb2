import { withHostDefaults } from '../client/node/endpoint';
import { printError } from './usage';

let hasWarned = false;

/** Says which engine stands in for an empty `--host`. A command may connect several times, and says it once. */
export function warnOfEmptyHost(given: string, used = given): void {
  if (given.trim() !== '' || hasWarned) return;

  hasWarned = true;
  printError(
    `--host is empty, as from a missing CI secret, so the engine at ${withHostDefaults(used.trim())} is used instead`,
  );
}
