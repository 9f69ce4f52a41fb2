// The lines of HAProxy that Swarmscope knows: their exact names, the forms of their arguments, and their first versions.
// A dot joins the two words of a keyword such as `option httplog`. `\S+` matches one argument, even a quoted one with spaces.
import { exactSettingList } from './known-settings';

/** Joins a line's arguments for the lists below. A NUL stands for a space inside an argument, and for an empty one. */
export const joinHaproxyArguments = (words: readonly string[]): string =>
  words.map((word) => word.replace(/\s|^$/g, '\0')).join(' ');

const condition = String.raw`(?:\s(?:if|unless)\s.+)?`;
const onlyCondition = String.raw`(?:(?:if|unless)\s.+)?`;
const anyTime = String.raw`\d+(?:us|ms|[smhd])?`;
const facility = String.raw`(?:local[0-7]|daemon|user|syslog|kern|auth)(?:\s(?:emerg|alert|crit|err|warning|notice|info|debug)){0,2}`;
const logFormat = String.raw`(?:\slen\s\d+)?(?:\sformat\s(?:raw|short|iso|timed|local|rfc3164|rfc5424))?`;
const redirect = String.raw`(?:code\s30[12378]\s)?(?:location|prefix|scheme)\s\S+(?:\s(?:code\s30[12378]|drop-query|append-slash))*${condition}`;
const counter = String.raw`(?:gpc0|conn_cur|(?:conn|sess|http_req|http_err)_cnt|(?:conn|sess|http_req|http_err|bytes_in|bytes_out)_rate\(${anyTime}\))`;
const timeouts =
  'timeout.{connect,client,server,queue,check,tunnel,tarpit,client-fin,server-fin,http-request,http-keep-alive,resolve,retry}';

