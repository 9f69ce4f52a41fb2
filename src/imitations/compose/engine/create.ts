import type { ContainerConfig } from '../../../api';
import type { Service } from '../../../stack/compose-files/model/project';
import type { Api } from '../../../terminal/docker/api';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { ContainerPlan } from './body';
import { attachments, containerBody } from './body';
import type { Own } from './containers';

/**
 * Creates a container, connects it to all its networks and returns its ID. The create request takes only one network.
 */
export async function createPlannedContainer(
  api: Api,
  plan: ContainerPlan,
  query: { readonly name: string; readonly platform?: string | undefined },
): Promise<string> {
  const { Id } = await api.post<{ readonly Id: string }>('/containers/create', { query, body: containerBody(plan) });
  for (const { network, config } of attachments(plan).slice(1))
    await api.post(`/networks/${encodePathSegment(network)}/connect`, {
      body: { Container: Id, EndpointConfig: config },
    });
  return Id;
}

interface Mounted {
  readonly Type: string;
  readonly Name?: string;
  readonly Destination: string;
}

/**
 * Returns the volumes that a container passes on to its replacement, as `name:/target`: the image's volumes and the
 * service's anonymous ones. With `masks`, as in Compose 1, an image's volume is kept even where the service mounts
 * something else.
 */
export async function inheritedVolumes(
  api: Api,
  { id }: Own,
  { volumes = [] }: Service,
  image: string,
  masks = false,
): Promise<string[]> {
  const { Mounts } = await api.get<{ readonly Mounts?: readonly Mounted[] }>(
    `/containers/${encodePathSegment(id)}/json`,
  );
  const { Config } = await api.get<{ readonly Config?: ContainerConfig }>(`/images/${encodePathSegment(image)}/json`);
  return (Mounts ?? []).flatMap(({ Type, Name, Destination }) => {
    const own = volumes.find(({ target }) => target?.replace(/(?<=.)\/$/, '') === Destination);
    const isOfImage = Destination in (Config?.Volumes ?? {}) && (masks || !own);
    return Type === 'volume' && (isOfImage || (own?.type === 'volume' && !own.source)) ? `${Name}:${Destination}` : [];
  });
}
