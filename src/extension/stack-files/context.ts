import * as path from 'node:path';
import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import type { DotEnv, LoadedStack } from '../../stack';
import { readDotEnv } from '../../stack';
import type { ClusterView } from '../../stack/checks';
import type { App } from '../app';
import { pathOfUri } from '../stacks/files';

export async function dotEnvBeside(
  document: vscode.TextDocument,
  read: (path: string) => Promise<Uint8Array>,
): Promise<DotEnv | undefined> {
  const file = vscode.Uri.joinPath(document.uri, '..', '.env');
  try {
    const text = decodeTextFile(await read(pathOfUri(file)));
    return readDotEnv(text, (name) => process.env[name]);
  } catch {
    return undefined;
  }
}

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
  return {
    nodes: objects.nodes.values(),
    services: objects.services.values(),
    networks: objects.networks.values(),
    secrets: await list(Object.keys(secrets).length > 0, () => app.client.secrets.list()),
    configs: await list(Object.keys(configs).length > 0, () => app.client.configs.list()),
  };
}
