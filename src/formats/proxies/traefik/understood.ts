// Lists the settings of Traefik that can change where a request goes. A trial request names them, unless the simulation
// imitates them. Every other setting of the table is harmless. These lists only choose among the table's names, and
// the table has already checked each name's release and each value's type.
import type { SettingTest } from '../known-settings';
import { settingList } from '../known-settings';

interface SettingClasses {
  /** The settings that can divert or stop a request, also by a value for which Traefik drops a router or exits. */
  readonly steering: string;
  /** The steering settings, with the values that the simulation imitates or knows to be safe. */
  readonly imitated: string;
}

export interface TraefikClasses {
  readonly isUnderstood: SettingTest;
}

function classify(classes: SettingClasses): TraefikClasses {
  const isSteering = settingList(classes.steering);
  const isImitated = settingList(classes.imitated);

  return { isUnderstood: (name, value) => !isSteering(name) || isImitated(name, value) };
}

const addresses = String.raw`(?:\s*(?:\d+(?:\.\d+){3}(?:/(?:[12]?\d|3[0-2]))?|[\da-f]*:[\da-f:]+(?:/\d+)?)\s*(?:,|$))+`;
const compressions = String.raw`(?:\s*(?:gzip|br|zstd)\s*(?:,|$))+`;

export const understoodByTraefik = {
  static: classify({
    steering: `
      {core,entrypoints,hostresolver,hub,providers,spiffe}* api.basepath accesslog.otlp* log.otlp*
      experimental.{abortonpluginfailure,defaultruntimeversion,devplugin*,hub} global.aliasheadersstrategy
      serverstransport.forwardingtimeouts.*
      {serverstransport,tcpserverstransport.tls}.{ciphersuites,curvepreferences,maxversion,minversion,spiffe}*`,
    imitated: String.raw`
      core.defaultrulesyntax=v[23] serverstransport.forwardingtimeouts.*=TIME|\d+s?
      providers.{docker,swarm,providersthrottleduration} providers.file providers.file.*
      providers.{docker,swarm}.{constraints,defaultrule,endpoint,network,exposedbydefault,allowemptyservices}
      providers.docker.swarmmode providers.{swarm.,docker.swarmmode}refreshseconds=TIME|[1-9]\d*
      providers.{docker,swarm}.watch=true providers.{docker,swarm}.httpclienttimeout=TIME|\d+
      providers.{docker,swarm}.usebindportip=false`,
  }),

  entrypoints: classify({
    steering: `
      address asdefault {forwardedheaders,proxyprotocol}.trustedips transport.respondingtimeouts.*
      http.{maxheaderbytes,maxheadervaluecount,middlewares*,redirections*,tls*} http.{alias,underscore}headersstrategy`,
    imitated: String.raw`
      address=(?:0\.0\.0\.0|\[::\])?:\d+(?:/tcp)? asdefault
      {forwardedheaders,proxyprotocol}.trustedips=${addresses} transport.respondingtimeouts.*=TIME|\d+s?
      http.maxheaderbytes=[1-9]\d{4,} http.middlewares http.redirections.entrypoint.*
      http.tls http.tls.{certresolver,domains*,options}`,
  }),

  routers: classify({
    steering: 'entrypoints middlewares parentrefs priority respondingtimeouts* rule rulesyntax service tls*',
    imitated: String.raw`
      rule rulesyntax entrypoints middlewares service priority=-?\d+ tls tls.{certresolver,domains*,options}`,
  }),

  services: classify({
    steering: `
      {failover,highestrandomweight,middlewares,mirroring}* loadbalancer.{healthcheck,server,strategy}*
      weighted.{healthcheck,services}*`,
    imitated: String.raw`
      loadbalancer.server.port=\d+ loadbalancer.server.scheme=http|h2c loadbalancer.{server,servers.*}.url=(?:http|h2c)://.+
      loadbalancer.{server,servers.*}.weight=[1-9]\d* loadbalancer.strategy=wrr|p2c
      loadbalancer.healthcheck.{path,port,hostname,status} loadbalancer.healthcheck.{scheme,mode}=http
      loadbalancer.healthcheck.{interval,unhealthyinterval,timeout}=TIME|\d+ loadbalancer.healthcheck.method=GET
      weighted.services.*.{name,weight}`,
  }),

  serverstransports: classify({
    steering: '{certificates,ciphersuites,curvepreferences,forwardingtimeouts,maxversion,minversion,peercert,spiffe}*',
    imitated: String.raw`forwardingtimeouts.*=TIME|\d+s?`,
  }),

  middlewares: classify({
    steering: `
      {addprefix,approot,authtlspasscertificatetoupstream,chain,plugin,redirectregex,redirectscheme,replacepath}*
      {requestheadermodifier,requestredirect,responseheadermodifier,rewritetarget,snippet,stripprefix}*
      {tap,upstreamvhost,urlrewrite}* {basic,digest}auth.users buffering.{maxresponsebodybytes,retryexpression}
      circuitbreaker.expression compress.{defaultencoding,encodings} errors.{status,statusrewrites*}
      forwardauth.{address,tls.ca,tls.cert,tls.key} headers.{allowedhosts,sslforcehost}
      inflightreq.amount ip{allow,white}list.{sourcerange,ipstrategy.depth} *.excludedips
      ratelimit.{average,burst,period,redis*} retry.{attempts,status,timeout,disableretryonnetworkerror}`,
    imitated: String.raw`
      addprefix.prefix=/.* stripprefix.{prefixes,forceslash} stripprefixregex.regex replacepath.path
      {replacepathregex,redirectregex}.{regex,replacement} redirect{regex,scheme}.permanent redirectscheme.{scheme,port}
      basicauth.users=[^:]+:.+|\(.* digestauth.users=[^:]+:[^:]+:.+|\(.*
      buffering.maxresponsebodybytes=0|[1-9]\d{5,}
      buffering.retryexpression=IsNetworkError\(\)\s?&&\s?Attempts\(\)\s?<=?\s?\d+
      circuitbreaker.expression=(?:NetworkErrorRatio\(\)|ResponseCodeRatio\(500,\s?600,\s?0,\s?600\))\s?>\s?0\.\d+
      compress.{defaultencoding,encodings}=${compressions} errors.status=[-\d,\s]+ forwardauth.address=https?://.+
      inflightreq.amount=[1-9]\d* ip{allow,white}list.sourcerange=${addresses} *.sourcecriterion.*.excludedips=${addresses}
      ratelimit.{average,burst}=\d+ ratelimit.period=TIME|\d+ retry.attempts=[1-9]\d*`,
  }),

  'tls.options': classify({
    steering: 'alpnprotocols clientauth* maxversion minversion snistrict',
    imitated: 'minversion=VersionTLS1[0-3] maxversion=VersionTLS13 snistrict=false',
  }),
};

/** Traefik refuses a middleware that has settings of two of these groups. */
const exclusiveGroups = [
  /\.sourcecriterion\.(ipstrategy|requestheadername|requesthost)\b/,
  /^compress\.(excluded|included)contenttypes/,
];

/** Returns the keys of a middleware that exclude each other. */
export function findClashingOptions(keys: readonly string[]): string[] {
  return exclusiveGroups.flatMap((pattern) => {
    const own = keys.filter((key) => pattern.test(key));
    return new Set(own.map((key) => pattern.exec(key)?.[1])).size > 1 ? own : [];
  });
}
