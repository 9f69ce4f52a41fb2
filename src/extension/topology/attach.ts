import type { EngineClient } from '../../client/engine-client';
import type { Write } from '../../trials/prepared/prepare';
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
    warning: t(
      'The swarm replaces the service’s tasks one after another, because running containers can’t change networks.',
    ),
  };
  const write: Write<boolean> = (to) => joinNetwork(to, service.id, network.id);
  const isSent = await sendWrite(app, client, confirmation, write, (_, sent) => {
    const text = t('{0} is on the network {1}.', service.name, network.name);
    showConvergence(app, service.id, t('Updating {0}', service.name), {
      text,
      run: () => undoWrite(app, client, sent),
    });
  });
  return isSent ?? false;
}

/**
 * Creates an overlay network and adds services to it. Asks first on a real swarm; returns false if the user declines.
 */
export async function attachNewNetwork(app: App, name: string, services: readonly RowObject[]): Promise<boolean> {
  const names = joinObjectNames(services);
  const ids = services.map(({ id }) => id);
  const confirmation = { question: t('Create the network {0} and connect {1}?', name, names), button: t('Create') };
  const write: Write<boolean> = async (to) => {
    const { Id } = await to.networks.create(networkRequest({ name }));
    for (const id of ids) await joinNetwork(to, id, Id);
    return true;
  };
  const isSent = await sendWrite(app, app.session.clientForCommand(), confirmation, write, () =>
    showProgress(app, ids, t('Connecting {0} to the new network {1}', names, name)),
  );
  return isSent ?? false;
}

/** Adds a network to a service's current spec. Returns false if the service is on it already. */
async function joinNetwork({ services }: EngineClient, id: string, network: string): Promise<boolean> {
  const { Version, Spec } = await services.inspect(id);
  if (Spec.TaskTemplate.Networks?.some(({ Target }) => Target === network)) return false;
  await services.update(id, Version.Index, withNetwork(Spec, network));
  return true;
}
