import * as vscode from 'vscode';
import { homeFolder } from '../../client/node/home';
import type { FormPlace } from '../../terminal/docker/service/typed';
import type { App } from '../app';

/**
 * Returns the environment of forms: the active cluster's client, and the workspace folder as the base of relative
 * paths.
 */
export function formPlace({ client }: App): FormPlace {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homeFolder());
  const uriOf = (path: string) =>
    /^(\/|[a-z]:)/i.test(path) ? vscode.Uri.file(path) : vscode.Uri.joinPath(folder, path);
  return { client, folder: folder.path, readFile: async (path) => vscode.workspace.fs.readFile(uriOf(path)) };
}