/** The lines that the simulation imitates, or that can't affect a route. */
export const understoodByHaproxy = exactSettingList(String.raw`
  daemon= master-worker@1.8= {user,group}=haproxy pidfile=\S+ nbthread@1.8=[1-9]\d? spread-checks=[1-9]\d? hard-stop-after@1.8=TIME
  node=\S+ description=.+ maxconn=[1-9]\d{0,4} {ca,crt}-base=\S+ ssl-dh-param-file=\S+
  ssl-default-{bind,server}-ciphers=\S+ ssl-default-{bind,server}-ciphersuites@1.9=\S+
  tune.ssl.{default-dh-param,cachesize,lifetime,maxrecord}=\d+
  ssl-default-bind-options=(?:\s?(?:no-sslv3|no-tlsv1[01]|no-tls-tickets|prefer-client-ciphers|ssl-min-ver\sTLSv1\.[0-3]))+
  log=global|(?:/\S+|localhost(?::\d+)?|[\d.:]+)${logFormat}\s${facility} log@1.9=(?:stdout|stderr|fd@[12])${logFormat}\s${facility}
  log-{format,tag}=\S+ log-send-hostname=\S* capture=(?:(?:request|response)\sheader|cookie)\s\S+\slen\s\d+
  unique-id-{format,header}=\S+ monitor-uri=/\S* {fullconn,backlog,retries}=\d+ enabled=
  stats=enable|hide-version|show-(?:legends|modules)|show-(?:node|desc).*|(?:uri|auth|scope)\s\S+|realm\s.+|admin\s(?:if|unless)\s.+
  stats=(?:refresh|timeout)\s${anyTime}|maxconn\s\d+
  stats=socket\s\S+(?:\s(?:mode\s\d+|level\s(?:user|operator|admin)|expose-fd\slisteners|(?:user|group)\shaproxy))*
  compression=algo(?:\s(?:gzip|deflate|raw-deflate|identity))+|type\s.+|offload http-reuse@1.6=never|safe|aggressive|always
  retry-on@2.0=(?:\s?(?:none|conn-failure|(?:empty|junk)-response|response-timeout|all-retryable-errors|50[0-4]))+
  mode=http|tcp acl=[\w.:-]+\s.+ default_backend=[\w.:-]+ use_backend=[\w.:-]+${condition} redirect=${redirect}
  http-request.redirect=${redirect} http-request.allow=${onlyCondition} http-request.auth=realm\s\S+${condition}|${onlyCondition}
  http-request.deny=deny_status\s\d{3}${condition}|${onlyCondition} http-request.set-path@1.6=\S+${condition}
  http-request.replace-path@2.1=\S+\s\S+${condition} http-request.use-service@2.0=prometheus-exporter${condition}
  http-request.return@2.2=(?:(?:(?<==)|\s)(?:status\s\d{3}|(?:content-type|(?:lf-)?string|hdr\s\S+)\s\S+))*${condition}
  http-request.capture@1.6=\S+\s(?:len|id)\s\d+${condition} http-request.set-log-level=(?:silent|err|warning|notice|info|debug)${condition}
  http-{request,response}.{set,add}-header=\S+\s\S+${condition} http-{request,response}.del-header=\S+${condition}
  http-{request,response}.replace-{header,value}=\S+\s\S+\s\S+${condition}
  http-after-response.{set,add}-header@2.2=\S+\s\S+${condition} http-after-response.del-header@2.2=\S+${condition}
  balance=roundrobin|static-rr|leastconn|first|source|uri(?:\s(?:whole|(?:len|depth)\s\d+))*|url_param\s\S+|hdr\(\S+\)
  balance@1.9=random(?:\(\d+\))? hash-type=consistent|map-based dynamic-cookie-key@1.8=\S+
  cookie=\S+\s(?:insert(?:\sindirect)?|prefix|rewrite)(?:\s(?:nocache|httponly|secure|dynamic|max(?:idle|life)\s${anyTime}))*
  stick-table=type\s(?:ip|ipv6|integer|string|binary)(?=.*\ssize\s)(?:\s(?:size\s\d+[kmg]?|len\s\d+|nopurge|expire\s${anyTime}|store\s${counter}(?:,${counter})*))+
  stick=on\ssrc ${timeouts}=TIME|[1-9]\d{2,} errorfile=\d+\s/usr/local/etc/haproxy/errors/\d+\.http
  option.{dontlognull,dontlog-normal,logasap,log-health-checks,log-separate-errors,allbackups,abortonclose,contstats}=
  option.{http-server-close,http-keep-alive,httpclose,http-buffer-request,tcpka,clitcpka,srvtcpka,tcp-check}=
  option.{httplog,tcplog}=(?:clf)? option.redispatch=-?\d* option.forwarded@2.8=
  option.forwardfor=(?:\s?(?:if-none|header\s\S+|except\s[\d./]+))*
  option.httpchk=(?:(?:(?:GET|HEAD|OPTIONS)\s)?/[^\s\0]*)? http-check.expect=status\s\d+
  http-check.send@2.2=(?:\s?(?:meth\s(?:GET|HEAD|OPTIONS)|uri\s/\S*|(?:ver\sHTTP/1\.1\s)?hdr\s[Hh]ost\s[\w.:-]+))+
  nameserver=\S+\s127\.0\.0\.11:53 parse-resolv-conf@1.9= resolve_retries=\d+ accepted_payload_size@1.8=\d+
  hold=(?:valid|other|refused|nx|timeout|obsolete)\s${anyTime}
  bind.{ssl,v4v6,tfo}= bind.{crt,name}=\S+ bind.ssl-min-ver@1.8=TLSv1\.[0-3] bind.alpn=.*http/1\.1.*
  server.{check,backup,disabled,enabled,ssl}= server.{cookie,resolvers}=\S+ server.slowstart=TIME server.verify=none
  server.{rise,fall,id,port}=[1-9]\d* server.{maxconn,maxqueue}=\d+ server.weight=1?\d?\d|2[0-4]\d|25[0-6]
  server.{inter,fastinter,downinter}=TIME|[1-9]\d{2,} server.resolve-prefer=ipv[46]
  server.init-addr@1.7=(?:last,)?(?:libc|none|libc,none)`);

