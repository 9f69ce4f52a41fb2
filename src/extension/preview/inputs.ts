import * as vscode from 'vscode';
import { timers } from '../cluster/simulation';
import { projectDiskOf } from '../stack-files/projects';
import { readingOnce } from '../stacks/deployment';
import { placeOf, readerFor } from '../stacks/files';
import type { PreviewInputs } from './model/try-preview';
import type { StacksAround } from './stacks-around';

/** Returns the inputs for a trial of the stacks around `file`, with the editor's unsaved texts. */
export function previewInputs(
  { own, sources, project }: StacksAround,
  file: vscode.Uri,
  signal: AbortSignal,
  onRead?: (path: string) => void,
): PreviewInputs {
  return {
    own: own.stack,
    sources,
    project,
    projectDisk: projectDiskOf(file, signal),
    unsaved: placeOf(file).scheme === 'file' && vscode.workspace.isTrusted ? unsavedTexts() : undefined,
    read: readingOnce((path) => {
      onRead?.(path);
      return readerFor(file)(path);
    }),
    host: timers,
    signal,
  };
}

function unsavedTexts(): Map<string, string> {
  const edited = vscode.workspace.textDocuments.filter(({ isDirty, uri }) => isDirty && uri.scheme === 'file');
  return new Map(edited.map((document) => [document.uri.fsPath, document.getText()]));
}
