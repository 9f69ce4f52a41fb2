// Collects what the analysis needs from the editor: unsaved texts, variables and settings.
import { memoize } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { setting } from '../cluster/settings';
import { timers } from '../cluster/simulation';
import type { StackDocuments } from '../stack-files/documents';
import { projectDiskOf } from '../stack-files/projects';
import { simulationIdentity } from '../stack-files/variables';
import { pathOfUri, placeOf, readerFor } from '../stacks/files';
import type { EditorInputs, EditorStack } from './model/request';
import type { StackAround } from './open';

/** Gives stacks the variables that they have for the simulated swarm. Throws for a wrong file of variables. */
export function sourcesOf({ variables }: StackDocuments, stacks: readonly StackAround[]): Promise<EditorStack[]> {
  return Promise.all(
    stacks.map(async (chosen) => sourceOf(chosen, await variables.usable(chosen, simulationIdentity))),
  );
}

export function sourceOf(
  { stack, files, project, declared, isNeighbour }: StackAround,
  { env, variableFiles, origins }: Pick<EditorStack, 'env' | 'variableFiles' | 'origins'>,
): EditorStack {
  const { evidence, swarm } = declared ?? {};
  const { missingVariables } = declared ?? project ?? {};
  return {
    stack,
    files: files.map(pathOfUri),
    env,
    variableFiles,
    origins,
    missingVariables,
    project,
    evidence,
    swarm,
    isNeighbour,
  };
}

/** `near` is any file or folder on the stacks' file system. */
export function editorInputs(
  sources: readonly EditorStack[],
  near: vscode.Uri,
  signal?: AbortSignal,
  onRead?: (path: string) => void,
): EditorInputs {
  const projectDisk = projectDiskOf(near, signal);
  const read = memoize((path: string) => {
    onRead?.(path);
    return readerFor(near)(path);
  });
  // The editor takes milliseconds for each read, so all reads start now. The analysis gets a file's error when it asks.
  for (const file of sources.flatMap(({ files }) => files)) read(file).catch(() => {});

  return {
    sources,
    read,
    projectDisk: { ...projectDisk, stat: memoize(projectDisk.stat), list: memoize(projectDisk.list) },
    unsaved: placeOf(near).scheme === 'file' && vscode.workspace.isTrusted ? unsavedTexts() : undefined,
    ignore: [...setting('stackFiles.ignore', near)],
    host: timers,
    signal,
  };
}

function unsavedTexts(): Map<string, string> {
  const edited = vscode.workspace.textDocuments.filter(({ isDirty, uri }) => isDirty && uri.scheme === 'file');
  return new Map(edited.map((document) => [document.uri.fsPath, document.getText()]));
}
