import { userLogins } from '../../client/node/user-logins';
import type { LoginLookup } from '../../client/registry-login';
import { imagesOf, queryRegistries } from '../../stack/change/registry';
import type { ClusterView } from '../../stack/checks';
import type { NamedStack } from '../../stack/project/together';
import { combinedConfig } from '../../stack/project/together';
import type { SwarmLocation } from '../real-swarm';
import { withSwarm } from '../real-swarm';

/** Finds the user's logins for the stacks' images, and lets a running swarm ask their registries. */
export async function askRegistries(
  stacks: readonly NamedStack[],
  place: SwarmLocation & { readonly 'with-registry-auth'?: boolean },
  cluster?: ClusterView,
) {
  const config = combinedConfig(stacks);
  const logins = userLogins();
  const sent = place['with-registry-auth'] ? logins : undefined;
  const isLive = cluster && (place.context ?? place.host) !== undefined;

  return {
    registry: isLive ? await withSwarm(place, (client) => queryRegistries(client, config, cluster, sent)) : undefined,
    logins: await registriesWithLogin(imagesOf(config), logins),
  };
}

/**
 * Maps each image to its registry, if the user is logged in there. Docker's official images are public and are skipped.
 */
export async function registriesWithLogin(
  images: readonly string[],
  logins: LoginLookup,
): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for (const image of images.filter((name) => name.includes('/'))) {
    const login = await logins(image).catch(() => undefined);
    if (login) found.set(image, login.registry);
  }
  return found;
}
