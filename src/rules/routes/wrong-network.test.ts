import { describe, expect, it } from 'vitest';
import type { Surroundings } from '../check/testing/problems';
import { isReported, problemsOf } from '../check/testing/problems';

const route = ['traefik.enable=true', 'traefik.http.routers.web.rule=Host(`a.test`)'];
const ofService = { deploy: { labels: route } };

describe('an external network whose name is almost the proxy’s', () => {
  const on = (name: string, service: object, network: object = { external: true }) => ({
    services: { app: { networks: [name], ...service } },
    networks: { [name]: network },
  });
  const beside = [on('traefik-public', { image: 'traefik:v3.6', command: ['--providers.swarm'] })];
  const web = { image: 'nginx', ...ofService };

  it('is reported with the name that was meant', () => {
    const found = problemsOf('misspelt-network', on('traefik_public', web), { beside, isProject: true });
    expect(found).toMatchObject([{ marked: 'traefik_public', message: expect.stringContaining('"traefik-public"') }]);
  });

  it.each<[string, object, Surroundings]>([
    ['the other stack may never be deployed', on('traefik_public', web), { isProject: false }],
    ['the name is right', on('traefik-public', web), {}],
    ['the name is quite another one', on('monitoring', web), {}],
    ['the stack creates the network', on('traefik_public', web, {}), {}],
    ['no service on it wants a route', on('traefik_public', { image: 'nginx' }), {}],
    ['the swarm shows which networks exist', on('traefik_public', web), { cluster: { networks: ['traefik_public'] } }],
  ])('is not reported if %s', (_, stack, surroundings) => {
    expect(isReported('misspelt-network', stack, { beside, isProject: true, ...surroundings })).toBe(false);
  });
});
