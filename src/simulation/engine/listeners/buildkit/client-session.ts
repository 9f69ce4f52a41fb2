import type http2 from 'node:http2';
import { posix } from 'node:path';
import { LazyBytes, longestArchive } from '../../../../formats/lazy-bytes';
import type { TarEntry } from '../../../unix/archive/tar';
import { Spool } from '../spool';
import { callGrpcMethod, frame, GrpcError, grpcCodes } from './grpc';
import type { Message } from './protobuf';

/** The packet types of the protocol with which a BuildKit client transfers a folder. */
export const packets = { stat: 0, request: 1, data: 2, finish: 3, error: 4 } as const;

/** The bits of Go's file modes. `special` covers pipes, sockets and devices. */
export const modes = { folder: 2 ** 31, link: 2 ** 27, special: 2 ** 26 + 2 ** 25 + 2 ** 24 + 2 ** 21 + 2 ** 19 };

/** The bytes that a tar entry needs besides its contents. */
const entryHead = 512;

export function checkSize(size: number): void {
  if (size <= longestArchive) return;
  const most = `${longestArchive / 2 ** 20} MiB`;
  throw new Error(`the build context is larger than ${most}: list what the build doesn't need in .dockerignore`);
}

/**
 * Converts a client's file metadata to a tar entry, or undefined for a special file. Throws for a path that leaves the
 * folder.
 */
function entryOf(stat: Message): Omit<TarEntry, 'data'> | undefined {
  const [name, mode, target] = [stat.text(1), stat.number(2), stat.text(7)];
  if (`${name}${target}`.includes('\0') || name.split('/').some((part) => ['', '.', '..'].includes(part)))
    throw new Error(`invalid path ${JSON.stringify(name)} in the build context`);
  if (mode & modes.special) return undefined;
  const kind = mode & modes.folder ? 'folder' : mode & modes.link ? 'link' : 'file';
  // Go uses other bits than Unix for setuid, setgid and sticky.
  const bits = (mode & 0o777) | ((mode >> 12) & 0o6000) | ((mode >> 11) & 0o1000);
  const time = Math.min(Math.max(Math.floor(stat.number(6) / 1e9), 0), 2 ** 33 - 1);
  return { name, kind, mode: bits, time, ...(kind === 'link' && { target }) };
}

/**
 * The connection on which a BuildKit client offers its files and credentials to one build. Here the engine makes the
 * gRPC calls, and the client responds.
 */
export class ClientSession {
  constructor(
    private readonly connection: http2.ClientHttp2Session,
    private readonly signal: AbortSignal,
  ) {}

  /** Fetches the texts of files in a folder, in the order of `names`. A missing file yields undefined. */
  async texts(folder: string, names: readonly string[]): Promise<(string | undefined)[]> {
    const entries = await this.#copy(folder, 'followpaths', names);
    return names.map((name) => {
      // Follow symbolic links among the fetched entries, since the client sends each link together with its target.
      let path = posix.normalize(name);
      for (let hops = 0; hops < 40; hops++) {
        const entry = entries.find((candidate) => candidate.name === path);
        if (entry?.kind === 'file') return tarEntryText(entry);
        if (entry?.target === undefined) break;
        path = posix.resolve('/', posix.dirname(path), entry.target).slice(1);
      }
      return undefined;
    });
  }

  /** Fetches a folder without the files that a `.dockerignore` excludes. The client applies the patterns. */
  folder(folder: string, ignored: string): Promise<TarEntry[]> {
    const patterns = ignored
      .split('\n')
      .filter((line) => !line.startsWith('#') && line.trim() !== '')
      .map((line) => {
        const [, keep = '', pattern = ''] = /^(!?)\s*(.*)/s.exec(line.trim())!;
        return keep + posix.normalize(pattern).replace(/^\/(?=.)/, '');
      });
    return this.#copy(folder, 'exclude-patterns', patterns);
  }

