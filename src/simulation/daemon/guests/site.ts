import type { Micros } from '../../runtime';
import { millisecond } from '../../runtime';
import type { HttpRequest, Process } from '../../unix';
import { httpRequest } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import { mediaTypes } from '../../unix/programs/http/file-server';
import { httpDate } from '../../unix/programs/http/http-client';

/** Returns the request's host name, in lower case and without the port. */
export const askedHost = ({ headers }: HttpRequest): string => (headers.host ?? '').replace(/:\d+$/, '').toLowerCase();

/** Returns the request's path without the query string. */
export const askedPath = ({ path }: HttpRequest): string => path.split('?')[0]!;

/**
 * Returns `Last-Modified`, `ETag` and `Accept-Ranges` for a file. `tag` builds the ETag from the modification time
 * (microseconds) and the size.
 */
export function headersOfFile(
  { fs }: Process,
  path: string,
  tag: (modified: number, size: number) => string,
): Readonly<Record<string, string>> {
  const { modified = 0, size = 0 } = fs.stat(path) ?? {};
  return { 'last-modified': httpDate(modified), etag: `"${tag(modified, size)}"`, 'accept-ranges': 'bytes' };
}

const types: Readonly<Record<string, string>> = { ...mediaTypes, ico: 'image/x-icon', xml: 'text/xml' };

export function mediaTypeOfFile(path: string, other = 'application/octet-stream'): string {
  return types[path.replace(/^.*\./, '').toLowerCase()] ?? other;
}

/**
 * Returns the interval of a server's periodic work: the configured one, or `usual` if that is missing or below a
 * millisecond.
 */
export const workInterval = (given: Micros, usual: Micros): Micros => (given >= millisecond ? given : usual);

/** Joins a folder and a path. `..` in the path can't leave the folder. */
export const joinWithin = (folder: string, path: string): string => normalizePath(`${folder}/${normalizePath(path)}`);

/**
 * Returns true if a server's workers can't read a file that only root may read. A server started by root runs its
 * workers as another user, unless the `settings` file says `user root`.
 */
export function isReadableOnlyByRoot({ fs, user }: Process, file: string, settings = ''): boolean {
  const stat = fs.stat(file);
  if (stat?.uid !== 0 || stat.gid !== 0 || stat.mode & 0o004 || !/^(?:root|0|)$/.test(user)) return false;
  return !/^\s*user\s+root\b/m.test(fs.read(settings) ?? '');
}

/**
 * Builds a proxy's health check request. The simulation sends a check with every client request, so the check must not
 * advance a load balancer's round robin, which would then skip tasks.
 */
export const healthCheckRequest = (path: string, host: string): HttpRequest =>
  httpRequest(path, { headers: { host }, isProbe: true, isSequel: true, isConfigured: true });
