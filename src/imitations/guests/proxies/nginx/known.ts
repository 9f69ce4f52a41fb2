// The directives of nginx that the simulation imitates, or that can't affect a route. A trial request names all others.
import { settingList } from '../../../../formats/proxies/known-settings';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { readLocation } from './locations';
import type { Scope } from './request';
import { nginxRegex } from './request';

const isListed = settingList(String.raw`
  server server_name location upstream map geo split_clients types set rewrite return internal limit_except
  listen=(?:(?:0\.0\.0\.0|\*|\[::\]):)?\d+(?:\s(?:default|default_server|ssl|http2|quic|reuseport|deferred|(?:backlog|ipv6only|so_keepalive)=\S+))*
  if=\(\s?\$(?:host|scheme|https|uri|request_uri|request_method|args|query_string|(?:http|arg|cookie)_\w+)\b.*
  include=(?:/etc/nginx/)?(?:mime\.types|fastcgi\.conf|(?:fastcgi|uwsgi)_params)
  root alias index try_files autoindex* error_page default_type charset* expires etag stub_status empty_gif
  allow deny satisfy auth_basic auth_basic_user_file auth_request auth_request_set limit_req* limit_conn*
  {access,error}_log log_* rewrite_log open_*_cache* server_tokens add_header add_trailer sub_filter* gzip* gunzip
  sendfile* tcp_* aio keepalive_* reset_timedout_connection chunked_transfer_encoding *_hash_{bucket,max}_size=64|\d{3,}
  client_{max_body,body_buffer,header_buffer}_size large_client_header_buffers=.*[km] *_temp_path absolute_redirect
  underscores_in_headers ignore_invalid_headers set_real_ip_from real_ip_* http2 http3 resolver
  *_timeout=TIME|[1-9]\d* ssl_{certificate,certificate_key,trusted_certificate,ciphers,prefer_server_ciphers}
  ssl_{dhparam,ecdh_curve,session_*,stapling*,buffer_size,early_data} ssl_protocols=.*TLSv1\.[23].*
  ssl_{verify_client,reject_handshake}=off proxy_ssl_verify=off proxy_ssl_{server_name,session_reuse}
  {proxy,fastcgi,uwsgi}_{pass,buffering,request_buffering,buffers,buffer_size,busy_buffers_size,*temp_file*}
  {proxy,fastcgi,uwsgi}_{cache*,no_cache,hide_header,pass_header,ignore_headers,intercept_errors,next_upstream*}
  proxy_{set_header,redirect,cookie_*,socket_keepalive,pass_request_body} proxy_http_version=1\.[01]
  {fastcgi,uwsgi}_param fastcgi_{index,split_path_info,keep_conn}`);

const isListedInUpstream = settingList(String.raw`
  server=\S+(?:\s(?:backup|down|resolve|(?:weight|max_fails|fail_timeout|max_conns)=\d\w*))*
  zone keepalive*=[1-9]\w* least_conn ip_hash hash random resolver resolver_timeout`);

/** Matches the parts of PCRE that JavaScript accepts with another meaning. */
const pcreOnly = /\\[AzZhKQ]|\[:\w+:\]/;
const dockerResolver = /^(?:127\.0\.0\.11(?::53)?|\w+=.*)$/;

function patternsOf(directive: Directive): readonly string[] {
  const { name, args } = directive;
  if (name === 'rewrite') return args.slice(0, 1);
  if (name !== 'location') return [];

  const { sign, text } = readLocation(directive);
  return sign.startsWith('~') ? [text] : [];
}

const isKnown = (directive: Directive): boolean =>
  isListed(directive.name, directive.args.join(' ')) &&
  patternsOf(directive).every((pattern) => nginxRegex(pattern) && !pcreOnly.test(pattern));

/** Caches each block's unknown directives, because all requests pass the `http` block. */
const unknownByBlock = new WeakMap<readonly Directive[], readonly string[]>();

function unknownIn(block: readonly Directive[]): readonly string[] {
  const names = block.filter((directive) => !isKnown(directive)).map(({ name }) => name);

  // The simulation doesn't tell IPv6 from IPv4 here, and it passes a request on without looking for files first.
  const listens = nginxDirectivesNamed(block, 'listen');
  if (listens.length > 0 && listens.every(({ args }) => args[0]?.startsWith('['))) names.push('listen');
  const passes = block.some(({ name }) => name.endsWith('_pass'));
  if (passes && nginxDirectivesNamed(block, 'try_files').length > 0) names.push('try_files');

  unknownByBlock.set(block, names);
  return names;
}

/** Returns the names of the unknown directives in the blocks that apply to a request. */
export const unknownDirectives = (scope: Scope): string[] =>
  scope.flatMap((block) => unknownByBlock.get(block) ?? unknownIn(block));

export const unknownInUpstream = ({ block = [] }: Directive): string[] =>
  block.filter(({ name, args }) => !isListedInUpstream(name, args.join(' '))).map(({ name }) => name);

/** Returns true if a `resolver` asks only Docker's DNS server, as the simulation does. */
export const isDockerResolver = (args: readonly string[] | undefined): boolean =>
  args?.every((word) => dockerResolver.test(word)) ?? false;
