import * as vscode from 'vscode';
import { DataRows } from '../../views/model/data-rows';
import { t } from '../../views/model/l10n';
import { NetworkRows } from '../../views/model/network-rows';
import { NodeRows } from '../../views/model/node-rows';
import type { Row, RowSource } from '../../views/model/rows';
import { ServiceRows } from '../../views/model/service-rows';
import type { App, RowTexts, TreeName } from '../app';
import { onProgress } from '../ui/convergence';
import { ClusterTree } from './tree-view';

/** The cluster's trees; returns their rows as texts. */
export function registerTrees(app: App): (view: TreeName) => RowTexts[] {
  const sources: Readonly<Record<TreeName, RowSource>> = {
    nodes: new NodeRows(app.model),
    services: new ServiceRows(app.model),
    networks: new NetworkRows(app.model),
    data: new DataRows(app.model),
  };
  const trees = new Map<string, ClusterTree>();
  for (const [name, source] of Object.entries(sources)) {
    const tree = new ClusterTree(app, `swarmscope.${name}`, source);
    app.context.subscriptions.push(tree);
    trees.set(name, tree);
    if (name === 'services') showState(app, tree);
  }
  app.context.subscriptions.push(
    // For links on pages.
    vscode.commands.registerCommand('swarmscope.revealRow', async ({ type, id }: Record<string, unknown>) => {
      if (!(await trees.get(`${type}s`)?.reveal(`${type}:${id}`))) throw new Error(`${type} ${id} not found`);
    }),
  );
  return (view) => {
    const source = sources[view];
    void source.prepare?.();
    const texts = (row: Row): RowTexts => ({
      id: row.id,
      label: row.label,
      description: row.description,
      context: row.context,
      tooltip: source.tooltip(row),
      children: row.folding === 'none' ? [] : source.children(row).map(texts),
    });
    return source.roots().map(texts);
  };
}

/** The view of services has the progress of changes, and a badge with the number of sick services. */
function showState({ context, model }: App, tree: ClusterTree): void {
  onProgress((text) => tree.showProgress(text));
  const dispose = model.onDidChange(() => {
    const value = model.health.sick;
    if (value === (tree.view.badge?.value ?? 0)) return;
    const tooltip = value === 1 ? t('1 sick service') : t('{0} sick services', value);
    tree.view.badge = value > 0 ? { value, tooltip } : undefined;
  });
  context.subscriptions.push({ dispose });
}
