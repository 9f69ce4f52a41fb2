import type { Service, ServiceSpec } from '../../api';
import { t } from '../../views/model/l10n';
import type { RowObject } from '../../views/model/rows';
import { networkRequest, withNetwork } from '../../views/model/spec';
import type { App } from '../app';
import { namesOf } from '../commands/command';
import { effectsText, updateEffects } from '../commands/effects';
import { showConvergence, showProgress } from '../ui/convergence';
import { confirm } from '../ui/undo';

/**
 * Adds a service to another network, with undo. Asks first, because all its tasks are replaced; returns false if the
 * user declines.
 */
export async function attachNetwork(app: App, service: RowObject, network: RowObject): Promise<boolean> {
  const title = t('Add {0} to the network {1}?', service.name, network.name);
  if (!(await confirm(title, t('Add'), replacementText(app, [service], network.id)))) return false;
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

/**
 * Creates an overlay network and adds services to it. Asks first on a real swarm; returns false if the user declines.
 */
export async function attachNewNetwork(app: App, name: string, services: readonly RowObject[]): Promise<boolean> {
  const names = namesOf(services);
  const question = t('Create the network {0} and connect {1}?', name, names);
  if (app.real && !(await confirm(question, t('Create'), replacementText(app, services, name)))) return false;
  const { Id } = await app.client.networks.create(networkRequest({ name }));
  const ids = services.map(({ id }) => id);
  for (const id of ids) {
    const service = await app.client.services.inspect(id);
    await update(app, service, withNetwork(service.Spec, Id));
  }
  showProgress(app, ids, t('Connecting {0} to the new network {1}', names, name));
  return true;
}

function replacementText({ real, model }: App, services: readonly RowObject[], network: string): string {
  const text = t('The swarm replaces its tasks one after another, because running containers can’t change networks.');
  if (!real) return text;
  const effects = services
    .flatMap(({ id }) => model.objects.services.get(id) ?? [])
    .map((service) => updateEffects(model.objects, service, withNetwork(service.Spec, network)));
  return effectsText(real, effects);
}

async function update(app: App, { ID, Version }: Service, spec: ServiceSpec): Promise<void> {
  await app.client.services.update(ID, Version.Index, spec);
  app.model.touch(ID);
}
