import { expect, it } from 'vitest';
import { diagnose } from '../diagnosis/diagnose';
import { readObservation } from '../diagnosis/read';
import { testSwarm } from '../diagnosis/testing/swarm';
import { english } from '../formats/message';

it('the diagnosis blames ::1 only if a health check runs wget on localhost in a likely Alpine image', async () => {
  const swarm = await testSwarm();
  const probes = {
    alpine: ['alpine', 'localhost'],
    address: ['alpine', '127.0.0.1'],
    debian: ['node:22', 'localhost'],
  };
  for (const [name, [Image, host]] of Object.entries(probes)) {
    const Healthcheck = { Test: ['CMD-SHELL', `wget -qO- http://${host}:3000/`], Interval: 2e9, Retries: 2 };
    await swarm.create(name, { script: 'sleep 9999', container: { Image, Healthcheck } });
  }
  await swarm.pass(120);
  const unhealthy = diagnose(await readObservation(swarm.client)).problems.filter(({ code }) => code === 'unhealthy');
  expect(unhealthy).toHaveLength(3);
  const advised = unhealthy.filter(({ fix }) => fix && /::1.*127\.0\.0\.1/.test(english(fix)));
  expect(advised.map(({ message }) => english(message))).toEqual([expect.stringContaining('of alpine')]);
});
