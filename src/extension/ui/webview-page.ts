import * as vscode from 'vscode';
import type { PageOptions } from '../../views/page-html';

/**
 * Loads one of our pages into a webview that may load no other resources. The script and style are inlined, because VS
 * Code takes longer to serve a webview's first files than the rest of the page.
 */
export async function showPage(
  webview: vscode.Webview,
  extension: vscode.Uri,
  page: string,
  html: (options: PageOptions) => string,
): Promise<void> {
  webview.options = { enableScripts: true, localResourceRoots: [] };
  const read = async (name: string) => {
    const file = vscode.Uri.joinPath(extension, 'dist', 'webview', name);
    return new TextDecoder().decode(await vscode.workspace.fs.readFile(file));
  };
  const [script, style] = await Promise.all([read(`${page}.js`), read(`${page}.css`)]);
  webview.html = html({ script, style, cspSource: webview.cspSource, nonce: crypto.randomUUID() });
}
