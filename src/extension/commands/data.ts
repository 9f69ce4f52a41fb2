import { negate, once } from 'es-toolkit/function';
import * as vscode from 'vscode';
import type { SecretSpec, Service, ServiceSpec } from '../../api';
import { messageOf } from '../../api/errors';
import { withContainer } from '../../api/spec-edits';
import type { EngineClient } from '../../client/engine-client';
import { fromBase64 } from '../../simulation/runtime/base64';
import { stackLabel } from '../../stack';
import { nextVersionName } from '../../stack/releases/version-names';
import type { Write } from '../../trials/run/prepared/prepare';
import { serviceContainerSpec } from '../../views/model/forms/service-settings';
import { t } from '../../views/model/l10n';
import { mapRollbackUsers } from '../../views/model/rollback';
import { pathInContainer, usersByName, usersText, usesOf } from '../../views/model/rows/data-rows';
import type { DataType, RowObject } from '../../views/model/rows/rows';
import type { App } from '../app';
import type { ContentForm, ContentKind } from '../forms/content';
import { contentCommand, contentFormOf, contentQuestions, nameQuestion, readFormContent } from '../forms/content';
import { chainCommands, dockerCommand } from '../forms/docker-command';
import { updateCommand } from '../forms/service-command';
import { serviceLists } from '../forms/service-lists';
import { endCommand, showsSteps } from '../ui/ending';
import { quickInput } from '../wizard/quick-input';
import type { WizardOptions } from '../wizard/wizard';
import { runWizard } from '../wizard/wizard';
import { trackChange } from './change-service';
import type { Command, CommandInput } from './command';
import { actOnEach, commandTarget, commandTargets, formTitle, joinObjectNames } from './command';
import type { AfterWrite } from './confirm-write';
import { revertWrite, sendWrite } from './confirm-write';
import { anyTarget } from './inspect';
import type { SendOptions } from './send-service';
import { sendService } from './send-service';
import { serviceChoices } from './what-fits';

interface Version {
  readonly id: string;
  readonly name: string;
}

interface Rotation {
  readonly name: string;
  readonly services: readonly string[];
}

async function takenNames({ model }: App, type: DataType): Promise<string[]> {
  await model.data.read();
  return model.data.named(type).map(({ name }) => name);
}

/** Runs a form that creates an object, and then brings the object's row into sight. */
async function createAndReveal<Form extends { readonly name: string }, Made>(
  app: App,
  type: DataType,
  wizard: WizardOptions<Form, Made | undefined>,
): Promise<Made | undefined> {
  let name = '';
  const finish = (form: Form) => {
    name = form.name;
    return wizard.finish(form);
  };
  const made = await runWizard(quickInput, { ...wizard, finish });

  // Another client may have removed the object again.
  if (made)
    vscode.commands
      .executeCommand('swarmscope.revealRow', { type, id: name })
      .then(undefined, (error) => app.log.warn(String(error)));
  return made;
}

/**
 * Runs `docker secret create` or `docker config create`. Shows a form, or takes `{ name, data }` or `{ name, file }`.
 */
const create = (kind: ContentKind) => async (app: App, input: CommandInput) => {
  const client = app.session.clientForCommand();
  const finish = async (form: ContentForm) => {
    const spec = { Name: form.name, Data: await readFormContent(kind, form) };
    const confirmation = input.asking(t('Create {0}?', form.name), t('Create'));
    return sendWrite(app, client, confirmation, (to) => to[`${kind}s`].create(spec));
  };
  if (input.form) return finish(contentFormOf(input.form, ''));
  return createAndReveal(app, kind, {
    title: formTitle(app, kind === 'secret' ? t('Create Secret') : t('Create Config')),
    state: contentFormOf({}, ''),
    questions: [
      nameQuestion<ContentForm>(
        await takenNames(app, kind),
        t('Name that services use to refer to the secret or config'),
      ),
      ...contentQuestions(kind),
    ],
    command: (form) => contentCommand(kind, form),
    finish,
  });
};

/** Runs `docker volume create` on the connected node. Shows a form, or takes `{ name }`. */
async function createVolume(app: App, input: CommandInput) {
  const client = app.session.clientForCommand();
  const finish = ({ name }: { name: string }) =>
    sendWrite(app, client, input.asking(t('Create {0}?', name), t('Create')), ({ volumes }) => volumes.create(name));
  if (input.form) return finish({ name: input.text('name') ?? '' });
  const prompt = t(
    'Name of the volume on {0}. Any other node creates its own volume when a task needs it.',
    app.model.nodeName,
  );
  return createAndReveal(app, 'volume', {
    title: formTitle(app, t('Create Volume')),
    state: { name: '' },
    questions: [nameQuestion(await takenNames(app, 'volume'), prompt)],
    command: ({ name }) => dockerCommand('volume create', [], name || 'NAME'),
    finish,
  });
}

