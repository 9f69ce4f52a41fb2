import type { Program } from '../../simulation/unix';
import { versionProgram } from '../../simulation/unix/programs/versions';
import { nodeFile, nodeLine } from '../guests/languages/node/node';
import { pythonProgram } from '../guests/languages/python/python';
import { makeVenv, withStandIns } from './builders';

/** Imitates a machine's `python3` and `node`, with the same subset that runs in containers. */
export const interpreter: Program = (process) => {
  if (process.argv[1] === '-m' && process.argv[2] === 'venv' && process.argv[3]) return withStandIns(makeVenv)(process);
  const program =
    versionProgram(process.argv) ?? pythonProgram(process) ?? nodeLine(process.argv) ?? nodeFile(process.argv);
  if (program) return program(process);
  process.stderr(`${process.argv[0]}: this program isn't simulated: short ones behind -c and -e are\n`);
  return 1;
};
