import { describe, expect, it } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack/compose/load';
import { memoryDisk } from '../../../stack/project/testing/memory-disk';
import { assumedProxyStack } from '../../complete/fitting/assumption';
import type { Plan } from '../../plan/plan';
import type { PlanOptions } from '../../report/testing/planned';
import { tryWithProxy } from './assumed-proxy';
import { tryStacks, untriedStack } from './try-stacks';

function stackOf(stack: string, service: object, more: Partial<PlanOptions> = {}): PlanOptions {
  const text = JSON.stringify({
    services: { main: { networks: ['edge'], ...service } },
    networks: { edge: { external: true } },
  });
  const loaded = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
  return { stack, loaded, host: nodeTimers, env: {}, read: memoryDisk({}).read, ...more };
}

const route = ['traefik.http.routers.a.rule=Host(`a`)', 'traefik.http.services.a.loadbalancer.server.port=80'];
const web = { image: 'nginx', deploy: { labels: route } };
const traefik = {
  image: 'traefik:v3.6',
  command: ['--providers.swarm', '--entrypoints.web.address=:80'],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
  deploy: { placement: { constraints: ['node.role==manager'] } },
};

/** A trial in which nothing runs. */
const idleTrial: typeof tryStacks = async (settings, stacks) =>
  stacks.map((one) => untriedStack(settings, one, {} as Plan));

/** Returns whether each trial had the ordinary Traefik, and what the first stack's plan assumes. */
async function attempt(stacks: readonly PlanOptions[], trial = idleTrial) {
  const trials: boolean[] = [];
  const results = await tryWithProxy(stacks[0]!, stacks, (settings, tried) => {
    trials.push(tried.some(({ stack }) => stack === assumedProxyStack));
    return trial(settings, tried);
  });

  expect(results.map(({ input }) => input.stack)).toEqual(stacks.map(({ stack }) => stack));
  return { trials, assumed: results[0]?.plan.assumptions?.map(({ line }) => line)?.[0] };
}

describe('an ordinary Traefik', () => {
  const shop = stackOf('shop', web);
  const missing = { variables: ['TOKEN'], files: [] };

  it('serves the routes of stacks without a proxy, and the plan says so', async () => {
    expect(await attempt([shop])).toEqual({
      trials: [true],
      assumed: '# an ordinary Traefik 3 serves the routes, on the network edge, with the entry points web, websecure',
    });
  });

  it('names the proxy that it replaces, and the middlewares that it defines', async () => {
    const guarded = { ...web, deploy: { labels: [...route, 'traefik.http.routers.a.middlewares=auth'] } };
    const { trials, assumed } = await attempt([stackOf('shop', guarded), stackOf('proxy', traefik)]);

    expect(trials).toEqual([false, true]);
    expect(assumed).toMatch(/in place of proxy_main, .*, and the middleware auth$/);
  });

  it('replaces a proxy that can’t be deployed without trying that one first', async () => {
    expect((await attempt([shop, stackOf('proxy', traefik, { missing })])).trials).toEqual([true]);
    expect((await attempt([shop, stackOf('proxy', { ...traefik, prots: [] })])).trials).toEqual([true]);
  });

  it('serves a stack whose list of missing inputs is empty', async () => {
    const complete = stackOf('shop', web, { missing: { variables: [], files: [] } });
    expect((await attempt([complete])).trials).toEqual([true]);
  });

  it.each<[string, PlanOptions[]]>([
    ['a swarm is given', [stackOf('shop', web, { cluster: {} })]],
    ['no service wants a route', [stackOf('shop', { image: 'nginx' })]],
    ['the only stack with a route lacks a variable', [stackOf('shop', web, { missing })]],
    ['the repository has Traefik 1', [shop, stackOf('proxy', { image: 'traefik:1.7' })]],
    ['only the stopped proxy itself has a route', [stackOf('proxy', { ...traefik, deploy: web.deploy })]],
    ['the user has cancelled', [stackOf('shop', web, { signal: AbortSignal.abort() }), stackOf('proxy', traefik)]],
  ])('is not assumed if %s', async (_, stacks) => {
    expect(await attempt(stacks)).toEqual({ trials: [false], assumed: undefined });
  });

  it('is not assumed if the repository’s own Traefik reads the labels', async () => {
    expect((await attempt([stackOf('proxy', traefik), shop], tryStacks)).trials).toEqual([false]);
  });
});
