import { describe, expect, it } from 'vitest';
import type { TraefikLabel } from './labels';
import {
  choosesVirtualIP,
  disablesTraefik,
  findTraefikReferences,
  isNetworkLabel,
  isPortLabel,
  isRuleLabel,
  isServerUrlLabel,
  parseTraefikKey,
  pinsClients,
  readTraefikLabels,
} from './labels';

function read(text: string): TraefikLabel[] {
  const [key = '', value = ''] = text.split('=');
  return readTraefikLabels({ [`traefik.${key}`]: value, 'com.example.enable': 'false' });
}

describe('the reader of Traefik’s labels', () => {
  it.each([
    ['Traefik.HTTP.Routers.Shop.tls.certResolver', 'http', 'routers', 'Shop', 'tls.certresolver'],
    [
      'traefik.tcp.services.frontend.loadbalancer.server.port',
      'tcp',
      'services',
      'frontend',
      'loadbalancer.server.port',
    ],
    ['traefik.udp.routers', 'udp', 'routers', '', ''],
    ['traefik.tls.options.default.minVersion', 'tls', 'options', 'default', 'minversion'],
    ['traefik.http.router.shop.rule', 'http', 'general', '', 'http.router.shop.rule'],
    ['traefik.web.routers.shop', undefined, 'general', '', 'web.routers.shop'],
    ['traefik.Swarm.Network', undefined, 'swarm', '', 'network'],
    ['traefik.Admin.Frontend.entryPoints', undefined, 'frontend', 'Admin', 'entrypoints'],
    ['traefik.admin.port', undefined, 'backend', 'admin', 'port'],
  ])('splits the key %s', (key, protocol, kind, name, option) => {
    expect(parseTraefikKey(key)).toEqual({ key, protocol, kind, name, option });
  });

  it.each(['traefik', 'traefik2.enable', 'my.traefik.enable'])('leaves out the key %s', (key) => {
    expect(parseTraefikKey(key)).toBeUndefined();
  });

  it.each([
    [disablesTraefik, 'enable=false Enable=0 enable=truely', 'enable=True enable=1 docker.enable=false tags=a'],
    [isRuleLabel, 'tcp.routers.a.rule frontend.rule a.frontend.rule', 'http.routers.rule.tls http.services.a.rule'],
    [
      isPortLabel,
      'port http.services.a.loadbalancer.server.port',
      'http.routers.a.port backend.weight loadbalancer.server.port',
    ],
    [isServerUrlLabel, 'http.services.a.loadbalancer.server.url', 'http.services.a.url loadbalancer.server.url'],
    [isNetworkLabel, 'docker.network swarm.network', 'network docker.lbswarm'],
    [choosesVirtualIP, 'swarm.lbswarm=true backend.loadbalancer.swarm=t', 'docker.lbswarm=false lbswarm=true'],
    [
      pinsClients,
      'backend.loadbalancer.stickiness=true http.services.a.loadbalancer.sticky.cookie.secure=false',
      'http.services.a.loadbalancer.sticky.cookie=False enable=true',
    ],
  ] as const)('%o accepts only its own labels', (test, accepted, others) => {
    const all = `${accepted} ${others}`.split(' ');
    expect(all.filter((text) => read(text).some(test)).join(' ')).toBe(accepted);
  });

  it('finds each name of a list with its provider and its offset', () => {
    expect(read('http.routers.a.middlewares=gzip, auth@file').flatMap(findTraefikReferences)).toEqual([
      { kind: 'middlewares', name: 'gzip', provider: undefined, offset: 0 },
      { kind: 'middlewares', name: 'auth', provider: 'file', offset: 6 },
    ]);
  });

  it.each([
    ['routers.a.entryPoints', 'entrypoints'],
    ['routers.a.tls.certresolver', 'certificatesresolvers'],
    ['routers.a.service', 'services'],
    ['middlewares.a.chain.middlewares', 'middlewares'],
    ['middlewares.a.errors.service', 'services'],
    ['services.a.weighted.services[0].name', 'services'],
    ['services.a.weighted.sticky.cookie.name', undefined],
    ['routers.service.rule', undefined],
  ])('knows what %s refers to', (key, kind) => {
    expect(read(`http.${key}=b`).flatMap(findTraefikReferences)[0]?.kind).toBe(kind);
  });
});
