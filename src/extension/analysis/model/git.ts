// The part of a plan against a commit that needs Node.
import { listUsualBases, readRevision } from '../../../client/node/git/read-revision';
import { RevisionDisk } from '../../../client/node/git/revision-disk';

export const listBases = ({ folder }: { readonly folder: string }): Promise<string[]> => listUsualBases(folder);

export async function openCommit(
  folder: string,
  base: string,
  isTrusted: boolean,
): Promise<{ commit: string; disk: RevisionDisk }> {
  const revision = await readRevision(folder, base, { runsFilters: isTrusted });
  return { commit: revision.commit, disk: new RevisionDisk(revision) };
}
