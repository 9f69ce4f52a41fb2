/** The parsed content of the DNS panel's name field: `web`, `web:80`, a URL or an address. */
export interface QueryInput {
  readonly host: string;
  readonly port?: number;
  /** The path, set only for an `http://` URL. */
  readonly path?: string;
}

const usualPorts = new Map([
  ['http', 80],
  ['https', 443],
]);

export const isAddress = (text: string): boolean => /^(\d{1,3}(\.\d{1,3}){3}|[\da-f]*(:[\da-f]*){2,7})$/i.test(text);

/** Parses the name field. Drops a URL's login and query, so that no credentials enter the history. */
export function parseQueryInput(text: string): QueryInput {
  const whole = text.trim().replace(/^(["'`])(.*)\1$/, '$2');
  if (isAddress(whole)) return { host: whole };
  const [, scheme = '', rest = ''] = /^(?:([\w+.:-]+):\/\/)?(.*)$/s.exec(whole)!;
  const isHttp = /^https?$/i.test(scheme);
  // A database's password may contain a slash, and a web page's path may contain an @.
  const place = rest.replace(isHttp ? /^[^/?#]*@/ : /^.*@/s, '');
  const [, bracketed, plain = '', digits, path = '/'] = /^(?:\[([^\]]*)\]|([^:/?#]*))(?::(\d*))?(\/[^?#]*)?/.exec(
    place,
  )!;
  const port = digits ? Number(digits) : usualPorts.get(scheme.toLowerCase());
  const host = bracketed ?? plain;
  if (!port || port > 65_535) return { host };
  return { host, port, ...(scheme.toLowerCase() === 'http' && { path }) };
}

/** The inverse of `parseQueryInput`. */
export function formatQueryInput({ host, port, path }: QueryInput): string {
  if (port === undefined) return host;
  const name = host.includes(':') ? `[${host}]` : host;
  return path === undefined ? `${name}:${port}` : `http://${name}${port === 80 ? '' : `:${port}`}${path}`;
}
