// The lines of a Caddyfile that Swarmscope knows: their exact names, the forms of their arguments, and their first
// versions. A dot joins a directive and a line of its block, and a `*` stands for a name that the user chooses.
import { exactSettingList } from './known-settings';

/** The directives of Caddy 2 without plugins. */
export const isCaddyDirective = exactSettingList(`
  basicauth bind encode file_server handle handle_errors header import log php_fastcgi redir request_header respond
  reverse_proxy rewrite root route templates tls try_files uri {acme_server,handle_path}@2.1 {map,method,metrics,push}@2.2
  request_body@2.3 {abort,error}@2.4 {copy_response,copy_response_headers,forward_auth,tracing,vars}@2.5 skip_log@2.6
  invoke@2.7 {basic_auth,fs,intercept,log_append,log_name,log_skip}@2.8`);

const upstreams = String.raw`(?:(?:(?:http|h2c)://)?[\w.-]+(?::\d+)?(?:\s|$))*`;
const knownText = String.raw`(?:[^{]|\{(?:host|hostport|path|query|scheme|uri)\})`;
const size = String.raw`\d+(?:[kKmMgG]i?)?[bB]?`;
const logLines = String.raw`
  log=\S* log.output=stdout|stderr|discard|file\s\S+ log.output.roll_{keep,keep_for}=\d+[smhd]? log.output.roll_size=${size}
  log.output.roll_disabled= log.output.roll_{local_time,uncompressed}@2.5= log.format=json|console
  log.level=debug|info|warn|error|DEBUG|INFO|WARN|ERROR`;

/** The lines of a site that the simulation imitates, or that can't affect a route. */
export const understoodByCaddy = exactSettingList(String.raw`
  handle= handle_path@2.1= route= handle_errors= handle_errors@2.8=(?:\s?\d(?:\d\d|xx))+ abort@2.4= error@2.4 root=\S+
  respond respond.body=.+ respond.close= templates= metrics@2.2= ${logLines}
  file_server=(?:browse)? file_server.{root,hide,index}=.+ file_server.browse=\S*
  file_server.precompressed@2.4=(?:\s?(?:br|zstd|gzip))+ file_server.{pass_thru,disable_canonical_uris}@2.5=
  redir=(?:(?!\s)${knownText})+(?:\s(?:permanent|temporary|html|3\d\d))? {rewrite,try_files}=${knownText}+
  uri=(?:strip_prefix\s/|strip_suffix\s|replace\s)[^*{]* header header.* request_header=.+ vars@2.5 vars.*@2.5
  encode=(?:\s?(?:gzip|zstd))* encode.{gzip,zstd}=\d* encode.minimum_length@2.4=\d+ request_body@2.3= request_body.max_size=${size}
  tls=internal|\S+[@\s]\S+| tls.protocols=(?:\s?tls1\.[23])+ bind=0\.0\.0\.0
  basicauth=(?:bcrypt.*)? basic_auth@2.8=(?:bcrypt.*)? basic{_,}auth.*=\S{59,}|\(.*
  forward_auth@2.5.1=${upstreams} forward_auth.{uri,header_up}=.+ forward_auth.copy_headers forward_auth.copy_headers.*
  reverse_proxy{,.to}=${upstreams} reverse_proxy.header_{up,down}=.+ reverse_proxy.trusted_proxies@2.5=private_ranges|[\d\s./]+
  reverse_proxy.max_fails=\d+ reverse_proxy.lb_retries@2.6=\d+ reverse_proxy.flush_interval=-1|\d+m?s
  reverse_proxy.{lb_try_duration,lb_try_interval,fail_duration}=TIME
  reverse_proxy.lb_policy=random|first|round_robin|least_conn|ip_hash|uri_hash|header\s\S+
  reverse_proxy.lb_policy@2.3=cookie(?:\s\S+){0,2} reverse_proxy.lb_policy@2.7=client_ip_hash|weighted_round_robin(?:\s\d+)+
  reverse_proxy.health_path=/\S* reverse_proxy.health_uri@2.4=/\S* reverse_proxy.health_port=\d+
  reverse_proxy.health_status=\d\d\d|\dxx reverse_proxy.health_{interval,timeout}=TIME
  reverse_proxy.dynamic@2.5=a(?:\s\S+){0,2} reverse_proxy.dynamic.{name,port}=\S+ reverse_proxy.dynamic.refresh=TIME
  reverse_proxy.transport=http reverse_proxy.transport.keepalive=off|TIME reverse_proxy.transport.compression=off
  reverse_proxy.transport.dial_timeout=TIME reverse_proxy.transport.response_header_timeout@2.3=TIME
  reverse_proxy.transport.{read,write}_timeout@2.6=TIME`);

/** Further lines that Caddy accepts. They leave open only the routes that they are on. */
export const alsoAcceptedByCaddy = exactSettingList(String.raw`
  php_fastcgi=.+ php_fastcgi.{root,split,env,index,try_files}=.+ php_fastcgi.resolve_root_symlink= bind=.+ method@2.2=\S+
  {rewrite,try_files}=.+ redir=\S+(?:\s(?:permanent|temporary|html|3\d\d))? uri=(?:strip_prefix|strip_suffix|replace|path_regexp)\s.+
  reverse_proxy{,.to}=(?:\s?(?:https?://|h2c://|unix/)?[^\s:]+(?::[^\s:/]+)?)+ forward_auth@2.5.1=https://[^\s/]+
  reverse_proxy.transport.{tls,tls_insecure_skip_verify}= reverse_proxy.transport.{tls_server_name,versions}=.+
  tls.{dns,resolvers,ca}=.+ tls.on_demand= log_skip@2.8= skip_log@2.6=`);

/** The global options that the simulation imitates, or that can't affect a route. */
export const understoodGloballyByCaddy = exactSettingList(String.raw`
  debug= local_certs= email=\S+ acme_ca=\S+ admin=\S* admin.origins=.+ admin.enforce_origin= grace_period@2.4=TIME
  skip_install_trust@2.5= persist_config@2.6.3=off auto_https@2.1=off|disable_redirects http_port=80 https_port=443
  ${logLines.replace('log=', 'log@2.4=')} log.{include,exclude}=.+ metrics@2.9= metrics.per_host=
  servers@2.3=\S* servers.metrics@2.6= servers.trusted_proxies@2.6.3=static\s(?:private_ranges|[\d\s./]+)
  servers.trusted_proxies_strict@2.8= servers.client_ip_headers@2.7=.+
  servers.timeouts= servers.timeouts.{read_body,read_header,write,idle}=TIME`);

/** The conditions of a named matcher that the simulation imitates. */
export const understoodCaddyCondition = exactSettingList(String.raw`
  {path,host,method,header,query}=[^{]+ path_regexp=(?!.*(?:\(\?[^:]|\[:)).+`);

export const isCaddyCondition = exactSettingList(`
  {path,host,method,header,query,path_regexp,header_regexp,remote_ip,protocol,expression,vars,vars_regexp}=.+ file client_ip@2.7=.+`);
