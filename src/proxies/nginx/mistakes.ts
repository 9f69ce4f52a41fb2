// Errors that nginx finds in a syntactically valid configuration.
import { isNginxVariable, nginxLackedWord, nginxLacksDirective } from '../../formats/proxies/nginx/table';
import { certbotOptions } from '../../formats/proxies/nginx/understood';
import type { Directive } from './conf';
import { ConfigurationError, nginxDirectivesNamed } from './conf';

/** Directives that are allowed only once per block, but often repeated by mistake. */
const single =
  /^(?:alias|auth_basic|charset|client_max_body_size|default_type|gzip|keepalive_timeout|proxy_(?:buffering|http_version|pass|(?:connect|read|send)_timeout)|root|sendfile|server_tokens|try_files)$/;

/** Matches the directives in whose arguments nginx certainly looks for variables. */
const withVariables =
  /^(?:add_header|alias|(?:fastcgi|uwsgi)_(?:pass|param)|proxy_(?:pass|set_header|cache_key)|return|root|set|try_files|log_format|map|limit_(?:req|conn)_zone|auth_request_set)$/;
const usedVariable = /(?<=\$\{?)[a-z_]\w*/gi;
const namedGroup = /(?<=\(\?P?[<'])\w+/g;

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

function checkLogFormats(directives: readonly Directive[]): void {
  const formats = ['combined', ...nginxDirectivesNamed(directives, 'log_format').map(({ args }) => args[0])];
  for (const one of nginxDirectivesNamed(directives, 'access_log')) {
    const [, format = 'combined'] = one.args;
    if (!formats.includes(format)) throw new ConfigurationError(`unknown log format "${format}"`, one);
  }
}

function variablesDefinedBy({ name, args, block = [] }: Directive): string[] {
  const made = /^(?:geo|map|split_clients)$/.test(name) ? args.slice(-1) : args.slice(0, Number(name.endsWith('set')));
  const patterns = [...args, ...(name === 'map' ? block.map((line) => line.name) : [])].join(' ');
  return [...made.map((variable) => variable.slice(1)), ...(patterns.match(namedGroup) ?? [])];
}

/**
 * Returns the variables in the `http` block that are neither built in nor defined, each with its directive. Environment
 * variables don't count, because nginx doesn't read them.
 */
export function unknownVariables(http: readonly Directive[], version: string | undefined) {
  const directives = everyOne(http);
  const defined = new Set(directives.flatMap(variablesDefinedBy).map((variable) => variable.toLowerCase()));

  return directives.flatMap(({ name, args, block = [] }) => {
    const inner = name === 'map' || name === 'upstream' ? block.flatMap((line) => line.args) : [];
    const used = [...args, ...inner].join(' ').toLowerCase().match(usedVariable) ?? [];
    return used
      .filter((variable) => !defined.has(variable) && !isNginxVariable(variable, version))
      .map((variable) => ({ variable, directive: name }));
  });
}

/** Throws nginx's message for the first directive or parameter that this version doesn't have. */
function checkVersion(block: readonly Directive[], version: string, around = ''): void {
  for (const directive of block) {
    const { name, args } = directive;
    if (nginxLacksDirective(name, version)) throw new ConfigurationError(`unknown directive "${name}"`, directive);

    const word = nginxLackedWord(around, [name, ...args], version);
    if (word === name) throw new ConfigurationError(`"${name}" directive is not allowed here`, directive);
    if (word) throw new ConfigurationError(`invalid parameter "${word}"`, directive);

    if (/^(?:if|location|server|upstream)$/.test(name)) checkVersion(directive.block ?? [], version, name);
  }
}

/**
 * Throws nginx's message for the first error in the `http` block. With `isExtended`, unknown variables pass, since
 * add-on modules define their own.
 */
export function checkHttp(http: readonly Directive[], isExtended: boolean, version: string | undefined): void {
  if (version) checkVersion(http, version);
  checkBlock(http);
  const directives = everyOne(http);
  // An included file that the simulation lacks may define the missing parts.
  if (nginxDirectivesNamed(directives, 'include').some(({ args: [file = ''] }) => !certbotOptions.test(file))) return;
  checkPorts(http);
  if (isExtended) return;

  checkLogFormats(directives);
  const unknown = unknownVariables(http, version).find(({ directive }) => withVariables.test(directive));
  if (unknown) throw new Error(`unknown "${unknown.variable}" variable`);
}
