// Compares the routes in `plan` with requests through real Traefik, nginx, HAProxy and Caddy.
import assert from 'node:assert/strict';
import { loadProxyImages } from './lib/proxy-images.mjs';
import { compareAll, describeResult, isDecided, isWrong } from './proxies/compare.mjs';
import { drawConfiguration } from './proxies/configuration.mjs';

export default async function test(swarm, step) {
  const configurations = Array.from({ length: 10 }, (_, at) => drawConfiguration(1, at + 1));
  let results;

  await step('real requests pass five sound configurations, and fail in five broken ones', async () => {
    await loadProxyImages(swarm);
    results = await compareAll(swarm, configurations);
    const surprises = results.filter(({ fault, real }) => real.result !== (fault ? 'fails' : 'works'));
    assert.deepEqual(surprises.map(describeResult), []);
  });

  await step('plan decides most of them, and never contradicts a real request', async () => {
    assert.deepEqual(results.filter(isWrong).map(describeResult), []);
    assert.ok(results.filter(isDecided).length >= 7, results.map(describeResult).join('\n'));
  });
}
