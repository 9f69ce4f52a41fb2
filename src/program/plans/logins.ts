// Says which of the user's registry logins leave the machine.
import { userLogins } from '../../client/node/user-logins';
import { imagesOf } from '../../stack/change/registry';
import type { LoadedStack } from '../../stack/compose/load';

export async function describeSentLogins(stacks: readonly { readonly loaded: LoadedStack }[]): Promise<string[]> {
  const lookUp = userLogins();
  const registries = new Set<string>();
  for (const image of stacks.flatMap(({ loaded }) => imagesOf(loaded.config))) {
    const login = await lookUp(image).catch(() => undefined);
    if (login) registries.add(login.registry);
  }

  return registries.size > 0 ? [`Your login for ${[...registries].join(', ')} goes to the manager.`] : [];
}