  /** Copies files from the client, which lists them first and then sends the requested ones, interleaved. */
  async #copy(folder: string, filter: string, patterns: readonly string[]): Promise<TarEntry[]> {
    const headers = { 'dir-name': folder, [filter]: patterns.map(encodeURIComponent), [`${filter}-encoded`]: '1' };
    const { stream, answers } = callGrpcMethod(
      this.connection,
      '/moby.filesync.v1.FileSync/DiffCopy',
      headers,
      this.signal,
    );
    const listed: { readonly entry: ReturnType<typeof entryOf>; readonly parts: [number, number][] }[] = [];
    const spool = new Spool();
    let awaited: Set<number> | undefined;
    let size = 0;
    let announced = 0;
    let isComplete = false;
    for await (const packet of answers) {
      const [kind, id, data] = [packet.number(1), packet.number(3), packet.bytes(4)];
      if (kind === packets.error) throw new Error(`error from sender: ${data}`);
      if (kind === packets.finish && isComplete) continue;
      if (kind === packets.stat && !awaited && packet.has(2)) {
        const stat = packet.message(2);
        listed.push({ entry: entryOf(stat), parts: [] });
        size += entryHead + stat.bytes(1).length + stat.bytes(7).length;
        if (listed.at(-1)!.entry?.kind === 'file') announced += Math.max(stat.number(5), 0);
        checkSize(size + announced);
      } else if (kind === packets.stat && !awaited) {
        awaited = new Set(listed.flatMap(({ entry }, number) => (entry?.kind === 'file' ? [number] : [])));
        stream.write(Buffer.concat([...awaited].map((number) => frame({ 1: packets.request, 3: number }))));
      } else if (kind !== packets.data || !awaited?.has(id)) throw new Error('invalid packet in the build context');
      else if (data.length === 0) awaited.delete(id);
      else {
        // Count a minimum size per chunk, because each chunk takes some memory besides its bytes.
        size += Math.max(data.length, entryHead);
        checkSize(size);
        listed[id]!.parts.push([spool.length, spool.length + data.length]);
        spool.write(data);
      }
      if (awaited?.size !== 0) continue;
      isComplete = true;
      stream.end(frame({ 1: packets.finish }));
    }
    if (!isComplete) throw new Error('unexpected EOF');
    const all = LazyBytes.of(spool.end());
    return listed.flatMap(({ entry, parts }) =>
      entry ? [{ ...entry, data: LazyBytes.joined(parts.map(([from, to]) => all.part(from, to))) }] : [],
    );
  }

  /** Fetches the archive that the client reads from its standard input. */
  async upload({ host, pathname }: URL): Promise<Uint8Array | LazyBytes> {
    const headers = { urlhost: host, urlpath: pathname };
    const spool = new Spool();
    for await (const piece of callGrpcMethod(this.connection, '/moby.upload.v1.Upload/Pull', headers, this.signal)
      .answers) {
      checkSize(spool.length + piece.bytes(1).length);
      spool.write(piece.bytes(1));
    }
    return spool.end();
  }

  /** Fetches a secret by its ID. Returns undefined if the client doesn't have it. */
  async secret(id: string): Promise<Uint8Array | undefined> {
    const { stream, answers } = callGrpcMethod(
      this.connection,
      '/moby.buildkit.secrets.v1.Secrets/GetSecret',
      {},
      this.signal,
    );
    stream.end(frame({ 1: id }));
    let data: Uint8Array | undefined;
    try {
      for await (const given of answers) data = given.bytes(1);
    } catch (error) {
      const isAbsent =
        error instanceof GrpcError && (error.code === grpcCodes.notFound || error.code === grpcCodes.unimplemented);
      if (!isAbsent) throw error;
    }
    return data;
  }

  /** Fetches the client's credentials for a registry, encoded for the `X-Registry-Auth` header. */
  async account(host: string): Promise<string> {
    const { stream, answers } = callGrpcMethod(this.connection, '/moby.filesync.v1.Auth/Credentials', {}, this.signal);
    stream.end(frame({ 1: host }));
    let account = {};
    for await (const given of answers) {
      const [username, secret] = [given.text(1), given.text(2)];
      account = username === '' ? { identitytoken: secret } : { username, password: secret };
    }
    return Buffer.from(JSON.stringify(account)).toString('base64').replaceAll('+', '-').replaceAll('/', '_');
  }
}

/** The maximum size of a Dockerfile or `.dockerignore`, in bytes. */
const longestFile = 2 ** 20;

export function tarEntryText({ name, data }: TarEntry): string {
  if (data.length > longestFile) throw new Error(`${name} is larger than 1 MiB`);
  return new TextDecoder().decode(LazyBytes.of(data).all());
}
