import * as path from 'node:path';
import type * as vscode from 'vscode';
import type { CompletionContext } from '../../cli/completion';
import { disk, shownPath } from '../../client/node/disk';
import type { App } from '../app';

/** What completion knows of a script: docker and its neighbours. Names of objects are there while a cluster is open. */
export function scriptContext(app: App, document: vscode.TextDocument): CompletionContext {
  return {
    cwd: shownPath(path.dirname(document.uri.fsPath)),
    files: disk,
    commands: ['docker', 'docker-compose', 'docker-machine'],
    variables: [],
    alias: () => undefined,
    engine() {
      if (app.model.state !== 'running') throw new Error('no cluster is open');
      return app.client;
    },
  };
}

/** Files whose commands of docker are helped with. */
export const shellScripts: vscode.DocumentFilter = { language: 'shellscript' };

/** Whether a script names docker outside of its comments. Other scripts get nothing from us. */
export const usesDocker = (document: vscode.TextDocument): boolean => /^[^#\n]*\bdocker\b/m.test(document.getText());
