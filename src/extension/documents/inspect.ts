import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { stringifyApiJson } from '../../api/exact-integers';
import type { Change } from '../../views/model/cluster-state';
import { isDataType } from '../../views/model/data-listing';
import type { ObjectType, RowObject } from '../../views/model/rows/rows';
import type { App } from '../app';
import { VirtualDocuments } from './virtual-documents';

const SCHEME = 'swarmscope-inspect';

export function inspectUri({ type, id, name }: RowObject): vscode.Uri {
  return vscode.Uri.from({ scheme: SCHEME, path: `/${type}s/${name.replaceAll('/', '_')}.json`, query: id });
}

/**
 * Provides read-only JSON documents of nodes, services, tasks, networks and containers, and refreshes them when the
 * object changes.
 */
export class InspectDocuments {
  readonly #app: App;

  constructor(app: App) {
    this.#app = app;
    const documents = new VirtualDocuments(app.context, SCHEME, (uri) => this.#render(uri));
    const stop = app.model.onDidChange((change) => documents.reloadOpen((uri) => mayHaveChanged(uri, change)));
    app.context.subscriptions.push({ dispose: stop });
  }

  async #render(uri: vscode.Uri): Promise<string> {
    const { type, id } = parse(uri);
    await this.#app.start();
    try {
      return `${stringifyApiJson(await this.read(type, id), 2)}\n`;
    } catch (error) {
      // The object is gone or the engine refused: show the engine's error as the document.
      return `${JSON.stringify({ message: messageOf(error) }, undefined, 2)}\n`;
    }
  }

  read(type: ObjectType, id: string): Promise<unknown> {
    const { client } = this.#app;
    switch (type) {
      case 'node':
        return client.nodes.inspect(id);
      case 'service':
        return client.services.inspect(id);
      case 'task':
        return client.tasks.inspect(id);
      case 'network':
        return client.networks.inspect(id, { verbose: true });
      default:
        return client[`${type}s`].inspect(id);
    }
  }
}

function mayHaveChanged(uri: vscode.Uri, change: Change): boolean {
  const { type, id } = parse(uri);
  return type === 'container' || (isDataType(type) ? change.clock : change[`${type}s` as const].has(id));
}

function parse(uri: vscode.Uri): { readonly type: ObjectType; readonly id: string } {
  return { type: uri.path.split('/')[1]?.replace(/s$/, '') as ObjectType, id: uri.query };
}
