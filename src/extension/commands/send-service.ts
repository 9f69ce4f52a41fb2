import type { Service, ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { followVersions } from '../../deploy/writes/follow-versions';
import type { RegistryAnswers } from '../../stack/change/registry';
import { resolveImages, withRegistryAnswer } from '../../stack/change/registry';
import { digestWarning, pinImage } from '../../stack/deploy/image';
import { isSameValue, repeatEdit } from '../../trials/run/prepared/edits';
import type { Write } from '../../trials/run/prepared/prepare';
import { prepareChange } from '../../trials/run/prepared/prepare';
import { networkRequest } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { Sender } from '../cluster/logins';
import { loginsFor } from '../cluster/logins';
import { notify } from '../ui/notify';
import { throwUnlessComplete } from './change-texts';
import type { AfterWrite, Confirmation } from './confirm-write';
import { runChange } from './confirm-write';
import { requestsProposal } from './forecast-change';

export interface ServiceResponse {
  readonly ID: string;
  readonly Warnings?: string[] | null;
}

export interface SendOptions extends Sender {
  /** The service to update, as the user has seen it. If absent, a service is created. */
  readonly service?: Service;
  /** Makes the user's edit in the service's present spec. By default, the differences from `service` are repeated. */
  readonly edit?: (spec: ServiceSpec) => ServiceSpec;
  readonly resolvesImage?: boolean;
  /** The names of networks to create first. */
  readonly networks?: readonly string[];
  readonly after?: AfterWrite<ServiceResponse>;
}

const replacesTasks = (before: ServiceSpec, after: ServiceSpec): boolean =>
  !isSameValue([before.TaskTemplate, before.EndpointSpec], [after.TaskTemplate, after.EndpointSpec]);

export const imageOfSpec = (spec: ServiceSpec | undefined): string => spec?.TaskTemplate?.ContainerSpec?.Image ?? '';

/**
 * Creates or updates a service; returns undefined if the user cancels. On a real swarm it pins a new image and sends
 * its login, as the `docker` command does.
 */
export async function sendService(
  app: App,
  client: EngineClient,
  wanted: ServiceSpec,
  options: SendOptions,
): Promise<ServiceResponse | undefined> {
  if (options.isProgram) {
    const made = await serviceWrite(app, client, wanted, options);
    if (!made) return undefined;

    const response = await made.write(followVersions(client, made.known));
    for (const warning of response.Warnings ?? []) app.log.warn(warning);
    app.model.touch(response.ID);
    await options.after?.(response, []);
    return response;
  }

  let imageWarning: string | undefined;
  return runChange<ServiceResponse, ServiceResponse>(app, client, {
    ...confirmationOf(wanted, options.service),
    async prepare(signal) {
      const made = await serviceWrite(app, client, wanted, options, signal);
      imageWarning = made?.warning;
      return made && requestsProposal(await prepareChange(client, made.write, made.known), made.registry);
    },
    async done(applied) {
      throwUnlessComplete(app, applied);
      const texts = [...applied.sent.flatMap(({ warnings }) => warnings), imageWarning ?? ''];
      const warning = texts.join(' ').replace(/\s+/g, ' ').trim();
      if (warning) app.log.warn(warning);
      if (warning && app.real) void notify('warning', warning);

      await options.after?.(applied.result, applied.sent);
      return applied.result;
    },
  });
}

function confirmationOf(wanted: ServiceSpec, service: Service | undefined): Confirmation {
  if (service) return { question: t('Change the service {0}?', service.Spec.Name) };
  return { question: t('Create {0}?', wanted.Name || t('the service')), button: t('Create') };
}

/** Computes the spec to send from the service's present one. Returns undefined if the user cancels. */
async function serviceWrite(
  app: App,
  client: EngineClient,
  wanted: ServiceSpec,
  options: SendOptions,
  signal?: AbortSignal,
) {
  const { service, edit, resolvesImage, networks = [] } = options;
  const now = service && (await client.services.inspect(service.ID));
  let edited = wanted;
  if (service && now) edited = edit?.(now.Spec) ?? repeatEdit(service.Spec, wanted, now.Spec);

  const image = imageOfSpec(edited);
  const pulls = image !== '' && (!now || resolvesImage || replacesTasks(now.Spec, edited));
  const loginOf = await loginsFor(app, client, pulls ? [image] : [], options);
  if (!loginOf) return undefined;

  const before = imageOfSpec(now?.Spec);
  const pins = (resolvesImage ?? image !== before) && (app.real !== undefined || before.includes('@'));
  let pinned: { spec: ServiceSpec; warning?: string; registry?: RegistryAnswers } = { spec: edited };
  if (pins && options.isProgram) {
    pinned = await pinImage(client, edited, loginOf(image));
    if (pinned.warning) app.log.warn(pinned.warning);
  } else if (pins) {
    const registry = await resolveImages(client, [image], loginOf, signal);
    const spec = withRegistryAnswer(edited, registry, now?.Spec);
    pinned = { spec, registry, ...(!imageOfSpec(spec).includes('@') && { warning: digestWarning(imageOfSpec(spec)) }) };
  }

  const write: Write<ServiceResponse> = async (to) => {
    for (const name of networks) await to.networks.create(networkRequest({ name }));
    if (!now) return to.services.create(pinned.spec, loginOf(image));
    // Even an update that changes nothing would replace the spec that a rollback needs.
    if (!options.isProgram && isSameValue(pinned.spec, now.Spec)) return { ID: now.ID };
    return { ...(await to.services.update(now.ID, now.Version.Index, pinned.spec, {}, loginOf(image))), ID: now.ID };
  };
  return { ...pinned, write, known: now && [now] };
}
