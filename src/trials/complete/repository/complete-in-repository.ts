// Reads the stacks of a repository with the same assumptions for the program, the preview and *Run All Stacks*.
import type { StackHost } from '../../../stack/deploy/deploy';
import type { ProjectDisk } from '../../../stack/project/disk';
import { scriptsAmong } from '../../../stack/project/scripts/repository-scripts';
import type { CompleteStack, CompletionOptions } from '../fitting/complete-stack';
import { isSampleFile } from '../fitting/sample-variables';
import { completeStacks } from './complete-stacks';
import { findMadeExecutable } from './executables';
import type { Repository } from './repository-files';
import { repositoryFitter } from './repository-fitter';

export interface RepositoryInputs {
  /** Absent if a swarm says what there is, or if the stacks have no repository. */
  readonly repository: Repository | undefined;
  readonly read: StackHost['read'];
  /** Without it, the repository's scripts aren't read. */
  readonly disk?: ProjectDisk;
  /** Tells whether this machine has a mounted path. */
  readonly exists: (path: string) => boolean;
  /** The user's entries for the catalogue. */
  readonly images?: string | undefined;
}

export type RepositoryExamples = Pick<CompletionOptions, 'exampleValues' | 'samples'>;

/** Works as `completeStacks` does, and fills each stack's gaps from the repository's samples and files. */
export async function completeInRepository<
  Source extends { readonly stack: string; readonly isNeighbour?: boolean },
  Complete extends CompleteStack,
>(
  sources: readonly Source[],
  { repository, read, disk, exists, images }: RepositoryInputs,
  complete: (source: Source, examples: RepositoryExamples) => Promise<Complete>,
) {
  const samples = repository?.files?.filter(isSampleFile) ?? [];
  const fitted = repository && (await repositoryFitter(repository, read, exists, images));
  const scripts = repository && disk && scriptsAmong(repository.root, repository.files ?? [], disk);

  return completeStacks(sources, async (source, exampleValues): Promise<Complete> => {
    const given = await complete(source, { exampleValues, samples });
    const stack = (await fitted?.(given)) ?? given;
    return scripts ? { ...stack, madeExecutable: await findMadeExecutable(stack.loaded.config, scripts) } : stack;
  });
}
