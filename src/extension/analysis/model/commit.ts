// Plans a stack against a commit, for the editor's page.

import { RevisionError } from '../../../client/revision';
import { decodeTextFile } from '../../../formats/text';
import { parseDotEnv } from '../../../stack/compose/dotenv';
import { folderOf } from '../../../stack/compose/paths';
import { lookupIn } from '../../../stack/compose/template';
import type { ProjectDisk } from '../../../stack/project/disk';
import type { OpenedStack } from '../../../stack/project/open';
import type { Variables } from '../../../trials/analysis/analysis';
import { readSettings } from '../../../trials/analysis/settings';
import { compareWithBase } from '../../../trials/compare/compare';
import type { Difference } from '../../../trials/compare/comparison';
import { assumedLines } from '../../../trials/complete/fitting/assumption';
import { planOf } from '../../../trials/judge/present';
import { wordsFor } from '../../../trials/plan/context';
import type { JudgedPlan } from '../../../trials/plan/plan';
import { emptyPlan } from '../../../trials/plan/plan';
import type { GitPlace } from './git';
import { openCommit } from './git';
import type { EditorInputs, EditorStack } from './request';
import { requestFor, withoutDescribedSwarm } from './request';

export interface ComparedCommit extends Difference {
  readonly commit: string;
}

/** Plans the first stack, with the others as its neighbours. Throws if its files or the commit can't be read. */
export async function planAgainstCommit(
  inputs: EditorInputs & Pick<GitPlace, 'workspaceFolder'> & { readonly base: string },
): Promise<{ readonly plan: JudgedPlan; readonly compared: ComparedCommit }> {
  const { sources, base, read, workspaceFolder } = inputs;
  const own = sources[0]!;
  // The inputs have unsaved texts only in a trusted workspace.
  const isTrusted = inputs.unsaved !== undefined;
  const place = { folder: folderOf(own.files[0] ?? ''), workspaceFolder };
  const { commit, disk } = await openCommit(place, base, isTrusted).catch((error: unknown) => {
    throw error instanceof RevisionError ? new Error(wordsFor(inputs)(error.reason)) : error;
  });

  // The user has chosen the commit in place of the project's snapshot.
  const hasSnapshot = (await readSettings(own.project, requestFor(inputs)[1])).cluster?.tasks;
  const focused = { ...inputs, sources: sources.map((source) => ({ ...source, isNeighbour: source !== own })) };
  const [opened, request] = requestFor(hasSnapshot ? withoutDescribedSwarm(focused) : focused);

  const variablesOf = ({ files }: OpenedStack) =>
    readEarlierVariables(sources.find((source) => source.files[0] === files[0]) ?? own, read, disk.read);
  const files = { ...request.files, disk, variablesOf };
  const { stacks, unread, difference } = await compareWithBase(opened, request, {
    files,
    mounts: disk.mounts,
    history: disk.history,
  });
  if (unread[0]) throw new Error(unread[0].error);

  const unchanged = { ...emptyPlan(own.stack), settledAt: 0 };
  const { assumptions } = difference;
  return {
    plan: { ...((stacks[0] && planOf(stacks[0])) ?? unchanged), assumptions, assumed: assumedLines(assumptions) },
    compared: { ...difference, commit },
  };
}

/** Replaces the values from a stack's files of variables with the committed ones. A new file counts for both sides. */
async function readEarlierVariables(
  { env, variableFiles = [] }: EditorStack,
  readNow: ProjectDisk['read'],
  readBefore: ProjectDisk['read'],
): Promise<Variables> {
  const earlier = { ...env };
  const parse = (bytes: Uint8Array) => parseDotEnv(decodeTextFile(bytes), lookupIn({ ...env, ...earlier }));

  for (const file of variableFiles) for (const name of Object.keys(parse(await readNow(file)))) delete earlier[name];
  for (const file of variableFiles) Object.assign(earlier, parse(await readBefore(file).catch(() => readNow(file))));
  return earlier;
}
