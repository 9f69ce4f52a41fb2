// Chooses the editor column for a tab, so that it doesn't cover what the user is working with.
import * as vscode from 'vscode';

function isReadingPage(): boolean {
  const tab = vscode.window.tabGroups.activeTabGroup.activeTab;
  return tab?.input instanceof vscode.TabInputCustom && tab.input.viewType.includes('markdown');
}

/** Returns the active column, or the one beside it while the user reads a page there, such as the tutorial. */
export const columnBesidePage = (): vscode.ViewColumn =>
  isReadingPage() ? vscode.ViewColumn.Beside : vscode.ViewColumn.Active;

/** Returns the column for a tab that opens unasked. It never covers the text that the user is editing. */
export function columnAside(): vscode.ViewColumn {
  if (vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0)) return vscode.ViewColumn.Active;

  const isEditingSecond = vscode.window.activeTextEditor?.viewColumn === vscode.ViewColumn.Two;
  return isEditingSecond ? vscode.ViewColumn.One : vscode.ViewColumn.Two;
}