/** Further lines that HAProxy accepts. They leave open only the routes that they are on. */
export const alsoAcceptedByHaproxy = exactSettingList(String.raw`
  ${timeouts}=${anyTime} maxconn=\d+ disabled= nameserver=\S+\s[\d.]+:\d+ use_backend=\S*%\[.+ balance=rdp-cookie.*
  user=\S+\s(?:insecure-)?password\s\S+(?:\sgroups\s\S+)? group=\S+(?:\susers\s\S+)?
  option.{ssl-hello-chk,redis-check,ldap-check,splice-auto,http-no-delay,prefer-last-server,http-pretend-keepalive}=
  option.{httpchk,mysql-check,pgsql-check,smtpchk} http-check.connect@2.2 http-check.send@2.2=(?:meth|uri)\s.+
  http-check.expect=(?:!\s)?r?(?:status|string)\s.+ tcp-check.{connect,send,send-binary,expect,comment}
  tcp-request.inspect-delay=${anyTime} tcp-request.{connection,content}=(?:accept|reject|track-sc[0-2]\ssrc)${condition}
  http-request.track-sc{0,1,2}=src(?:\stable\s\S+)?${condition} http-request.{set-uri,set-query,set-method}=\S+${condition}
  http-request.{tarpit,silent-drop,reject}=${onlyCondition} http-request.set-var*=\S+${condition}
  bind.{accept-proxy,strict-sni,v6only}= bind.{alpn,ca-file}=\S+ bind.verify=none|optional|required
  server.{send-proxy,send-proxy-v2,check-ssl,check-send-proxy}= server.{sni,check-sni,ca-file,alpn,verifyhost}=\S+
  server.proto@1.9=h[12] server.verify=required server.{inter,fastinter,downinter}=${anyTime}
  server.on-marked-down=shutdown-sessions server.resolve-opts@1.9=(?:allow|prevent)-dup-ip`);

/** Matches the sample fetches that are known, with their converters. */
export const haproxySample = new RegExp(
  `^(?:${[
    '(?:hdr|path|url|base|cook|urlp)_(?:beg|end|reg|dom|sub|dir|len)|hdr_(?:cnt|ip|val)|(?:re[qs]\\.)?(?:f?hdr|cook)',
    'path|url|base|query|method|url_param|urlp|status|src|src_port|dst|dst_port|ssl_fc|ssl_fc_sni|always_(?:true|false)',
    'req[._]ssl_(?:sni|hello_type)|http_auth|http_auth_group|capture\\.req\\.(?:uri|method|hdr)|nbsrv|srv_is_up',
    'sc(?:_|[0-2]_)(?:http_req_rate|http_err_rate|conn_cur|conn_rate)|str|int|env|var|hostname|[bf]e_name|srv_(?:name|id)',
  ].join('|')})(?:\\([^)]*\\))?(?:,(?:lower|upper|field|word|regsub|map|map_(?:beg|dom|str|reg))(?:\\([^)]*\\))?)*$`,
);

/** Matches a flag of an ACL's test, with the word after it. */
export const haproxyAclFlag = /^(?:-[inf-] |-m (?:beg|end|reg|dom|sub|dir|str|found|bool|int|ip|len)$)/;

/** Matches the ACLs that every HAProxy has. */
export const haproxyOwnAcl =
  /^(?:TRUE|FALSE|LOCALHOST|HTTP(?:_1\.[01]|_CONTENT|_URL_(?:ABS|SLASH|STAR))?|METH_(?:CONNECT|DELETE|GET|HEAD|OPTIONS|POST|PUT|TRACE)|WAIT_END)$/;
