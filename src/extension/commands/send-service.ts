import type { Service, ServiceSpec } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { pinImage } from '../../stack/deploy/image';
import { networkRequest } from '../../views/model/forms/spec';
import type { App } from '../app';
import type { Sender } from '../cluster/logins';
import { loginsFor } from '../cluster/logins';
import { notify } from '../ui/notify';
import type { Confirmation } from './confirm-write';
import { confirmWrite } from './confirm-write';

export interface ServiceResponse {
  readonly ID: string;
  readonly Warnings?: string[] | null;
}

interface SendOptions extends Sender {
  /** The service to update. If absent, a service is created. */
  readonly service?: Service;
  readonly resolvesImage?: boolean;
  /** The names of networks to create first. */
  readonly networks?: readonly string[];
  /** The confirmation to ask for. Absent if the user has already confirmed the change. */
  readonly confirmation?: Confirmation;
}

const replacesTasks = (before: ServiceSpec, after: ServiceSpec): boolean =>
  JSON.stringify([before.TaskTemplate, before.EndpointSpec]) !==
  JSON.stringify([after.TaskTemplate, after.EndpointSpec]);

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
  const { service, isProgram, networks = [], confirmation } = options;
  const [image = '', before = ''] = [wanted, service?.Spec].map((spec) => spec?.TaskTemplate?.ContainerSpec?.Image);
  const pulls = image !== '' && (!service || options.resolvesImage || replacesTasks(service.Spec, wanted));
  const logins = await loginsFor(app, client, pulls ? [image] : [], options);
  if (!logins) return undefined;
  const auth = logins(image);
  const pins = (options.resolvesImage ?? image !== before) && (app.real !== undefined || before.includes('@'));
  const { spec, warning } = pins ? await pinImage(client, wanted, auth) : { spec: wanted, warning: undefined };
  const write = async (to: EngineClient): Promise<ServiceResponse> => {
    for (const name of networks) await to.networks.create(networkRequest({ name }));
    if (!service) return to.services.create(spec, auth);
    return { ID: service.ID, ...(await to.services.update(service.ID, await versionOf(to, service), spec, {}, auth)) };
  };
  if (confirmation && !(await confirmWrite(app, client, confirmation, write))) return undefined;
  const sent = await write(client);
  const warnings = [...(sent.Warnings ?? []), warning ?? ''].join(' ').replace(/\s+/g, ' ').trim();
  if (warnings) app.log.warn(warnings);
  if (warnings && app.real && !isProgram) void notify('warning', warnings);
  app.model.touch(sent.ID);
  return sent;
}

/**
 * Returns the service version to send with an update. This is normally the current version, because every rollout step
 * raises it. If another client has changed the spec, returns the old version, so that the engine refuses the update.
 */
async function versionOf(client: EngineClient, before: Service): Promise<number> {
  const now = await client.services.inspect(before.ID);
  return (JSON.stringify(now.Spec) === JSON.stringify(before.Spec) ? now : before).Version.Index;
}