/** Returns a picker's test for objects that services use. It reads the lists once, after the picker has refreshed them. */
function testForUse({ model }: App, type: DataType): (object: RowObject) => boolean {
  const users = once(() => usersByName(model.objects.services.values(), type, model.data.named(type)));
  return ({ name }) => users().has(name);
}

/** Docker removes a secret or config that only a rollback needs, and the tasks of that rollback then fail. */
async function findRollbackRisk(client: EngineClient, type: DataType, objects: readonly RowObject[]) {
  if (type === 'volume') return undefined;

  const waiting = mapRollbackUsers(await client.services.list(), type);
  const sentences = objects.flatMap(({ id, name }) => {
    const users = waiting.get(id)?.join(', ');
    return users ? t('Without {0}, you can no longer roll back {1}.', name, users) : [];
  });
  return sentences.length > 0 ? sentences.join(' ') : undefined;
}

const remove = (type: DataType) => async (app: App, input: CommandInput) => {
  const client = app.session.clientForCommand();
  const fits = negate(testForUse(app, type));
  const objects = await commandTargets(app, type, input, { fits, none: t('Services use all of them.') });
  if (!objects) return undefined;

  const risk = input.form ? undefined : await findRollbackRisk(client, type, objects);
  const names = joinObjectNames(objects);
  const question =
    type === 'volume' ? t('Remove {0} from the node {1}?', names, app.model.nodeName) : t('Remove {0}?', names);
  const confirmation = input.askingToRemove(question, t('The stored data is deleted. You can’t undo this.'));
  const write: Write<Record<string, string>> = async (to) => {
    await actOnEach(objects, ({ id }) => to[`${type}s`].remove(id));
    return { [type]: objects[0].id };
  };
  return sendWrite(app, client, { ...confirmation, deletesData: true, risk }, write, (_, sent) => {
    if (!input.form) endCommand(app, { text: t('Removed: {0}.', names), isTrue: showsSteps(sent) });
  });
};

/** Returns the spec with another version of a secret or config, mounted at the same paths. */
function withVersion(spec: ServiceSpec, old: string, { id, name }: Version): ServiceSpec {
  const { Secrets, Configs, Privileges } = serviceContainerSpec(spec);
  return withContainer(spec, {
    ...(Secrets && {
      Secrets: Secrets.map((secret) =>
        secret.SecretID === old ? { ...secret, SecretID: id, SecretName: name } : secret,
      ),
    }),
    ...(Configs && {
      Configs: Configs.map((config) =>
        config.ConfigID === old ? { ...config, ConfigID: id, ConfigName: name } : config,
      ),
    }),
    ...(Privileges?.CredentialSpec?.Config === old && {
      Privileges: { ...Privileges, CredentialSpec: { Config: id } },
    }),
  });
}

const usersOf = async (client: EngineClient, kind: ContentKind, { name }: Version) =>
  usersByName(await client.services.list(), kind).get(name);

/** Switches all services from one version of a secret or config to another, and returns their IDs. */
async function moveUsers(client: EngineClient, kind: ContentKind, from: Version, to: Version): Promise<string[]> {
  const users = [...((await usersOf(client, kind, from))?.keys() ?? [])].map(({ ID, Spec }) => ({
    id: ID,
    name: Spec.Name,
  }));
  await actOnEach(users, async ({ id }) => {
    const { Version, Spec } = await client.services.inspect(id);
    await client.services.update(id, Version.Index, withVersion(Spec, from.id, to));
  }).catch((error: unknown) => {
    throw new Error(t('{0} was created, but some services still use {1}: {2}', to.name, from.name, messageOf(error)));
  });
  return users.map(({ id }) => id);
}

/**
 * Creates a new version of a secret or config and updates its services. The old version stays for a rollback. Takes `{
 * secret, data or file, newName?, wait? }`.
 */
