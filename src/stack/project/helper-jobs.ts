// Finds the files that only run a job for the stack around them, as `compose.migrate.yml` may for `compose.yml`.
import { folderOf } from '../compose/paths';
import type { ComposeService } from '../compose/types';
import type { Candidate } from './candidates';
import { baseName, isInFolder } from './disk';
import { startsAsUsual, subjectOf } from './names';

const runsOnce = ({ deploy }: ComposeService): boolean =>
  deploy?.restart_policy?.condition === 'none' || deploy?.mode?.endsWith('-job') === true;

export function onlyRunsOnce({ loaded }: Candidate): boolean {
  const services = Object.values(loaded.config.services);
  return services.length > 0 && services.every(runsOnce);
}

/**
 * Returns the files of jobs in or below the folder of a stack with servers. Their owner runs them at a chosen moment,
 * so they are unsure. A deploy command, or a name such as `backup/stack.yml`, makes a stack.
 */
export function helperJobs(candidates: readonly Candidate[]): Candidate[] {
  const homes = candidates
    .filter((candidate) => startsAsUsual(candidate.files[0]) && !onlyRunsOnce(candidate))
    .map(({ files }) => folderOf(files[0]));

  return candidates.filter((candidate) => {
    const [file] = candidate.files;
    const isNamedAsPart = startsAsUsual(file) && subjectOf(baseName(file)) !== '';
    if (candidate.deployed || !isNamedAsPart || !onlyRunsOnce(candidate)) return false;

    return homes.some((home) => isInFolder(home, file));
  });
}
