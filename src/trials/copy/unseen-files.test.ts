import { expect, it, onTestFinished } from 'vitest';
import '../../imitations/guests/install';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { CopyView } from '../connections/copy-view';
import { TrialCluster } from './trial-cluster';
import { findUnseenFile } from './unseen-files';

it.each([
  ['a script', ['sh', '-c', 'sleep 1000 & wait'], '/app/settings.yml'],
  ['a simulated server', undefined, undefined],
])('only a script may miss a file that the real image has: %s', async (_, Command, expected) => {
  const trial = await TrialCluster.open({ host: nodeTimers, nodes: 1 });
  onTestFinished(() => trial.close());
  const Healthcheck = { Test: ['CMD-SHELL', 'ls /etc'], Interval: 1e9 };
  const ContainerSpec = { Image: 'acme/app:1', Command, Healthcheck };
  await trial.client.services.create({ Name: 'web', TaskTemplate: { ContainerSpec } });
  await trial.pass(30_000);

  const { container } = new CopyView(trial).tasksOf('web')[0]!;
  container.usedFiles = new Set(['/app/settings.yml']);
  expect(container.files).toBeDefined();
  expect(findUnseenFile(container, 'open /app/settings.yml: no such file or directory')).toBe(expected);
});
