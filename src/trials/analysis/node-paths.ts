// Keeps a trial from reading the nodes' folders on this computer, so that a commit has the same plan everywhere.
import type { Files } from '../../simulation/unix/files';
import { isInFolder, repositoryOf } from '../../stack/project/disk';
import type { OpenedProject } from '../../stack/project/open';
import type { AnalysisRequest, TrialRequest } from './analysis';

/** Without a swarm, a mounted path outside the stacks' Git repositories is on the nodes. */
export async function confineToRepository(
  trial: TrialRequest,
  { stacks }: OpenedProject,
  { cluster, files }: AnalysisRequest,
): Promise<TrialRequest> {
  const { disk } = trial;
  if (cluster || !disk) return trial;

  const folders = new Set(stacks.map((stack) => stack.project?.root ?? files.folder));
  const found = await Promise.all([...folders].map((folder) => repositoryOf(folder, files.disk)));
  const roots = found.filter((root) => root !== undefined);
  if (roots.length === 0 || roots.length < found.length) return trial;

  const isInside = (path: string) => roots.some((root) => isInFolder(root, path));
  // A trial looks at a path before it lists or reads it.
  const confined: Files = {
    ...disk,
    exists: (path) => isInside(path) && disk.exists(path),
    stat: (path, isLink) => (isInside(path) ? disk.stat(path, isLink) : undefined),
  };
  return { ...trial, disk: confined };
}
