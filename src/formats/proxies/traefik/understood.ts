// The settings of Traefik that the simulation imitates, or that can't affect a route. A trial request names all others.
// These lists only choose among the names of the table, so a `*` here accepts no other spelling.
import { settingList } from '../known-settings';

const addresses = String.raw`(?:\s*(?:\d+(?:\.\d+){3}(?:/(?:[12]?\d|3[0-2]))?|[\da-f]*:[\da-f:]+(?:/\d+)?)\s*(?:,|$))+`;

export const understoodByTraefik = {
  static: settingList(String.raw`
    configfile global global.{checknewversion,sendanonymoususage}=BOOL core.defaultrulesyntax=v[23]
    api api.{dashboard,insecure,debug,disabledashboardad}=BOOL ping ping.{entrypoint,manualrouting,terminatingstatuscode}
    log log.{level,format,filepath,nocolor,maxsize,maxage,maxbackups,compress}
    accesslog accesslog.{format,filepath,fields*} accesslog.bufferingsize=\d+ accesslog.addinternals=BOOL
    accesslog.filters.{statuscodes,retryattempts,minduration}
    metrics metrics.{addinternals,prometheus*,datadog*,statsd*,influxdb2*,otlp*} tracing tracing.{otlp*,servicename,samplerate}
    certificatesresolvers.*.acme.{email,storage,caserver,keytype,preferredchain,certificatesduration,eab.*}
    certificatesresolvers.*.acme.{http,tls,dns}challenge* experimental.{plugins,localplugins}.*
    serverstransport.{insecureskipverify,rootcas,maxidleconnsperhost} serverstransport.forwardingtimeouts.*=TIME|\d+s?
    providers.{docker,swarm,providersthrottleduration} providers.file.{directory,filename,watch}
    providers.{docker,swarm}.{constraints,defaultrule,endpoint,network} providers.docker.swarmmode=BOOL
    providers.{swarm.,docker.swarmmode}refreshseconds=TIME|[1-9]\d*
    providers.{docker,swarm}.{exposedbydefault,allowemptyservices}=BOOL providers.{docker,swarm}.watch=true
    providers.{docker,swarm}.httpclienttimeout=TIME|\d+ providers.{docker,swarm}.usebindportip=false`),
  entrypoints: settingList(String.raw`
    address=(?:0\.0\.0\.0|\[::\])?:\d+(?:/tcp)? {asdefault,reuseport}=BOOL http2.* http3 http3.* observability.*
    {forwardedheaders,proxyprotocol}.insecure=BOOL {forwardedheaders,proxyprotocol}.trustedips=${addresses}
    http.middlewares http.redirections.entrypoint.{to,scheme,permanent,priority} http.encodedcharacters.*
    http.tls http.tls.{certresolver,domains*} http.tls.options=default
    transport.{lifecycle.*,keepalivemax*} transport.respondingtimeouts.*=TIME|\d+s?`),
  routers: settingList(String.raw`
    rule rulesyntax entrypoints middlewares service priority=-?\d+ observability.*
    tls tls.{certresolver,domains*} tls.options=default`),
  services: settingList(String.raw`
    loadbalancer.server.port=\d+ loadbalancer.server.scheme=http|h2c loadbalancer.{server,servers.*}.url=(?:http|h2c)://.+
    loadbalancer.{server,servers.*}.weight=[1-9]\d* loadbalancer.passhostheader=BOOL loadbalancer.strategy=wrr
    loadbalancer.sticky loadbalancer.sticky.cookie* loadbalancer.responseforwarding.flushinterval=-?\d+m?s?
    loadbalancer.healthcheck.{path,port,hostname,status} loadbalancer.healthcheck.{scheme,mode}=http
    loadbalancer.healthcheck.{interval,unhealthyinterval,timeout}=TIME|\d+ loadbalancer.healthcheck.method=GET
    weighted.services.*.{name,weight}`),
  serverstransports: settingList(String.raw`
    {insecureskipverify,disablehttp2}=BOOL maxidleconnsperhost=-?\d+ forwardingtimeouts.*=TIME|\d+s?`),
  middlewares: settingList(String.raw`
    addprefix.prefix=/.* stripprefix.prefixes stripprefixregex.regex replacepath.path
    {replacepathregex,redirectregex}.{regex,replacement} redirect{regex,scheme}.permanent=BOOL redirectscheme.{scheme,port}
    basicauth.users=[^:]+:.+|\(.* digestauth.users=[^:]+:[^:]+:.+|\(.*
    {basic,digest}auth.{usersfile,realm,removeheader,headerfield} ip{allow,white}list.sourcerange=${addresses}
    ip{allow,white}list.rejectstatuscode forwardauth.address=https?://.+
    forwardauth.{trustforwardheader,auth*headers,authresponseheadersregex,addauthcookiestoresponse,headerfield}
    compress=true compress.{excludedcontenttypes,includedcontenttypes,minresponsebodybytes} contenttype=true
    errors.{service,query} errors.status=[-\d,\s]+
    circuitbreaker.expression=(?:NetworkErrorRatio\(\)|ResponseCodeRatio\(500,\s?600,\s?0,\s?600\))\s?>\s?0\.\d+
    circuitbreaker.{checkperiod,fallbackduration,recoveryduration}=TIME
    retry.attempts=[1-9]\d* retry.initialinterval=\d+m?s? inflightreq.amount=[1-9]\d*
    ratelimit.{average,burst}=\d+ ratelimit.period=TIME|\d+ buffering.{maxrequest,memrequest,memresponse}bodybytes=\d+
    headers.{custom*,accesscontrol*,contentsecuritypolicy*,referrerpolicy,permissionspolicy,featurepolicy,publickey}
    headers.{addvaryheader,framedeny,contenttypenosniff,browserxssfilter,forcestsheader,isdevelopment}=BOOL
    headers.{stsincludesubdomains,stspreload,sslredirect,ssltemporaryredirect}=BOOL headers.stsseconds=\d+
    headers.{hostsproxyheaders,sslproxyheaders.*,sslhost}`),
  'tls.options': settingList(`
    minversion=VersionTLS1[0-3] ciphersuites curvepreferences preferserverciphersuites snistrict=false`),
};
