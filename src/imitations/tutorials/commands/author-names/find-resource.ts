import type { EngineClient } from '../../../../client/engine-client';
import { isPlaceholder, shortIDPrefix, swarmID } from '../../pages/author-words';
import type { Meaning, NameState } from './name-state';
import { anyID } from './page-words';

/** Resolves an ID to the name next to it in the tutorial's output. */
function listedName({ page }: NameState, word: string): Meaning | undefined {
  const own = page.rowOf(word)?.[0];
  return own === undefined ? undefined : { own };
}

/**
 * Resolves a placeholder to the newest network that the tutorial created, and an ID to the name next to it in the
 * tutorial's output.
 */
export async function findNetwork(state: NameState, client: EngineClient, word: string): Promise<Meaning | undefined> {
  const all = isPlaceholder(word) ? await client.networks.list() : [];
  const [newest] = all
    .filter(({ Name }) => !/^(?:bridge|docker_gwbridge|host|ingress|none)$/.test(Name))
    .sort((a, b) => Date.parse(b.Created) - Date.parse(a.Created));
  return newest ? { own: newest.Name } : listedName(state, word);
}

/** Resolves a placeholder to the only named volume. */
export async function findVolume(_: NameState, client: EngineClient, word: string): Promise<Meaning | undefined> {
  const all = isPlaceholder(word) ? (await client.volumes.list()).filter(({ Name }) => !anyID.test(Name)) : [];
  return all.length === 1 ? { own: all[0]!.Name } : undefined;
}

/**
 * Resolves an ID to the name next to it in the tutorial's output, and a placeholder or an unlisted ID to the only
 * secret or config.
 */
export const secretOrConfigFinder =
  (kind: 'config' | 'secret') =>
  async (state: NameState, client: EngineClient, word: string): Promise<Meaning | undefined> => {
    const isID =
      [swarmID, shortIDPrefix, /^[a-z]\d\d$/].some((one) => one.test(word)) && !state.page.rowOf(word)?.length;
    const all =
      isPlaceholder(word) || (isID && state.page.isOnlyAsked(word, kind)) ? await client[`${kind}s`].list() : [];
    if (all.length !== 1) return listedName(state, word);
    const { ID, Spec } = all[0]!;
    if (ID.startsWith(word)) return { own: word };
    return isPlaceholder(word) || state.isFree(Spec.Name) ? { own: Spec.Name } : undefined;
  };
