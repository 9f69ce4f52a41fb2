import { expect, it } from 'vitest';
import { openSwarm, whoami } from '../connections/testing/stacks';
import { guessForPeer } from './guesses';

it('a connection that an undescribed image refuses is a doubt, unless the real swarm has shown the failure', async () => {
  const { trial, deploy } = await openSwarm();
  await deploy({ app: whoami(), core: { image: 'acme/core' } });

  const guess = (reason: 'exit' | 'unhealthy', isProven = false, output = 'connect ECONNREFUSED core:8080') =>
    guessForPeer(trial, 's_app', { reason, output, isProven, message: '' });

  expect(guess('exit')).toMatchObject({ kind: 'runs', doubt: { code: 'program' } });
  expect(guess('unhealthy')).toMatchObject({ kind: 'healthy', doubt: { code: 'health-check' } });
  expect(guess('exit', true)).toBeUndefined();
  expect(guess('exit', false, 'core dumped')).toBeUndefined();
});
