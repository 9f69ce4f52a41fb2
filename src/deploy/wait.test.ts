import { expect, it } from 'vitest';
import '../imitations/guests/install';
import { openSimulation } from '../../test/testing/simulation';
import { defaultGate } from '../problems/gate';
import { nodeTimers as host } from '../simulation/engine/listeners/host-timers';
import { deployStack } from '../stack/deploy/deploy';
import { readCluster } from '../stack/snapshot/read-swarm';
import { traefik } from '../trials/connections/testing/stacks';
import { reportOfSwarm } from '../trials/report/of-swarm';
import { planStack } from '../trials/report/testing/planned';
import { stackOptions } from '../trials/run/change/testing/swarm';
import type { WaitSettings } from './wait';
import { awaitStack } from './wait';

type Services = Readonly<Record<string, object>>;

function routed(name: string, port: number, rule = 'Host(`shop.test`)') {
  const labels = [`routers.${name}.rule=${rule}`, `services.${name}.loadbalancer.server.port=${port}`];
  return { image: 'nginx', deploy: { labels: ['traefik.enable=true', ...labels.map((one) => `traefik.http.${one}`)] } };
}

/** Plans and sends `next` over `running`, and waits. `answer` gives the status of shop.test at a second of the wait. */
async function release(
  running: Services,
  next: Services,
  accept: string[],
  answer?: (second: number) => number,
  more: Partial<WaitSettings> = {},
) {
  const swarm = await openSimulation({ host, paused: true, config: { nodes: 1 } });
  const streams = { read: async () => new Uint8Array(), out() {}, err() {} };
  const send = (services: Services) =>
    deployStack(swarm.client, stackOptions(services).loaded.config, { stack: 'shop' }, streams);
  await send(running);
  await swarm.pass(120_000);

  const gate = { ...defaultGate, accept };
  const { judgements } = await planStack({ ...stackOptions(next), cluster: await readCluster(swarm.client) });
  await send(next);

  let now = 0;
  const answers: number[] = [];
  async function sleep(milliseconds: number) {
    now += milliseconds;
    if (answer) answers.push(answer(now / 1_000));
    await swarm.pass(milliseconds);
  }
  const siteWatch = answer && { sites: [{ name: 'http://shop.test/', answers }], stop: async () => {}, resume() {} };
  const settings = { gate, ignored: [], isSilenced: async () => false, planned: judgements, siteWatch, host };
  const clock = { now: () => now, sleep };
  return awaitStack(swarm.client, 'shop', { ...settings, ...more, timeout: 300_000, clock }).finally(() =>
    swarm.close(),
  );
}

const proxy = traefik();
const broken = { proxy, site: routed('site', 8080) };
const sound = { proxy, site: routed('site', 80) };
const brokenPath = { ...sound, api: routed('api', 8080, 'Host(`shop.test`) && PathPrefix(`/api`)') };

it.each<[string, Services, Services, (second: number) => number, number]>([
  ['its only route was broken before', broken, broken, () => 502, 0],
  ['the release breaks its route', sound, broken, () => 502, 1],
  ['it has answered during the wait', broken, broken, (second) => (second < 3 ? 200 : 502), 1],
  ['only another of its routes was broken before', brokenPath, brokenPath, () => 502, 1],
  ['its route works', sound, sound, () => 502, 1],
])('whether a site that is down fails the wait, if %s', async (_, running, next, answer, status) => {
  const judged = await release(running, { ...next, cache: { image: 'redis:7' } }, [], answer);
  const { title } = reportOfSwarm(judged);

  expect(judged.status, title).toBe(status);
  expect(title).toContain('shop.test');
  expect(title.includes('is well after')).toBe(status === 0);
  expect(title.includes('apart from http://shop.test/')).toBe(status === 0);
});

it('two failures with one cause share an entry, and each needs its own acceptance', async () => {
  const mounting = { image: 'nginx', volumes: ['/srv/missing:/data'] };
  const entriesWith = async (...accepted: string[]) => {
    const accept = accepted.map((name) => `bind-path-missing:${name}`);
    const { findings } = await release({ c: { image: 'nginx' } }, { a: mounting, b: mounting }, accept);
    return findings.map(({ problem, outcome, evidence }) => [problem.subject.name, outcome, JSON.stringify(evidence)]);
  };

  expect(await entriesWith()).toEqual([['shop_a', 'stops', expect.stringContaining('shop_b')]]);
  expect(await entriesWith('a')).toEqual([['shop_b', 'stops', expect.stringContaining('shop_a')]]);
  expect(await entriesWith('a', 'b')).toEqual([['shop_a', 'accepted', expect.stringContaining('shop_b')]]);
});

it.each<[string, Partial<WaitSettings>, number]>([
  ['nothing excuses it', {}, 1],
  ['a rollback doesn’t run that job', { earlierJobs: ['shop_job'] }, 0],
  ['a rollback doesn’t run another job', { earlierJobs: ['shop_other'] }, 1],
  ['the project silences it', { isSilenced: async () => true }, 0],
])('whether a job that had failed before fails the wait, if %s', async (_, more, status) => {
  const job = {
    image: 'alpine',
    command: 'false',
    deploy: { mode: 'replicated-job', restart_policy: { condition: 'none' } },
  };
  const settings = { ...more, planned: undefined };
  expect((await release({ job }, { c: { image: 'nginx' } }, [], undefined, settings)).status).toBe(status);
});
