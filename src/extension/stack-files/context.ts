import * as path from 'node:path';
import type * as vscode from 'vscode';
import type { LoadedStack } from '../../stack';
import type { ClusterView } from '../../stack/checks';
import type { App } from '../app';
import { pathOfUri } from '../stacks/files';

/** Returns the folder against which the file's relative paths resolve. */
export function folderOf(document: vscode.TextDocument): string {
  return path.dirname(pathOfUri(document.uri));
}

/** Returns the active cluster if it is already open, a swarm, and current. Viewing a file never starts one. */
export async function activeClusterView(app: App, stack: LoadedStack): Promise<ClusterView | undefined> {
  const { state, objects, connection } = app.model;
  if (state !== 'running' || connection.outage || objects.nodes.size === 0) return undefined;
  const list = async <T>(isUsed: boolean, ask: () => Promise<T[]>) =>
    isUsed ? ask().catch(() => undefined) : undefined;
  const { secrets, configs } = stack.config;
  // The file is checked again when one of them appears.
  if (Object.keys({ ...secrets, ...configs }).length > 0) app.model.data.follow();
  return {
    nodes: objects.nodes.values(),
    services: objects.services.values(),
    networks: objects.networks.values(),
    secrets: await list(Object.keys(secrets).length > 0, () => app.client.secrets.list()),
    configs: await list(Object.keys(configs).length > 0, () => app.client.configs.list()),
  };
}
