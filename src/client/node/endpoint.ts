import { hiddenValue } from '../../formats/credentials';

/** Where an engine is, and what is needed to speak with it. */
export interface EngineEndpoint {
  /**
   * `unix:///path`, `npipe:////./pipe/name`, `tcp://host:port[/base]`, `http(s)://host:port` or `ssh://[user@]host[:port][/socket]`.
   * What is left out is as Docker has it: `host:2375`, `tcp://:2375` and `unix://` are addresses, too.
   */
  readonly host: string;
  readonly tls?: EngineTls;
}

export interface EngineTls {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  /** The engine's certificate is not checked. */
  readonly skipVerify?: boolean;
  /** The file of the authority that was asked for and isn't there: nothing is sent to the engine without it. */
  readonly missing?: string;
}

export type ParsedHost =
  | { readonly kind: 'socket'; readonly path: string }
  /** `base` comes before the path of each request; it is empty or begins with a slash. */
  | {
      readonly kind: 'tcp';
      readonly host: string;
      readonly port: number;
      readonly secure: boolean;
      readonly base: string;
    }
  | {
      readonly kind: 'ssh';
      readonly host: string;
      readonly user?: string;
      readonly port?: number;
      readonly path?: string;
    };

/** Ports as Docker assumes them. */
const plainPort = 2375;
const tlsPort = 2376;

/** An address without the password or token in it, also where the address is invalid. An SSH user stays. */
export function shownHost(host: string): string {
  if (/^\s*(?:unix|npipe):/.test(host)) return host;
  return host
    .replace(/^(\s*(?:\w+:\/+)?)([^:]*?:)?(.*)@/s, (all, scheme: string, user = '') =>
      !user && /^\s*(?:ssh:|$)/.test(scheme) ? all : `${scheme}${user}${hiddenValue}@`,
    )
    .replace(/\?.*=.*/s, `?${hiddenValue}`);
}

/** Reads an engine's address as DOCKER_HOST has it. Throws a plain Error that says what is wrong. */
export function parseHost({ host: text, tls }: EngineEndpoint): ParsedHost {
  if (tls?.missing)
    throw new Error(`unable to resolve docker endpoint: open ${tls.missing}: no such file or directory`);
  const host = completeHost(text.trim());
  if (host.startsWith('unix://')) {
    const path = host.slice('unix://'.length);
    if (!path.startsWith('/')) throw new Error(`${host}: the path of a unix socket must be absolute`);
    return { kind: 'socket', path };
  }
  if (host.startsWith('npipe://')) {
    const path = host.slice('npipe://'.length).replaceAll('/', '\\');
    if (path.length < 2) throw new Error(`${host}: the name of the pipe is missing`);
    return { kind: 'socket', path };
  }
  const [, scheme = '', rest = ''] = /^(tcp|http|https|ssh):\/\/(.+)$/.exec(host) ?? [];
  // `URL` leaves out the port that a scheme has by itself, so one without such a port is read.
  const url = scheme === '' ? undefined : tryUrl(`x://${rest}`);
  if (!url?.hostname)
    throw new Error(`${shownHost(host)}: give unix:///path/docker.sock, tcp://HOST:PORT or ssh://USER@HOST`);
  const port = url.port === '' ? undefined : Number(url.port);
  if (scheme === 'ssh') {
    if (url.password) throw new Error('ssh: a password in the address is not taken; use a key');
    if (url.hostname.startsWith('-')) throw new Error(`${shownHost(host)}: not a host name`);
    const user = decodeURIComponent(url.username);
    return {
      kind: 'ssh',
      host: url.hostname.replace(/^\[|\]$/g, ''),
      ...(user && { user }),
      ...(port !== undefined && { port }),
      ...(url.pathname.length > 1 && { path: url.pathname }),
    };
  }
  const secure = scheme === 'https' || tls !== undefined;
  const base = url.pathname.replace(/\/+$/, '');
  return { kind: 'tcp', host: url.hostname, port: port ?? (secure ? tlsPort : plainPort), secure, base };
}

/** An address with what Docker puts where something is left out. */
function completeHost(host: string): string {
  if (host === 'unix://') return 'unix:///var/run/docker.sock';
  if (host === 'npipe://') return 'npipe:////./pipe/docker_engine';
  if (/^[^/:]*:\d+(?:\/|$)/.test(host)) return completeHost(`tcp://${host}`);
  return host.replace(/^(tcp:\/\/)(?=:|$)/, '$1localhost');
}

function tryUrl(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}
