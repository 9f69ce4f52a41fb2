import * as vscode from 'vscode';

/** The read-only documents of one URI scheme. They last as long as the extension. */
export class VirtualDocuments {
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();

  constructor(
    { subscriptions }: vscode.ExtensionContext,
    private readonly scheme: string,
    render: (uri: vscode.Uri) => vscode.ProviderResult<string>,
  ) {
    const provider = { onDidChange: this.#changed.event, provideTextDocumentContent: render };
    subscriptions.push(this.#changed, vscode.workspace.registerTextDocumentContentProvider(scheme, provider));
  }

  reload(uri: vscode.Uri): void {
    this.#changed.fire(uri);
  }

  reloadOpen(isOutdated: (uri: vscode.Uri) => boolean): void {
    for (const { uri } of vscode.workspace.textDocuments)
      if (uri.scheme === this.scheme && isOutdated(uri)) this.reload(uri);
  }
}
