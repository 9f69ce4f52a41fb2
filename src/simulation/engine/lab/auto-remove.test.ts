import { expect, it } from 'vitest';
import { Lab } from '../testing/lab';

it('after a power cut, a container with --rm is removed and other containers have exited', async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.askFor(60, 'POST', '/images/create?fromImage=nginx&tag=latest');
  for (const [name, AutoRemove] of [
    ['gone', true],
    ['kept', false],
  ]) {
    const body = { Image: 'nginx', HostConfig: { AutoRemove } };
    const { Id } = await lab.must('POST', `/containers/create?name=${name}`, body);
    await lab.askFor(60, 'POST', `/containers/${Id}/start`);
  }
  for (const power of ['off', 'on']) {
    await lab.must('POST', '/lab/nodes/swarm-1/power', { power });
    await lab.run(30);
  }
  const left = await lab.get('/containers/json?all=1');
  expect(left.map(({ Names, State }: { Names: string[]; State: string }) => [...Names, State])).toEqual([
    ['/kept', 'exited'],
  ]);
});
