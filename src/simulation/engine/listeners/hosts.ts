/** An engine's listen address, as in Docker's `--host`. */
export type ListenAddress =
  | { readonly kind: 'unix'; readonly path: string }
  /** A Windows named pipe, with `path` in Windows notation. */
  | { readonly kind: 'npipe'; readonly path: string }
  | { readonly kind: 'tcp'; readonly host: string; readonly port: number };

const loopback = /^(localhost|127(\.\d{1,3}){3}|::1|\[::1\])$/;

/** The maximum length of a unix socket's path, in bytes. The kernel would truncate a longer one. */
export const longestSocketPath = process.platform === 'darwin' ? 103 : 107;

/** Throws if a socket's path is too long. */
export function checkSocketPath(path: string): void {
  const bytes = Buffer.byteLength(path);
  if (bytes > longestSocketPath)
    throw new Error(
      `${path}: the path of a socket may have at most ${longestSocketPath} bytes, but this one has ${bytes}; choose a shorter one`,
    );
}

/**
 * Parses `unix:///path`, `npipe:////./pipe/NAME`, `tcp://127.0.0.1:PORT`, `127.0.0.1:PORT` or `tcp://:PORT`. Throws a
 * plain Error for anything else, including non-loopback addresses, because the simulated engine has no access control.
 */
export function parseListenAddress(text: string): ListenAddress {
  if (text.startsWith('npipe://')) {
    const name = /^(?:\/\/|\\\\)\.[/\\]pipe[/\\]([^/\\]+)$/.exec(text.slice('npipe://'.length))?.[1];
    if (name === undefined) throw new Error(`${text}: give npipe:////./pipe/NAME`);
    return { kind: 'npipe', path: `\\\\.\\pipe\\${name}` };
  }
  if (text.startsWith('unix://')) {
    const path = text.slice('unix://'.length);
    if (!path.startsWith('/')) throw new Error(`${text}: the path of a unix socket must be absolute`);
    checkSocketPath(path);
    return { kind: 'unix', path };
  }
  const tcp = /^(?:tcp:\/\/)?(\[[^\]]+\]|[^:/]*):(\d+)\/?$/.exec(text);
  if (!tcp) throw new Error(`${text}: give unix:///path/docker.sock or tcp://127.0.0.1:PORT`);
  const [, given = '', digits = ''] = tcp;
  const host = given || 'localhost';
  if (!loopback.test(host)) {
    throw new Error(`${text}: only loopback addresses are allowed, such as tcp://127.0.0.1:${digits}`);
  }
  const port = Number(digits);
  if (port > 65_535) throw new Error(`${text}: no such port`);
  return { kind: 'tcp', host: host.replace(/^\[|\]$/g, ''), port };
}

/** Formats a listen address as clients write it. */
export function formatListenAddress(address: ListenAddress): string {
  if (address.kind === 'unix') return `unix://${address.path}`;
  if (address.kind === 'npipe') return `npipe://${address.path.replaceAll('\\', '/')}`;
  return `tcp://${address.host.includes(':') ? `[${address.host}]` : address.host}:${address.port}`;
}
