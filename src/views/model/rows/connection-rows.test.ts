import { expect, it } from 'vitest';
import { client, postgres, whoami } from '../../../trials/connections/testing/stacks';
import { openLiveSwarm } from '../../connections/testing/live-swarm';
import { serviceHealthFields } from '../../topology/model/feed';
import type { Row } from './rows';
import { ServiceRows } from './service-rows';
import { StackRows } from './stack-rows';

const texts = (rows: readonly Row[]) => rows.map(({ label, description }) => `${label}: ${description}`);

const stackWith = (variables: Record<string, string>, networks: string[]) => ({
  web: client({ API: 'http://api', DB: 'postgres://db:5432/shop', ...variables }, { networks }),
  api: whoami({ networks: ['front'] }),
  db: postgres({ networks: ['back'] }),
});

it('a service lists its connections above its tasks, and a failing row has the DNS query that fails', async () => {
  const { deploy, row, model } = await openLiveSwarm();
  const source = new ServiceRows(model);
  await deploy(stackWith({}, ['front']));

  const rows = source.children(row('s_web'));
  const [db, api] = rows;
  expect(texts(rows)).toEqual(['db: no shared network', 'api:80: works', expect.stringMatching(/^Task 1: swarm/)]);
  expect([db?.context, api?.context]).toEqual([' connection repairable dns ', ' connection dns ']);
  expect(source.tooltip(db!)).toContain('Fix: Put both');
  expect(source.tooltip(api!)).not.toContain('Fix');

  expect(row('s_web').dnsQuestion).toEqual({ from: 's_web', name: 'db', port: 5432 });
  expect(row('s_web').context).toContain(' repairable ');
  expect(api?.dnsQuestion).toEqual({ from: 's_web', name: 'api', port: 80 });

  await deploy(stackWith({}, ['front', 'back']));
  expect(texts(source.children(row('s_web')))).toContain('db:5432: works');
  expect(row('s_web').dnsQuestion).toBeUndefined();
  expect(row('s_web').context).not.toContain('repairable');
});

it("a connection keeps its row after a change, but doesn't claim its old result", async () => {
  const { deploy, row, model, direct } = await openLiveSwarm();
  await deploy(stackWith({}, ['front']));

  const { ID, Version, Spec } = await direct.services.inspect('s_db');
  await direct.services.update(ID, Version.Index, { ...Spec, Labels: { ...Spec.Labels, changed: 'yes' } });
  await model.refresh();

  expect(texts(new ServiceRows(model).children(row('s_web'))).slice(0, 2)).toEqual(['db: testing…', 'api:80: works']);
  expect(row('s_web').description).not.toContain('reach');
});

it('many connections fold into a group, but the failing ones stay in sight', async () => {
  const { deploy, row, model } = await openLiveSwarm();
  const source = new ServiceRows(model);
  const outside = Object.fromEntries([1, 2, 3, 4].map((n) => [`URL_${n}`, `https://host${n}.example.org`]));
  await deploy(stackWith(outside, ['front']));

  const rows = source.children(row('s_web'));
  expect(texts(rows).slice(0, 2)).toEqual(['db: no shared network', 'Other connections: 5']);
  expect(texts(source.children(rows[1]!))).toHaveLength(5);
  expect(texts(source.children(rows[1]!))).toContain('api:80: works');
});

it('a finished job reads "completed", and a failed one still shows its missing task', async () => {
  const { deploy, row, model } = await openLiveSwarm();
  const once = { restart_policy: { condition: 'none' } };
  const exiting = (code: number, deploy: object) => ({
    image: 'alpine',
    command: ['sh', '-c', `exit ${code}`],
    deploy,
  });
  const finished = { job: exiting(0, { mode: 'replicated-job' }), once: exiting(0, once) };

  await deploy(finished);
  expect(texts([row('s_job'), row('s_once')])).toEqual([
    's_job: completed · alpine:latest',
    's_once: completed · alpine:latest',
  ]);
  expect(texts(new StackRows(model, () => undefined).roots())).toEqual(['s: completed']);

  await deploy({ ...finished, failed: exiting(1, once) });
  await expect.poll(() => row('s_failed').description).toMatch(/with 1.* · 0\/1$/);
  expect(texts(new StackRows(model, () => undefined).roots())).toEqual(['s: 0/1 · 1 problem']);

  const boxes = ['s_job', 's_failed'].map((name) => serviceHealthFields(model, row(name).object!.id));
  expect(boxes.map(({ isCompleted }) => isCompleted)).toEqual([true, false]);
});
