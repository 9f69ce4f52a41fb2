import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { misplacedRoutes } from './misplaced-routes';
import { serviceOn, swarmOf, tried } from './testing/specs';

const Labels = { 'traefik.http.routers.web.rule': 'Host(`web.test`)' };
const web = serviceOn('s_web', ['edge'], {}, { Labels });
const traefik = (flags: string, name = 'proxy', network = 'edge') =>
  serviceOn(name, [network], {}, { Image: 'traefik:v3.6', Args: flags.split(' ') });
const routesBeside = (...proxies: Service[]) => misplacedRoutes(swarmOf(web, ...proxies), []);

it.each([
  ['--providers.swarm', 'fails'],
  ['--providers.docker --providers.docker.swarmMode=true', 'fails'],
  ['--providers.swarm --providers.docker=false', 'fails'],
  ['--providers.swarm --providers.docker', 'not checked'],
  ['--providers.docker.swarmMode=false', 'not checked'],
  ['--api', 'not checked'],
])('a router in the labels of containers, with a Traefik that has %s: %s', (flags, result) => {
  expect(routesBeside(traefik(flags))).toMatchObject([{ service: 's_web', code: 'misplaced-labels', result }]);
});

it('such a router is not checked without a Traefik, or if one of two reads containers', () => {
  const both = [traefik('--providers.swarm'), traefik('--providers.docker', 'local')];

  expect(routesBeside()).toMatchObject([{ result: 'not checked', proxy: undefined }]);
  expect(routesBeside(...both)).toMatchObject([{ result: 'not checked' }]);
});

it("its arrow starts at the only Traefik, or else at the one on the service's network", () => {
  const far = traefik('--providers.swarm', 'far', 'other');

  expect(routesBeside(far)).toMatchObject([{ proxy: 'far' }]);
  expect(routesBeside(far, traefik('--providers.swarm', 'near'))).toMatchObject([{ proxy: 'near' }]);
});

it('it gets no arrow if the service has a route already', () => {
  expect(misplacedRoutes(swarmOf(web), [tried({ kind: 'route' })])).toEqual([]);
  expect(misplacedRoutes(swarmOf(web), [tried({ kind: 'reference' })])).toHaveLength(1);
});
