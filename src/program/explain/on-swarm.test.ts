import { expect, it, onTestFinished } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { openSimulation } from '../../../test/testing/simulation';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { run } from '../testing/run';
import { explain } from './command';

/** Explains a failed lookup on a swarm in which `web` shares no network with `db`. The engine refuses one path. */
async function explainLookup(refused?: string) {
  const simulation = await openSimulation({ paused: true });
  const { client } = simulation;
  for (const [Name, Env] of Object.entries({ web: ['DB_HOST=db'], db: [] })) {
    await client.networks.create({ Name: `${Name}-net`, Driver: 'overlay' });
    const TaskTemplate = { ContainerSpec: { Image: 'nginx', Env }, Networks: [{ Target: `${Name}-net` }] };
    await client.services.create({ Name, TaskTemplate });
  }
  await client.lab.step({ milliseconds: 60_000 });

  const path = `${folderWith({})}/s`;
  const listener = await listenHttp({ kind: 'unix', path }, (request) =>
    simulation.live.request(
      'swarm-1',
      refused && request.path.endsWith(refused) ? { ...request, path: '/no' } : request,
    ),
  );
  onTestFinished(async () => {
    await listener.close();
  });
  return run(explain, '--host', `unix://${path}`, 'dial tcp: lookup db on 127.0.0.11:53: no such host');
}

it('explain confirms the cause of a pasted error on a swarm', async () => {
  expect((await explainLookup()).out).toMatch(/web.*no-shared-network/s);
});

it.each(['/services', '/tasks'])('explain gives no answer if the swarm refuses %s', async (path) => {
  await expect(explainLookup(path)).rejects.toThrow('the swarm can’t be read');
});
