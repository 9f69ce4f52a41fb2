// The directives of nginx that the simulation imitates, or that can't affect a route. A trial request names all others.
// These lists only choose among the names of the table, so a `*` here accepts no other spelling.
import { settingList } from '../known-settings';

/** Certbot's file for nginx, which has only settings of TLS. */
export const certbotOptions = /(?:^|\/)options-ssl-nginx\.conf$/;

export const understoodByNginx = settingList(String.raw`
  server server_name location upstream map geo split_clients types set rewrite return internal limit_except
  listen=(?:(?:0\.0\.0\.0|\*|\[::\]):)?\d+(?:\s(?:default|default_server|ssl|http2|quic|reuseport|deferred|(?:backlog|ipv6only|so_keepalive)=\S+))*
  if=\(\s?\$(?:host|scheme|https|uri|request_uri|request_method|args|query_string|(?:http|arg|cookie)_\w+)\b.*
  include=(?:/etc/nginx/)?(?:mime\.types|fastcgi\.conf|(?:fastcgi|uwsgi)_params) include=(?:.*/)?options-ssl-nginx\.conf
  root alias index try_files autoindex* error_page default_type charset* expires etag stub_status empty_gif
  allow deny satisfy auth_basic auth_basic_user_file auth_request auth_request_set limit_req* limit_conn*
  {access,error}_log log_* rewrite_log open_*_cache* server_tokens add_header add_trailer sub_filter* gzip* gunzip
  sendfile* tcp_* aio keepalive_* reset_timedout_connection chunked_transfer_encoding *_hash_{bucket,max}_size=64|\d{3,}
  client_{max_body,body_buffer,header_buffer}_size large_client_header_buffers=.*[km] *_temp_path absolute_redirect
  underscores_in_headers ignore_invalid_headers set_real_ip_from real_ip_* http2 http3 resolver
  *_timeout=TIME|[1-9]\d* ssl_{certificate,certificate_key,trusted_certificate,ciphers,prefer_server_ciphers}
  ssl_{dhparam,ecdh_curve,session_*,stapling*,buffer_size,early_data} ssl_protocols=.*TLSv1\.[23].*
  ssl_{client_certificate,crl,password_file} ssl_verify_depth=\d+ ssl_verify_client=optional_no_ca
  ssl_conf_command=Options\s(?:KTLS|PrioritizeChaCha)|Ciphersuites\s(?:TLS_\w+:?)+
  ssl_{verify_client,reject_handshake}=off proxy_ssl_verify=off proxy_ssl_{server_name,session_reuse}
  {proxy,fastcgi,uwsgi}_{pass,buffering,request_buffering,buffers,buffer_size,busy_buffers_size,*temp_file*}
  {proxy,fastcgi,uwsgi}_{cache*,no_cache,hide_header,pass_header,ignore_headers,intercept_errors,next_upstream*}
  proxy_{set_header,redirect,cookie_*,socket_keepalive,pass_request_body} proxy_http_version=1\.[01]
  {fastcgi,uwsgi}_param fastcgi_{index,split_path_info,keep_conn}`);

/** The directives with `on` or `off` that can divert or stop a request. Every other such switch is harmless. */
export const isSteeringSwitch = settingList(`
  ssl proxy_ssl *_ssl_verify ssl_{preread,reject_handshake} http3_hq
  merge_slashes recursive_error_pages *_in_redirect *_pass_request_headers`);

export const understoodInNginxUpstream = settingList(String.raw`
  server=\S+(?:\s(?:backup|down|resolve|(?:weight|max_fails|fail_timeout|max_conns)=\d\w*))*
  zone keepalive*=[1-9]\w* least_conn ip_hash hash random resolver resolver_timeout`);

