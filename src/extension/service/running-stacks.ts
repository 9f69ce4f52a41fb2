import * as vscode from 'vscode';
import { withoutCredentials } from '../../formats/credentials';
import { exportFile } from '../../stack/export/export-stack';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { VirtualDocuments } from '../documents/virtual-documents';
import { exportedScheme } from '../stack-files/documents';
import { eachSecond } from '../ui/each-second';

/** Provides the YAML of running stacks, read-only and without credentials. It follows the swarm while it is visible. */
export class RunningStacks {
  constructor(private readonly app: App) {
    const documents = new VirtualDocuments(app.context, exportedScheme, (uri) => this.#render(uri));
    const refresh = eachSecond(() => {
      for (const { document } of vscode.window.visibleTextEditors)
        if (document.uri.scheme === exportedScheme) documents.reload(document.uri);
    });
    app.context.subscriptions.push(app.onDidChange(refresh), vscode.window.onDidChangeVisibleTextEditors(refresh));
  }

  /** An empty name stands for the services outside any stack. */
  open(stack: string): Thenable<vscode.TextDocument> {
    const path = `/${encodeURIComponent(stack) || 'services'}.running.yml`;
    return vscode.workspace.openTextDocument(vscode.Uri.from({ scheme: exportedScheme, path, query: stack }));
  }

  async #render({ query: stack }: vscode.Uri): Promise<string> {
    await this.app.start();
    const { objects } = this.app.model;
    const cluster = { services: objects.services.values(), networks: objects.networks.values() };
    const { text, lost } = exportFile(cluster, stack, withoutCredentials);

    const notes = [
      t('These are the running services, with their credentials hidden.'),
      t('For a file with the credentials, run "swarmscope export --show-values".'),
      ...lost.map(({ service, member }) => t('A stack file can’t express {0} of {1}.', member, service)),
    ];
    return notes.map((note) => `# ${note}\n`).join('') + text;
  }
}
