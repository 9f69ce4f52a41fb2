import { LazyBytes } from '../../formats/lazy-bytes';
import { StreamDecoder } from '../../formats/stream-decoder';
import { second } from '../../simulation/runtime';
import type { NearEntry, TarEntry } from '../../simulation/unix/archive/tar';
import { keepFacts } from '../../simulation/unix/files';
import type { HostFiles, HostProcess } from '../host-process';
import type { Cli } from './cli';
import { CliError } from './errors';
import { fileError, inFolder, resolvePath } from './paths';

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/**
 * Writes a file with the given mode, replacing any file or link at that path. A real file is written under a temporary
 * name and renamed, so a failure keeps the old one.
 */
export async function replaceFile({ files, isReal }: HostProcess, path: string, chunks: Chunks, mode: number) {
  const { near } = files;
  if (!isReal || !near?.append || !near.rename) {
    const all = await Array.fromAsync(chunks);
    if (near?.readLink(path) !== undefined) near.remove(path);
    return files.write(path, LazyBytes.joined(all).all(), mode);
  }
  const draft = resolvePath(path, `../.tmp-${crypto.randomUUID()}`);
  const text = new StreamDecoder();
  try {
    await files.write(draft, '', 0o600);
    for await (const chunk of chunks)
      for (const piece of LazyBytes.of(chunk).pieces()) near.append(draft, text.take(piece));
    near.append(draft, text.end());
    near.change(draft, { mode });
    near.rename(draft, path);
  } finally {
    near.remove(draft);
  }
}

/** Returns true if a path is a device, a socket or a named pipe. */
export const isSpecialFile = ({ near }: HostFiles, path: string): boolean =>
  !['file', 'folder', undefined].includes(near?.stat(path)?.kind);

/** Follows a chain of symbolic links and returns the final path, which needn't exist. */
export function followLinkChain({ near }: HostFiles, given: string): string {
  let path = given;
  for (let count = 0; count < 40; count++) {
    const target = near?.readLink(path);
    if (!near || target === undefined) return path;
    path = resolvePath(near.resolve(resolvePath(path, '..')), target);
  }
  throw new CliError(`stat ${given}: too many levels of symbolic links`);
}

/**
 * Unpacks an archive, renaming its top entry to `base`. Replaces existing links and never writes through them. `into`
 * is the destination named in error messages.
 */
export async function unpack(process: HostProcess, entries: readonly NearEntry[], base: string, into: string) {
  const { files } = process;
  const { near } = files;
  const folders: [string, NearEntry][] = [];
  try {
    for (const entry of entries) {
      const { name, kind, mode, data, time, target } = entry;
      const place = inFolder(base, ...name.split('/').slice(1));
      const there = near?.readLink(place) === undefined ? await files.kind(place) : 'link';
      if (there && (there === 'directory') !== (kind === 'folder')) {
        const [old, made] = kind === 'folder' ? ['non-directory', 'directory'] : ['directory', 'non-directory'];
        throw new CliError(`cannot overwrite ${old} "${place}" with ${made} "${into}"`);
      }
      try {
        if (target !== undefined) {
          near?.remove(place);
          near?.link(place, target);
        } else if (kind === 'file') {
          await replaceFile(process, place, [data], mode);
          if (near) keepFacts(near, place, { modified: time * second });
        } else if (!there || resolvePath(place, '.') !== into) {
          await files.makeFolder(place);
          if (near) keepFacts(near, place, { mode: mode | 0o700 });
          folders.unshift([place, entry]);
        }
      } catch (error) {
        throw new CliError(`open ${place}: ${fileError(error)}`);
      }
    }
  } finally {
    for (const [place, { mode, time }] of folders) if (near) keepFacts(near, place, { mode, modified: time * second });
  }
}

/**
 * Returns a real file's mode, time and owner for a tar entry. Returns nothing in a simulation, so that its archives are
 * identical on every machine and run.
 */
export function realTarAttributes(
  { process: { files, isReal } }: Cli,
  path: string,
  isLink = false,
): Partial<TarEntry> {
  const facts = isReal ? files.near?.stat(path, isLink) : undefined;
  if (!facts) return {};
  const { mode, uid, gid, modified } = facts;
  // Folders on Windows have no execute bit.
  const enters = facts.kind === 'folder' && !(mode & 0o100);
  return { mode: enters ? 0o755 : mode, uid, gid, time: Math.max(0, Math.floor(modified / second)) };
}
