// Errors that nginx finds in a syntactically valid configuration.
import type { Directive } from './conf';
import { ConfigurationError, nginxDirectivesNamed } from './conf';

/** Directives that are allowed only once per block, but often repeated by mistake. */
const single =
  /^(?:alias|auth_basic|charset|client_max_body_size|default_type|gzip|keepalive_timeout|proxy_(?:buffering|http_version|pass|(?:connect|read|send)_timeout)|root|sendfile|server_tokens|try_files)$/;

/** Matches the built-in variables of nginx and of the modules in its images, by name or by prefix. */
const builtIn = new RegExp(
  `^(?:\\d|(?:arg|cookie|http|sent_http|sent_trailer|upstream|ssl|proxy|fastcgi|geoip|quic|realip|request|remote|server|time|limit|connections?|content|document|tcpinfo|uid|secure_link|date|gzip)_|(?:${(
    'ancient_browser args binary_remote_addr body_bytes_sent bytes_received bytes_sent connection host hostname http2 http3 https ' +
      'invalid_referer is_args is_request_port modern_browser msec msie nginx_version pid pipe query_string realpath_root request scheme ' +
      'secure_link slice_range status uri'
  ).replaceAll(' ', '|')})$)`,
);

/** Directives whose last argument may have variables. */
const withVariables =
  /^(?:add_header|alias|fastcgi_pass|proxy_pass|proxy_set_header|return|root|set|try_files|log_format)$/;

const everyOne = (block: readonly Directive[] = []): readonly Directive[] =>
  block.flatMap((one) => [one, ...(/^(?:if|limit_except|location|server)$/.test(one.name) ? everyOne(one.block) : [])]);

function mistakeOfProxy({ args: [url = ''] }: Directive, around: Directive | undefined): string | undefined {
  if (url.includes('$')) return undefined;
  if (!/^https?:\/\//i.test(url)) return 'invalid URL prefix';
  const isPrefix = around?.name === 'location' && !/^[~@]/.test(around.args[0] ?? '');
  if (isPrefix || !/^\w+:\/\/(?!unix:)[^/]+\//.test(url)) return undefined;
  return '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block';
}

/** Returns a location's path, which must be unique in its block. Undefined for regex and named locations. */
const pathOf = ({ args }: Directive): string | undefined =>
  /^[~@]/.test(args[0]!) ? undefined : args.join('').replace(/^\^~/, '');

/** Returns the error in a directive, if any, given the earlier directives in its block. */
function mistakeOf(one: Directive, before: readonly Directive[], around: Directive | undefined): string | undefined {
  const { name, args, block } = one;
  const [first = ''] = args;
  if (single.test(name) && nginxDirectivesNamed(before, name).length > 0) return `"${name}" directive is duplicate`;
  switch (name) {
    case 'proxy_pass':
      return mistakeOfProxy(one, around);
    case 'location':
      return pathOf(one) !== undefined &&
        nginxDirectivesNamed(before, name).some((other) => pathOf(other) === pathOf(one))
        ? `duplicate location "${args.at(-1)}"`
        : undefined;
    case 'listen':
      return first.includes('$') ? `host not found in "${first}" of the "listen" directive` : undefined;
    case 'upstream':
      if (nginxDirectivesNamed(before, name).some((other) => other.args[0] === first))
        return `duplicate upstream "${first}"`;
      return block?.length === 0 ? 'no servers are inside upstream' : undefined;
    case 'client_max_body_size':
      return /^\d+[kmg]?$/i.test(first) ? undefined : `"${name}" directive invalid value`;
  }
  return undefined;
}

function checkBlock(block: readonly Directive[], around?: Directive): void {
  const seen = new Map<string, Directive[]>();
  for (const one of block) {
    const before = seen.get(one.name) ?? [];
    const mistake = mistakeOf(one, before, around);
    if (mistake) throw new ConfigurationError(mistake, one);
    seen.set(one.name, [...before, one]);
    if (/^(?:if|limit_except|location|server)$/.test(one.name)) checkBlock(one.block ?? [], one);
  }
}

/** Checks that each port has at most one default server, and that each TLS port has a certificate. */
function checkPorts(http: readonly Directive[]): void {
  const lines = nginxDirectivesNamed(http, 'server').flatMap(({ block = [] }) =>
    nginxDirectivesNamed(block, 'listen').map((line) => ({
      line,
      block,
      place: line.args[0]!.replace(/^(?:\*:)?(?=\d+$)/, '0.0.0.0:'),
      isDefault: line.args.some((word) => /^default(?:_server)?$/.test(word)),
    })),
  );
  for (const [at, { line, place, isDefault }] of lines.entries())
    if (isDefault && lines.slice(0, at).some((other) => other.isDefault && other.place === place))
      throw new ConfigurationError(`a duplicate default server for ${place}`, line);
  for (const { line, place } of lines.filter(({ line }) => line.args.includes('ssl'))) {
    const blocks = lines.flatMap((other) => (other.place === place ? other.block : []));
    if (![...blocks, ...http].some(({ name }) => /^ssl_(?:certificate|reject_handshake)$/.test(name)))
      throw new ConfigurationError('no "ssl_certificate" is defined for the "listen ... ssl" directive', line);
  }
}

/**
 * Checks that all log formats and variables are defined. Environment variables don't count, because nginx doesn't read
 * them.
 */
function checkNames(directives: readonly Directive[]): void {
  const formats = ['combined', ...nginxDirectivesNamed(directives, 'log_format').map(({ args }) => args[0])];
  for (const one of nginxDirectivesNamed(directives, 'access_log')) {
    const [, format = 'combined'] = one.args;
    if (!formats.includes(format)) throw new ConfigurationError(`unknown log format "${format}"`, one);
  }
  const defined = new Set(
    directives.flatMap(({ name, args, block = [] }) => {
      const made = /^(?:geo|map|split_clients)$/.test(name) ? args.at(-1) : /set$/.test(name) ? args[0] : undefined;
      const patterns = [...args, ...(name === 'map' ? block.map((line) => line.name) : [])].join(' ');
      return [made?.slice(1), ...(patterns.match(/(?<=\(\?P?[<'])\w+/g) ?? [])].map((one) => one?.toLowerCase());
    }),
  );
  for (const { name, args } of directives) {
    const used = withVariables.test(name)
      ? args
          .join(' ')
          .toLowerCase()
          .match(/(?<=\$\{?)\w+/g)
      : undefined;
    const unknown = used?.find((one) => !builtIn.test(one) && !defined.has(one));
    if (unknown) throw new Error(`unknown "${unknown}" variable`);
  }
}

/**
 * Throws nginx's message for the first error in the `http` block. With `isExtended`, unknown variables pass, since
 * add-on modules define their own.
 */
export function checkHttp(http: readonly Directive[], isExtended: boolean): void {
  checkBlock(http);
  const directives = everyOne(http);
  // An included file that the simulation lacks may define the missing parts.
  if (nginxDirectivesNamed(directives, 'include').length > 0) return;
  checkPorts(http);
  if (!isExtended) checkNames(directives);
}
