// The user's agreement that Swarmscope may log in to a swarm's other nodes through its manager.
import * as vscode from 'vscode';
import type { NodeEngines } from '../../client/engines/node-engines';
import { t } from '../../views/model/l10n';
import type { App } from '../app';

/** The key of the managers' addresses. It is in the editor's own storage, which no workspace's file can change. */
const key = 'swarmscope.jumpHosts';

const readJumpHosts = (state: vscode.Memento): string[] => state.get<string[]>(key) ?? [];

export const mayJumpThrough = (state: vscode.Memento, host: string): boolean => readJumpHosts(state).includes(host);

async function allowJumpThrough(state: vscode.Memento, host: string, isAllowed: boolean): Promise<void> {
  const others = readJumpHosts(state).filter((other) => other !== host);
  await state.update(key, isAllowed ? [...others, host] : others);
}

/** Asks whether Swarmscope may jump through the connected manager, and remembers a yes. */
export async function askForJump({ context, realHost, real }: App): Promise<boolean> {
  if (realHost === undefined) return false;

  const allow = t('Connect Through the Manager');
  const detail = t(
    'Swarmscope will run your ssh with the same login, and use {0} as a jump host to the address that the swarm lists for each node. It does so for shells, lookups, diagnoses, and the use of CPU and memory. To take this back, click the swarm’s name in the status bar.',
    realHost,
  );
  const question = t('Reach the other nodes of {0} through its manager?', real ?? '');
  if ((await vscode.window.showInformationMessage(question, { modal: true, detail }, allow)) !== allow) return false;

  await allowJumpThrough(context.globalState, realHost, true);
  return true;
}

/** Like `app.engines`, for one action of the user: it asks for the jump, at most once, if a node needs it. */
export function askingEngines(app: App): NodeEngines {
  const { engines } = app;
  let answer: Promise<boolean> | undefined;
  return {
    async engineOf(node) {
      const engine = await engines.engineOf(node);
      if (engine.client || !engine.mayJump) return engine;

      answer ??= askForJump(app);
      return (await answer) ? engines.engineOf(node) : engine;
    },
  };
}

/** Returns the menu item that gives or takes back the agreement. Only a connection over SSH has one. */
export function jumpActions(app: App): { readonly label: string; run(): Promise<unknown> }[] {
  const { realHost, context } = app;
  if (!realHost?.trim().startsWith('ssh://')) return [];
  if (!mayJumpThrough(context.globalState, realHost))
    return [{ label: `$(remote) ${t('Allow connections through the manager…')}`, run: () => askForJump(app) }];

  const run = () => allowJumpThrough(context.globalState, realHost, false);
  return [{ label: `$(remote) ${t('Stop connecting through the manager')}`, run }];
}
