import type { Service, ServiceSpec } from '../../api';
import { checkCount, checkImage } from '../../views/model/forms/checks';
import { mainSettings } from '../../views/model/forms/service-settings';
import { isGlobal, replicas, withForceUpdate, withReplicaCount } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import { networkName } from '../../views/model/rows/service-rows';
import type { App } from '../app';
import { dockerCommand } from '../forms/docker-command';
import { updateCommand } from '../forms/service-command';
import type { ProgressOptions, Undo } from '../ui/convergence';
import { converge, showProgress } from '../ui/convergence';
import { quickInput } from '../wizard/quick-input';
import { runWizard } from '../wizard/wizard';
import type { CommandInput } from './command';
import { actOnEach, commandTarget, commandTargets, formTitle, joinObjectNames } from './command';
import type { Write } from './confirm-write';
import { confirmWrite } from './confirm-write';
import { sendService } from './send-service';
import { settingQuestion, settingsMenu, withFields } from './service-questions';

/** Sends a changed spec and tracks the update: with a progress notification, or by waiting if a program asked to. */
async function send(
  app: App,
  input: CommandInput,
  service: Service,
  spec: ServiceSpec,
  title: string,
  { undo, ...how }: { readonly undo?: Undo | undefined; readonly resolvesImage?: boolean } = {},
): Promise<void> {
  const client = app.session.clientForCommand();
  const confirmation = input.asking(t('Change the service {0}?', service.Spec.Name));
  if (await sendService(app, client, spec, { ...input.sender, ...how, service, confirmation }))
    await trackChange(app, input, [service.ID], title, { undo });
}

/** Tracks changed services: with a progress notification, or by waiting if a program asked to. */
export async function trackChange(
  app: App,
  input: CommandInput,
  ids: readonly string[],
  title: string,
  how: ProgressOptions = {},
): Promise<void> {
  if (!input.form) showProgress(app, ids, title, how);
  else if (input.flag('wait')) await converge(app, ids);
}

/** Runs `docker service scale`, with undo. Prompts for the count, or takes `{ service, replicas, wait? }`. */
export async function scaleService(
  app: App,
  input: CommandInput,
): Promise<{ service: string; replicas: number } | undefined> {
  const object = await commandTarget(app, 'service', input);
  if (!object) return undefined;
  const service = await app.client.services.inspect(object.id);
  // Bind the client to this swarm, so that Undo applies to it even if the editor shows another swarm by then.
  const { services } = app.session.clientForCommand();
  const before = replicas(service.Spec);
  const scale = async (count: number): Promise<number> => {
    const title = t('Scaling {0} to {1}', object.name, count);
    await send(app, input, service, withReplicaCount(service.Spec, count), title, {
      undo: before === count ? undefined : undoOf(count),
    });
    return count;
  };
  /**
   * Builds the Undo offer. It replaces the progress notification when scaling ends, so that only one notification is
   * visible.
   */
  const undoOf = (count: number): Undo => ({
    text: `${object.name} scaled to ${count}`,
    async run() {
      if (before === undefined) return;
      const now = await services.inspect(object.id);
      await send(app, input, now, withReplicaCount(now.Spec, before), t('Scaling {0} to {1}', object.name, before));
    },
  });
  if (isGlobal(service.Spec)) withReplicaCount(service.Spec, 0); // For a global service, `scaled` throws the CLI's error.
  let count: number | undefined;
  if (input.form) {
    const wanted = input.text('replicas') ?? '';
    const error = checkCount()(wanted);
    if (error) throw new Error(error);
    count = await scale(Number(wanted));
  } else {
    count = await runWizard(quickInput, {
      title: formTitle(app, t('Scale {0}', object.name)),
      command: (tasks) => dockerCommand('service scale', [], `${object.name}=${tasks}`),
      questions: [
        {
          kind: 'input',
          title: '',
          prompt: t('Number of tasks; now {0}', before ?? 1),
          value: String,
          check: checkCount(),
          write: (text) => Number(text),
        },
      ],
      state: before ?? 1,
      finish: scale,
    });
  }
  if (count === undefined) return undefined;
  return { service: object.id, replicas: count };
}

/**
 * Runs `docker service update --image`. Prompts for the image, or takes `{ service, image, updateDelay?, ..., wait? }`.
 */
export async function updateImage(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  if (input.form) {
    const error = checkImage(input.text('image') ?? '');
    if (error) throw new Error(error);
    return updateService(app, input);
  }
  const object = await commandTarget(app, 'service', input);
  if (!object) return undefined;
  const service = await app.client.services.inspect(object.id);
  const done = await runWizard(quickInput, {
    title: formTitle(app, t('Update image of {0}', object.name)),
    command: (spec) => dockerCommand('service update', [['image', mainSettings.image.read(spec)]], object.name),
    questions: [{ ...settingQuestion(mainSettings.image), title: '' }],
    state: service.Spec,
    finish: async (spec) => {
      await send(app, input, service, spec, t('Updating {0}', object.name), { resolvesImage: true });
      return true;
    },
  });
  return done ? { service: object.id } : undefined;
}

