// Sorts Traefik's settings by whether they can change where a request goes. A trial request names those that can,
// unless the simulation imitates them. These lists only choose among the names of the table, so a `*` here accepts no
// other spelling, and the table has already checked each value's type.
import type { SettingTest } from '../known-settings';
import { settingList } from '../known-settings';

interface SettingClasses {
  /** Whole sections that only observe, limit, guard or decorate a request. */
  readonly harmless: string;
  /** The settings in those sections that can stop or divert a request all the same, and the sections that route. */
  readonly steering: string;
  /** The steering settings, with the values that the simulation imitates or knows to be safe. */
  readonly imitated: string;
}

export interface TraefikClasses {
  readonly isUnderstood: SettingTest;
  /** Returns false for a section of a new Traefik release that this file doesn't classify yet. */
  readonly isSorted: SettingTest;
}

function classify(classes: SettingClasses): TraefikClasses {
  const isHarmless = settingList(classes.harmless);
  const isSteering = settingList(classes.steering);
  const isImitated = settingList(classes.imitated);

  return {
    isUnderstood: (name, value) => isImitated(name, value) || (isHarmless(name) && !isSteering(name)),
    isSorted: (name) => isHarmless(name) || isSteering(name),
  };
}

const addresses = String.raw`(?:\s*(?:\d+(?:\.\d+){3}(?:/(?:[12]?\d|3[0-2]))?|[\da-f]*:[\da-f:]+(?:/\d+)?)\s*(?:,|$))+`;
const compressions = String.raw`(?:\s*(?:gzip|br|zstd)\s*(?:,|$))+`;

export const understoodByTraefik = {
  static: classify({
    harmless: `
      configfile {accesslog,api,certificatesresolvers,experimental,global,log,metrics,ocsp,pilot,ping,tracing}*
      {serverstransport,tcpserverstransport}*`,
    steering: `
      {core,entrypoints,hostresolver,hub,providers,spiffe}* api.basepath accesslog.otlp* log.otlp*
      certificatesresolvers.*.acme.cacertificates experimental.{abortonpluginfailure,devplugin*,fastproxy*,hub}
      serverstransport.{forwardingtimeouts.*,spiffe*} tcpserverstransport.tls.spiffe*`,
    imitated: String.raw`
      core.defaultrulesyntax=v[23] serverstransport.forwardingtimeouts.*=TIME|\d+s?
      providers.{docker,swarm,providersthrottleduration} providers.file providers.file.*
      providers.{docker,swarm}.{constraints,defaultrule,endpoint,network,exposedbydefault,allowemptyservices}
      providers.docker.swarmmode providers.{swarm.,docker.swarmmode}refreshseconds=TIME|[1-9]\d*
      providers.{docker,swarm}.watch=true providers.{docker,swarm}.httpclienttimeout=TIME|\d+
      providers.{docker,swarm}.usebindportip=false`,
  }),

  entrypoints: classify({
    harmless: `
      {enablehttp3,forwardedheaders,http2,http3,observability,proxyprotocol,reuseport,transport,udp}*
      http.{encodedcharacters*,encodequerysemicolons,sanitizepath}`,
    steering: `
      address allowacmebypass asdefault {forwardedheaders,proxyprotocol}.trustedips transport.respondingtimeouts.*
      http.{maxheaderbytes,middlewares,redirections*,tls*,underscoreheadersstrategy}`,
    imitated: String.raw`
      address=(?:0\.0\.0\.0|\[::\])?:\d+(?:/tcp)? asdefault allowacmebypass=false
      {forwardedheaders,proxyprotocol}.trustedips=${addresses} transport.respondingtimeouts.*=TIME|\d+s?
      http.maxheaderbytes=[1-9]\d{4,} http.middlewares http.redirections.entrypoint.*
      http.tls http.tls.{certresolver,domains*,options}`,
  }),

  routers: classify({
    harmless: 'observability* deniedencodedpathcharacters*',
    steering: 'entrypoints middlewares parentrefs priority rule rulesyntax service tls*',
    imitated: String.raw`
      rule rulesyntax entrypoints middlewares service priority=-?\d+ tls tls.{certresolver,domains*,options}`,
  }),

  services: classify({
    harmless: 'loadbalancer.{passhostheader,passivehealthcheck*,responseforwarding*,sticky*} weighted.sticky*',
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
    harmless: 'disablehttp2 insecureskipverify maxidleconnsperhost',
    steering:
      '{certificates,ciphersuites,forwardingtimeouts,maxversion,minversion,peercerturi,rootcas,servername,spiffe}*',
    imitated: String.raw`forwardingtimeouts.*=TIME|\d+s?`,
  }),

  middlewares: classify({
    harmless: `
      {basicauth,buffering,circuitbreaker,compress,contenttype,digestauth,encodedcharacters,errors,forwardauth}*
      {grpcweb,headers,inflightreq,ipallowlist,ipwhitelist,passtlsclientcert,ratelimit,retry}*`,
    // Traefik also refuses a middleware, and so its router, for a value that it can't use.
    steering: `
      {addprefix,approot,authtlspasscertificatetoupstream,chain,plugin,redirectregex,redirectscheme,replacepath}*
      {requestheadermodifier,requestredirect,responseheadermodifier,rewritetarget,snippet,stripprefix}*
      {upstreamvhost,urlrewrite}* {basic,digest}auth.users buffering.{maxresponsebodybytes,retryexpression}
      circuitbreaker.expression compress.{defaultencoding,encodings} errors.{status,statusrewrites*}
      forwardauth.{address,authsigninurl,tls.ca,tls.cert,tls.key} headers.{allowedhosts,sslforcehost}
      inflightreq.amount ip{allow,white}list.{sourcerange,ipstrategy.depth} *.excludedips
      ratelimit.{average,burst,period,redis*} retry.{attempts,status,timeout,disableretryonnetworkerror}`,
    imitated: String.raw`
      addprefix.prefix=/.* stripprefix.prefixes stripprefixregex.regex replacepath.path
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
    harmless: 'ciphersuites curvepreferences disablesessiontickets preferserverciphersuites',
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
