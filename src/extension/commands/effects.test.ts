import { expect, it } from 'vitest';
import type { Service, ServiceSpec } from '../../api';
import type { ClusterState } from '../../views/model/cluster-state';
import { forced, scaled } from '../../views/model/spec';
import type { Effects } from './effects';
import { effectsText, nodeEffects, removalEffects, updateEffects } from './effects';

const nodes = ['a', 'b', 'c'].map((ID) => ({
  ID,
  Spec: { Role: ID === 'a' ? 'manager' : 'worker', Availability: 'active', Labels: ID === 'b' ? { disk: 'ssd' } : {} },
  Description: { Hostname: ID },
  Status: { State: 'ready' },
}));
const serviceOf = (Name: string, Replicas: number, TaskTemplate: ServiceSpec['TaskTemplate']) =>
  ({ ID: Name, Spec: { Name, Mode: { Replicated: { Replicas } }, TaskTemplate } }) as Service;
const web = serviceOf('web', 3, { ContainerSpec: { Image: 'nginx:1', Env: ['DB_PASSWORD=hunter22'] } });
const db = serviceOf('db', 1, {
  Placement: { Constraints: ['node.labels.disk == ssd'] },
  ContainerSpec: {
    Image: 'postgres:17',
    Mounts: [
      { Type: 'volume', Source: 'pgdata', Target: '/data' },
      { Type: 'bind', Source: '/etc/localtime', Target: '/etc/localtime', ReadOnly: true },
    ],
  },
});
const places: Record<string, string[]> = { web: ['a', 'b', 'c'], db: ['b'] };
const state = {
  nodes: { values: () => nodes, get: (id: string) => nodes.find(({ ID }) => ID === id) },
  services: { values: () => [web, db] },
  networks: { values: () => [] },
  tasksOfService: (id: string) => places[id]!.map((NodeID) => ({ NodeID, Status: { State: 'running' } })),
} as unknown as ClusterState;

const text = (...effects: Effects[]) => effectsText('prod', effects).split(/\n+/).slice(1);
const withEnv = (...Env: string[]): ServiceSpec => ({
  ...web.Spec,
  TaskTemplate: { ContainerSpec: { Image: 'nginx:1', Env } },
});

it('scaling to 0, scaling down and adding a variable have different effects', () => {
  expect(text(updateEffects(state, web, scaled(web.Spec, 0)))).toEqual([
    'web replicas: 3 → 0',
    'web goes down: its 3 tasks stop.',
    'No data stays behind.',
  ]);
  expect(text(updateEffects(state, web, scaled(web.Spec, 2)))).toContain('No service goes down.');
  expect(text(updateEffects(state, web, withEnv('DB_PASSWORD=hunter22', 'MODE=fast')))).toEqual([
    'web environment.MODE: – → fast',
    'No service goes down.',
    'web stays up: the swarm replaces its tasks, 1 at a time.',
    'No data stays behind.',
  ]);
});

it('names a changed credential without its values', () => {
  const lines = text(updateEffects(state, web, withEnv('DB_PASSWORD=hunter33')));
  expect(lines[0]).toBe('web environment.DB_PASSWORD: (hidden) → (hidden)');
  expect(lines.join()).not.toContain('hunter');
});

it('a service is down while all of its tasks are replaced at once, unless the new ones start first', () => {
  const downs = (service: Service, UpdateConfig?: object) =>
    updateEffects(state, service, forced({ ...service.Spec, UpdateConfig } as ServiceSpec)).down ?? [];
  expect(downs(db)).toEqual(['db is down until a new task runs.']);
  expect(downs(web, { Parallelism: 0 })).toHaveLength(1);
  expect([downs(web), downs(db, { Parallelism: 1, Order: 'start-first' })]).toEqual([[], []]);
});

it('a removal names the volumes that stay, with their nodes', () => {
  expect(text(removalEffects(state, db))).toEqual([
    'db goes down: its task stops.',
    'Data that stays behind:',
    'volume pgdata on b',
  ]);
});

it('a drain or a lost label takes down the service that no other node fits', () => {
  const stranded = ['db goes down, and no node can take its tasks.', 'Data that stays behind:', 'volume pgdata on b'];
  expect(text(...nodeEffects(state, ['b'], { Labels: {} }))).toEqual(stranded);
  expect(text(...nodeEffects(state, ['b'], { Availability: 'drain' }))).toEqual(
    stranded.toSpliced(1, 0, 'web loses 1 of its 3 tasks there.'),
  );
  expect(text(...nodeEffects(state, ['c'], { Availability: 'drain' }))[0]).toBe('No service goes down.');
});

it('long lists are cut, and say how much is missing', () => {
  expect(text({ down: [...'abcdefghij'] })).toContain('… and 6 more');
});
