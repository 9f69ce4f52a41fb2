// The option --base, which compares the work tree with a commit.
import { statSync } from 'node:fs';
import path from 'node:path';
import { readRevision } from '../client/node/git/read-revision';
import { RevisionDisk } from '../client/node/git/revision-disk';
import type { Revision } from '../client/revision';
import { NoRevisionError, RevisionError } from '../client/revision';
import { shownPath } from '../client/user-files/node/disk';
import { english } from '../formats/message';
import { bytesOf } from '../formats/octets';
import { oneLineIn } from '../formats/one-line';
import { uncheckedProblem } from '../rules/unchecked/unchecked-change';
import { describeUnseenEdits, doubtEditedFile } from '../rules/unchecked/uncompared-edits';
import type { OpenedProject, OpenedStack } from '../stack/project/open';
import type { AnalysisRequest } from '../trials/analysis/analysis';
import { readSettings } from '../trials/analysis/settings';
import { isUnchecked } from '../trials/compare/account';
import { compareWithBase } from '../trials/compare/compare';
import type { UncommittedEdits } from '../trials/compare/uncommitted';
import { judge } from '../trials/judge/judge';
import { olderSentence } from '../trials/report/counts';
import { refuseSecondBase } from './arguments';
import type { OutsideFiles } from './outside-files';
import { requireStacks } from './project';
import { readFileUpTo } from './read-limited';
import { variablesOf, withProjectVariables } from './stack-files';

type Values = Partial<Record<'base' | 'variables', string>>;

/** Throws if the commit can't be read, or if neither side has a stack. */
export async function analyseChange(
  opened: OpenedProject,
  request: AnalysisRequest,
  values: Values,
  outside: OutsideFiles,
) {
  if (await hasRunningSwarm(opened, request)) refuseSecondBase(values);

  const revision = await readRevisionOf(opened, values.base ?? '');
  const comparison = await compareWithRevision(revision, opened, request, values, outside);
  const { stackCount, removed, files: changed } = comparison.difference;
  if (stackCount + removed.length + changed.length === 0)
    for (const project of opened.folders) requireStacks(project, project.folder);

  const { name, commit } = revision;
  const title = `Compared with ${name.startsWith(commit) ? commit : `${name} (${commit})`}`;
  const counts = [`${title}.`, olderSentence(comparison.difference)].filter(Boolean).join(' ');
  const unchecked = changed.filter(isUnchecked).map((file) => oneLineIn(english(uncheckedProblem(file).message)));
  return { ...comparison, base: { name, commit, title, summary: [counts, ...unchecked].join('\n') } };
}

/** Compares the work tree with `HEAD`. Returns undefined if a swarm is the base, or if there is no edit to judge. */
export async function analyseUncommitted(
  opened: OpenedProject,
  request: AnalysisRequest,
  values: Values,
  outside: OutsideFiles,
): Promise<(UncommittedEdits & { readonly commit?: string }) | undefined> {
  // No commit has what comes through a pipe, and a pipe can't be read again.
  const isFile = (file: string) => statSync(file, { throwIfNoEntry: false })?.isFile();
  if (!opened.stacks.every(({ files }) => files.every(isFile))) return undefined;
  if (await hasRunningSwarm(opened, request)) return undefined;

  const revision = await readRevisionOf(opened, 'HEAD').catch((error: unknown) => {
    if (error instanceof RevisionError) return error;
    throw error;
  });
  if (revision instanceof NoRevisionError) return undefined;
  if (revision instanceof RevisionError)
    return { stacks: [], doubts: judge([describeUnseenEdits(revision.reason)], { gate: request.gate }) };
  if (revision.files.size + revision.unread.size === 0) return undefined;

  const { stacks, difference } = await compareWithRevision(revision, opened, request, values, outside);
  const unchecked = difference.files.filter(isUnchecked).filter((file) => file.isDeployed && !file.isInQuestion);
  const ofGit = new Set([...revision.unread.values()].map(({ reason }) => reason));
  const problems = unchecked.map((file) => (ofGit.has(file.reason) ? uncheckedProblem(file) : doubtEditedFile(file)));
  const doubts = judge(problems, { gate: request.gate });
  return { stacks, doubts, commit: stacks.length > 0 ? revision.commit : undefined };
}

async function hasRunningSwarm({ stacks }: OpenedProject, request: AnalysisRequest): Promise<boolean> {
  return (await readSettings(stacks[0]?.project, request)).cluster?.tasks !== undefined;
}

function readRevisionOf({ folders, stacks }: OpenedProject, name: string): Promise<Revision> {
  const folder = folders[0]?.folder ?? path.dirname(stacks[0]?.files[0] ?? path.resolve('-'));
  return readRevision(folder, name, { here: process.cwd(), runsFilters: true });
}

async function compareWithRevision(
  revision: Revision,
  opened: OpenedProject,
  request: AnalysisRequest,
  values: Values,
  outside: OutsideFiles,
) {
  const { read, mounts } = new RevisionDisk(revision, outside.read, outside.disk);
  const disk = new RevisionDisk(revision);

  // A file of variables that the commit lacks counts for both sides.
  const readVariables: typeof readFileUpTo = (file, megabytes) => {
    const text = disk.mounts.read(shownPath(path.resolve(file)));
    return text === undefined ? readFileUpTo(file, megabytes) : bytesOf(text);
  };
  const given = values.variables;
  const isInCommit = given !== undefined && (await disk.stat(path.resolve(given)))?.kind === 'file';
  const ofBase = async (stack: OpenedStack) => {
    const env = isInCommit
      ? variablesOf({ variables: given }, readVariables)
      : await request.files.variablesOf({ ...stack, variables: [] });
    return withProjectVariables(env, stack.variables, readVariables);
  };

  const files = { ...request.files, disk, read, variablesOf: ofBase };
  return compareWithBase(opened, request, { files, mounts, history: disk.history });
}
