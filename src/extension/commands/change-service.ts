import * as vscode from 'vscode';
import type { Service, ServiceSpec } from '../../api';
import { withForceUpdate } from '../../api/spec-edits';
import type { EngineClient } from '../../client/engine-client';
import type { Write } from '../../trials/run/prepared/prepare';
import { checkCount, checkImage } from '../../views/model/forms/checks';
import { isGlobal, replaceNetworks, replicas, withReplicaCount } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import type { RowObject } from '../../views/model/rows/rows';
import { networkName } from '../../views/model/rows/service-rows';
import type { App } from '../app';
import { loginsFor } from '../cluster/logins';
import { dockerCommand } from '../forms/docker-command';
import { formPlace } from '../forms/place';
import { restartQuestion } from '../forms/restart-question';
import { updateCommand } from '../forms/service-command';
import { checkTypedUpdate, completeTag, readTypedUpdate, typedUpdateCommand } from '../forms/typed-update';
import { variableQuestions } from '../forms/variable-questions';
import type { ProgressOptions } from '../ui/convergence';
import { converge, showProgress } from '../ui/convergence';
import { endCommand, showsSteps } from '../ui/ending';
import { quickInput } from '../wizard/quick-input';
import { runWizard } from '../wizard/wizard';
import type { CommandInput } from './command';
import { actOnEach, commandTarget, commandTargets, formTitle, joinObjectNames } from './command';
import { revertWrite, sendWrite } from './confirm-write';
import type { SendOptions } from './send-service';
import { imageOfSpec, sendService } from './send-service';
import { settingsMenu, withFields, withoutDigest } from './service-questions';
import { serviceChoices } from './what-fits';

/** Sends a changed spec and tracks the update: with a progress notification, or by waiting if a program asked to. */
async function send(
  app: App,
  input: CommandInput,
  service: Service,
  spec: ServiceSpec,
  title: string,
  how: Pick<SendOptions, 'resolvesImage'> = {},
): Promise<void> {
  const after = () => {
    watchRollout(app, input, service);
    return trackChange(app, input, [service.ID], title);
  };
  await sendService(app, app.session.clientForCommand(), spec, { ...input.sender, ...how, service, after });
}

/** Shows the picture of the update that a person's change starts on a simulated swarm, if it starts one. */
export function watchRollout(app: App, input: CommandInput, before: Service): void {
  if (input.form || !app.model.simulated) return;

  const call = { service: before.ID, after: before.UpdateStatus?.StartedAt ?? 'never' };
  vscode.commands
    .executeCommand('swarmscope.showRollout', call)
    .then(undefined, (error) => app.log.warn(String(error)));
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
  else if (input.flag('wait')) await converge(app, ids, how);
}

/** Runs `docker service scale`. Prompts for the count, or takes `{ service, replicas, wait? }`. */
export async function scaleService(
  app: App,
  input: CommandInput,
): Promise<{ service: string; replicas: number } | undefined> {
  const none = t('All services are global, so the number of nodes decides the number of their tasks.');
  const object = await commandTarget(
    app,
    'service',
    input,
    serviceChoices(app, ({ Spec }) => !isGlobal(Spec), none),
  );
  if (!object) return undefined;
  const service = await app.client.services.inspect(object.id);
  // Bind the client to this swarm, so that a revert applies to it even if the editor shows another swarm by then.
  const client = app.session.clientForCommand();
  const before = replicas(service.Spec);
  const track = (count: number, how?: ProgressOptions) =>
    trackChange(app, input, [service.ID], t('Scaling {0} to {1}', object.name, count), how);
  const scale = async (count: number): Promise<number> => {
    const edit = (spec: ServiceSpec) => withReplicaCount(spec, count);
    const after: SendOptions['after'] = (_, sent) => {
      const former = replicas((sent[0]?.before?.spec as ServiceSpec | undefined) ?? service.Spec) ?? 1;
      const done = t('{0} scaled to {1}', object.name, count);
      const revert = () => revertWrite(app, client, sent, () => track(former));
      return track(count, { done, sent, revert });
    };
    await sendService(app, client, edit(service.Spec), { ...input.sender, service, edit, after });
    return count;
  };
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
          prompt: t('Number of tasks (currently {0})', before ?? 1),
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
  const suggested = input.target ?? app.model.health.of(service.ID)?.suggestedImage;
  const prompt = suggested
    ? t('The image {0} is probably a typo for {1}.', imageOfSpec(service.Spec), suggested)
    : t('Image of the tasks, such as nginx:1.25, and any flags such as --update-delay 5s');

  const done = await runWizard(quickInput, {
    title: formTitle(app, t('Update image of {0}', object.name)),
    command: (text) => typedUpdateCommand(text, object.name),
    questions: [
      {
        kind: 'input',
        title: '',
        prompt,
        value: (text) => text,
        check: (text) => checkTypedUpdate(text, object.name),
        correct: (text) => completeTag(text, imageOfSpec(service.Spec)),
        write: (text) => text,
      },
    ],
    state: suggested ?? withoutDigest(imageOfSpec(service.Spec)),
    finish: async (text) => {
      const services = app.model.objects.services.values();
      const { spec, resolvesImage } = await readTypedUpdate(text, service.Spec, formPlace(app), services);
      await send(app, input, service, spec, t('Updating {0}', object.name), { resolvesImage });
      return true;
    },
  });
  return done ? { service: object.id } : undefined;
}

