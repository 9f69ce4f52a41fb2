import type { Program } from '../../simulation/unix';
import { versionProgram } from '../../simulation/unix/programs/versions';
import { nodeFile, nodeLine } from '../guests/languages/node/node';
import { pythonProgram } from '../guests/languages/python/python';
import { makeVenv, withStandIns } from './builders';

/** `python3` and `node` of the machine: as much of them as runs in containers. */
export const interpreter: Program = (process) => {
  if (process.argv[1] === '-m' && process.argv[2] === 'venv' && process.argv[3]) return withStandIns(makeVenv)(process);
  const program =
    versionProgram(process.argv) ?? pythonProgram(process) ?? nodeLine(process.argv) ?? nodeFile(process.argv);
  if (program) return program(process);
  process.stderr(`${process.argv[0]}: this program isn't simulated: short ones behind -c and -e are\n`);
  return 1;
};
