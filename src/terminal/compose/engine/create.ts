import type { ContainerConfig } from '../../../api';
import type { Api } from '../../docker/api';
import { part } from '../../docker/api';
import type { Service } from '../model/project';
import type { ContainerPlan } from './body';
import { attachments, containerBody } from './body';
import type { Own } from './containers';

/** Creates a container and joins it to all of its networks, of which the engine takes but one with it. Gives its ID. */
export async function createFrom(
  api: Api,
  plan: ContainerPlan,
  query: { readonly name: string; readonly platform?: string | undefined },
): Promise<string> {
  const { Id } = await api.post<{ readonly Id: string }>('/containers/create', { query, body: containerBody(plan) });
  for (const { network, config } of attachments(plan).slice(1))
    await api.post(`/networks/${part(network)}/connect`, { body: { Container: Id, EndpointConfig: config } });
  return Id;
}

interface Mounted {
  readonly Type: string;
  readonly Name?: string;
  readonly Destination: string;
}

/**
 * The volumes of a container that its successor keeps, as `name:/target`: those at a volume of the image, or at one of the service
 * without a source. With `masks`, as in version 1, it keeps the image's volume also where the service mounts something else.
 */
export async function inheritedVolumes(
  api: Api,
  { id }: Own,
  { volumes = [] }: Service,
  image: string,
  masks = false,
): Promise<string[]> {
  const { Mounts } = await api.get<{ readonly Mounts?: readonly Mounted[] }>(`/containers/${part(id)}/json`);
  const { Config } = await api.get<{ readonly Config?: ContainerConfig }>(`/images/${part(image)}/json`);
  return (Mounts ?? []).flatMap(({ Type, Name, Destination }) => {
    const own = volumes.find(({ target }) => target?.replace(/(?<=.)\/$/, '') === Destination);
    const isOfImage = Destination in (Config?.Volumes ?? {}) && (masks || !own);
    return Type === 'volume' && (isOfImage || (own?.type === 'volume' && !own.source)) ? `${Name}:${Destination}` : [];
  });
}
