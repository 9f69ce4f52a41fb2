import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';

/**
 * The commands that open a service's page from its row. VS Code forgets a row's arguments as soon as the row is
 * refreshed, but shows the old row a moment longer. A click then fails, so each service gets a command without arguments.
 */
export class ClickCommands implements vscode.Disposable {
  readonly #registered = new Map<string, vscode.Disposable>();

  constructor(private readonly app: App) {}

  forService(id: string): vscode.Command {
    const command = `_swarmscope.showService.${id}`;
    if (!this.#registered.has(command))
      this.#registered.set(
        command,
        vscode.commands.registerCommand(command, () => this.#show(id)),
      );

    return { title: t('Show Details'), command };
  }

  dispose(): void {
    for (const registration of this.#registered.values()) registration.dispose();
  }

  async #show(id: string): Promise<void> {
    const name = this.app.model.objects.services.get(id)?.Spec.Name;
    if (name === undefined) return;

    const row = { type: 'service', id, name };
    await vscode.commands.executeCommand('swarmscope.showService', { webview: 'tree', row });
  }
}
