import * as vscode from 'vscode';
import { runningText } from '../../stack/compare/running-text';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { VirtualDocuments } from '../documents/virtual-documents';
import type { StackDocuments } from '../stack-files/documents';
import { runningScheme } from '../stack-files/documents';
import { notify } from '../ui/notify';
import type { StackCall } from './call';
import { chooseStack } from './choose-stack';
import { baseName, loadDeployable, throwRefusal } from './files';

/** Shows a diff between a stack file and the same file with the deployed values. */
export class StackDifferences {
  readonly #texts = new Map<string, string>();
  readonly #running: VirtualDocuments;

  constructor(
    private readonly app: App,
    private readonly documents: StackDocuments,
  ) {
    this.#running = new VirtualDocuments(app.context, runningScheme, (uri) => this.#texts.get(uri.toString()) ?? '');
  }

  /**
   * Shows the diff and returns the file with the deployed values, or undefined if nothing differs. A program passes `{
   * file, stack? }`, and no editor opens.
   */
  async show(call: StackCall): Promise<string | undefined> {
    const chosen = await chooseStack(this.documents, call);
    if (!chosen) return undefined;

    const { stack } = chosen;
    const [file] = chosen.files;
    const { loaded, env } = await loadDeployable(chosen, (await this.documents.variables.usable(chosen)).env);
    await throwRefusal(loaded, env);
    const text = runningText(await readCluster(this.app.client), loaded, stack);
    const isSame = text === loaded.sources[0]!.document.text;
    if (call.isProgram) return isSame ? undefined : text;
    if (isSame) {
      void notify('information', t('The deployed stack {0} matches {1}.', stack, baseName(file)));
      return undefined;
    }
    // Keep the file's path, because its extension selects the language.
    const running = vscode.Uri.from({ scheme: runningScheme, path: file.path, query: stack });
    this.#texts.set(running.toString(), text);
    this.#running.reload(running);
    const title = t('{0}: deployed stack ↔ stack file', baseName(file));
    await vscode.commands.executeCommand('vscode.diff', running, file, title);
    return text;
  }
}
