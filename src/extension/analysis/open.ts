// Opens the workspace's projects, and applies the names and choices that the editor remembers.
import * as vscode from 'vscode';
import { formatMessage } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import type { OpenedStack } from '../../stack/project/open';
import { isUnsure } from '../../stack/project/open';
import { leftOutLines } from '../../stack/project/text';
import { t } from '../../views/model/l10n';
import type { StackDocuments } from '../stack-files/documents';
import { openInWorkspace, originInProject } from '../stack-files/projects';
import type { ChosenStack } from '../stacks/choose-stack';
import { withBase } from '../stacks/choose-stack';
import { fileBeside, pathOfUri, placeOf } from '../stacks/files';

export interface StackAround extends ChosenStack {
  /** True for a stack outside the opened folders, which the editor doesn't report. */
  readonly isNeighbour?: boolean;
}

/** Returns a file's stack, and then all others. `name` chooses among those that share the file. */
export async function openAroundFile(
  documents: StackDocuments,
  file: vscode.Uri,
  name?: string,
): Promise<readonly [ChosenStack, ...StackAround[]]> {
  const { names } = documents;
  const { stacks, neighbours } = await openInWorkspace(file, { files: [pathOfUri(file)] });
  const opened = stacks.find((stack) => stack.name === (name ?? names.known(file))) ?? stacks[0];

  const own =
    opened && !opened.isUnlisted
      ? asChosen(documents, opened, file)
      : { file, files: await withBase(file), project: opened?.project, stack: name ?? names.of(file) };
  const others = [...stacks, ...neighbours].filter((other) => other !== opened);
  const { chosen } = chooseAmong(documents, others, file, own);
  return [own, ...chosen.map((other) => ({ ...other, isNeighbour: !other.files.some(isInWorkspace) }))];
}

const isInWorkspace = (file: vscode.Uri): boolean => vscode.workspace.getWorkspaceFolder(placeOf(file)) !== undefined;

/**
 * Finds the stacks in all folders of the workspace, with a sentence for whatever it leaves out. With `isOneSwarm`, it
 * leaves out those that may not run with the first one.
 */
export async function workspaceStacks(documents: StackDocuments, signal: AbortSignal, isOneSwarm = false) {
  const uris = vscode.workspace.workspaceFolders?.map(({ uri }) => uri) ?? [];
  const [near] = uris;
  if (!near) return { chosen: [], leftOut: [] };

  const { stacks, folders } = await openInWorkspace(near, { folders: uris.map(pathOfUri) }, signal);
  const [first] = stacks;
  const apart = stacks.filter(
    (stack) => isOneSwarm && first && (stack.swarm !== first.swarm || isUnsure(stack) !== isUnsure(first)),
  );
  const { chosen, leftOut } = chooseAmong(
    documents,
    stacks.filter((stack) => !apart.includes(stack)),
    near,
  );
  if (apart.length > 0) {
    const files = apart.map(({ files }) => vscode.workspace.asRelativePath(fileBeside(near, files.at(-1) ?? files[0])));
    leftOut.push(t('These files are left out, as they may not run with the other stacks: {0}.', shortList(files)));
  }

  const skipped = folders.flatMap((project) => leftOutLines(project, project.folder));
  return { chosen, leftOut: [...skipped.map((line) => formatMessage(line, t)), ...leftOut] };
}

/** A file that already runs under a name of the user's choice keeps it, unless the project file gives one. */
export function asChosen({ names }: StackDocuments, opened: OpenedStack, file: vscode.Uri): ChosenStack {
  const { project, name = names.of(file) } = opened;
  const stack = project?.file === undefined ? (names.known(file) ?? name) : name;
  return { ...originInProject(project, file, name), stack };
}

function chooseAmong(documents: StackDocuments, stacks: readonly OpenedStack[], near: vscode.Uri, own?: ChosenStack) {
  const chosen = new Map<string, ChosenStack>();
  const leftOut: string[] = [];

  for (const opened of stacks) {
    const one = asChosen(documents, opened, fileBeside(near, opened.files[0]));
    const leave = (reason: string) =>
      leftOut.push(t('Left out {0}: {1}.', vscode.workspace.asRelativePath(one.file), reason));

    if (documents.names.choiceFor(one.file) === false) leave(t('you chose "This Isn’t a Stack File" for it'));
    else if (chosen.has(one.stack) || one.stack === own?.stack) leave(t('another stack has the name {0}', one.stack));
    else chosen.set(one.stack, one);
  }
  return { chosen: [...chosen.values()], leftOut };
}
