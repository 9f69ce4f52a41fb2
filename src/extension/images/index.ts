import * as vscode from 'vscode';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import { readCall } from '../stacks/call';
import { chooseFile } from '../stacks/choose-stack';
import { showError } from '../ui/errors';

/** Registers *Read Images from Their Registries*. It needs no swarm, and starts none. */
export function registerReadImages(app: App, documents: StackDocuments): void {
  const run = async (argument?: unknown) => {
    const call = readCall(argument);
    try {
      const file = await chooseFile(documents, call);
      const { readImages } = await import('./read-images');
      return file && (await readImages(app, documents, file, call));
    } catch (error) {
      if (call.isProgram) throw error;
      void showError(app.log, error);
      return undefined;
    }
  };

  app.context.subscriptions.push(vscode.commands.registerCommand('swarmscope.readImages', run));
}
