import { expect, it } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import { stackOf } from '../../connections/testing/stacks';
import { planStack } from '../../report/testing/planned';

function planWith(image: string, script = 'sleep 30; curl -sS http://core:8080/') {
  const importer = {
    image: 'curlimages/curl',
    entrypoint: ['sh', '/import.sh'],
    files: { '/import.sh': `${script}\n` },
    deploy: { mode: 'replicated-job', restart_policy: { condition: 'none' } },
  };
  return planStack({ stack: 's', ...stackOf({ core: { image }, importer }), host: nodeTimers });
}

it('doubts a task that an undescribed image refuses', async () => {
  const { failures, doubts } = await planWith('acme/core');

  expect(failures).toEqual([]);
  expect(doubts.join('\n')).toContain('whether s_importer can connect to s_core');
});

it('fails a task that a known server refuses', async () => {
  expect((await planWith('nginx:1.27')).failures).toMatchObject([{ service: 's_importer' }]);
});

it('fails a task whose error only names the service of an undescribed image', async () => {
  const { failures } = await planWith('acme/core', 'sleep 30; echo no data for core; exit 1');
  expect(failures).toMatchObject([{ service: 's_importer' }]);
});
