import { expect, it } from 'vitest';
import '../../imitations/guests/install';
import { english, say } from '../../formats/message';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { client, nginx, openSwarm, routed, traefik, whoami } from '../connections/testing/stacks';
import { connectionsIn, readForReport } from './examine';
import { reportOf } from './report';

const shared = <Fields>(service: Fields) => ({ ...service, networks: ['shared'] });

it("a stack answers for the routes of its proxy, and for other proxies' ways to its services", async () => {
  const { trial, deploy } = await openSwarm();
  await trial.client.networks.create({ Name: 'shared', Driver: 'overlay' });
  const passing = (to: string) =>
    shared(nginx(`listen 80; resolver 127.0.0.11; set $to http://${to}; location / { proxy_pass $to; }`));

  await deploy({ proxy: shared(traefik({ ports: [] })), app: shared(whoami()) }, 'gate');
  await deploy({ api: shared(whoami()) }, 'shop');
  await deploy(
    {
      site: shared(whoami(routed(80))),
      front: passing('shop_api'),
      typo: passing('shop_apj'),
      caller: shared(client({ A_URL: 'http://gate_app', B_URL: 'http://shop_api' })),
    },
    'other',
  );

  const cluster = await readForReport(trial.client);
  const declarers = async (stack: string) =>
    (await connectionsIn({ cluster, stack, host })).tried.map(({ service }) => service).sort();
  expect(await declarers('gate')).toEqual(['other_site']);
  expect(await declarers('shop')).toEqual(['other_front', 'other_typo']);
});

it("reads the manager's images and plain containers for a report", async () => {
  const { trial, deploy } = await openSwarm();
  await deploy({ web: whoami({ deploy: { mode: 'global' } }) });
  expect(await readForReport(trial.client)).toMatchObject({ images: { length: 1 }, onManager: { containers: [] } });
});

it("says why the connections weren't checked", () => {
  const { unchecked } = reportOf({ now: 0 }, undefined, { tried: [], failure: say('No copy.') });
  expect(unchecked.map(english)).toContain('No copy.');
});

it("reads no log without the swarm's time", async () => {
  const { trial, deploy } = await openSwarm();
  await deploy({ app: client({ API_URL: 'http://api' }), api: whoami() });

  const cluster = { ...(await readForReport(trial.client)), now: undefined };
  const { tried } = await connectionsIn({ cluster, host, readLogs: () => Promise.reject(new Error('a log was read')) });
  expect(tried).toMatchObject([{ result: 'works' }]);
});

it("a stack answers for another stack's name or route that it takes", async () => {
  const { trial, deploy } = await openSwarm();
  await trial.client.networks.create({ Name: 'shared', Driver: 'overlay' });
  await deploy({ proxy: shared(traefik()) }, 'gate');
  await deploy(
    { site: shared(whoami(routed(80))), web: shared(client({ API_URL: 'http://api' })), api: shared(whoami()) },
    'shop',
  );
  await deploy({ other: shared(whoami()) }, 'blog');
  await deploy({ api: shared(whoami()) }, 'staging');
  const labels = {
    'traefik.enable': 'true',
    'traefik.http.routers.all.rule': 'Host(`app.test`)',
    'traefik.http.routers.all.priority': '999',
    'traefik.http.services.all.loadbalancer.server.port': '80',
  };
  await deploy({ page: shared(whoami({ deploy: { labels } })) }, 'thief');

  const cluster = await readForReport(trial.client);
  const harmed = async (stack: string) =>
    (await connectionsIn({ cluster, stack, host })).tried
      .filter(({ result }) => result === 'fails')
      .map(({ service }) => service);
  expect(await harmed('staging')).toEqual(['shop_web']);
  expect(await harmed('thief')).toEqual(['shop_site']);
  expect(await harmed('blog')).toEqual([]);
});
