// Offers the repair of a running service's connection: an edit of its stack's files, or else an update.
import type { EngineClient } from '../../client/engine-client';
import { stackOf } from '../../diagnosis/observation';
import { formatMessage } from '../../formats/message';
import type { TriedConnection } from '../../trials/connections/connection';
import type { Write } from '../../trials/prepared/prepare';
import type { SwarmRepair } from '../../trials/repair/in-swarm';
import { specWithStep } from '../../trials/repair/spec-steps';
import type { RepairStep } from '../../trials/repair/steps';
import { repairTitle } from '../../trials/repair/steps';
import type { RepairOffer } from '../../views/connections/repair-offers';
import { networkRequest } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { timers } from '../cluster/simulation';
import { sendWrite, undoWrite } from '../commands/confirm-write';
import { previewInputs } from '../preview/inputs';
import { stacksAround } from '../preview/stacks-around';
import type { StackDocuments } from '../stack-files/documents';
import { filesOfRunningStack } from '../stacks/open-place';
import { backgroundTrials } from '../thread/trials';
import { showProgress } from '../ui/convergence';
import { notify } from '../ui/notify';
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
  const inputs = previewInputs(await stacksAround(documents, file, stack), file, signal);
  const { isInFiles, repair } = await backgroundTrials.run('repairInFiles', inputs, connection);
  if (!repair) return { isInFiles };

  const offer = fileOffer(repair, file);
  const apply = async () => {
    await offer.apply();
    void notify(
      'information',
      t('The edit isn’t saved or deployed yet. Deploy the stack to repair the running service.'),
    );
  };
  return { isInFiles, offer: { ...offer, apply } };
}

function updateOffer(app: App, { steps, isPartial }: SwarmRepair): RepairOffer {
  const title = formatMessage(repairTitle(steps), t);
  const names = [...new Set(steps.map(({ service }) => service))];
  const client = app.session.clientForCommand();

  const write: Write<string[]> = (to) => sendSteps(to, names, steps);
  const apply = () =>
    sendWrite(app, client, { question: t('{0}?', title), button: t('Update') }, write, (ids, sent) => {
      const undo = {
        text: names.map((name) => t('{0} is updated.', name)).join(' '),
        run: () => undoWrite(app, client, sent),
      };
      showProgress(app, ids, t('Updating {0}', names.join(', ')), { undo });
    });

  const updates = names.map((name) => t('Updates the running service {0}.', name));
  return { title, note: [...updates, outcomeNote(isPartial)].join(' '), apply };
}

/** Updates each service once, and returns their IDs. */
async function sendSteps(client: EngineClient, names: readonly string[], steps: readonly RepairStep[]) {
  const networks = new Map((await client.networks.list()).map(({ Name, Id }) => [Name, Id]));
  for (const step of steps) {
    if (step.kind !== 'network' || !step.isNew) continue;

    const { Id } = await client.networks.create(networkRequest({ name: step.network }));
    networks.set(step.network, Id);
  }

  const ids: string[] = [];
  for (const name of names) {
    const { ID, Version, Spec } = await client.services.inspect(name);
    let spec: typeof Spec | undefined = Spec;
    for (const step of steps.filter(({ service }) => service === name))
      spec = spec && specWithStep(spec, step, (network) => networks.get(network));
    if (!spec) throw new Error(t('{0} has changed since the repair was tested, so nothing was sent. Try again.', name));

    await client.services.update(ID, Version.Index, spec);
    ids.push(ID);
  }
  return ids;
}
