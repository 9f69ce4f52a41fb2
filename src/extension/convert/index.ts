import * as vscode from 'vscode';
import { findComposeFile } from '../../from-compose/compose-file';
import type { App } from '../app';
import { readCall } from '../stacks/call';
import { showError } from '../ui/errors';

/** Returns the file that `docker compose` would read in a folder of the workspace. */
export async function findWorkspaceComposeFile(): Promise<vscode.Uri | undefined> {
  for (const { uri } of vscode.workspace.workspaceFolders ?? []) {
    const entries = await Promise.resolve(vscode.workspace.fs.readDirectory(uri)).catch(() => []);
    const name = findComposeFile(entries.map(([own]) => own));
    if (name) return vscode.Uri.joinPath(uri, name);
  }
  return undefined;
}

async function chooseComposeFile(): Promise<vscode.Uri | undefined> {
  const active = vscode.window.activeTextEditor?.document;
  if (active?.languageId === 'dockercompose' && !active.isUntitled) return active.uri;

  const filters = { YAML: ['yml', 'yaml'] };
  return (await findWorkspaceComposeFile()) ?? (await vscode.window.showOpenDialog({ filters }))?.[0];
}

/** Registers *Convert a Compose File to a Stack*. It needs no swarm, and starts none. */
export function registerConvert({ context, log }: App): void {
  const run = async (argument?: unknown) => {
    const call = readCall(argument);
    try {
      const file = call.file ?? (await chooseComposeFile());
      if (file) await (await import('./open-converted')).openConverted(context, file);
    } catch (error) {
      if (call.isProgram) throw error;
      void showError(log, error);
    }
  };

  context.subscriptions.push(vscode.commands.registerCommand('swarmscope.convertComposeFile', run));
}
