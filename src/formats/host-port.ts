/**
 * Splits `HOST:PORT` or `[HOST]:PORT` as Go does. Any other text, such as a bare IPv6 address, is a host without a
 * port.
 */
export function splitHostPort(text: string): readonly [host: string, port?: string] {
  const [, inBrackets, plain, port] = /^(?:\[([^[\]]*)\]|([^:[\]]*)):([^:[\]]*)$/.exec(text) ?? [];
  return port === undefined ? [text] : [inBrackets ?? plain!, port];
}

export const joinHostPort = (host: string, port: string | number): string =>
  host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
