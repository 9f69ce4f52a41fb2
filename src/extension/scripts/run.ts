import * as vscode from 'vscode';
import { shownPath } from '../../client/user-files/node/disk';
import { singleQuoted } from '../../formats/words';
import type { Block } from '../../terminal/completion/blocks';
import { scriptBlocks } from '../../terminal/completion/blocks';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import type { CommandInput } from '../commands/command';
import { registerAll } from '../commands/command';
import type { SwarmTerminals } from '../terminals/swarm';
import { bringFiles } from '../terminals/swarm/folder-files';
import { confirm } from '../ui/buttons';
import { shellScripts, usesDocker } from './context';

type Outcome = number | 'running';

/** The most characters of a script that the dialog shows before running it. */
const maxPreviewLength = 600;

/** Runs scripts and their blocks in the Swarm terminal, and shows each block's result in a code lens. */
class Scripts implements vscode.CodeLensProvider {
  readonly #app: App;
  readonly #terminals: SwarmTerminals;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChangeCodeLenses = this.#changed.event;
  /** The blocks' results, keyed by document and text, so that an edited block loses its result. */
  readonly #outcomes = new Map<string, Outcome>();

  constructor(app: App, terminals: SwarmTerminals) {
    this.#app = app;
    app.context.subscriptions.push(
      app.onWillSwitch(() => {
        this.#outcomes.clear();
        this.#changed.fire();
      }),
    );
    this.#terminals = terminals;
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    // Notebook cells have their own run button.
    if (document.uri.scheme === 'vscode-notebook-cell' || !setting('runButtons', document)) return [];
    if (!usesDocker(document)) return [];
    const { real } = this.#app;
    return scriptBlocks(document.getText()).flatMap((block) => {
      const range = new vscode.Range(block.first, 0, block.first, 0);
      const argument = { uri: document.uri.toString(), line: block.first };
      const run = {
        title: real ? `$(warning) ${t('Run on the real swarm…')}` : `$(play) ${t('Run in Swarm Terminal')}`,
        command: 'swarmscope.runBlock',
        arguments: [argument],
      };
      const outcome = this.#outcomes.get(key(document, block));
      const lenses = [new vscode.CodeLens(range, run)];
      if (outcome !== undefined)
        lenses.push(
          new vscode.CodeLens(range, { title: outcomeText(outcome), command: 'workbench.action.terminal.focus' }),
        );
      return lenses;
    });
  }

  /** Runs the block at a line, and returns its exit status. */
  async block(document: vscode.TextDocument, line: number): Promise<number | undefined> {
    const block = scriptBlocks(document.getText()).find(({ first, last }) => first <= line && line <= last);
    return block && this.#run(key(document, block), block.text);
  }

  text(text: string): Promise<number | undefined> {
    return this.#run('', text);
  }

  /**
   * Saves and runs a file. It is sourced, so that its variables and aliases stay, unless it could end the terminal's
   * shell.
   */
  async file(document: vscode.TextDocument): Promise<number | undefined> {
    if (document.isDirty && !(await document.save())) throw new Error(t('Couldn’t save the file.'));
    await bringFiles();
    const place = shownPath(document.uri.fsPath);
    const ends = /^\s*(?:exit\b|exec\b|set\s+-\w*[eu])/m.test(document.getText());
    return this.#run('', `${ends ? 'bash' : 'source'} ${singleQuoted(place)}`);
  }

  async #run(name: string, text: string): Promise<number | undefined> {
    const { real } = this.#app;
    const start = text.length > maxPreviewLength ? `${text.slice(0, maxPreviewLength)}…` : text;
    if (real && !(await confirm(t('Run these commands on the real swarm {0}?', real), t('Run'), start)))
      return undefined;
    const terminal = await this.#terminals.latest();
    // The editor may have switched swarms while the terminal was opening, so ask for confirmation again.
    if (terminal.real !== real) return this.#run(name, text);
    const setOutcome = (outcome: Outcome): void => {
      if (name !== '') this.#outcomes.set(name, outcome);
      this.#changed.fire();
    };
    setOutcome('running');
    const status = await terminal.run(text);
    setOutcome(status);
    return status;
  }
}

const key = (document: vscode.TextDocument, { text }: Block): string => `${document.uri}\n${text}`;

function outcomeText(outcome: Outcome): string {
  if (outcome === 'running') return `$(loading~spin) ${t('running')}`;
  return outcome === 0 ? `$(check) ${t('done')}` : `$(error) ${t('exit status {0}', outcome)}`;
}

/** Returns the document that a menu or a program names, or else the active one. */
async function documentOf(input: CommandInput): Promise<vscode.TextDocument> {
  const named = input.text('uri');
  const uri = input.form instanceof vscode.Uri ? input.form : named && vscode.Uri.parse(named);
  if (uri) return vscode.workspace.openTextDocument(uri);
  const editor = vscode.window.activeTextEditor;
  if (!editor) throw new Error(t('Open a shell script first.'));
  return editor.document;
}

export function registerScriptRuns(app: App, terminals: SwarmTerminals): void {
  const scripts = new Scripts(app, terminals);
  registerAll(app, [
    {
      id: 'runBlock',
      run: async (_app, input) => scripts.block(await documentOf(input), Number(input.text('line') ?? 0)),
    },
    {
      id: 'runSelection',
      async run(_app, input) {
        const document = await documentOf(input);
        const selection = vscode.window.activeTextEditor?.selection;
        if (selection && !selection.isEmpty) return scripts.text(document.getText(selection));
        return scripts.block(document, selection?.active.line ?? 0);
      },
    },
    { id: 'runScript', run: async (_app, input) => scripts.file(await documentOf(input)) },
  ]);
  let sentValue = false;
  const updateContextKey = (): void => {
    const document = vscode.window.activeTextEditor?.document;
    const isOurs = document?.languageId === shellScripts.language && document !== undefined && usesDocker(document);
    if (isOurs !== sentValue) void vscode.commands.executeCommand('setContext', 'swarmscope.dockerScript', isOurs);
    sentValue = isOurs;
  };
  updateContextKey();
  app.context.subscriptions.push(
    vscode.languages.registerCodeLensProvider(shellScripts, scripts),
    vscode.window.onDidChangeActiveTextEditor(updateContextKey),
    vscode.workspace.onDidChangeTextDocument(updateContextKey),
    vscode.workspace.onDidOpenTextDocument(updateContextKey),
  );
}
