// Finds the stack of a previewed file, and the other stacks of its project.
import * as vscode from 'vscode';
import { folderOf } from '../../stack/compose/paths';
import { subjectOf } from '../../stack/project/names';
import type { Project, ProjectStack } from '../../stack/project/types';
import type { StackDocuments } from '../stack-files/documents';
import { declaredStacks, originInProject, projectDiskOf } from '../stack-files/projects';
import { simulationIdentity } from '../stack-files/variables';
import type { ChosenStack } from '../stacks/choose-stack';
import { withBase } from '../stacks/choose-stack';
import { fileBeside, pathOfUri, placeOf } from '../stacks/files';
import { trials } from '../thread/trials';
import type { PreviewSource } from './model/try-preview';

export interface StacksAround {
  readonly own: ChosenStack;
  /** All stacks, with `own`. */
  readonly stacks: readonly ChosenStack[];
  /** The same stacks, with the variables that they have for the simulated swarm. */
  readonly sources: readonly PreviewSource[];
  readonly project: Project | undefined;
}

/** `name` chooses among the stacks that share the file. Throws for a wrong project file or file of variables. */
export async function stacksAround(documents: StackDocuments, file: vscode.Uri, name?: string): Promise<StacksAround> {
  const { names } = documents;
  const project = await projectAround(documents, file);
  const chosenOf = (declared: ProjectStack, member = fileBeside(file, declared.files[0])): ChosenStack => ({
    ...originInProject(project, member, declared.name),
    stack: project?.file === undefined ? (names.known(member) ?? declared.name) : declared.name,
  });

  const candidates = declaredStacks(project, file);
  const declared = candidates.find((stack) => stack.name === (name ?? names.known(file))) ?? candidates[0];
  const own = declared
    ? chosenOf(declared, file)
    : { file, files: await withBase(file), project, stack: name ?? names.of(file) };

  // A file that the project doesn't list takes the place of its listed variant.
  const isReplaced = (other: ProjectStack) =>
    declared ? other.name === declared.name : subjectOf(other.files[0]) === subjectOf(pathOfUri(file));
  const listed = [...(project?.stacks ?? []), ...(project?.neighbours ?? [])]
    .map((other) => (isReplaced(other) ? own : chosenOf(other)))
    .filter((other) => names.choiceFor(other.file) !== false);

  const byName = new Map([...listed, own].map((chosen) => [chosen.stack, chosen]));
  const stacks = [...byName.values()];
  return { own, stacks, sources: await Promise.all(stacks.map((chosen) => sourceOf(documents, chosen))), project };
}

export async function sourceOf({ variables }: StackDocuments, chosen: ChosenStack): Promise<PreviewSource> {
  const { env } = await variables.usable(chosen, simulationIdentity);
  return { stack: chosen.stack, files: chosen.files.map(pathOfUri), env };
}

/** The search parses all YAML files, so it runs in the trials' thread. */
async function projectAround({ projects }: StackDocuments, file: vscode.Uri): Promise<Project | undefined> {
  const projectFile = (await projects.of(file))?.file;
  const workspace = vscode.workspace.getWorkspaceFolder(placeOf(file));
  const folder = projectFile === undefined ? workspace && pathOfUri(workspace.uri) : folderOf(projectFile);

  return folder === undefined ? undefined : trials.run('projectOfFolder', folder, projectDiskOf(file));
}
