import { expect, it } from 'vitest';
import type { PlannedRollout } from '../../observation/rollout';
import { hasTraefikRoute } from '../../stack/change/specs';
import { briefOutage, newTask, oldTask, rollout } from '../report/testing/plans';
import { outagesOf } from './outages';
import type { Plan } from './plan';

const outages = (one: PlannedRollout, pending: object[] = []) =>
  outagesOf({ rollouts: [one], pending } as unknown as Plan);

it('a job has no outage, and a service that keeps crashing has one without an end', () => {
  expect(outages({ ...briefOutage('web'), isJob: true })).toEqual([]);
  expect(outages(briefOutage('web'), [{ service: 'web', slot: 1 }])).toEqual([{ service: 'web' }]);
});

it('a task that never ran doesn’t change an outage', () => {
  const withIdle = rollout('web', [1, 0, 1], oldTask(1_000), newTask(), newTask(4_000));
  expect(outages(withIdle)).toMatchObject([{ milliseconds: 3_000 }]);
});

it('Traefik follows no tasks of a route with a fixed URL', () => {
  const isFollowed = (option: string) =>
    hasTraefikRoute({
      Name: 'web',
      TaskTemplate: {},
      Labels: { 'traefik.enable': 'true', [`traefik.http.services.a.loadbalancer.server.${option}`]: 'x' },
    });
  expect([isFollowed('port'), isFollowed('url')]).toEqual([true, false]);
});
