import { isAtOrBelow } from '../../../formats/paths';
import type { TarEntry } from '../../unix/archive/tar';

/**
 * The folder that carries build secrets in the context's archive. COPY and ADD can't see it. Only clients that detect a
 * simulated engine send this folder; without it, the builder can't know which secrets the user has.
 */
const folder = '.dockerfile.secrets';

/** BuildKit's size limit for a secret, in bytes. */
export const longestSecret = 500 * 1_024;

const nameOf = (id: string): string => `${folder}/id-${encodeURIComponent(id)}`;

export const isSecretEntry = ({ name }: TarEntry): boolean => isAtOrBelow(name, folder);

export function withSecrets(entries: readonly TarEntry[], secrets: ReadonlyMap<string, Uint8Array>): TarEntry[] {
  return [
    ...entries.filter((entry) => !isSecretEntry(entry)),
    { name: folder, kind: 'folder', mode: 0o700, time: 0, data: new Uint8Array() },
    ...[...secrets].map(([id, data]) => ({ name: nameOf(id), kind: 'file', mode: 0o600, time: 0, data }) as const),
  ];
}

export const secretIn = (entries: readonly TarEntry[], id: string): TarEntry['data'] | undefined =>
  entries.find(({ name }) => name === nameOf(id))?.data;
