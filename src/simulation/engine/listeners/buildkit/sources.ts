import { posix } from 'node:path';
import { LazyBytes } from '../../../../formats/lazy-bytes';
import { withSecrets } from '../../../daemon/build/secrets';
import { readTar, writeLazyTar } from '../../../unix/archive/tar';
import { archiveIn } from '../../router/body';
import { Spool } from '../spool';
import type { Options } from './build-options';
import { notSimulatedGrpcError } from './build-options';
import type { ClientSession } from './client-session';
import { checkSize, tarEntryText } from './client-session';
import type { Status } from './status';

type Secrets = ReadonlyMap<string, Uint8Array>;

/** A build's Dockerfile, and access to its context. */
export interface Sources {
  /** The Dockerfile's name as the user sees it. */
  readonly filename: string;
  readonly text: string;
  /** The Dockerfile's name in the archive. */
  readonly dockerfile: string;
  /**
   * Fetches the build context. With `isShown`, the transfer is shown as a build step; callers set it if the Dockerfile
   * copies from the context.
   */
  archive(isShown: boolean, secrets?: Secrets): Promise<Uint8Array | LazyBytes>;
}

/** The Dockerfile's name in the context archive. The builder reads it, but COPY never sees it. */
const hiddenDockerfile = '.dockerfile.0';

/** Fetches the Dockerfile. `sessionFor` returns the session that offers the named folder. */
export async function fetchBuildSources(
  options: Options,
  status: Status,
  sessionFor: (folder: string) => Promise<ClientSession>,
): Promise<Sources> {
  const filename = options.get('filename') || 'Dockerfile';
  const missing = () => new Error(`failed to read dockerfile: open ${filename}: no such file or directory`);
  const remote = options.get('context');
  if (remote !== undefined) {
    if (!remote.startsWith('http://buildkit-session/'))
      throw notSimulatedGrpcError(`the context ${remote}`, 'clone the repository and build its folder');
    status.begin('[internal] load remote build context');
    const sent = await (await sessionFor('')).upload(new URL(remote));
    const entries = readTar(archiveIn(sent), { links: true });
    const entry = entries.find(({ name }) => name === posix.normalize(filename));
    status.end();
    if (!entry) throw missing();
    const archive = async (_: boolean, secrets?: Secrets) =>
      secrets ? writeLazyTar(withSecrets(entries, secrets)) : sent;
    return { filename, text: tarEntryText(entry), dockerfile: filename, archive };
  }
  const read = async (step: string, folder: string, names: readonly string[]) => {
    status.begin(`[internal] load ${step}`);
    const texts = await (await sessionFor(folder)).texts(folder, names);
    // Report at least two bytes, which is the size of an empty folder's listing.
    status.note(`transferring ${folder}:`, Math.max(Buffer.byteLength(texts.join('')), 2));
    status.end();
    return texts;
  };
  const [text, ownIgnored] = await read(`build definition from ${filename}`, 'dockerfile', [
    filename,
    `${filename}.dockerignore`,
  ]);
  if (text === undefined) throw missing();
  const archive = async (isShown: boolean, secrets?: Secrets) => {
    const [ignored = ''] = ownIgnored === undefined ? await read('.dockerignore', 'context', ['.dockerignore']) : [];
    if (isShown) status.begin('[internal] load build context');
    const entries = await (await sessionFor('context')).folder('context', ownIgnored ?? ignored);
    const bytes = entries.reduce((sum, { data }) => sum + data.length, 0);
    const own = { name: hiddenDockerfile, kind: 'file', mode: 0o600, time: 0, data: Buffer.from(text) } as const;
    const all = [...entries.filter(({ name }) => name !== hiddenDockerfile), own];
    const packed = LazyBytes.of(writeLazyTar(secrets ? withSecrets(all, secrets) : all));
    checkSize(packed.length);
    const spool = new Spool();
    for (const piece of packed.pieces()) spool.write(piece);
    if (isShown) status.note('transferring context:', bytes);
    status.end();
    return spool.end();
  };
  return { filename, text, dockerfile: hiddenDockerfile, archive };
}
