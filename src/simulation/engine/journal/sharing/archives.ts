import { attempt } from '../../../../api/errors';
import { bytesOf, contentOf } from '../../../../formats/octets';
import { extractArchive } from '../../../daemon/build/copy';
import { readDockerfile } from '../../../daemon/build/dockerfile';
import { isSecretEntry } from '../../../daemon/build/secrets';
import { contextSources, usedEntries } from '../../../daemon/build/sources';
import type { NearEntry } from '../../../unix/archive/tar';
import { writeTar } from '../../../unix/archive/tar';
import { normalizePath } from '../../../unix/files/file-system';
import { redactDockerfile, redactFile } from './passwords';
import type { Redactor } from './redactor';

const rewritten = (entries: readonly NearEntry[], change: (entry: NearEntry, text: string) => string): Uint8Array =>
  writeTar(
    entries.map((entry) => {
      const text = contentOf(entry.data);
      const shown = change(entry, text);
      return shown === text ? entry : { ...entry, data: bytesOf(shown) };
    }),
  );

/** Removes the secrets from an archive that is copied into a container's folder. */
export const redactArchive = (left: Redactor, body: Uint8Array, folder: string): Uint8Array =>
  rewritten(extractArchive(body) ?? [], ({ name }, text) => redactFile(left, normalizePath(`${folder}/${name}`), text));

/**
 * Removes the secrets from a build context, and the files that its Dockerfile doesn't use. `triggers` maps earlier
 * images to their ONBUILD instructions; this image's are added to it.
 */
export function redactBuildContext(
  left: Redactor,
  body: Uint8Array,
  query: URLSearchParams,
  triggers: Map<string, readonly string[]>,
): Uint8Array {
  const entries = extractArchive(body) ?? [];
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
    entries.filter((entry) => used.has(entry) || isSecretEntry(entry)),
    (entry, text) => {
      if (isSecretEntry(entry)) return left.secret(text);
      return entry === own ? left.within(redactDockerfile(left, text)) : redactFile(left, `/${entry.name}`, text);
    },
  );
}
