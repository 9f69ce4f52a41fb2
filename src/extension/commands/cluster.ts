import type { Write } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import { notifyProgress } from '../ui/notify';
import { confirm } from '../ui/undo';
import { throwUnlessComplete } from './change-texts';
import type { CommandInput } from './command';
import { actOnEach, commandTargets, joinObjectNames } from './command';
import { runChange, sendWrite } from './confirm-write';

/** After a confirmation, replaces the simulation with a new one from the current settings. */
export async function startOver(app: App, input: CommandInput): Promise<boolean> {
  const detail =
    setting('saveCluster') && !app.session.guest
      ? t('Your current swarm is kept. You can return to it from the timeline.')
      : t('This deletes all services, networks and nodes of the simulated swarm. You can’t undo it.');
  if (!input.form && !(await confirm(t('Start over with a new swarm?'), t('Start Over'), detail))) return false;
  await app.startOver();
  return true;
}

/** Reopens the simulation after a crash. With `{ undo }`, its last change is dropped. */
export async function openAgain(app: App, input: CommandInput): Promise<void> {
  await app.openAgain(input.form?.undo === true);
}

export async function takeOver(app: App): Promise<void> {
  if (!app.session.guest) return;
  const title = t('Taking the swarm over from the other window');
  await notifyProgress({ title }, () => app.session.takeOver());
}

export async function initSwarm(app: App, input: CommandInput): Promise<string | undefined> {
  const client = app.session.clientForCommand();
  const write: Write<string> = ({ swarm }) =>
    swarm.init({ ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '', Availability: 'active' });
  if (app.real === undefined || input.form) {
    const id = await write(client);
    await app.model.refresh();
    return id;
  }

  const forecast = t('the change can’t be tested on a copy, because the swarm doesn’t exist yet.');
  return runChange<string, string>(app, client, {
    question: t('Create a swarm on {0}?', app.real),
    warning: t('The engine becomes the manager of a new swarm.'),
    prepare: async () => ({ change: await prepareChange(client, write), changes: () => [], forecast }),
    async done(applied) {
      throwUnlessComplete(app, applied);
      await app.model.refresh();
      return (await client.system.info()).Swarm.NodeID;
    },
  });
}

/** Runs `docker network rm`, after a confirmation unless a program is the caller. */
export async function removeNetwork(app: App, input: CommandInput): Promise<{ network: string } | undefined> {
  const client = app.session.clientForCommand();
  const objects = await commandTargets(app, 'network', input);
  if (!objects) return undefined;
  const question =
    objects.length > 1
      ? t('Remove the networks {0}?', joinObjectNames(objects))
      : t('Remove the network {0}?', joinObjectNames(objects));
  const confirmation = input.askingToRemove(question, t('The engine refuses to remove a network that is in use.'));
  return sendWrite(app, client, confirmation, async ({ networks }) => {
    await actOnEach(objects, ({ id }) => networks.remove(id));
    return { network: objects[0].id };
  });
}
