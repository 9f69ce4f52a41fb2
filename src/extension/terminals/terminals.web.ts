import type * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type * as machine from './terminals';

export const contextName = 'swarmscope';

const refuse = (): Promise<never> =>
  Promise.reject(
    new Error(
      t('An editor in a browser can’t open a socket for your own docker command. Use the Swarm terminal instead.'),
    ),
  );

/** A stub for browsers, which can't open sockets for local programs. */
export class Terminals implements Omit<machine.Terminals, never> {
  readonly node = undefined;
  readonly nodes = [];
  readonly onDidChange: vscode.Event<void> = () => ({ dispose() {} });
  readonly use = refuse;
  readonly open = refuse;
  readonly stop = refuse;
  async restore(): Promise<void> {}
  async offer(): Promise<void> {}
  async contextRemoved(): Promise<void> {}
  contextTaken = async (): Promise<boolean> => false;
  markOffered(): void {}
  async close(): Promise<void> {}
  dispose(): void {}
}
