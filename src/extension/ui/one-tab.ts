import * as vscode from 'vscode';
import type { App } from '../app';
import { columnAside, columnBesidePage } from './columns';

export interface Tab extends vscode.Disposable {
  onDispose: () => void;
}

/** A tab that exists at most once per window, and is restored after a reload. */
export interface OneTab<T extends Tab> {
  /** Opens the tab or brings it to the front. With `beside`, it stays out of the first column. */
  show(beside?: boolean): T;
  /** Brings the tab into view, and leaves the focus where it is. */
  showAside(): T;
}

/**
 * Registers a single-instance tab, whose content `make` creates. After a reload, `make` also gets the page's `setState`
 * value, which is untrusted.
 */
export function oneTab<T extends Tab>(
  app: App,
  viewType: string,
  title: string,
  make: (panel: vscode.WebviewPanel, savedState?: unknown) => T,
): OneTab<T> {
  let open: { readonly tab: T; readonly panel: vscode.WebviewPanel } | undefined;
  const attach = (panel: vscode.WebviewPanel, savedState?: unknown): T => {
    const tab = make(panel, savedState);
    tab.onDispose = () => {
      if (open?.tab === tab) open = undefined;
    };
    open = { tab, panel };
    return tab;
  };
  const options = { retainContextWhenHidden: true };
  app.context.subscriptions.push(
    { dispose: () => open?.tab.dispose() },
    vscode.window.registerWebviewPanelSerializer(viewType, {
      async deserializeWebviewPanel(panel, savedState) {
        attach(panel, savedState);
      },
    }),
  );
  return {
    show(beside = false) {
      const column = beside ? vscode.ViewColumn.Two : columnBesidePage();
      if (!open) return attach(vscode.window.createWebviewPanel(viewType, title, column, options));
      const { tab, panel } = open;
      panel.reveal(beside && panel.viewColumn === vscode.ViewColumn.One ? column : undefined);
      return tab;
    },
    showAside() {
      const place = { viewColumn: columnAside(), preserveFocus: true };
      if (!open) return attach(vscode.window.createWebviewPanel(viewType, title, place, options));

      if (!open.panel.visible) open.panel.reveal(place.viewColumn, true);
      return open.tab;
    },
  };
}
