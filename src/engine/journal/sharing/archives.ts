import { attempt } from '../../../api/errors';
import { extracted } from '../../../daemon/build/copy';
import { readDockerfile } from '../../../daemon/build/dockerfile';
import { isOfSecrets } from '../../../daemon/build/secrets';
import { contextSources, usedEntries } from '../../../daemon/build/sources';
import { bytesOf, contentOf } from '../../../formats/octets';
import type { NearEntry } from '../../../unix/archive/tar';
import { writeTar } from '../../../unix/archive/tar';
import { normalizePath } from '../../../unix/files/file-system';
import type { LeftOut } from './left-out';
import { dockerfileWithout, fileWithout } from './passwords';

const rewritten = (entries: readonly NearEntry[], change: (entry: NearEntry, text: string) => string): Uint8Array =>
  writeTar(
    entries.map((entry) => {
      const text = contentOf(entry.data);
      const shown = change(entry, text);
      return shown === text ? entry : { ...entry, data: bytesOf(shown) };
    }),
  );

/** Removes the secrets from an archive that is copied into a container's folder. */
export const archiveWithout = (left: LeftOut, body: Uint8Array, folder: string): Uint8Array =>
  rewritten(extracted(body) ?? [], ({ name }, text) => fileWithout(left, normalizePath(`${folder}/${name}`), text));

/**
 * Removes from a build context its secrets and the files that its Dockerfile doesn't use. `triggers` maps earlier
 * images to their ONBUILD instructions, and receives those of this image.
 */
export function contextWithout(
  left: LeftOut,
  body: Uint8Array,
  query: URLSearchParams,
  triggers: Map<string, readonly string[]>,
): Uint8Array {
  const entries = extracted(body) ?? [];
  const dockerfile = query.get('dockerfile') || 'Dockerfile';
  const own = usedEntries(entries, [dockerfile]).find(({ kind }) => kind === 'file');
  const instructions = attempt(() => own && readDockerfile(contentOf(own.data))) ?? [];
  const args = attempt(() => JSON.parse(query.get('buildargs') ?? '')) ?? {};
  const triggersOf = (image: string) =>
    triggers.get(image) ?? triggers.get(`${image}:latest`) ?? (image.includes('onbuild') ? ['COPY . .'] : []);
  const sources = attempt(() => contextSources(instructions, args, triggersOf)) ?? [];
  const made = instructions.flatMap(({ name, text }) => (name === 'ONBUILD' ? text : []));
  for (const name of query.getAll('t')) triggers.set(/:[^/]*$/.test(name) ? name : `${name}:latest`, made);
  const used = new Set(usedEntries(entries, [dockerfile, `${dockerfile}.dockerignore`, '.dockerignore', ...sources]));
  return rewritten(
    entries.filter((entry) => used.has(entry) || isOfSecrets(entry)),
    (entry, text) => {
      if (isOfSecrets(entry)) return left.secret(text);
      return entry === own ? left.within(dockerfileWithout(left, text)) : fileWithout(left, `/${entry.name}`, text);
    },
  );
}
