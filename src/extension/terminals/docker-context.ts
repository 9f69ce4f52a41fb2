import * as vscode from 'vscode';
import { configuredContext, ownContextHost, removeContext, writeContext } from '../../client/node/docker-contexts';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { confirm } from '../ui/buttons';
import { notify } from '../ui/notify';
import type { Terminals } from './terminals';
import { contextName } from './terminals';

/**
 * Creates the Docker context, so that any program can use `docker --context swarmscope`. Asks before replacing another
 * program's context.
 */
export async function createDockerContext(
  terminals: Terminals,
  input: CommandInput,
  node: string,
): Promise<{ context: string; host: string } | undefined> {
  if (await terminals.contextTaken()) {
    const question = t('Another tool created the Docker context {0}. Replace it?', contextName);
    if (input.form && !input.flag('force')) throw new Error(`context "${contextName}" already exists`);
    if (!input.form && !(await confirm(question, t('Replace')))) return undefined;
  }
  const host = await terminals.open(node);
  await writeContext(contextName, host, 'Simulated swarm in VS Code', { overwrite: true });
  if (!input.form) {
    const command = `docker --context ${contextName} node ls`;
    const copy = t('Copy Command');
    void notify(
      'information',
      t('The Docker context {0} connects to {1}. Try: {2}', contextName, node, command),
      copy,
    ).then((chosen) => (chosen === copy ? vscode.env.clipboard.writeText(command) : undefined));
  }
  return { context: contextName, host };
}

/** Removes the Docker context, but only if this extension created it. */
export async function removeDockerContext(terminals: Terminals, input: CommandInput): Promise<boolean> {
  const ours = (await ownContextHost(contextName)) !== undefined;
  const removed = ours && (await removeContext(contextName));
  if (removed) await terminals.contextRemoved();
  if (!input.form) {
    const current = removed && (await configuredContext()) === contextName;
    const text = !removed
      ? t('Swarmscope hasn’t created a Docker context named {0}.', contextName)
      : current
        ? t(
            'The Docker context {0} is removed. It was the current one, so run "docker context use default".',
            contextName,
          )
        : t('The Docker context {0} is removed.', contextName);
    void notify('information', text);
  }
  return removed;
}

/** Reopens the socket that our Docker context points to, as the window that created it may have closed. */
export async function renewContext(app: App, terminals: Terminals): Promise<void> {
  const host = await ownContextHost(contextName);
  if (host === undefined) return;
  for (const node of terminals.nodes) if ((await terminals.open(node)) === host) return;
  app.log.info(`the Docker context ${contextName} leads to ${host}, which another window may have`);
}
