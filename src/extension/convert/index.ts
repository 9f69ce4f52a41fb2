import * as vscode from 'vscode';
import { findComposeFile } from '../../from-compose/compose-file';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { VirtualDocuments } from '../documents/virtual-documents';
import { composeFileName } from '../manifest/compose-file-name';
import { readCall } from '../stacks/call';
import { baseName } from '../stacks/files';
import { showError } from '../ui/errors';

const pageScheme = 'swarmscope-conversion';

/** Returns the file that `docker compose` would read in a folder of the workspace. */
export async function findWorkspaceComposeFile(): Promise<vscode.Uri | undefined> {
  for (const { uri } of vscode.workspace.workspaceFolders ?? []) {
    const entries = await Promise.resolve(vscode.workspace.fs.readDirectory(uri)).catch(() => []);
    const name = findComposeFile(entries.map(([own]) => own));
    if (name) return vscode.Uri.joinPath(uri, name);
  }
  return undefined;
}

const isComposeFile = ({ uri, isUntitled }: vscode.TextDocument): boolean =>
  !isUntitled && composeFileName.test(baseName(uri));

const servicesKey = /^["']?services["']? *:/m;

/** Offers *Convert* beside the other actions of a Compose file. */
function provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
  if (!isComposeFile(document)) return [];

  const start = document.positionAt(Math.max(0, document.getText().search(servicesKey)));
  const convert = {
    title: t('Convert to a Stack'),
    tooltip: t('Make a stack file from this Compose file, which stays as it is'),
    command: 'swarmscope.convertComposeFile',
    arguments: [document.uri],
  };
  return [new vscode.CodeLens(new vscode.Range(start, start), convert)];
}

async function chooseComposeFile(): Promise<vscode.Uri | undefined> {
  const active = vscode.window.activeTextEditor?.document;
  if (active && (isComposeFile(active) || (active.languageId === 'dockercompose' && !active.isUntitled)))
    return active.uri;

  const filters = { YAML: ['yml', 'yaml'] };
  return (await findWorkspaceComposeFile()) ?? (await vscode.window.showOpenDialog({ filters }))?.[0];
}

/** Registers *Convert a Compose File to a Stack*. It needs no swarm, and starts none. */
export function registerConvert({ context, log }: App): void {
  /** The Markdown of each conversion's page, by the address of its stack file. */
  const pages = new Map<string, string>();
  const documents = new VirtualDocuments(
    context,
    pageScheme,
    ({ query }) => pages.get(query) ?? t('Convert the Compose file again to see the steps.'),
  );
  const publish = (stackFile: vscode.Uri, markdown: string) => {
    const page = vscode.Uri.from({ scheme: pageScheme, path: `/${t('Steps')}.md`, query: stackFile.path });
    pages.set(page.query, markdown);
    documents.reload(page);
    return page;
  };

  const run = async (argument?: unknown) => {
    const call = readCall(argument);
    try {
      const file = call.file ?? (await chooseComposeFile());
      if (file) await (await import('./open-converted')).openConverted(file, publish);
    } catch (error) {
      if (call.isProgram) throw error;
      void showError(log, error);
    }
  };

  context.subscriptions.push(
    vscode.commands.registerCommand('swarmscope.convertComposeFile', run),
    vscode.languages.registerCodeLensProvider(['yaml', 'dockercompose'], { provideCodeLenses }),
  );
}
