import { describe, expect, it } from 'vitest';
import type { Services } from '../testing/stacks';
import { client, nginx, openSwarm, postgres, routedSite, traefik } from '../testing/stacks';
import { compareAroundChange, tryAll, whenListening } from '../try-all';
import { changeMap, markChanges } from './change-map';
import type { ConnectionMap } from './connection-map';
import { connectionMap } from './connection-map';

const namesOf = (services: Services) => Object.keys(services).map((key) => ({ name: `s_${key}`, stack: 's' }));

function linesOf({ boxes, arrows }: ConnectionMap): string[] {
  const labels = new Map(boxes.map(({ id, label }) => [id, label]));
  return arrows.map(
    ({ from, to, label, status, change }) => `${labels.get(from)} > ${labels.get(to)} ${label} ${change ?? status}`,
  );
}

async function mapOf(services: Services) {
  const { trial, deploy } = await openSwarm();
  await deploy(services);
  return connectionMap(await tryAll(await whenListening(trial), () => true), namesOf(services));
}

describe('the map of connections', () => {
  it('leads from hosts through the proxy to the servers, and blames only the broken route of a shared host', async () => {
    const map = await mapOf({
      proxy: traefik(),
      web: { ...routedSite('web'), environment: { DB_URL: 'postgres://db:5432', QUEUE_URL: 'amqp://queue:5672' } },
      api: routedSite(
        'api',
        { rule: 'Host(`web.test`) && PathPrefix(`/api`)' },
        { 'services.api.loadbalancer.server.port': 81 },
      ),
      db: postgres({ networks: ['back'] }),
    });

    expect(linesOf(map)).toEqual([
      ':80 > proxy :80 works',
      'web.test > proxy :80 works',
      'proxy > api web.test/api fails',
      'proxy > web web.test works',
      'web > queue queue:5672 not checked',
      'web > db db:5432 fails',
    ]);
  });

  it('shows no host name that a trial made up, and no entrance to an inner proxy', async () => {
    const map = await mapOf({
      any: nginx('listen 80; location / { proxy_pass http://inner; }', { ports: ['80:80'] }),
      wild: nginx('listen 80; server_name *.shop.test; location / { proxy_pass http://inner; }', { ports: ['81:80'] }),
      inner: nginx('listen 80; server_name inner.test; location / { proxy_pass http://app; }'),
      app: client({}),
    });

    const entrances = map.boxes.filter(({ kind }) => kind === 'entrance');
    expect(entrances.map(({ name }) => name)).toEqual(['*.shop.test', ':80', ':81']);
  });

  it('shows the new, lost and broken arrows of a change, and nothing without a change', async () => {
    const { trial, deploy } = await openSwarm();
    const url = { DB_URL: 'postgres://db:5432' };
    const old = { a: client(url), b: client(url), db: postgres(), far: nginx('listen 80;', { ports: ['80:80'] }) };
    const next = { ...old, a: client(url, { networks: ['back'] }), b: client({}), c: client(url) };
    await deploy(old);

    const compare = await compareAroundChange(trial);
    const touched = async () => linesOf(changeMap(markChanges(await compare()), namesOf(next)));
    expect(await touched()).toEqual([]);

    await deploy(next);
    expect(await touched()).toEqual(['a > db db:5432 broken', 'b > db db:5432 lost', 'c > db db:5432 new']);
  });
});
