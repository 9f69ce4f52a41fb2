// Shows a step's hints and its explanation. The editor's notifications and dialogs take no Markdown.
import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { notifyWithButtons } from '../ui/buttons';

const fence = /^```.*\n?/gm;

const toPlainText = (markdown: string): string => markdown.replace(fence, '').replaceAll('`', '').trim();

/** Shows the first of the hints, whose button leads to the next. The last one offers the solution. */
export function showHint(app: App, [hint, ...later]: readonly string[], solve: () => Promise<void>): void {
  if (hint === undefined) return;

  const { model } = app;
  const onward =
    later.length > 0
      ? { label: t('Next Hint'), run: async () => showHint(app, later, solve) }
      : { label: t('Do It for Me'), run: solve };
  const explain = {
    label: t('Let the Views Explain'),
    async run() {
      model.faults.holdsBack = false;
    },
  };

  // A notification has no line breaks, so a semicolon stands between the commands of a block.
  const blocks = hint.split(fence).map((part, index) => (index % 2 === 1 ? part.trim().replaceAll('\n', '; ') : part));
  const text = toPlainText(blocks.join(' ')).replace(/\s+/g, ' ');
  notifyWithButtons(app.log, 'information', text, [onward, model.faults.holdsBack && explain]);
}

/** Returns the button that the user has pressed. */
export async function showExplanation(
  title: string,
  explanation: string,
  ...buttons: string[]
): Promise<string | undefined> {
  return vscode.window.showInformationMessage(title, { modal: true, detail: toPlainText(explanation) }, ...buttons);
}
