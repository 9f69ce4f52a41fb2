import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { deployStack, loadStack, stackLabel } from '../../stack';
import { ClusterModel } from '../../views/model/cluster-model';
import type { Example } from './catalogue';
import { examples } from './catalogue';
import { findObstacle } from './obstacles';

async function openSwarm({ id, file }: Example) {
  const trial = await openSimulation({ paused: true });
  const { client } = trial;
  const model = new ClusterModel(client);
  onTestFinished(() => {
    model.stop();
  });
  await model.start();

  const text = fs.readFileSync(path.resolve(import.meta.dirname, '../../../examples', file), 'utf8');
  const { config } = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} });
  return {
    client,
    create: (Name: string, spec = {}) =>
      client.services.create({ Name, TaskTemplate: { ContainerSpec: { Image: 'redis' } }, ...spec }),
    deploy: () => deployStack(client, config, { stack: id }, { read: fs.promises.readFile, out() {}, err() {} }),
    async obstacle() {
      await trial.pass(1_000);
      await model.refresh();
      return findObstacle(model, id, config);
    },
  };
}

type Swarm = Awaited<ReturnType<typeof openSwarm>>;

const publish = (PublishedPort: number, Protocol = 'tcp') => ({
  EndpointSpec: { Ports: [{ PublishedPort, TargetPort: 80, Protocol }] },
});

const neighbours: Record<string, (swarm: Swarm, id: string) => Promise<unknown>> = {
  'port 8080': ({ create }) => create('api', publish(8080)),
  'port 8080/udp': ({ create }) => create('api', publish(8080, 'udp')),
  'port 9999': ({ create }) => create('api', publish(9999)),
  'a service NAME_web': ({ create }, id) => create(`${id}_web`),
  'a network NAME_default': ({ client }, id) => client.networks.create({ Name: `${id}_default`, Driver: 'overlay' }),
  'the example itself': ({ deploy }) => deploy(),
};

const cases = examples.flatMap((example) =>
  Object.keys(neighbours).map((name) => [example.id, name, example] as const),
);

it.each(cases)('LAW: %s beside %s has an obstacle exactly if its deployment would fail', async (id, name, example) => {
  const swarm = await openSwarm(example);
  await neighbours[name]?.(swarm, id);

  const obstacle = await swarm.obstacle();
  const fails = await swarm.deploy().then(
    () => false,
    () => true,
  );
  expect(obstacle !== undefined, obstacle).toBe(fails);
});

it("an example doesn't change the user's own stack of the same name", async () => {
  const swarm = await openSwarm(examples.find(({ id }) => id === 'jobs')!);
  await swarm.create('jobs_web', { Labels: { [stackLabel]: 'jobs' } });

  expect(await swarm.obstacle()).toBe('It needs the name jobs, which your service jobs_web uses.');
});
