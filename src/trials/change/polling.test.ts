import { expect, it } from 'vitest';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { objectionsTo } from '../plan/objections';
import { planStack } from '../plan/plan';
import { stackOptions } from './testing/swarm';

useShellLibrary();

const job = (script: string) => ({
  image: 'alpine',
  command: ['sh', '-c', script],
  deploy: { mode: 'replicated-job' },
});
const polling = job('until wget -q http://db; do sleep 5; done');
const slow = { image: 'nginx', healthcheck: { test: 'true', interval: '200s' } };
const server = { image: 'alpine', command: 'sleep 1d' };

it.each<[string, object, string[]]>([
  ['polls for ever', { job: polling }, ['shop_job']],
  ['pauses once for a long time', { job: job('sleep 400; true') }, []],
  ['polls for a minute', { job: job('for i in $$(seq 60); do sleep 1; done') }, []],
  ['polls beside a server and a finished job', { job: polling, server, done: job('true') }, ['shop_job']],
  ['polls beside a server that is slow to get healthy', { job: polling, slow }, ['shop_job']],
  ['polls beside a job that takes long', { job: polling, slow: job('sleep 300; true') }, ['shop_job']],
  ['polls beside a server that crashes', { job: polling, bad: { image: 'alpine', command: 'false' } }, ['shop_job']],
])('a trial with a job that %s ends within ten minutes', async (_, services, open) => {
  let elapsed = 0;
  const plan = await planStack({
    ...stackOptions(services),
    afterTrial: async (trial) => {
      elapsed = trial.now;
    },
  });

  const objections = objectionsTo(plan).filter(({ service }) => service !== 'shop_bad');
  expect(objections).toMatchObject(open.map((service) => ({ code: 'job', service })));
  expect(elapsed).toBeGreaterThan(60_000);
  expect(elapsed).toBeLessThan(10 * 60_000);
});
