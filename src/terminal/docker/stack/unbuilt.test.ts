import { expect, it } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import { hostPrograms } from '../../../imitations/machine-tools/shell-programs';
import { noInput } from '../../../simulation/unix';
import { startShell } from '../../shell/shell';
import { testMachine } from '../../shell/testing/testbed';

it('stack deploy in a terminal warns only once about an image that was never built', async () => {
  const simulation = await openSimulation({ config: { nodes: 1, profile: '28' }, speed: 1_000 });
  const engine = simulation.client;
  const deploy = `echo 'services: {a: {image: 127.0.0.1:3000/shop, build: .}}' | docker stack deploy -dc - s`;
  let shown = '';
  const show = (text: string) => (shown += text);
  await new Promise((ended) =>
    startShell(testMachine({ programs: hostPrograms, engine: () => engine, isReal: () => false }), {
      argv: ['bash', '-c', `${deploy}; ${deploy}`],
      env: { HOME: '/home/me' },
      cwd: '/home/me',
      stdin: noInput,
      isTerminal: () => true,
      stdout: show,
      stderr: show,
      ended,
    }),
  );
  await simulation.close();
  expect(shown).toContain('Updating service s_a');
  expect(shown.match(/shop wasn't built/g)).toHaveLength(1);
});
