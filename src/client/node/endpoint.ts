import { hiddenValue } from '../../formats/credentials';

export interface EngineEndpoint {
  /**
   * The address: `unix:///path`, `npipe:////./pipe/name`, `tcp://host:port[/base]`, `http(s)://host:port` or
   * `ssh://[user@]host[:port][/socket]`. Omitted parts have Docker's defaults, so `host:2375`, `tcp://:2375` and
   * `unix://` are valid too.
   */
  readonly host: string;
  readonly tls?: EngineTls;
}

export interface EngineTls {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  /** True to skip the verification of the engine's certificate. */
  readonly skipVerify?: boolean;
  /** The path of a required CA file that doesn't exist. If set, no request is sent to the engine. */
  readonly missing?: string;
}

export type ParsedHost =
  | { readonly kind: 'socket'; readonly path: string }
  /** `base` is the prefix of each request's path, and is empty or begins with a slash. */
  | {
      readonly kind: 'tcp';
      readonly host: string;
      readonly port: number;
      readonly secure: boolean;
      readonly base: string;
    }
  | SshHost;

export interface SshHost {
  readonly kind: 'ssh';
  readonly host: string;
  readonly user?: string;
  readonly port?: number;
  readonly path?: string;
  /** Another machine. ssh then jumps through `host`, and uses the same login there. */
  readonly jumpTo?: JumpTarget;
}

export interface JumpTarget {
  readonly address: string;
  /** The name of its host key, if that has to replace the jump host's `HostKeyAlias`. */
  readonly hostKeyAlias?: string | undefined;
}

/** Returns ssh's options for the target. The jump host's shared connection would lead to the jump host itself. */
export function listTargetOptions({ address, hostKeyAlias }: JumpTarget): string[] {
  const alias = hostKeyAlias === undefined ? [] : ['-o', `HostKeyAlias=${hostKeyAlias}`];
  return ['-o', `HostName=${address}`, '-o', 'ControlPath=none', ...alias];
}

/** Returns ssh's last arguments before the remote command: the user, the port and the host. */
export function listLoginArguments({ user, port, host }: SshHost): string[] {
  return [...(user === undefined ? [] : ['-l', user]), ...(port === undefined ? [] : ['-p', String(port)]), '--', host];
}

/** Writes a login as `ssh -J` takes it: `[user@]host[:port]`. */
export function sshDestination({ user, host, port }: Pick<SshHost, 'user' | 'host' | 'port'>): string {
  const machine = host.includes(':') ? `[${host}]` : host;
  return `${user === undefined ? '' : `${user}@`}${machine}${port === undefined ? '' : `:${port}`}`;
}

/** The docker command takes this port for `tcp://HOST`, also with TLS. */
const tcpPort = 2375;
const httpsPort = 2376;

/** Hides the password or token in an address, even in an invalid address. An SSH user name stays visible. */
export function redactedHost(host: string): string {
  if (/^\s*(?:unix|npipe):/.test(host)) return host;
  return host
    .replace(/^(\s*(?:\w+:\/+)?)([^:]*?:)?(.*)@/s, (all, scheme: string, user = '') =>
      !user && /^\s*(?:ssh:|$)/.test(scheme) ? all : `${scheme}${user}${hiddenValue}@`,
    )
    .replace(/\?.*=.*/s, `?${hiddenValue}`);
}

/** Parses an engine's address in the form of DOCKER_HOST. Throws a plain Error that describes the problem. */
export function parseHost({ host: text, tls }: EngineEndpoint): ParsedHost {
  if (tls?.missing)
    throw new Error(`unable to resolve docker endpoint: open ${tls.missing}: no such file or directory`);
  const host = withHostDefaults(text.trim());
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
  // The address is parsed with a dummy scheme, because `URL` would drop a port that is the real scheme's default.
  const url = scheme === '' ? undefined : URL.parse(`x://${rest}`);
  if (!url?.hostname)
    throw new Error(`${redactedHost(host)}: give unix:///path/docker.sock, tcp://HOST:PORT or ssh://USER@HOST`);
  const port = url.port === '' ? undefined : Number(url.port);
  if (scheme === 'ssh') {
    if (url.password) throw new Error('ssh: passwords in the address are not supported; use a key');
    if (url.hostname.startsWith('-')) throw new Error(`${redactedHost(host)}: not a host name`);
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
  return { kind: 'tcp', host: url.hostname, port: port ?? (scheme === 'https' ? httpsPort : tcpPort), secure, base };
}

/** Fills in Docker's defaults for the omitted parts of an address. */
function withHostDefaults(host: string): string {
  if (host === 'unix://') return 'unix:///var/run/docker.sock';
  if (host === 'npipe://') return 'npipe:////./pipe/docker_engine';
  if (/^[^/:]*:\d+(?:\/|$)/.test(host)) return withHostDefaults(`tcp://${host}`);
  return host.replace(/^(tcp:\/\/)(?=:|$)/, '$1localhost');
}
