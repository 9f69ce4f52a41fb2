// Remembers a workspace's real swarm, so that a reloaded window doesn't show the simulation instead.
import type * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { listDockerContexts } from '../../client/node/docker-contexts';
import { t } from '../../views/model/l10n';
import { notify } from '../ui/notify';
import type { ActiveSwarm } from './active-swarm';
import { hasMachine } from './reach';
import type { RealTarget } from './real';

const key = 'swarmscope.lastConnection';

/**
 * Saves a connection as its Docker context's name or its address, never with a password or a key. Undefined clears the
 * entry.
 */
export function rememberConnection(state: vscode.Memento, place: RealTarget | undefined): Thenable<void> {
  return state.update(key, place && { label: place.label, isAddress: place.label === place.endpoint.host });
}

async function placeOf(label: string, isAddress: boolean): Promise<RealTarget> {
  if (isAddress) return { label, endpoint: { host: label } };
  const context = (await listDockerContexts()).find(({ name }) => name === label);
  if (!context) throw new Error(t('The Docker context no longer exists, or the swarm’s address needs a password.'));
  return { label, endpoint: context.endpoint };
}

/** Reconnects to the remembered swarm, read only, and notifies the user. */
export async function resumeConnection(state: vscode.Memento, shown: ActiveSwarm): Promise<void> {
  const { label, isAddress } = state.get<{ label?: unknown; isAddress?: unknown }>(key) ?? {};
  if (typeof label !== 'string' || !hasMachine) return;
  try {
    await shown.resume(placeOf(label, isAddress === true));
  } catch (error) {
    await rememberConnection(state, undefined);
    const text = t('Swarmscope can’t reconnect to {0}, and shows the simulation. {1}', label, messageOf(error));
    return void notify('warning', text);
  }
  try {
    await shown.start();
  } catch {
    // Ignore the error: the views show the failure, and the model retries.
    return;
  }
  if (shown.real !== undefined)
    void notify('information', t('Reconnected to the real swarm {0}, read only.', shown.real));
}
