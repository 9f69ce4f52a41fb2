// Counts the workspace's stacks for the empty Services view.

import { debounce } from 'es-toolkit/function';
import * as vscode from 'vscode';
import { workspaceStacks } from '../analysis/open';
import type { App } from '../app';
import { findWorkspaceComposeFile } from '../convert';
import { mostCountedStacks } from '../manifest/views';
import type { StackDocuments } from '../stack-files/documents';

/** Changes of files within this many milliseconds cause one search. */
const searchDelay = 500;

export const isEmptySimulation = ({ real, model }: App): boolean =>
  real === undefined && model.objects.services.size === 0;

/** Keeps the context key `swarmscope.foundStacks` current. It searches only while the simulated swarm is empty. */
export function countStacks(app: App, documents: StackDocuments): vscode.Disposable {
  let search: AbortController | undefined;

  const count = async () => {
    if (search || app.model.state !== 'running' || !isEmptySimulation(app)) return;

    search = new AbortController();
    const { signal } = search;
    // A mistake in the project file is underlined there, and the last number stays.
    const found = await workspaceStacks(documents, signal).catch(() => undefined);
    if (!found || signal.aborted) return;

    const shown = Math.min(found.chosen.length, mostCountedStacks + 1);
    await vscode.commands.executeCommand('setContext', 'swarmscope.foundStacks', shown);

    const hasOnlyComposeFile = shown === 0 && (await findWorkspaceComposeFile()) !== undefined;
    await vscode.commands.executeCommand('setContext', 'swarmscope.hasOnlyComposeFile', hasOnlyComposeFile);
  };

  const countSoon = debounce(() => {
    search = undefined;
    void count();
  }, searchDelay);
  const countAgain = () => {
    search?.abort();
    countSoon();
  };

  const yaml = vscode.workspace.createFileSystemWatcher('**/*.{yml,yaml}');
  const changes = [yaml.onDidCreate, yaml.onDidChange, yaml.onDidDelete, documents.names.onDidChange];
  return vscode.Disposable.from(
    yaml,
    ...changes.map((on) => on(countAgain)),
    vscode.workspace.onDidChangeWorkspaceFolders(countAgain),
    { dispose: app.model.onDidChange(() => void count()) },
    { dispose: countSoon.cancel },
    { dispose: () => search?.abort() },
  );
}
