import { expect, it } from 'vitest';
import type { TraefikSetting } from './table';
import { traefikSettings } from './table';
import { understoodByTraefik } from './understood';

type Kind = keyof typeof understoodByTraefik;

function keysBelow(setting: TraefikSetting | undefined): string[] {
  return (setting?.fieldsIn(undefined) ?? []).flatMap((field) => {
    const inner = keysBelow(field);
    const name = field.name === '*' ? 'x' : field.name;
    return inner.length > 0 ? inner.map((key) => `${name}.${key}`) : name;
  });
}

/** Returns the sections that have a setting which is harmless whatever its value. */
function listHarmlessSections(kind: Kind, group: TraefikSetting | undefined): string {
  const harmless = keysBelow(group).filter((key) => understoodByTraefik[kind].isUnderstood(key, '?'));
  return [...new Set(harmless.map((key) => key.split('.')[0]))].sort().join(' ');
}

// A new release's section is harmless until the list names it, so this test shows it to a reader first.
it('these sections of the table have settings that can’t divert a request', () => {
  const { routes } = traefikSettings;
  expect({
    static: listHarmlessSections('static', traefikSettings.static),
    entrypoints: listHarmlessSections('entrypoints', traefikSettings.static.at('entrypoints.x')),
    routers: listHarmlessSections('routers', routes.at('http.routers.x')),
    services: listHarmlessSections('services', routes.at('http.services.x')),
    serverstransports: listHarmlessSections('serverstransports', routes.at('http.serverstransports.x')),
    middlewares: listHarmlessSections('middlewares', routes.at('http.middlewares.x')),
    tls: listHarmlessSections('tls.options', routes.at('tls.options.x')),
  }).toMatchInlineSnapshot(`
    {
      "entrypoints": "allowACMEByPass asDefault enableHTTP3 forwardedHeaders http http2 http3 observability proxyProtocol reusePort transport udp",
      "middlewares": "basicAuth buffering circuitBreaker compress contentType digestAuth encodedCharacters errors forwardAuth grpcWeb headers inFlightReq ipAllowList ipWhiteList passTLSClientCert rateLimit redirectRegex redirectScheme replacePath replacePathRegex retry stripPrefix stripPrefixRegex",
      "routers": "entryPoints middlewares observability rule ruleSyntax service tls",
      "serverstransports": "disableHTTP2 insecureSkipVerify maxIdleConnsPerHost rootCAs serverName",
      "services": "loadBalancer weighted",
      "static": "accessLog api certificatesResolvers configFile experimental global log metrics ocsp pilot ping providers serversTransport tcpServersTransport tracing",
      "tls": "cipherSuites curvePreferences disableSessionTickets preferServerCipherSuites",
    }
  `);
});

it.each<[Kind, string, string, boolean]>([
  ['static', 'experimental.fastproxy', 'true', true],
  ['static', 'experimental.fastproxy.debug', 'true', true],
  ['static', 'providers.consul.endpoints', 'consul:8500', false],
  ['static', 'serverstransport.forwardingtimeouts.dialtimeout', '1ms', false],
  ['entrypoints', 'allowacmebypass', 'true', true],
  ['entrypoints', 'address', '127.0.0.1:80', false],
  ['middlewares', 'forwardauth.authsigninurl', 'https://login.test', true],
  ['entrypoints', 'http.aliasheadersstrategy', 'drop', false],
  ['entrypoints', 'forwardedheaders.addxforwardedschemeheaders', 'true', true],
  ['static', 'serverstransport.minversion', 'VersionTLS13', false],
  ['middlewares', 'tap.request.service', 'audit', false],
  ['middlewares', 'plugin.rewrite.to', '/', false],
])('in %s, %s=%s is understood: %s', (kind, name, value, expected) => {
  expect(understoodByTraefik[kind].isUnderstood(name, value)).toBe(expected);
});
