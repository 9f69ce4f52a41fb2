import * as vscode from 'vscode';
import { isDataType } from '../../views/model/data-listing';
import { DataRows } from '../../views/model/rows/data-rows';
import { NetworkRows } from '../../views/model/rows/network-rows';
import { NodeRows } from '../../views/model/rows/node-rows';
import type { Row, RowSource } from '../../views/model/rows/rows';
import { StackRows } from '../../views/model/rows/stack-rows';
import type { App, RowTexts, TreeName } from '../app';
import { registerAll } from '../commands/command';
import type { StackDocuments } from '../stack-files/documents';
import { baseName } from '../stacks/files';
import { notifyOutage } from '../ui/outage';
import { ClickCommands } from './click-commands';
import { ServicesView } from './services-view';
import { ClusterTree } from './tree-view';

/** Registers the trees. Returns a function that lists a tree's rows as text. */
export function registerTrees(app: App, { names }: StackDocuments): (view: TreeName) => RowTexts[] {
  const { context, model, session } = app;
  const fileOf = (stack: string) => {
    const file = names.fileOf(stack);
    return file && baseName(file);
  };
  const clicks = new ClickCommands(app);
  const services = new ServicesView(app, fileOf, clicks);
  const tree = (name: string, source: RowSource) => new ClusterTree(app, `swarmscope.${name}`, source, clicks);
  const trees = {
    nodes: tree('nodes', new NodeRows(model)),
    stacks: tree('stacks', new StackRows(model, fileOf)),
    networks: tree('networks', new NetworkRows(model)),
    data: tree('data', new DataRows(model)),
  };
  const reveal = (type: string, id: string) => {
    if (type === 'service' || type === 'stack') return services.reveal(type, id);
    // These rows go by the object's name.
    if (isDataType(type)) return trees.data.reveal([type, `${type}:${id}`]);
    return trees[type === 'node' ? 'nodes' : 'networks'].reveal([`${type}:${id}`]);
  };
  context.subscriptions.push(
    clicks,
    ...Object.values(trees),
    names.onDidChange(() => {
      trees.stacks.refresh();
      services.tree.refresh();
    }),
    // Selects an object's row in the trees. Code lenses and links on pages call this command.
    vscode.commands.registerCommand('swarmscope.revealRow', async ({ type, id }: Record<string, unknown>) => {
      if (!(await reveal(String(type), String(id)))) throw new Error(`${type} ${id} not found`);
    }),
  );
  registerAll(app, [
    ...services.commands,
    {
      id: 'refresh',
      opens: false,
      async run(_, input) {
        try {
          await app.start(true);
          // For a past moment, only the object lists may be available so far.
          await (session.listsOnly ? model.refreshLists() : model.refresh());
        } catch (error) {
          if (input.form || !model.connection.outage) throw error;
          void notifyOutage(app);
        }
        services.tidy();
      },
    },
  ]);
  return (view) => {
    const { source } = view === 'services' ? services.tree : trees[view];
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
