import { expect, it } from 'vitest';
import type { EventMessage } from '../../../api';
import { Lab } from '../testing/lab';

it('an event stream opened before swarm init gets swarm events, without duplicates after a new init', async () => {
  const lab = await Lab.create({ init: 0 });
  const heard: string[] = [];
  const answer = await lab.live.request('swarm-1', { method: 'GET', path: '/events' });
  answer.stream?.({
    write: (line) => {
      const { Type, Action } = JSON.parse(String(line)) as EventMessage;
      heard.push(`${Type} ${Action}`);
    },
    end: () => {},
    onClose: () => {},
  });
  await lab.must('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377' });
  await lab.must('POST', '/secrets/create', { Name: 'one', Data: 'eA==' });
  await lab.service('web', {});
  await lab.run(5);
  expect(heard).toEqual(expect.arrayContaining(['node update', 'secret create', 'service create']));
  await lab.must('POST', '/swarm/leave?force=1');
  heard.length = 0;
  await lab.must('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377' });
  await lab.must('POST', '/configs/create', { Name: 'two', Data: 'eA==' });
  await lab.run(1);
  expect(heard.filter((event) => event === 'config create')).toHaveLength(1);
});

it('API-73: a manager keeps the last 256 events of its swarm, oldest first', async () => {
  const lab = await Lab.create({ nodes: 1 });
  for (let index = 0; index < 300; index++) {
    await lab.must('POST', '/configs/create', { Name: `c${index}`, Data: 'eA==' });
  }
  const { swarm } = lab.live.cluster.machine('swarm-1').membership!;
  const names = swarm.events.list().map(({ Actor }) => Actor.Attributes.name);
  expect(names).toEqual(Array.from({ length: 256 }, (_, index) => `c${index + 44}`));
});
