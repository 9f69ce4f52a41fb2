// The conditions under which a trial gives up early, or takes a change for a return to a proven spec.

import { expect, it } from 'vitest';
import type { TaskSpec } from '../../../api';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import type { StoredService } from '../../../simulation/swarm/objects';
import { precedentOf } from '../../../simulation/swarm/precedent';
import { readCluster } from '../../../stack/snapshot/read-swarm';
import { nginx, openSwarm, stackOf, whoami } from '../../connections/testing/stacks';
import { planStack } from '../../report/testing/planned';
import { swarmAfter } from './testing/swarm';
import type { Baseline } from './touched';
import { servicesOutsideCopy } from './touched';
import { isRevert } from './tried-services';

it('the trial follows a crash loop in an update until its late rollback', async () => {
  const { trial, deploy } = await openSwarm();
  const update_config = { delay: '90s', max_failure_ratio: 0.5, failure_action: 'rollback' };
  const stackOn = (network: string) => ({
    site: nginx('location / { proxy_pass http://api; }', {
      networks: [network],
      deploy: { replicas: 2, update_config },
    }),
    api: whoami({ networks: ['back'] }),
  });
  await deploy(stackOn('back'));

  const cluster = await readCluster(trial.client);
  const plan = await planStack({ ...stackOf(stackOn('front')), stack: 's', env: {}, host: nodeTimers, cluster });
  expect(plan.failures?.map(({ code }) => code)).toContain('rolled-back');
});

const specOf = (Image: string): TaskSpec => ({ ContainerSpec: { Image } });
const crashing = precedentOf({ Spec: specOf('acme/web:3') }, ['Image'], { Kind: 'exits', ExitCode: 1 });

it.each([
  ['an update', 'acme/web:2', { State: 'paused' }, true],
  ['a rollback, whose previous spec has failed', 'acme/web:2', { State: 'rollback_completed' }, false],
  ['its creation', undefined, undefined, false],
])('a return to the previous spec of a failing service after %s', (_, previous, UpdateStatus, expected) => {
  const service = {
    Spec: { Name: 'web', TaskTemplate: specOf('acme/web:3') },
    PreviousSpec: previous && { Name: 'web', TaskTemplate: specOf(previous) },
    UpdateStatus,
    Precedents: [crashing],
  };
  expect(isRevert(service as unknown as StoredService, [], specOf('acme/web:2'))).toBe(expected);
});

it.each([
  ['ready', ['shop_web']],
  ['down', []],
] as const)('a task that the copy lacks counts only on a node that is ready: %s', async (State, expected) => {
  const cluster = await swarmAfter({ web: { image: 'nginx' } });
  const nodes = cluster.nodes?.map((node) => ({ ...node, Status: { ...node.Status, State } }));
  const emptyCopy = { tasks: new Map(), services: new Map() } as unknown as Baseline;
  expect(servicesOutsideCopy(emptyCopy, { ...cluster, nodes })).toEqual(expected);
});
