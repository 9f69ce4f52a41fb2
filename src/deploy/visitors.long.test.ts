// Tests how many requests a release loses behind a simulated Traefik, and how soon the run ends.
import { expect, it } from 'vitest';
import '../imitations/guests/install';
import { english } from '../formats/message';
import { defaultGate } from '../problems/gate';
import { nodeTimers as host } from '../simulation/engine/listeners/host-timers';
import { describeBill } from './bill';
import { listReleases } from './list-releases';
import type { WaitRequest } from './run';
import { openSwarm } from './testing/machine';
import { awaitStack } from './wait';

const visitor = {
  image: 'busybox',
  command: ['sh', '-c', 'while :; do wget -qO /dev/null -T 2 http://traefik/; sleep 0.5; done 2>/dev/null'],
};
const proxy = (...flags: string[]) => ({
  image: 'traefik:v3.6',
  command: ['--providers.swarm.refreshseconds=1', '--entrypoints.web.address=:80', '--accesslog=true', ...flags],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
});
const labels = [
  'traefik.http.routers.web.rule=PathPrefix(`/`)',
  'traefik.http.services.web.loadbalancer.server.port=80',
];
const site = { source: 'site', target: '/etc/nginx/conf.d/default.conf' };
const fileWith = (web: object = {}, traefik = proxy()) => ({
  services: { traefik, visitor, web: { image: 'nginx:1.27', configs: [site], deploy: { labels }, ...web } },
  configs: { site: { file: 'site' } },
});
const answering = (status: number) => ({ site: `server { listen 80; return ${status}; }` });

async function release(file: object, status = 200) {
  const { newStack, client, clock } = await swarms.pop()!;
  const stack = newStack();
  await stack.deploy(fileWith(), { files: answering(200) });
  await clock.sleep(120_000);

  const alarms: string[] = [];
  const settings = { gate: defaultGate, ignored: [], isSilenced: async () => false, clock, host };
  const wait = ({ stack: name, ...request }: WaitRequest) =>
    awaitStack(client, name, { ...request, ...settings, alarm: (text) => alarms.push(english(text)) });

  const start = clock.now();
  const ending = await stack.deploy(file, { files: answering(status), surface: { wait } });
  const [listed] = listReleases(await stack.history(), false);
  const crashes = (await client.tasks.list()).filter(({ Status }) => Status.State === 'failed').length;
  const bill = describeBill(ending.bill!).map(english).join(' ');
  return { ...ending, alarms, listed, crashes, text: bill, seconds: (clock.now() - start) / 1_000 };
}

const swarms = Array.from({ length: 6 }, () => openSwarm(1));
await Promise.all(swarms);

it('a release that answers with errors fails after 15 seconds of them, and its record keeps the bill', async () => {
  const { outcome, seconds, alarms, bill, text, listed } = await release(fileWith(), 500);
  expect([outcome, alarms.length]).toEqual(['failed', 1]);
  expect(seconds).toSatisfy((time: number) => time > 15 && time < 30);
  expect(text).toMatch(/^Visitors: \d\d requests failed in \d\d s, out of \d+\.$/);
  expect(listed?.requests).toEqual(bill?.requests);
});

it('a release that starts slowly passes, and the run says that the task may be starting', async () => {
  const slow = { entrypoint: ['sh', '-c', 'sleep 25; exec nginx -g "daemon off;"'] };
  const { outcome, alarms, bill } = await release(fileWith(slow));
  expect([outcome, alarms]).toEqual(['well', [expect.stringMatching(/may still be starting/)]]);
  expect(bill?.requests?.seconds).toBeGreaterThan(20);
});

it('the second crash ends the run', async () => {
  const late = { entrypoint: ['sh', '-c', 'nginx; sleep 20; exit 1'] };
  expect(await release(fileWith(late))).toMatchObject({ outcome: 'failed', crashes: 2 });
});

it('a service may crash more often while a new database of the release starts', async () => {
  const file = fileWith({ entrypoint: ['sh', '-c', 'nginx; sleep 20; exit 1'] });
  const { crashes } = await release({ ...file, services: { ...file.services, cache: { image: 'redis:7' } } });
  expect(crashes).toBeGreaterThan(2);
});

it('a release that replaces no task costs nothing', async () => {
  const { text, alarms } = await release(fileWith({ deploy: { labels: [...labels, 'note=new'] } }));
  expect([text, alarms]).toEqual([expect.stringMatching(/^Visitors: no request failed, out of \d+\.$/), []]);
});

it('a proxy that restarts leaves a gap in the bill', async () => {
  const { text, listed } = await release(fileWith({}, proxy('--log.level=INFO')));
  expect(text).toMatch(/The proxy s1_traefik has restarted/);
  expect(listed?.requests?.isComplete).toBe(false);
});
