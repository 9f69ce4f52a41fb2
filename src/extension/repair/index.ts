import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import { formatMessage } from '../../formats/message';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import type { FindRepair, RepairOffer } from '../../views/connections/repair-offers';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import { readConnection } from '../stacks/open-place';
import { showError } from '../ui/errors';
import { notify, notifyProgress } from '../ui/notify';
import { repairFinders } from './finder';

/** Each connection of a service costs a few trials. */
const mostConnections = 5;

/** Registers *Fix Connection*, which takes `{ connection }` or the row of a connection or a service. */
export function registerRepair(app: App, documents: StackDocuments): void {
  const find: FindRepair = async (connection, signal) => {
    const { findLiveRepair } = await import('./live-offer');
    return findLiveRepair(app, documents, connection, signal);
  };
  repairFinders.set(app, find);

  let hadBroken = false;
  const updateKey = () => {
    const hasBroken = app.connections.state.tried.some(isOpenToRepair);
    if (hasBroken !== hadBroken)
      void vscode.commands.executeCommand('setContext', 'swarmscope.hasBrokenConnections', hasBroken);
    hadBroken = hasBroken;
  };

  app.context.subscriptions.push(
    { dispose: app.connections.onDidChange(updateKey) },
    vscode.commands.registerCommand('swarmscope.repairConnection', (argument?: unknown) =>
      repairConnection(app, find, argument).catch((error: unknown) => void showError(app.log, error)),
    ),
  );
}

async function repairConnection(app: App, find: FindRepair, argument: unknown): Promise<void> {
  const connections = connectionsOf(app, argument);
  const [first] = connections;
  if (!first) throw new Error(t('The swarm no longer has this broken connection.'));

  const progress = { title: t('Trying fixes on a copy of the swarm'), cancellable: true, delay: 500 };
  const offers = await notifyProgress(progress, (_, signal) =>
    findAll(find, connections, signal).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    }),
  );
  if (!offers) return;

  if (offers.length === 0) {
    const fix = first.fix ? formatMessage(first.fix, t) : '';
    void notify('information', `${t('Swarmscope found no edit that fixes this connection on a copy.')} ${fix}`.trim());
    return;
  }

  const items = offers.map((offer) => ({ label: offer.title, detail: offer.note, offer }));
  const picked = await vscode.window.showQuickPick(items, { title: t('Choose a fix') });
  await picked?.offer.apply();
}

async function findAll(find: FindRepair, connections: readonly TriedConnection[], signal: AbortSignal) {
  const offers = new Map<string, RepairOffer>();

  for (const connection of connections.filter(({ mayBeRepaired }) => mayBeRepaired).slice(0, mostConnections)) {
    const offer = await find(connection, signal);
    signal.throwIfAborted();
    if (offer) offers.set(offer.title, offer);
  }
  return [...offers.values()];
}

/** Returns the present results of the connection that an argument names, or of a service's broken connections. */
function connectionsOf({ connections }: App, argument: unknown): TriedConnection[] {
  // The palette passes no row, nor does a tree that VS Code is redrawing. Each fix names its service, so the user can still choose.
  if (!argument) return connections.state.tried.filter(isOpenToRepair);

  const row = isRecord(argument) && isRecord(argument.row) ? argument.row : argument;
  const { connection, object } = isRecord(row) ? row : {};
  const given = readConnection(connection);
  if (!given) return isRecord(object) ? connections.of(String(object.name)).filter(isOpenToRepair) : [];

  const isGiven = (one: TriedConnection) => connectionKey({ ...one, routeID: undefined }) === connectionKey(given);
  return connections.of(given.service).filter((one) => isGiven(one) && isOpenToRepair(one));
}

const isOpenToRepair = ({ result, mayBeRepaired }: TriedConnection): boolean =>
  result === 'fails' || mayBeRepaired === true;