/** Asks for the variables without which a service's image doesn't start, and adds them. */
export async function addMissingVariable(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  if (input.form) return updateService(app, input);

  const questions = variableQuestions();
  const lacksVariable = ({ Spec }: Service) => questions.some(({ when }) => when?.(Spec));
  const none = t('Each service has all the variables that its image is known to need.');
  const object = await commandTarget(app, 'service', input, serviceChoices(app, lacksVariable, none));
  if (!object) return undefined;

  const service = await app.client.services.inspect(object.id);
  if (!lacksVariable(service))
    throw new Error(t('{0} has all the variables that its image is known to need.', object.name));

  return runWizard(quickInput, {
    title: formTitle(app, t('Update {0}', object.name)),
    command: (spec) => updateCommand(service.Spec, spec, (id) => networkName(app.model, id)),
    questions,
    state: service.Spec,
    finish: async (spec) => {
      await send(app, input, service, spec, t('Updating {0}', object.name));
      return { service: object.id };
    },
  });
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
      const ids = new Map(app.model.objects.networks.values().map(({ Name, Id }) => [Name, Id]));
      const targets = networks.map((network) => ids.get(network) ?? network);
      spec = replaceNetworks(spec, targets);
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
        choose: (value, spec) => (value === FORCE ? [restartQuestion(service.Spec)] : menu.choose(value, spec)),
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

/** Runs `docker service update --force`, which replaces each task even if its settings stay the same. */
export async function restartService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const objects = await commandTargets(app, 'service', input);
  return objects && restartServices(app, client, input, objects);
}

export async function restartServices(
  app: App,
  client: EngineClient,
  input: CommandInput,
  objects: readonly [RowObject, ...RowObject[]],
): Promise<{ service: string } | undefined> {
  const ids = objects.map(({ id }) => id);
  const seen = await Promise.all(ids.map((id) => client.services.inspect(id)));
  const loginOf = await loginsFor(
    app,
    client,
    seen.map(({ Spec }) => imageOfSpec(Spec)),
    input.sender,
  );
  if (!loginOf) return undefined;

  const restart: Write<{ service: string }> = async ({ services }) => {
    await actOnEach(objects, async ({ id }) => {
      const { Version, Spec } = await services.inspect(id);
      await services.update(id, Version.Index, withForceUpdate(Spec), {}, loginOf(imageOfSpec(Spec)));
    });
    return { service: objects[0].id };
  };
  const names = joinObjectNames(objects);
  return sendWrite(app, client, input.asking(t('Restart all tasks of {0}?', names)), restart, () => {
    for (const id of ids) app.model.touch(id);
    if (seen[0]) watchRollout(app, input, seen[0]);
    return trackChange(app, input, ids, t('Restarting the tasks of {0}', names));
  });
}

/** Runs `docker service rm`. */
export async function removeService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const objects = await commandTargets(app, 'service', input);
  if (!objects) return undefined;
  const detail = t('The swarm stops the tasks, and other services no longer find them by name. You can’t undo this.');
  const question =
    objects.length > 1
      ? t('Remove the services {0}?', joinObjectNames(objects))
      : t('Remove the service {0}?', joinObjectNames(objects));
  const write: Write<{ service: string }> = async ({ services }) => {
    await actOnEach(objects, ({ id }) => services.remove(id));
    return { service: objects[0].id };
  };
  return sendWrite(app, client, input.askingToRemove(question, detail), write, (_, sent) => {
    app.model.touch(objects[0].id);
    if (!input.form) endCommand(app, { text: t('Removed: {0}.', joinObjectNames(objects)), isTrue: showsSteps(sent) });
  });
}
