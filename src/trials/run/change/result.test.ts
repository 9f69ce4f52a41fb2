import { expect, it } from 'vitest';
import { useShellLibrary } from '../../../simulation/engine/listeners/shell-library';
import { planStack } from '../../report/testing/planned';
import { stackOptions } from './testing/swarm';

useShellLibrary();

it('a plan quotes a password that a container prints only when asked', async () => {
  const app = {
    image: 'alpine',
    environment: { PASSWORD: 'plum-jam-77' },
    command: ['sh', '-c', 'echo error: $$PASSWORD; exit 1'],
    deploy: { restart_policy: { max_attempts: 1 } },
  };
  const evidence = async (showValues: boolean) =>
    (await planStack({ ...stackOptions({ app }), showValues })).failures?.[0]?.evidence.join();

  expect(await evidence(true)).toContain('plum-jam-77');
  expect(await evidence(false)).toMatch(/^(?!.*plum-jam-77).*error:/);
});

it('a plan warns that it assumes a log server on the nodes', async () => {
  const app = { image: 'nginx', logging: { driver: 'fluentd', options: { 'fluentd-address': 'localhost:24224' } } };
  const { warnings } = await planStack(stackOptions({ app }));
  expect(warnings).toContainEqual(
    expect.objectContaining({ code: 'guess', message: expect.stringContaining('log server') }),
  );
});