const size = String.raw`\d+[kmg]?`;
const time = String.raw`(?:\d+(?:ms|[smhdwy]))*\d*`;
const values = String.raw`
  *_size=${size} *_buffers=\d+\s${size} *_timeout=${time}(?:\s${time})? gzip_comp_level=[1-9] gzip_min_length=${size}
  gzip_http_version=1\.[01] gzip_proxied=(?:\s?(?:off|any|expired|no-cache|no-store|private|auth|no_last_modified|no_etag))+
  {allow,deny,set_real_ip_from}=all|\d+(?:\.\d+){3}(?:/(?:[12]?\d|3[0-2]))?|[\da-f]*:[\da-f:]+(?:/\d+)?
  expires=off|max|epoch|\$\w+|(?:modified\s)?[-+@]?${time} satisfy=all|any server_tokens=on|off|build aio=off|threads
  limit_req_zone=\S+\szone=\w+:${size}\srate=[1-9]\d*r/[sm] limit_req=(?:\s?(?:zone=\w+|(?:burst|delay)=[1-9]\d*|nodelay))+
  limit_conn=\w+\s[1-9]\d* limit_{req,conn}_status=[45]\d\d {keepalive_requests,*_tries}=\d+ proxy_http_version=1\.[01]
  *_next_upstream=(?:\s?(?:error|timeout|invalid_header|http_(?:50[0234]|40[34]|429)|non_idempotent|off))+
  server=\S+(?:\s(?:backup|down|resolve|(?:weight|max_fails|max_conns)=\d+|fail_timeout=${time}))* keepalive=\d+(?:\slocal)?
  hash=\S+(?:\sconsistent)? random=(?:two(?:\sleast_conn)?)? zone=\w+(?:\s${size})? limit_conn_zone=\S+\szone=\w+:${size}
  listen=\S+(?:\s(?:default|default_server|ssl|http2|quic|reuseport|deferred|bind|proxy_protocol|backlog=\d+|ipv6only=o(?:n|ff)|so_keepalive=\S+))*
  resolver=(?:\s?(?:[\d.:]+|\[\S+|valid=${time}|ipv[46]=o(?:n|ff)))+ rewrite=.+\s(?:last|break|redirect|permanent)|\S+\s\S+
  return=\d{3}(?:\s.*)?|(?:https?://|\$scheme).* error_page=(?:[3-5]\d\d\s)+(?:=\d*\s)?\S+
  error_log=\S+(?:\s(?:debug|info|notice|warn|error|crit|alert|emerg))? limit_{req,conn}_log_level=info|notice|warn|error
  access_log=\S+(?:\s\w+(?:\s(?:gzip(?:=\d)?|buffer=${size}|flush=${time}|if=\S+))*)?
  *_cache_path=\S+(?=.*keys_zone)(?:\s(?:levels=[12](?::[12])*|keys_zone=\w+:${size}|(?:max_size|min_free)=${size}|inactive=${time}|use_temp_path=o(?:n|ff)))+
  *_cache_valid=(?:(?:\d{3}|any)\s)*${time} *_cache_methods=(?:\s?(?:GET|HEAD|POST))+
  *_cache_use_stale=(?:\s?(?:error|timeout|invalid_header|updating|http_(?:50[0234]|40[34]|429)|off))+
  *_ignore_headers=(?:\s?(?:X-Accel-(?:Redirect|Expires|Limit-Rate|Buffering|Charset)|Expires|Cache-Control|Set-Cookie|Vary))+
  open_file_cache=off|max=\d+(?:\sinactive=${time})? proxy_redirect=off|default|\S+\s\S+
  ssl_protocols=(?:\s?(?:SSLv[23]|TLSv1(?:\.[123])?))+ ssl_session_cache=(?:\s?(?:off|none|builtin(?::\d+)?|shared:\w+:${size}))+`;

/** The forms of the values that nginx certainly accepts. Another value in any block may keep it from starting. */
export const isValidForNginx = settingList(values);
export const hasNginxValueRule = settingList(values.replace(/=\S*/g, ''));

export const mayRepeatInNginx = settingList(`
  server server_name listen location upstream map geo split_clients types if set rewrite return break include index
  allow deny error_page {access,error}_log log_format add_* *_header *_headers *_param *_types *_path *_zone *_cookie_*
  limit_{req,conn} set_real_ip_from sub_filter auth_request_set proxy_redirect *_cache_{valid,bypass} *_no_cache
  ssl_certificate* ssl_{protocols,conf_command} gzip_{disable,proxied}`);
