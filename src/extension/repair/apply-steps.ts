import type { EngineClient } from '../../client/engine-client';
import { formatMessage } from '../../formats/message';
import type { ConnectionStep, Fix, NetworkStep } from '../../problems/fix';
import { repairTitle } from '../../trials/repair/steps';
import type { Write } from '../../trials/run/prepared/prepare';
import { listChangedServices, sendSteps } from '../../views/connections/send-steps';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { Confirmation } from '../commands/confirm-write';
import { revertWrite, sendWrite } from '../commands/confirm-write';
import { showProgress } from '../ui/convergence';

/** Updates the running services of a repair, with progress. Returns false if the user declines. */
export async function applySteps(
  app: App,
  client: EngineClient,
  { title, steps }: Fix<ConnectionStep>,
  dialog: Pick<Confirmation, 'button' | 'warning'>,
): Promise<boolean> {
  const names = listChangedServices(steps);
  const question = t('{0}?', formatMessage(title, t));
  const write: Write<string[]> = (to) => sendSteps(to, steps);

  const updated = await sendWrite(app, client, { ...dialog, question }, write, (ids, sent) => {
    const done = [...new Set(steps.map(describeResult))].join(' ');
    showProgress(app, ids, t('Updating {0}', names.join(', ')), {
      done,
      sent,
      revert: () => revertWrite(app, client, sent),
    });
  });
  return updated !== undefined;
}

export function joinNetworks(app: App, steps: readonly NetworkStep[]): Promise<boolean> {
  const warning = t(
    'The swarm replaces the service’s tasks one after another, because running containers can’t change networks.',
  );
  const dialog = steps.some(({ isNew }) => isNew) ? { button: t('Create') } : { button: t('Add'), warning };
  return applySteps(app, app.session.clientForCommand(), { title: repairTitle(steps), steps }, dialog);
}

function describeResult(step: ConnectionStep): string {
  return step.kind === 'network'
    ? t('{0} is on the network {1}.', step.service, step.network)
    : t('{0} is updated.', step.service);
}