const FORCE = 'force';

/**
 * Runs `docker service update`. Shows a list of settings, or takes `{ service, image?, env?, networks?, spec?, force?,
 * wait? }`.
 */
export async function updateService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const object = await commandTarget(app, 'service', input);
  if (!object) return undefined;
  const service = await app.client.services.inspect(object.id);
  const title = t('Updating {0}', object.name);
  if (input.form) {
    const given = input.form.spec as ServiceSpec | undefined;
    let spec = given ?? (await withFields(app, service.Spec, input.form));
    const networks = input.form.networks;
    if (Array.isArray(networks)) {
      spec = { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks: networks.map((Target) => ({ Target })) } };
    }
    await send(
      app,
      input,
      service,
      input.flag(FORCE) ? withForceUpdate(spec) : spec,
      title,
      input.text('image') ? { resolvesImage: true } : {},
    );
    return { service: object.id };
  }
  const menu = settingsMenu(app, () => ({ label: t('Apply the changes'), value: 'done', icon: 'check' }));
  const restart = { label: t('Restart all tasks'), value: FORCE, icon: 'refresh' };
  const done = await runWizard(quickInput, {
    title: formTitle(app, t('Update {0}', object.name)),
    command: (spec) => updateCommand(service.Spec, spec, (id) => networkName(app.model, id)),
    questions: [
      {
        ...menu,
        items: (spec: ServiceSpec) => {
          const [first, ...rest] = menu.items(spec);
          const will = spec.TaskTemplate.ForceUpdate !== service.Spec.TaskTemplate.ForceUpdate;
          return [first!, { ...restart, description: will ? t('yes') : '' }, ...rest];
        },
        choose: (value, spec) => (value === FORCE ? [forceQuestion()] : menu.choose(value, spec)),
      },
    ],
    state: service.Spec,
    finish: async (spec) => {
      await send(app, input, service, spec, title);
      return true;
    },
  });
  return done ? { service: object.id } : undefined;
}

function forceQuestion() {
  return {
    kind: 'pick' as const,
    title: t('Restart all tasks'),
    prompt: t('Replace all tasks, even if their settings stay the same'),
    items: () => [
      { label: t('yes'), value: 'yes' },
      { label: t('no'), value: 'no' },
    ],
    value: () => ['yes'],
    write: ([value]: readonly string[], spec: ServiceSpec) => (value === 'yes' ? withForceUpdate(spec) : spec),
  };
}

/** Runs `docker service update --force`, which replaces each task even if its settings stay the same. */
export async function restartService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const objects = await commandTargets(app, 'service', input);
  if (!objects) return undefined;
  const restart: Write = ({ services }) =>
    actOnEach(objects, async ({ id }) => {
      const { Version, Spec } = await services.inspect(id);
      await services.update(id, Version.Index, withForceUpdate(Spec));
    });
  const confirmation = input.asking(t('Restart all tasks of {0}?', joinObjectNames(objects)));
  if (!(await confirmWrite(app, client, confirmation, restart))) return undefined;
  let isCancelled = false;
  await actOnEach(objects, async ({ id }) => {
    const service = await client.services.inspect(id);
    isCancelled ||= !(await sendService(app, client, withForceUpdate(service.Spec), { ...input.sender, service }));
  });
  if (isCancelled) return undefined;
  await trackChange(
    app,
    input,
    objects.map(({ id }) => id),
    t('Restarting the tasks of {0}', joinObjectNames(objects)),
  );
  return { service: objects[0].id };
}

/** Runs `docker service rollback`, which restores the spec from before the last update. */
export async function rollbackService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const object = await commandTarget(app, 'service', input);
  if (!object) return undefined;
  const write: Write = async ({ services }) => {
    const { ID, Version, Spec } = await services.inspect(object.id);
    await services.update(ID, Version.Index, Spec, { rollback: 'previous' });
  };
  if (!(await confirmWrite(app, client, input.asking(t('Roll back the service {0}?', object.name)), write)))
    return undefined;
  await write(client);
  app.model.touch(object.id);
  await trackChange(app, input, [object.id], t('Rolling back {0}', object.name), { isRollback: true });
  return { service: object.id };
}

/** Runs `docker service rm`, after a confirmation unless a program is the caller. */
export async function removeService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const objects = await commandTargets(app, 'service', input);
  if (!objects) return undefined;
  const detail = t('The swarm stops the tasks, and other services no longer find them by name. You can’t undo this.');
  const question =
    objects.length > 1
      ? t('Remove the services {0}?', joinObjectNames(objects))
      : t('Remove the service {0}?', joinObjectNames(objects));
  const write: Write = ({ services }) => actOnEach(objects, ({ id }) => services.remove(id));
  if (!(await confirmWrite(app, client, input.askingToRemove(question, detail), write))) return undefined;
  await write(client).finally(() => {
    for (const { id } of objects) app.model.touch(id);
  });
  return { service: objects[0].id };
}
