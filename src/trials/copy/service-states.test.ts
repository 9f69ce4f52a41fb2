import { expect, it } from 'vitest';
import { openSwarm, whoami } from '../connections/testing/stacks';
import { readStates } from './service-states';

it('a well service is judged again when a node is drained, but not when a node joins a network', async () => {
  const { trial, deploy } = await openSwarm();
  const readState = async () => {
    const { services, stateOf } = await readStates(trial);
    return services.filter(({ Spec }) => Spec.Name.endsWith('web')).map(stateOf)[0];
  };
  await deploy({ web: whoami() });
  const well = await readState();
  expect(well?.kind).toBe('well');

  const countAttachments = () => trial.all('node').flatMap(({ Attachments = [] }) => Attachments).length;
  const attachments = countAttachments();
  await trial.client.networks.create({ Name: 'other', Driver: 'overlay' });
  const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'other' }] };
  await trial.client.services.create({ Name: 'joiner', TaskTemplate });
  await trial.pass(10_000);
  expect(countAttachments()).toBeGreaterThan(attachments);
  expect(await readState()).toBe(well);

  const node = trial.all('node').at(-1)!;
  await trial.client.nodes.update(node.ID, node.Version.Index, { ...node.Spec, Availability: 'drain' });
  expect(await readState()).not.toBe(well);
});
