import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { formatMessage } from '../../formats/message';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import type { FindRepair } from '../../views/connections/repair-offers';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import { readConnection } from '../stacks/open-place';
import { showError } from '../ui/errors';
import { notify, notifyProgress } from '../ui/notify';
import { findLiveRepair } from './live-offer';

const finders = new WeakMap<App, FindRepair>();

/** Returns the search for repairs of the running swarm's connections. */
export const repairFinderOf = (app: App): FindRepair | undefined => finders.get(app);

/** Registers *Repair Connection*, which takes `{ connection }` or a tree's element with such a row. */
export function registerRepair(app: App, documents: StackDocuments): void {
  const find: FindRepair = (connection, signal) => findLiveRepair(app, documents, connection, signal);
  finders.set(app, find);

  app.context.subscriptions.push(
    vscode.commands.registerCommand('swarmscope.repairConnection', (argument?: unknown) =>
      repairConnection(app, find, argument).catch((error: unknown) => void showError(app.log, error)),
    ),
  );
}

async function repairConnection(app: App, find: FindRepair, argument: unknown): Promise<void> {
  const connection = presentConnection(app, argument);
  if (!connection) throw new Error(t('The swarm no longer has this connection.'));

  const progress = { title: t('Trying repairs on a copy of the swarm'), cancellable: true, delay: 500 };
  const { offer, isCancelled } = await notifyProgress(progress, async (_, signal) => ({
    offer: await find(connection, signal).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    }),
    isCancelled: signal.aborted,
  }));
  if (isCancelled) return;

  if (!offer) {
    const fix = connection.fix ? formatMessage(connection.fix, t) : '';
    void notify(
      'information',
      `${t('Swarmscope found no edit that repairs this connection on a copy.')} ${fix}`.trim(),
    );
    return;
  }

  const items = [{ label: offer.title, detail: offer.note }];
  if (await vscode.window.showQuickPick(items, { title: t('Repair the connection') })) await offer.apply();
}

function presentConnection({ connections }: App, argument: unknown): TriedConnection | undefined {
  const holder = isRecord(argument) && isRecord(argument.row) ? argument.row : argument;
  const given = readConnection(isRecord(holder) ? holder.connection : undefined);
  if (!given) return undefined;

  const same = connections
    .of(given.service)
    .filter((one) => connectionKey({ ...one, routeID: undefined }) === connectionKey(given));
  return same.find(({ result }) => result !== 'works') ?? same[0];
}
