import { expect, it } from 'vitest';
import { openSimulation } from '../../test/testing/simulation';
import { runInThisThread } from './connections/testing/run-trial';
import { statusText } from './model/status';
import { Session } from './session';
import { createViewContext } from './view-context';

it('the views reconnect to the only manager after it is powered on again or unlocked', async () => {
  const simulation = await openSimulation({ config: { nodes: 3, managers: 1 }, speed: 100 });
  const session = new Session(async () => ({
    nodeNames: () => simulation.cluster.engines.map(({ name }) => name),
    transportFor: (node = 'swarm-1') => simulation.transportFor(node),
    simulated: true,
    close: () => simulation.close(),
  }));
  const { model, client } = createViewContext(session, () => {}, runInThisThread);
  await model.start();
  await client.lab.power('swarm-1', 'off');
  await expect.poll(() => model.connection.outage?.cause).toBe('managers-off');
  expect(statusText(model)).toContain('manager off');
  await client.lab.power('swarm-1', 'on');
  await expect.poll(() => [model.nodeName, model.connection.kind]).toEqual(['swarm-1', 'current']);
  const { Spec, Version } = await client.swarm.inspect();
  const post = (path: string, body: unknown) =>
    simulation.transportFor('swarm-1').request({ method: 'POST', path, body });
  await post(`/swarm/update?version=${Version.Index}`, { ...Spec, EncryptionConfig: { AutoLockManagers: true } });
  const key = await simulation.transportFor('swarm-1').request({ method: 'GET', path: '/swarm/unlockkey' });
  await client.lab.power('swarm-1', 'off');
  await expect.poll(() => model.connection.outage?.cause).toBe('managers-off');
  await client.lab.power('swarm-1', 'on');
  await expect.poll(() => statusText(model)).toContain('swarm-1: locked');
  await post('/swarm/unlock', key.body);
  await expect.poll(() => model.swarm).toBe('active');
  model.stop();
});
