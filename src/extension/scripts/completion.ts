import * as vscode from 'vscode';
import { markdownCode } from '../../views/model/markdown';
import type { App } from '../app';
import { lessonLanguage } from '../manifest/lesson-language';
import { scriptContext, shellScripts, usesDocker } from './context';

/** Loads the CLI, which supplies the completions. */
const shell = () => import('../terminals/swarm/shell-bundle');

const dockerPrograms = /^docker(-compose|-machine)?$/;

/** The number of lines to search backwards for the start of a shell command. */
const maxCommandLines = 100;

/** Returns the lines before a position, far enough back to include the start of a multi-line shell command. */
function textBefore(document: vscode.TextDocument, position: vscode.Position): string {
  const start = new vscode.Position(Math.max(0, position.line - maxCommandLines), 0);
  return document.getText(new vscode.Range(start, position));
}

/** Completes Docker's commands, options and objects in a script, like Tab in the Swarm terminal. */
function completion(app: App): vscode.CompletionItemProvider {
  return {
    async provideCompletionItems(document, position) {
      const text = textBefore(document, position);
      const { commandAt, completeAt, machineTools } = await shell();
      const { words, word } = commandAt(text, text.length);
      if (words.length === 0 ? !/^d/.test(word) : !dockerPrograms.test(words[0]!)) return [];
      if (words.length === 0 && !word.startsWith('dock') && !usesDocker(document)) return [];
      const context = scriptContext(app, document, machineTools.completions);
      const { from, choices, onlyListed } = await completeAt(text, text.length, context);
      if (onlyListed) return [];
      const range = new vscode.Range(position.translate(0, from - text.length), position);
      return choices.map((choice, index) => {
        const item = new vscode.CompletionItem(choice.text, kindOf(choice.text, words.length));
        item.range = range;
        item.filterText = choice.text;
        // Keep the CLI's order, which puts the usual choices first.
        item.sortText = String(index).padStart(4, '0');
        if (choice.description) item.detail = choice.description;
        if (choice.open) item.command = { title: '', command: 'editor.action.triggerSuggest' };
        return item;
      });
    },
  };
}

function kindOf(text: string, depth: number): vscode.CompletionItemKind {
  if (text.startsWith('-')) return vscode.CompletionItemKind.Property;
  return depth <= 1 ? vscode.CompletionItemKind.Function : vscode.CompletionItemKind.Value;
}

/** Describes the `docker` option or command under the mouse. */
const hover: vscode.HoverProvider = {
  async provideHover(document, position) {
    const range = document.getWordRangeAtPosition(position, /-{0,2}[\w-]+/);
    if (!range) return undefined;
    const text = textBefore(document, range.end);
    const { commandAt, machineTools, parsePartialDockerLine } = await shell();
    const { docker } = machineTools.completions;
    const { words, word } = commandAt(text, text.length);
    if (words[0] !== 'docker') return undefined;
    if (word.startsWith('-')) {
      const { command } = parsePartialDockerLine(words.slice(1), docker);
      const flag = command.flags.find(({ name, short }) => word === `--${name}` || word === `-${short}`);
      if (!flag) return undefined;
      const head = `${flag.short ? `-${flag.short}, ` : ''}--${flag.name}${flag.type ? ` ${flag.type}` : ''}`;
      return new vscode.Hover(new vscode.MarkdownString(`${markdownCode(head)}\n\n`).appendText(flag.usage), range);
    }
    const { command, operands } = parsePartialDockerLine([...words.slice(1), word], docker);
    if (operands.length > 0 || command.path === '') return undefined;
    const usage = `docker ${command.path} ${command.usage}`.trimEnd();
    return new vscode.Hover(
      new vscode.MarkdownString().appendCodeblock(usage, 'shellscript').appendText(command.short),
      range,
    );
  },
};

export function registerScriptHelp(app: App): void {
  const commands = [shellScripts, { language: lessonLanguage }];
  app.context.subscriptions.push(
    vscode.languages.registerCompletionItemProvider(commands, completion(app), ' ', '-', '='),
    vscode.languages.registerHoverProvider(commands, hover),
  );
}
