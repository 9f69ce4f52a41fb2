import type { EngineClient } from '../../client/engine-client';
import { attachmentsOf } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import type { Write } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';
import { t } from '../../views/model/l10n';
import type { RowObject } from '../../views/model/rows/rows';
import { byName } from '../../views/model/rows/rows';
import type { App } from '../app';
import { setting } from '../cluster/settings';
import { undoButton } from '../timeline/undo';
import { confirm, notifyWithButtons } from '../ui/buttons';
import { endCommand, showsSteps } from '../ui/ending';
import { notifyProgress } from '../ui/notify';
import { throwUnlessComplete } from './change-texts';
import type { CommandInput } from './command';
import { actOnEach, commandTargets, joinObjectNames } from './command';
import { runChange, sendWrite } from './confirm-write';
import { isOwnNetwork } from './what-fits';

/** Replaces the simulation with a new one from the current settings. It asks only if the present swarm would be lost. */
export async function startOver(app: App, input: CommandInput): Promise<boolean> {
  const isKept = setting('saveCluster') && !app.session.guest;
  const loss = app.session.isInLesson
    ? t('This deletes the lesson’s swarm. Your own swarm is kept.')
    : t('This deletes all services, networks and nodes of the simulated swarm. You can’t undo it.');
  if (!input.form && !isKept && !(await confirm(t('Start over with a new swarm?'), t('Start Over'), loss)))
    return false;

  const replaced = await app.startOver();
  const text = app.session.isInLesson
    ? t('The lesson starts again. Your own swarm is kept.')
    : t('This is a new swarm.');
  if (!input.form)
    notifyWithButtons(app.log, 'information', text, [replaced !== undefined && undoButton(app, { replaced })]);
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

/** Runs `docker network rm`. The engine's refusal names a service only by its ID, so a user gets the names first. */
export async function removeNetwork(app: App, input: CommandInput): Promise<{ network: string } | undefined> {
  const client = app.session.clientForCommand();
  const { networks, services } = app.model.objects;
  const used = new Set(services.values().flatMap((service) => attachmentsOf(service).map(({ Target }) => Target)));
  const fits = ({ id }: RowObject) => {
    const network = networks.get(id);
    return network !== undefined && isOwnNetwork(network) && !used.has(id);
  };
  const none = t('Each network is in use, or is one of Docker’s own.');
  const objects = await commandTargets(app, 'network', input, { fits, none });
  if (!objects) return undefined;

  const uses = input.form ? [] : await describeUses(client, objects);
  if (uses.length > 0) throw new Error(uses.join(' '));

  const names = joinObjectNames(objects);
  const question = objects.length > 1 ? t('Remove the networks {0}?', names) : t('Remove the network {0}?', names);
  const confirmation = input.askingToRemove(question, t('The engine refuses to remove a network that is in use.'));
  const write: Write<{ network: string }> = async ({ networks }) => {
    await actOnEach(objects, ({ id }) => networks.remove(id));
    return { network: objects[0].id };
  };
  return sendWrite(app, client, confirmation, write, (_, sent) => {
    if (!input.form) endCommand(app, { text: t('Removed: {0}.', names), isTrue: showsSteps(sent) });
  });
}

async function describeUses(client: EngineClient, networks: readonly RowObject[]): Promise<string[]> {
  const services = await client.services.list();

  return networks.flatMap(({ id, name }) => {
    const users = services.filter((service) => attachmentsOf(service).some(({ Target }) => Target === id));
    const list = shortList(users.map(({ Spec }) => Spec.Name).sort(byName));
    return users.length > 0
      ? t('These services still use the network {0}: {1}. Take them off it, or remove them first.', name, list)
      : [];
  });
}
