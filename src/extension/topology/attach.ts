import type { ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { networkRequest, withNetwork } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import type { RowObject } from '../../views/model/rows/rows';
import type { App } from '../app';
import { joinObjectNames } from '../commands/command';
import { sendWrite, undoWrite } from '../commands/confirm-write';
import { showConvergence, showProgress } from '../ui/convergence';

/**
 * Adds a service to another network, with undo. Asks first, because all its tasks are replaced; returns false if the
 * user declines.
 */
export async function attachNetwork(app: App, service: RowObject, network: RowObject): Promise<boolean> {
  const client = app.session.clientForCommand();
  const confirmation = {
    question: t('Add {0} to the network {1}?', service.name, network.name),
    button: t('Add'),
    warning: t('The swarm replaces its tasks one after another, because running containers can’t change networks.'),
  };
  const before = await sendWrite(app, client, confirmation, (to) =>
    update(to, service.id, (spec) => withNetwork(spec, network.id)),
  );
  if (!before) return false;
  app.model.touch(service.id);
  const undo = async () => {
    await undoWrite(app, client, (to) => update(to, service.id, () => before));
    app.model.touch(service.id);
  };
  const done = t('{0} is on the network {1}.', service.name, network.name);
  showConvergence(app, service.id, t('Updating {0}', service.name), { text: done, run: undo });
  return true;
}

/**
 * Creates an overlay network and adds services to it. Asks first on a real swarm; returns false if the user declines.
 */
export async function attachNewNetwork(app: App, name: string, services: readonly RowObject[]): Promise<boolean> {
  const names = joinObjectNames(services);
  const ids = services.map(({ id }) => id);
  const confirmation = { question: t('Create the network {0} and connect {1}?', name, names), button: t('Create') };
  const isSent = await sendWrite(app, app.session.clientForCommand(), confirmation, async (to) => {
    const { Id } = await to.networks.create(networkRequest({ name }));
    for (const id of ids) await update(to, id, (spec) => withNetwork(spec, Id));
    return true;
  });
  if (!isSent) return false;
  for (const id of ids) app.model.touch(id);
  showProgress(app, ids, t('Connecting {0} to the new network {1}', names, name));
  return true;
}

/** Updates a service's current spec, and returns the previous spec. */
async function update({ services }: EngineClient, id: string, change: (spec: ServiceSpec) => ServiceSpec) {
  const { Version, Spec } = await services.inspect(id);
  await services.update(id, Version.Index, change(Spec));
  return Spec;
}
