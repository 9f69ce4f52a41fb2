import * as path from 'node:path';
import * as vscode from 'vscode';
import shellSnippets from '../../../media/snippets/shell.json';
import type { StackView } from '../../stack/checks/stack-view';
import { behindTraefik } from '../../stack/language/server-snippets';
import type { MountedFiles } from '../../stack/language/snippets';
import { stackSnippets } from '../../stack/language/snippets';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { lessonLanguage } from '../manifest/lesson-language';
import { usesDocker } from '../scripts/context';
import type { StackDocuments } from '../stack-files/documents';
import type { TraefikStacks } from '../stack-files/traefik';
import { contentsOf } from '../stack-files/traefik';
import { pathOfUri, readerFor } from '../stacks/files';

function snippetItem(label: string, description: string, body: string, range: vscode.Range): vscode.CompletionItem {
  const item = new vscode.CompletionItem(label, vscode.CompletionItemKind.Snippet);
  item.insertText = new vscode.SnippetString(body);
  item.detail = description;
  item.range = range;
  return item;
}

/** `text` is the document's text when completion began. The user may have typed on since. */
function inStackFile(
  text: string,
  offset: number,
  isStack: boolean,
  others: readonly StackView[],
  files?: MountedFiles,
) {
  const positionAt = (at: number) => {
    const lines = text.slice(0, at).split('\n');
    return new vscode.Position(lines.length - 1, lines.at(-1)?.length ?? 0);
  };

  const found = stackSnippets(text, offset, isStack, others, files);
  return found.map(({ prefix, detail, body, range, declarations, isIndented, isOutdented }) => {
    const item = snippetItem(
      prefix,
      editorText(detail),
      body,
      new vscode.Range(positionAt(range.start), positionAt(range.end)),
    );
    item.keepWhitespace = isIndented;
    // VS Code ranks a longer range higher. A match that starts later puts the cursor's own snippets first again.
    if (isOutdented) item.filterText = ` ${prefix}`;
    // Rank the `swarm-stack` snippet above the Compose keys. It is offered only in a file without services.
    if (prefix === 'swarm-stack') Object.assign(item, { sortText: '!', preselect: true });
    item.additionalTextEdits = declarations.map(({ offset, text }) => vscode.TextEdit.insert(positionAt(offset), text));
    return item;
  });
}

/**
 * Offers the shell snippets at the start of a command, if the script uses `docker` or the typed word starts with
 * "dock".
 */
function inScript(document: vscode.TextDocument, position: vscode.Position) {
  const before = document.lineAt(position).text.slice(0, position.character);
  const typed = /(?:^|[;&|(]|\b(?:sudo|then|else|do) )\s*([a-z][\w-]*|)$/.exec(before.slice(-200))?.[1];
  if (typed === undefined || !(typed.startsWith('dock') || usesDocker(document))) return [];
  const range = new vscode.Range(position.translate(0, -typed.length), position);
  return Object.values(shellSnippets).map(({ word, description, body }) =>
    snippetItem(word, t(description), body.join('\n'), range),
  );
}

/** Opens an untitled file with the snippet for a whole stack, which is the only one for an empty file. */
async function openNewStack(): Promise<void> {
  const editor = await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ language: 'yaml' }));
  const [whole] = stackSnippets('', 0, false);
  await editor.insertSnippet(new vscode.SnippetString(whole?.body));
}

/**
 * Registers the snippets' completion. With a `prefix` in the manifest, they would appear everywhere in every YAML file
 * and script.
 */
export function registerSnippets(
  context: vscode.ExtensionContext,
  documents: StackDocuments,
  traefikStacks: TraefikStacks,
): void {
  context.subscriptions.push(
    vscode.commands.registerCommand('swarmscope.newStack', openNewStack),
    vscode.languages.registerCompletionItemProvider(
      ['yaml', 'dockercompose'],
      {
        async provideCompletionItems(document, position) {
          const isStack = documents.isStackDocument(document);
          const place = [document.getText(), document.offsetAt(position)] as const;
          const alone = inStackFile(...place, isStack, []);
          // Only the snippet for a service behind Traefik needs the project, so other YAML files start no search.
          if (!alone.some(({ label }) => label === behindTraefik)) return alone;

          const others = await traefikStacks.beside(document);
          const own = isStack ? await documents.readable(document) : undefined;
          const stacks = [own?.stack ?? [], others.map(({ loaded }) => loaded)].flat();
          const contents = await contentsOf(stacks, readerFor(document.uri));
          return inStackFile(...place, isStack, others, { folder: path.dirname(pathOfUri(document.uri)), contents });
        },
      },
      '-',
    ),
    vscode.languages.registerCompletionItemProvider(
      ['shellscript', lessonLanguage],
      { provideCompletionItems: inScript },
      '-',
    ),
  );
}
