// Chooses the editor column for a tab, so that it doesn't cover what the user is working with.
import * as vscode from 'vscode';

/** The editor's Markdown preview that stays on its page, and opens in any column. */
export const pageEditor = 'vscode.markdown.preview.editor';

const showsPage = ({ activeTab }: vscode.TabGroup): boolean =>
  activeTab?.input instanceof vscode.TabInputCustom && activeTab.input.viewType === pageEditor;

/** Returns true while the first column shows a Markdown page, such as the tutorial. */
export function isReadingPage(): boolean {
  const [first] = vscode.window.tabGroups.all;
  return first !== undefined && showsPage(first);
}

/** Returns the active column, or the second one while the user reads a page in the first. */
export const columnBesidePage = (): vscode.ViewColumn =>
  isReadingPage() ? vscode.ViewColumn.Two : vscode.ViewColumn.Active;

/** Returns the column for a tab that opens unasked. It never covers the text that the user is editing. */
export function columnAside(): vscode.ViewColumn {
  if (vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0)) return vscode.ViewColumn.Active;

  const isEditingSecond = vscode.window.activeTextEditor?.viewColumn === vscode.ViewColumn.Two;
  return isEditingSecond ? vscode.ViewColumn.One : vscode.ViewColumn.Two;
}
