// The option --base, which compares the work tree with a commit.
import path from 'node:path';
import { readRevision } from '../client/node/git/read-revision';
import { RevisionDisk } from '../client/node/git/revision-disk';
import { shownPath } from '../client/user-files/node/disk';
import { english } from '../formats/message';
import { bytesOf } from '../formats/octets';
import { oneLineIn } from '../formats/one-line';
import { uncheckedProblem } from '../rules/unchecked/unchecked-change';
import type { OpenedProject, OpenedStack } from '../stack/project/open';
import type { AnalysisRequest } from '../trials/analysis/analysis';
import { readSettings } from '../trials/analysis/settings';
import { isUnchecked } from '../trials/compare/account';
import { compareWithBase } from '../trials/compare/compare';
import { olderSentence } from '../trials/report/counts';
import { refuseSecondBase } from './arguments';
import type { OutsideFiles } from './outside-files';
import { requireStacks } from './project';
import { readFileUpTo } from './read-limited';
import { variablesOf, withProjectVariables } from './stack-files';

type Values = Partial<Record<'base' | 'variables' | 'env-file', string>>;

/** Throws if the commit can't be read, or if neither side has a stack. */
export async function analyseChange(
  opened: OpenedProject,
  request: AnalysisRequest,
  values: Values,
  outside: OutsideFiles,
) {
  const [first] = opened.stacks;
  if ((await readSettings(first?.project, request)).cluster?.tasks) refuseSecondBase(values);

  const folder = opened.folders[0]?.folder ?? path.dirname(first?.files[0] ?? path.resolve('-'));
  const revision = await readRevision(folder, values.base ?? '', { here: process.cwd(), runsFilters: true });
  const { read, mounts } = new RevisionDisk(revision, outside.read, outside.disk);
  const disk = new RevisionDisk(revision);

  // A file of variables that the commit lacks counts for both sides.
  const readVariables: typeof readFileUpTo = (file, megabytes) => {
    const text = disk.mounts.read(shownPath(path.resolve(file)));
    return text === undefined ? readFileUpTo(file, megabytes) : bytesOf(text);
  };
  const given = values.variables ?? values['env-file'];
  const isInCommit = given !== undefined && (await disk.stat(path.resolve(given)))?.kind === 'file';
  const ofBase = async (stack: OpenedStack) => {
    const env = isInCommit
      ? variablesOf({ variables: given }, readVariables)
      : await request.files.variablesOf({ ...stack, variables: [] });
    return withProjectVariables(env, stack.variables, readVariables);
  };

  const files = { ...request.files, disk, read, variablesOf: ofBase };
  const comparison = await compareWithBase(opened, request, { files, mounts, history: disk.history });
  const { stackCount, removed, files: changed } = comparison.difference;
  if (stackCount + removed.length + changed.length === 0)
    for (const project of opened.folders) requireStacks(project, project.folder);

  const { name, commit } = revision;
  const title = `Compared with ${name.startsWith(commit) ? commit : `${name} (${commit})`}`;
  const counts = [`${title}.`, olderSentence(comparison.difference)].filter(Boolean).join(' ');
  const unchecked = changed.filter(isUnchecked).map((file) => oneLineIn(english(uncheckedProblem(file).message)));
  return { ...comparison, base: { name, commit, title, summary: [counts, ...unchecked].join('\n') } };
}
