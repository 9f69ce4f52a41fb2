import fs from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Level } from '../problems/level';
import { loadStack } from '../stack/compose/load';
import { deployStack } from '../stack/deploy/deploy';
import { plan } from './plan';
import { snapshot } from './snapshot';
import { makeChange } from './testing/change';
import { servedSwarm } from './testing/served-swarm';

const sound = {
  volume: 'rows',
  folder: '/var/lib/postgresql/data',
  host: 'db',
  port: 5432,
  network: 'back',
  role: 'manager',
  version: 17,
  script: 'sleep 9999',
};
const other = {
  volume: 'tables',
  folder: '/data',
  host: 'store',
  port: 5433,
  network: 'front',
  role: 'worker',
  version: 16,
  script: 'exit 3',
};
const settings = Object.keys(sound) as (keyof typeof sound)[];

function writeStack(changed: readonly (keyof typeof sound)[], label = 'first'): string {
  const own = { ...sound, ...Object.fromEntries(changed.map((key) => [key, other[key]])) };
  const services = {
    api: {
      image: 'acme/api:1',
      environment: { DB_URL: `postgres://${own.host}:${own.port}/shop` },
      networks: [own.network],
      deploy: { labels: { label } },
    },
    worker: { image: 'alpine:3', command: ['sh', '-c', own.script] },
    db: {
      image: `postgres:${own.version}`,
      environment: { POSTGRES_PASSWORD: 'example' },
      networks: ['back'],
      volumes: [`${own.volume}:${own.folder}`],
      deploy: { placement: { constraints: [`node.role == ${own.role}`] } },
    },
  };
  return JSON.stringify({ services, networks: { back: {}, front: {} }, volumes: { [own.volume]: {} } }, null, 2);
}

const someSettings = (numRuns: number, maxLength: number) =>
  fc.sample(fc.subarray(settings, { maxLength }), { numRuns });

it.each((await someSettings(4, 5)).map((changed) => [changed]))(
  'a project with other values for %j passes against itself',
  async (changed) => {
    const change = makeChange({ 'stack.yml': writeStack(changed) });
    const strictly = () => change.run(plan, ['--base', 'HEAD', '--fail-on=doubt']);
    expect((await strictly()).status).toBe(0);
    expect((await change.check('--fail-on', 'warning')).status).toBe(0);

    // A new label makes the trial run.
    change.write({ 'stack.yml': writeStack(changed, 'second') });
    const { status, out } = await strictly();
    expect([status, !out.includes('nothing changes')], out).toEqual([0, true]);
  },
);

function listProblems(output: string, levels: readonly Level[]): string[] {
  const report = JSON.parse(output.slice(output.indexOf('{\n')));
  const problems: { code: string; level: Level; service: string }[] = report.stacks[0].objections;
  return problems.filter(({ level }) => levels.includes(level)).map(({ code, service }) => `${code}:${service}`);
}

const changes = (await someSettings(settings.length, 2)).map((more, index) => [[settings[index]!, ...more]] as const);

it.each(changes)('--base finds all harm of changing %j that a running swarm shows', async (changed) => {
  const text = writeStack([]);
  const change = makeChange({ 'stack.yml': text }, { 'stack.yml': writeStack(changed) });
  const { client, outputOf } = await servedSwarm();
  const { config } = loadStack({ files: [{ name: 'stack.yml', text }], folder: change.root, env: {} });
  await deployStack(client, config, { stack: 'shop' }, { read: fs.promises.readFile, out() {}, err() {} });
  await client.lab.step({ milliseconds: 120_000 });

  const onSwarm = listProblems(await outputOf(plan, '--format', 'json'), ['failure', 'harm']);
  const onBase = listProblems((await change.plan('--format', 'json')).out, ['failure', 'harm']);
  expect(onSwarm).not.toEqual([]);
  expect(onBase).toEqual(expect.arrayContaining(onSwarm));
});

it('--base is refused beside a snapshot', async () => {
  const change = makeChange({ 'stack.yml': writeStack([]) });
  await (await servedSwarm()).outputOf(snapshot, '-o', 'swarm.json');

  await expect(change.plan('--cluster', 'swarm.json')).rejects.toThrow('leave out --base');
});
