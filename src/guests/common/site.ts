import type { SandboxEndpoint } from '../../network/libnetwork';
import type { Micros } from '../../sim';
import { millisecond } from '../../sim';
import type { Store } from '../../swarm/store';
import type { HttpRequest, Process, Wait } from '../../unix';
import { httpRequest } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import { httpDate } from '../../unix/programs/http-client';
import type { HttpReply } from './http';

/** What an engine's socket tells of the services and containers around. */
export interface Neighbours {
  /** The swarm's services with their labels, as the node's own engine tells them if it is a manager's, or another manager. */
  services(asked: 'here' | 'a manager'): readonly Labelled[];
  /** All that the managers know, for those who may ask them. */
  swarm(asked: 'here' | 'a manager'): Store | undefined;
  /** The running containers of the node. */
  containers(): readonly Labelled[];
  /** The same containers with their variables, exposed ports and interfaces. */
  settings(): readonly Configured[];
  /** The running containers of the node that had started at a moment, with their use of the machine until then. */
  usage(at: Micros): readonly Usage[];
  /** Addresses of a container of the node. */
  addressesOf(name: string): readonly string[];
}

export interface Labelled {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The first port that its image exposes. */
  readonly port?: number | undefined;
  /** Whether a task of the service runs. */
  runs?(): boolean;
  /** The container has a health check, and isn't healthy. */
  readonly isUnwell?: boolean;
}

interface Configured extends Labelled {
  readonly env: readonly string[];
  readonly ports: readonly number[];
  readonly endpoints: readonly SandboxEndpoint[];
}

export const variablesOf = (env: readonly string[] = []): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(env.map((pair) => pair.split(/=(.*)/s)));

export interface Usage extends Labelled {
  readonly id: string;
  readonly image: string;
  readonly started: Micros;
  readonly cpuSeconds: number;
  /** Processors that it may use; infinite without a limit. */
  readonly quota: number;
  /** Bytes. */
  readonly memory: number;
  /** Bytes that it may use; 0 without a limit. */
  readonly limit: number;
}

/** Whether a server speaks TLS on a port. Where its settings don't say it, the port's number does. */
export const hasTls = (site: Site | undefined, port: number): boolean =>
  site?.speaksTls?.(port) ?? port % 1_000 === 443;

/** A web server that answers from a container's files and settings. It is made with the first request that comes. */
export interface Site {
  /** It runs a user's program, whose answer to the next health check may be another. */
  readonly mayChange?: boolean;
  /** Data that clients gave it and no file has, for a stored swarm. `recall` takes it back, and any texts may come there. */
  memory?(): Memory;
  recall?(memory: Memory): void;
  /** Whether it listens on a port; undefined where the image's description says it. */
  listens?(port: number, client?: string): boolean | undefined;
  /** Whether it surely listens for IPv4 alone there. */
  lacksIPv6?(port: number): boolean;
  answer(port: number, request: HttpRequest): HttpReply;
  /** The request as the image's description knows it, where the server's pages are below a path. */
  withoutPrefix?(request: HttpRequest): HttpRequest;
  /** Whether its settings put TLS on a port; undefined where they don't say it. */
  speaksTls?(port: number): boolean | undefined;
  /** The file with the certificates that it shows to a client who starts TLS. */
  certificateFile?(port: number, request: HttpRequest): string | undefined;
  /** Those certificates, where they aren't in one file. */
  certificates?(port: number, request: HttpRequest): string;
  /** The server that takes its place because its code has changed; undefined while it goes on. */
  reloaded?(): Site | undefined;
  /** Gives it a signal; false when it does nothing with that. */
  hears?(signal: number): boolean;
  /** Does by itself, as long as the container runs, what its settings say. A program that ends gives its exit code. */
  work?(): Generator<Wait, number | undefined, void>;
}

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

const types: Readonly<Record<string, string>> = {
  css: 'text/css',
  gif: 'image/gif',
  htm: 'text/html',
  html: 'text/html',
  ico: 'image/x-icon',
  jpg: 'image/jpeg',
  js: 'application/javascript',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain',
  xml: 'text/xml',
};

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

/** Texts by their names. */
export type Memory = readonly (readonly [name: string, text: string])[];