const rotate = (kind: ContentKind) => async (app: App, input: CommandInput) => {
  const client = app.session.clientForCommand();
  const fits = testForUse(app, kind);
  const old = await commandTarget(app, kind, input, { fits, none: t('No service uses any of them.') });
  if (!old) return undefined;
  const spec: SecretSpec = (await client[`${kind}s`].inspect(old.id)).Spec;
  if (spec.Driver)
    throw new Error(
      t('The driver {0} supplies this secret. Rotate the secret in that driver’s store.', spec.Driver.Name ?? ''),
    );
  const taken = await takenNames(app, kind);
  const users = await usersOf(client, kind, old);
  const specs = [...(users?.keys() ?? [])].map(({ Spec }) => Spec);
  const inStack = specs.some(({ Labels }) => Labels?.[stackLabel])
    ? t(
        'Put the new name of the secret or config into the stack file. Otherwise the next deployment uses the old version again.',
      )
    : '';

  const track: AfterWrite<Rotation> = ({ name, services }, sent) => {
    if (services.length === 0 && !input.form) {
      const text = t('{0} is created. No service uses {1}, so none has changed.', name, old.name);
      return endCommand(app, { text, isTrue: showsSteps(sent) });
    }

    // A revert keeps the new version, because a secret's content can't be read back.
    const updates = sent.filter(({ action }) => action === 'update');
    const done =
      `${t('The new version {0} replaces {1}. The old version is kept so that you can roll back.', name, old.name)} ${inStack}`.trim();
    const revert = () =>
      revertWrite(app, client, updates, (ids) => trackChange(app, input, ids, t('Rolling back {0}', old.name)));
    return trackChange(app, input, services, t('Rotating {0}', old.name), { done, sent, revert });
  };
  const finish = async (form: ContentForm) => {
    const { name } = form;
    const Data = await readFormContent(kind, form);
    const write: Write<Rotation> = async (to) => {
      const { ID } = await to[`${kind}s`].create({ ...spec, Name: name, Data });
      return { [kind]: ID, name, services: await moveUsers(to, kind, old, { id: ID, name }) };
    };
    return sendWrite(app, client, input.asking(t('Rotate {0} ({1})?', old.name, usersText(users))), write, track);
  };

  const state = contentFormOf({ ...input.form, name: input.text('newName') }, nextVersionName(old.name, taken));
  if (input.form) return finish(state);
  return runWizard(quickInput, {
    title: formTitle(app, t('Rotate {0}', old.name)),
    state,
    questions: [
      nameQuestion<ContentForm>(
        taken,
        t('Name of the new version of the secret or config. The path in the containers stays the same.'),
      ),
      ...contentQuestions(kind),
    ],
    command: (form) =>
      chainCommands([
        contentCommand(kind, form, spec),
        ...specs.map((serviceSpec) =>
          updateCommand(serviceSpec, withVersion(serviceSpec, old.id, { ...form, id: '' }), String),
        ),
      ]),
    finish,
  });
};

/** Returns the secret or config of a row or a program. The user is asked for its kind only if the swarm has both. */
async function chooseContent(app: App, input: CommandInput): Promise<RowObject | undefined> {
  const kinds = ['secret', 'config'] as const;
  await app.model.data.read();
  if (input.row || input.form) return anyTarget(app, input, kinds);

  const [kind = 'secret', other] = kinds.filter((one) => app.model.data.named(one).length > 0);
  return other ? anyTarget(app, input, kinds) : commandTarget(app, kind, input);
}

/**
 * Runs `docker service update --secret-add` or `--config-add`. Asks for the service, or takes `{ secret or config,
 * service, wait? }`.
 */
async function addToService(app: App, input: CommandInput): Promise<{ service: string } | undefined> {
  const client = app.session.clientForCommand();
  const content = await chooseContent(app, input);
  if (!content) return undefined;

  const { name } = content;
  const kind = content.type === 'config' ? 'config' : 'secret';
  const path = pathInContainer(kind, name);
  // A rotation keeps the path, so another version may be there. The engine refuses two files at one path.
  const hasRoom = (service: Service) => !usesOf(service, kind).some(([used, at]) => used === name || at === path);
  const none = t('Each service already has {0}, or another file at {1}.', name, path);
  const object = await commandTarget(app, 'service', input, serviceChoices(app, hasRoom, none));
  if (!object) return undefined;

  const service = await client.services.inspect(object.id);
  const list = serviceLists(app.model.data, '')[`${kind}s`];
  const edit = (Spec: ServiceSpec) =>
    usesOf({ Spec }, kind).some(([used]) => used === name) ? Spec : list.write([...list.read(Spec), name], Spec);
  const after: SendOptions['after'] = (_, sent) => {
    const done =
      kind === 'secret'
        ? t('{0} has the secret {1} at {2}.', object.name, name, path)
        : t('{0} has the config {1} at {2}.', object.name, name, path);
    const revert = () => revertWrite(app, client, sent);
    return trackChange(app, input, [service.ID], t('Updating {0}', object.name), { done, sent, revert });
  };

  const response = await sendService(app, client, edit(service.Spec), { ...input.sender, service, edit, after });
  return response && { service: service.ID };
}

/** Opens a copy of a config's content, from which *Rotate Config…* can make the next version. */
async function showConfig(app: App, input: CommandInput): Promise<string | undefined> {
  const object = await commandTarget(app, 'config', input);
  if (!object) return undefined;
  const { Data = '' } = (await app.client.configs.inspect(object.id)).Spec;
  const content = new TextDecoder().decode(fromBase64(Data));
  await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ content }));
  return content;
}

export const dataCommands: readonly Command[] = [
  { id: 'createSecret', run: create('secret'), needsManager: true },
  { id: 'createConfig', run: create('config'), needsManager: true },
  { id: 'createVolume', run: createVolume },
  { id: 'addSecretToService', run: addToService, needsManager: true },
  { id: 'rotateSecret', run: rotate('secret'), needsManager: true },
  { id: 'rotateConfig', run: rotate('config'), needsManager: true },
  { id: 'removeSecret', run: remove('secret'), needsManager: true },
  { id: 'removeConfig', run: remove('config'), needsManager: true },
  { id: 'removeVolume', run: remove('volume') },
  { id: 'showConfig', run: showConfig },
];
