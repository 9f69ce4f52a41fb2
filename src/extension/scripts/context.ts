import * as path from 'node:path';
import type * as vscode from 'vscode';
import { disk, shownPath } from '../../client/user-files/node/disk';
import type { CompletionContext } from '../../terminal/completion';
import type { App } from '../app';

/** Returns a script's completion context: the Docker programs, and object names while a cluster is open. */
export function scriptContext(
  app: App,
  document: vscode.TextDocument,
  tools: CompletionContext['tools'],
): CompletionContext {
  return {
    tools,
    cwd: shownPath(path.dirname(document.uri.fsPath)),
    files: disk,
    commands: ['docker', 'docker-compose', 'docker-machine'],
    variables: [],
    alias: () => undefined,
    engine() {
      if (app.model.state !== 'running') throw new Error('no swarm is open');
      return app.client;
    },
  };
}

/** The documents that get help with `docker` commands. */
export const shellScripts: vscode.DocumentFilter = { language: 'shellscript' };

/** Returns true if a script mentions `docker` outside its comments. The extension ignores other scripts. */
export const usesDocker = (document: vscode.TextDocument): boolean => /^[^#\n]*\bdocker\b/m.test(document.getText());
