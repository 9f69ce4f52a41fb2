import { expect, it } from 'vitest';
import { deploy, swarmWithShell, take } from '../../../diagnosis/testing/fixes';
import { nodeTimers as host } from '../../../simulation/engine/listeners/host-timers';
import { loadStack } from '../../../stack/compose/load';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import { judgeTrial } from '../../analysis/on-copy';
import { planData } from '../../report/plan-json';
import { tryStacks } from '../stacks/try-stacks';

const exits = (status: number) => ({ image: 'busybox', command: ['sh', '-c', `exit ${status}`] });

it('a plan says that a service was failing before, unless it changes that service', async () => {
  const swarm = await swarmWithShell();
  await take(swarm, [deploy('shop', { services: { kept: exits(1), edited: exits(1) } }), 120]);

  const text = JSON.stringify({ services: { kept: exits(1), edited: exits(2) } });
  const loaded = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
  const read = () => Promise.reject(new Error('no files'));
  const [tried] = await tryStacks({ cluster: await readCluster(swarm.client), host }, [
    { stack: 'shop', loaded, read },
  ]);

  const failures = planData(judgeTrial(tried!)).failures;
  expect(failures).toHaveLength(2);
  expect(failures.filter(({ evidence }) => evidence.join().includes('already failing'))).toMatchObject([
    { service: 'shop_kept' },
  ]);
});
