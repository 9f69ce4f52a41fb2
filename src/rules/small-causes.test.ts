// The causes whose evidence lies in another object than the one that fails.
import { expect, it } from 'vitest';
import { diagnose, readObservation } from '../diagnosis';
import { problemsAt, taskAt } from '../diagnosis/testing/problems';
import { testSwarm, troubles, withEngines } from '../diagnosis/testing/swarm';
import { port } from '../diagnosis/testing/timeline';
import { english } from '../formats/message';

it('names the services that hold the memory that a pending task needs', async () => {
  const swarm = await testSwarm({ nodes: 1 });
  const total = (await swarm.client.nodes.inspect('swarm-1')).Description.Resources?.MemoryBytes ?? 0;
  const reserving = (share: number) => ({
    task: { Resources: { Reservations: { MemoryBytes: Math.round(share * total) } } },
  });
  await swarm.create('small', reserving(0.25));
  await swarm.create('large', reserving(0.5));
  await swarm.create('free');
  await swarm.pass(30);
  await swarm.create('late', reserving(0.5));
  await swarm.pass(30);

  const [pending] = diagnose(await readObservation(swarm.client)).problems;
  expect(pending?.evidence.map(english).join()).toMatch(
    /hold reservations on swarm-1: large \([^)]+\), small \([^)]+\)\./,
  );
});

it("blames the image's health check for a server's exits, if the manager shows that it failed", () => {
  const exits = [
    ['complete', 100, 130],
    ['complete', 130, 165],
    ['ready', 165, 165],
  ] as const;

  expect(problemsAt(167, port, exits, { failedChecks: new Map([[taskAt(130), '']]) })).toMatchObject([
    { code: 'unhealthy' },
  ]);
  expect(problemsAt(167, port, exits)).toMatchObject([{ code: 'exit-loop' }]);
});

it.each([
  ['29.8.1', 'swarm-2', 1],
  ['29.7.2', 'swarm-2', 0],
  ['29.8.1', 'swarm-3', 0],
])(
  'on engine %s, a task on swarm-2 that calls the published port of %s gives %i notes',
  async (version, called, count) => {
    const swarm = await testSwarm();
    const { Addr } = (await swarm.client.nodes.inspect(called)).Status;
    await swarm.create('api', { EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] } });
    await swarm.create('web', { on: 'swarm-2', container: { Env: [`API_URL=http://${Addr}:8080/v1`] } });
    await swarm.pass(30);

    const seen = await readObservation(swarm.client);
    const { problems } = diagnose({ ...seen, nodes: withEngines(seen.nodes ?? [], { 'swarm-2': version }) });
    expect(problems.filter(({ code }) => code === 'engine-fault')).toHaveLength(count);
    expect(troubles(problems)).toEqual([]);
  },
);
