// Offers the repair of a running service's connection: an edit of its stack's files, or else an update.

import { formatMessage } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import type { ConnectionStep, Fix } from '../../problems/fix';
import type { TriedConnection } from '../../trials/connections/connection';
import type { RepairOffer } from '../../views/connections/repair-offers';
import { listChangedServices } from '../../views/connections/send-steps';
import { t } from '../../views/model/l10n';
import { editorInputs, sourcesOf } from '../analysis/inputs';
import { openAroundFile } from '../analysis/open';
import type { App } from '../app';
import { timers } from '../cluster/simulation';
import type { StackDocuments } from '../stack-files/documents';
import { filesOfRunningStack } from '../stacks/open-place';
import { backgroundTrials } from '../thread/trials';
import { notify } from '../ui/notify';
import { applySteps } from './apply-steps';
import { fileOffer, outcomeNote } from './file-offer';

export async function findLiveRepair(
  app: App,
  documents: StackDocuments,
  connection: TriedConnection,
  signal: AbortSignal,
): Promise<RepairOffer | undefined> {
  // The next deployment would undo an update, so a fault that the files have is repaired there.
  const inFiles = await searchFiles(app, documents, connection, signal).catch(() => signal.throwIfAborted());
  if (inFiles?.isInFiles) return inFiles.offer;
  if (app.readOnly) return undefined;

  const input = await app.connections.readInput();
  const repair = await backgroundTrials.run('tryLiveRepair', { ...input, connection, signal }, timers);
  return repair && updateOffer(app, repair);
}

/** Throws if the stack's files are unreadable. */
async function searchFiles(app: App, documents: StackDocuments, connection: TriedConnection, signal: AbortSignal) {
  const service = app.model.objects.services.values().find(({ Spec }) => Spec.Name === connection.service);
  const stack = service && stackOf(service);
  const origin = stack && (await filesOfRunningStack(documents, stack));
  if (!origin) return undefined;

  const { file } = origin;
  const sources = await sourcesOf(documents, await openAroundFile(documents, file, stack));
  const inputs = { ...editorInputs(sources, file, signal), own: sources[0]?.stack };
  const { isInFiles, repair } = await backgroundTrials.run('repairInFiles', inputs, connection);
  if (!repair) return { isInFiles };

  const offer = fileOffer(repair, file);
  const apply = async () => {
    await offer.apply();
    void notify('information', t('The edit isn’t saved or deployed yet. Deploy the stack to fix the running service.'));
  };
  return { isInFiles, offer: { ...offer, apply } };
}

function updateOffer(app: App, fix: Fix<ConnectionStep>): RepairOffer {
  const client = app.session.clientForCommand();
  const updates = listChangedServices(fix.steps).map((name) => t('Updates the running service {0}.', name));

  return {
    title: formatMessage(fix.title, t),
    note: [...updates, outcomeNote(fix)].join(' '),
    apply: () => applySteps(app, client, fix, { button: t('Update') }),
  };
}
