// The directives of Caddy that the simulation imitates, or that can't affect a route. A trial request names all others.

import { settingList } from '../../../../formats/proxies/known-settings';
import type { ProxyVisit } from '../../../../simulation/daemon/proxy-routes';
import type { HttpRequest } from '../../../../simulation/unix';
import type { Files } from '../../../../simulation/unix/files';
import { noteUnknown } from '../trial/visits';
import type { CaddySite, Directive } from './caddyfile';
import { conditionsOfMatcher, matcherOf, matchingDirectives, withMatchers } from './matchers';

const upstreams = String.raw`(?:(?:(?:http|h2c)://)?[\w.-]+(?::\d+)?(?:\s|$))*`;
const knownText = String.raw`(?:[^{]|\{(?:host|hostport|path|query|scheme|uri)\})*`;

/** In these lists, a dot joins a directive and a line of its block. */
const isListed = settingList(String.raw`
  handle= handle_path= route= handle_errors respond respond.* error abort root file_server file_server.* templates
  {redir,rewrite,try_files}=${knownText} uri=(?:strip_prefix\s/|strip_suffix\s|replace\s)[^*{]* metrics
  header header.* request_header encode=(?:\s?(?:gzip|zstd))* encode.{gzip,zstd,minimum_length}=\d* vars vars.*
  log log.output=stdout|stderr|discard|file\s.+ log.output.roll_* log.format=json|console log.level=debug|info|warn|error
  request_body request_body.max_size=\d+(?:[kmg]i?)?b?
  tls=internal|\S+[@\s]\S+| tls.protocols=(?:\s?tls1\.[23])+ basic{_,}auth basic{_,}auth.*=\S{59,}|\(.* bind=0\.0\.0\.0
  forward_auth=${upstreams} forward_auth.{uri,copy_headers*,header_up} reverse_proxy{,.to}=${upstreams}
  reverse_proxy.header_{up,down}=.+ reverse_proxy.trusted_proxies=private_ranges|[\d\s./]+
  reverse_proxy.{lb_retries,max_fails}=\d+ reverse_proxy.flush_interval=-1|\d+m?s
  reverse_proxy.{lb_try_duration,lb_try_interval,fail_duration}=TIME
  reverse_proxy.lb_policy=(?:random|first|(?:weighted_)?round_robin|least_conn|\w+_hash|header|cookie)\b.*
  reverse_proxy.health_{uri,path}=/.* reverse_proxy.health_port=\d+ reverse_proxy.health_status=\d\d\d|\dxx
  reverse_proxy.health_{interval,timeout}=TIME reverse_proxy.dynamic=a(?:\s.*)? reverse_proxy.dynamic.{name,port,refresh}
  reverse_proxy.transport=http reverse_proxy.transport.{keepalive,compression}=off|TIME
  reverse_proxy.transport.{dial,read,write,response_header}_timeout=TIME`);

const isListedGlobally = settingList(`
  debug email admin admin.* log log.* metrics metrics.* grace_period=TIME persist_config=off local_certs skip_install_trust
  acme_ca auto_https=off|disable_redirects http_port=80 https_port=443
  servers servers.{metrics,trusted_proxies*,client_ip_headers,timeouts} servers.timeouts.*=TIME`);

const isListedCondition = settingList(String.raw`
  {path,host,method,header,query}=[^{]+ path_regexp=(?!.*(?:\(\?[^:]|\[:)).+`);

const nesting = /^(?:handle|handle_path|handle_errors|route)$/;
const refusing = /^(?:abort|error|respond)$/;
const addressCondition = /^(?:client|remote)_ip$/;
/** Matches the names for which neither Caddy's own authority nor a public one issues a certificate. */
const uncertifiable = /\.(?:example|invalid|lan|test)$|^(?!localhost$)[^.]*$/;
/** Of each of these groups, only one directive acts on a request. */
const exclusive = [['handle', 'handle_path', 'route'], ['reverse_proxy'], ['respond'], ['redir'], ['rewrite']];

function unknownLines(isKnown: typeof isListed, { words, block }: Directive, above: readonly string[] = []): string[] {
  const [name = '', ...values] = words;
  const path = [...above, name];
  if (!isKnown(path.join('.'), values.join(' ')) || values.some((value) => value.includes('{{')))
    return [path.join(' ')];
  return nesting.test(name) ? [] : block.flatMap((line) => unknownLines(isKnown, line, path));
}

export const unknownGlobalOptions = (options: readonly Directive[]): string[] =>
  options.flatMap((line) => unknownLines(isListedGlobally, line));

/** Returns true if a site may lack the certificate that it needs, or may use TLS where the simulation doesn't. */
export function hasUnknownTls(
  { host, isSecure, mayBeSecure }: CaddySite['addresses'][number],
  directives: readonly Directive[],
  options: readonly Directive[],
  fs: Files,
): boolean {
  const given = directives.find(({ words }) => words[0] === 'tls')?.words.slice(1) ?? [];
  if (!isSecure) return mayBeSecure || given.length > 0;
  if (given.length === 2) return !given.every((path) => fs.exists(path));

  const has = (line: string) => options.some(({ words }) => words.join(' ') === line);
  if (has('auto_https off')) return true;
  return given[0] !== 'internal' && !has('local_certs') && (uncertifiable.test(host) || host.includes('*'));
}

/**
 * Records the unknown directives and the guards that a trial request meets in a block. Returns the block without
 * those guards.
 */
export function enterBlock(visit: ProxyVisit, block: readonly Directive[], request: HttpRequest): readonly Directive[] {
  const matchers = withMatchers([], block);
  const rewrites = block.some(isRewrite);
  const kept = block.filter((line) => {
    const [name = ''] = line.words;
    if (name.startsWith('@')) return true;

    const matcher = matcherOf(line);
    const conditions = conditionsOfMatcher(matcher, matchers);
    if (refusing.test(name) && conditions.some(([kind = '']) => addressCondition.test(kind))) {
      visit.guards.add('allow list');
      return false;
    }

    for (const [kind = '', ...values] of conditions)
      if (!isListedCondition(kind, values.join(' '))) visit.unknown.add(matcher);
    if (matcher.startsWith('@') && conditions.length === 0) visit.unknown.add(matcher);

    // A rewrite in this block may make a directive match later.
    const mayMatch = rewrites || matchingDirectives(request, [line, ...matchers], name).length > 0;
    const words = matcher ? line.words.toSpliced(1, 1) : line.words;
    if (mayMatch || name === 'import') noteUnknown(visit, unknownLines(isListed, { ...line, words }));
    return true;
  });

  noteUnknown(visit, unknownOrders(kept, request));
  return kept;
}

export const isRewrite = ({ words: [name] }: Directive): boolean =>
  name === 'rewrite' || name === 'uri' || name === 'try_files';

/** Returns the directives of which several match, if the simulation doesn't know which of them Caddy takes. */
function unknownOrders(block: readonly Directive[], request: HttpRequest): string[] {
  return exclusive.flatMap((names) => {
    const found = matchingDirectives(request, block, ...names);
    const matchers = found.map(({ matcher }) => matcher);
    const specific = matchers.filter((matcher) => matcher !== '' && matcher !== '*');
    const isUnclear =
      new Set(matchers).size < matchers.length ||
      (specific.length > 1 && specific.some((matcher) => matcher.startsWith('@'))) ||
      (found.length > 1 && found.some(({ name }) => name === 'route' || name === 'rewrite'));
    return isUnclear ? found.map(({ name }) => name) : [];
  });
}
