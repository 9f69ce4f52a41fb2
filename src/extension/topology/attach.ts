import type { Service, ServiceSpec } from '../../api';
import { t } from '../../views/model/l10n';
import type { RowObject } from '../../views/model/rows';
import { withNetwork } from '../../views/model/spec';
import type { App } from '../app';
import { showConvergence } from '../ui/convergence';
import { confirm } from '../ui/undo';

/** Puts a service on a further network, after a question: all its tasks are replaced. Can be undone. False when declined. */
export async function attachNetwork(app: App, service: RowObject, network: RowObject): Promise<boolean> {
  const title = t('Add {0} to the network {1}?', service.name, network.name);
  const detail = t('The swarm replaces its tasks one after another, because running containers can’t change networks.');
  if (!(await confirm(title, t('Add'), app.real ? `${t('REAL: {0}', app.real)}. ${detail}` : detail))) return false;
  const before = await app.client.services.inspect(service.id);
  await update(app, before, withNetwork(before.Spec, network.id));
  const undo = async () => {
    const now = await app.client.services.inspect(service.id);
    await update(app, now, before.Spec);
  };
  const done = t('{0} is on the network {1}.', service.name, network.name);
  showConvergence(app, service.id, t('Updating {0}', service.name), { text: done, run: undo });
  return true;
}

async function update(app: App, { ID, Version }: Service, spec: ServiceSpec): Promise<void> {
  await app.client.services.update(ID, Version.Index, spec);
  app.model.touch(ID);
}
