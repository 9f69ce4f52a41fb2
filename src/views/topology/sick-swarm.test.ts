import { expect, it, onTestFinished } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { ClusterModel } from '../model/cluster-model';
import { makeSickSwarm, sickServices } from '../model/testing/sick-swarm';
import { ColorSchemes } from './model/color-schemes';
import { Feed } from './model/feed';
import { Keys } from './model/keys';

it('the topology receives the unhealthy services, correct task counts, and one colour per stack', async () => {
  const simulation = await openSimulation({ paused: true });
  const { client } = simulation;
  const model = new ClusterModel(client);
  onTestFinished(() => {
    model.stop();
  });
  await makeSickSwarm((request) => client.transport.request(request));
  await model.start();
  const feed = new Feed(model, new Keys(), new ColorSchemes());
  feed.begin();
  const message = feed.next(800);
  const services = message?.kind === 'things' ? message.services : [];
  const sick = services.filter(({ sickness }) => sickness).map(({ name }) => name);
  expect(sick.sort()).toEqual(Object.keys(sickServices));
  expect(services.find(({ name }) => name === 'mail_db')).toMatchObject({ running: 0, desired: 1 });
  expect(new Set(services.map(({ stack, colorScheme }) => `${stack} ${colorScheme}`)).size).toBe(8);
  expect(new Set(services.map(({ colorScheme }) => colorScheme)).size).toBe(8);
});
