import { expect, it } from 'vitest';
import { openSwarm, whoami } from '../connections/testing/stacks';
import { observe } from './sick-services';

it('a trial lists its services again only after they have changed', async () => {
  const { trial, deploy } = await openSwarm();
  await deploy({ web: whoami() });
  const { services } = await observe(trial);
  expect((await observe(trial)).services).toBe(services);

  await deploy({ web: whoami({ hostname: 'new' }) });
  expect((await observe(trial)).services?.[0]?.Spec.TaskTemplate.ContainerSpec?.Hostname).toBe('new');
});
