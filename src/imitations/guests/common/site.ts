import type { Micros } from '../../../simulation/runtime';
import { millisecond } from '../../../simulation/runtime';
import type { HttpRequest, Process } from '../../../simulation/unix';
import { httpRequest } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { mediaTypes } from '../../../simulation/unix/programs/http/file-server';
import { httpDate } from '../../../simulation/unix/programs/http/http-client';

/** The name that a client asks for, without a port. */
export const askedHost = ({ headers }: HttpRequest): string => (headers.host ?? '').replace(/:\d+$/, '').toLowerCase();

/** The path that a client asks for, without its query. */
export const askedPath = ({ path }: HttpRequest): string => path.split('?')[0]!;

/** When a file was changed, as headers tell it; `tag` is made of that time (microseconds) and the size. */
export function headersOfFile(
  { fs }: Process,
  path: string,
  tag: (modified: number, size: number) => string,
): Readonly<Record<string, string>> {
  const { modified = 0, size = 0 } = fs.stat(path) ?? {};
  return { 'last-modified': httpDate(modified), etag: `"${tag(modified, size)}"`, 'accept-ranges': 'bytes' };
}

const types: Readonly<Record<string, string>> = { ...mediaTypes, ico: 'image/x-icon', xml: 'text/xml' };

export function typeOf(path: string, other = 'application/octet-stream'): string {
  return types[path.replace(/^.*\./, '').toLowerCase()] ?? other;
}

/** The pause between two turns of a server's own work: `usual` where its settings have none, or one in which no time would pass. */
export const pauseOf = (given: Micros, usual: Micros): Micros => (given >= millisecond ? given : usual);

/** A path below a folder: what leads out of it leads nowhere. */
export const below = (folder: string, path: string): string => normalizePath(`${folder}/${normalizePath(path)}`);

/** Whether only root may read a file. The workers of a server that root has started run as another user, unless `settings` name root. */
export function isOfRootAlone({ fs, user }: Process, file: string, settings = ''): boolean {
  const stat = fs.stat(file);
  if (stat?.uid !== 0 || stat.gid !== 0 || stat.mode & 0o004 || !/^(?:root|0|)$/.test(user)) return false;
  return !/^\s*user\s+root\b/m.test(fs.read(settings) ?? '');
}

/** A proxy's health check. It comes with each request here, so it takes no turn of a balancer: that would skip tasks. */
export const checkRequest = (path: string, host: string): HttpRequest =>
  httpRequest(path, { headers: { host }, isProbe: true, isSequel: true, isConfigured: true });
