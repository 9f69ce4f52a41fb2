// The field names in Traefik's HTTP labels. A name is valid if any release of version 2 or 3 has it.
import { headerName } from '../../../../simulation/unix/programs/http/http-client';

/**
 * Each group and its fields. Suffixes: `[]` list, `?` boolean, `#` number, `{}` headers, `*` a group whose fields
 * aren't checked.
 */
const table = `http: routers services middlewares models* serversTransports*
  routers: entryPoints[] middlewares[] service rule ruleSyntax priority# tls observability* parentRefs[]
  tls: options certResolver domains*
  services: loadBalancer middlewares[] failover* highestRandomWeight* mirroring* weighted*
  loadBalancer: sticky server strategy healthCheck passiveHealthCheck* passHostHeader? responseForwarding* serversTransport
  server: port scheme url weight# preservePath?
  sticky: cookie
  cookie: name secure? httpOnly? sameSite maxAge# path domain
  healthCheck: scheme mode path method status# port# interval unhealthyInterval timeout hostname followRedirects? headers{}
  middlewares: addPrefix basicAuth buffering chain circuitBreaker compress contentType* digestAuth encodedCharacters* errors forwardAuth
    grpcWeb* headers inFlightReq ipAllowList ipWhiteList passTLSClientCert* plugin* rateLimit redirectRegex redirectScheme replacePath
    replacePathRegex retry stripPrefix stripPrefixRegex
  addPrefix: prefix
  basicAuth, digestAuth: users[] usersFile realm removeHeader? headerField
  buffering: maxRequestBodyBytes# memRequestBodyBytes# maxResponseBodyBytes# memResponseBodyBytes# retryExpression
  chain: middlewares[]
  circuitBreaker: expression checkPeriod fallbackDuration recoveryDuration responseCode#
  compress: excludedContentTypes[] includedContentTypes[] minResponseBodyBytes# encodings[] defaultEncoding
  errors: status[] statusRewrites* service query errorRequestHeaders[]
  forwardAuth: address tls* trustForwardHeader? authResponseHeaders[] authResponseHeadersRegex authRequestHeaders[] maxResponseBodySize#
    addAuthCookiesToResponse[] headerField forwardBody? maxBodySize# preserveLocationHeader? preserveRequestMethod? authSigninURL
  headers: customRequestHeaders{} customResponseHeaders{} accessControlAllowCredentials? accessControlAllowHeaders[]
    accessControlAllowMethods[] accessControlAllowOrigin accessControlAllowOriginList[] accessControlAllowOriginListRegex[]
    accessControlExposeHeaders[] accessControlMaxAge# addVaryHeader? allowedHosts[] hostsProxyHeaders[] sslProxyHeaders{} stsSeconds#
    stsIncludeSubdomains? stsPreload? forceSTSHeader? frameDeny? customFrameOptionsValue contentTypeNosniff? browserXssFilter?
    customBrowserXSSValue contentSecurityPolicy contentSecurityPolicyReportOnly publicKey referrerPolicy permissionsPolicy isDevelopment?
    featurePolicy sslRedirect? sslTemporaryRedirect? sslHost sslForceHost?
  inFlightReq: amount# sourceCriterion*
  ipAllowList, ipWhiteList: sourceRange[] ipStrategy* rejectStatusCode#
  rateLimit: average# period burst# sourceCriterion* redis*
  redirectRegex: regex replacement permanent?
  redirectScheme: scheme port permanent?
  replacePath: path
  replacePathRegex: regex replacement
  retry: attempts# timeout initialInterval maxRequestBodyBytes# status[] disableRetryOnNetworkError? retryNonIdempotentMethod?
  stripPrefix: prefixes[] forceSlash?
  stripPrefixRegex: regex[]`;

const groups = new Map(
  table.split(/\n {2}(?=\w)/).flatMap((line) => {
    const [names, words] = line.split(': ');
    const fields = [...words!.matchAll(/(\w+)(\S*)/g)].map(([, name, mark]) => ({ name: name!, mark }));
    return names!.split(', ').map((name) => [name, fields] as const);
  }),
);

export const splitCommaList = (text = ''): string[] => text.split(',').flatMap((one) => one.trim() || []);

/** Returns Traefik's error for an invalid label name. Traefik then ignores all of the service's labels. */
export function faultOfLabel(label: string): string | undefined {
  const [, kind, rest = ''] = /^traefik\.http\.([^.]+)\.[^.]+\.(.+)/i.exec(label) ?? [];
  let group = 'http';
  for (const part of kind ? [kind, ...rest.replace(/\[\d+\]/g, '').split('.')] : []) {
    const field = groups.get(group)?.find(({ name }) => name.toLowerCase() === part.toLowerCase());
    if (!field) return `field not found, node: ${part}`;
    if (field.mark === '*' || field.mark === '{}') return undefined;
    group = field.mark ? '' : field.name;
  }
  const needsFields =
    groups.has(group) && !['compress', 'cookie', 'http', 'loadBalancer', 'sticky', 'tls'].includes(group);
  return needsFields ? `${group} cannot be a standalone element` : undefined;
}

const typedValues: Readonly<Record<string, RegExp>> = { '#': /^-?\d+$/, '?': /^(?:true|false|[01tf])$/i };

/** Returns true if a field of a group takes a number or a boolean, and this value is none. `key` is lower case. */
export function hasWrongType(group: string, key: string, value: string): boolean {
  const [first, ...rest] = key.split('.');
  const field = groups.get(group)?.find(({ name }) => name.toLowerCase() === first);
  if (!field) return false;

  return field.mark ? typedValues[field.mark]?.test(value) === false : hasWrongType(field.name, rest.join('.'), value);
}

/**
 * Returns a group's configured fields as the API shows them. The keys of `options` are lower case and start with
 * `prefix`.
 */
export function shownFields(group: string, options: ReadonlyMap<string, string>, prefix = ''): Record<string, unknown> {
  const shown = groups.get(group)!.flatMap(({ name, mark }): [string, unknown][] => {
    const key = prefix + name.toLowerCase();
    const value = options.get(key);
    const inner = [...options].filter(([one]) => one.startsWith(`${key}.`));
    if (mark === '*' || (value === undefined && inner.length === 0)) return [];
    if (mark === '{}')
      return [[name, Object.fromEntries(inner.map(([one, text]) => [headerName(one.slice(key.length + 1)), text]))]];
    if (mark === '[]') return [[name, splitCommaList(value)]];
    if (mark) return [[name, mark === '#' ? Number(value) : value?.toLowerCase() === 'true']];
    if (!groups.has(name)) return [[name, value]];
    return value === 'false' ? [] : [[name, shownFields(name, options, `${key}.`)]];
  });
  return Object.fromEntries(shown);
}
