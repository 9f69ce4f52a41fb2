import { expect, it, vi } from 'vitest';
import type { EngineRequest, EngineResponse } from '../../simulation/engine/http';
import { run } from '../testing/run';
import { servedSwarm } from '../testing/served-swarm';
import { catchOutput } from '../testing/testbed';
import { logs } from './command';

async function openShop() {
  const hooks: { answer?: (request: EngineRequest) => EngineResponse | undefined } = {};
  const { client, host } = await servedSwarm((request) => hooks.answer?.(request));
  const pass = (seconds: number) => client.lab.step({ milliseconds: seconds * 1_000 });

  const create = (Name: string, node: string, script: string, Env: string[] = []) =>
    client.services.create({
      Name,
      Labels: { 'com.docker.stack.namespace': Name.split('_')[0] ?? '' },
      TaskTemplate: {
        ContainerSpec: { Image: 'alpine:3.22', Command: ['sh', '-c', script], Env },
        Placement: { Constraints: [`node.hostname==${node}`] },
        RestartPolicy: { Condition: 'any', Delay: 100e9 },
      },
    });
  await create('shop_web', 'swarm-1', 'echo one; sleep 20; echo three; sleep 60; echo five; sleep 9999');
  await create('shop_job', 'swarm-2', 'sleep 10; echo two; sleep 20; echo four >&2; exit 1');
  await create('blog_site', 'swarm-1', 'echo "uses $DB_PASSWORD"; sleep 9999', ['DB_PASSWORD=Tr0ub4dor-3xyz']);
  await pass(60);

  const ask = async (...args: string[]) => {
    const result = await run(logs, '--host', host, ...args);
    return { ...result, texts: textsOf(result.out) };
  };
  return { client, host, hooks, pass, create, ask };
}

const textsOf = (out: string) => [...out.matchAll(/ \| (.*)/g)].map(([, text]) => text);

it('logs merges the tasks of a stack by time, also those that have failed', async () => {
  const { ask } = await openShop();
  const { status, out, texts } = await ask('shop');
  expect([status, texts]).toEqual([0, ['one', 'two', 'three', 'four']]);
  expect(out).toMatch(/^\d{4}-[\d-]+T[\d:]+\.\d{3}Z shop_web\.1\.\w{6} \| one\n/);

  expect((await ask('shop_job')).texts).toEqual(['two', 'four']);
  expect((await ask('--tail', '1', 'shop')).texts).toEqual(['three', 'four']);
  expect((await ask('--since', '45s', 'shop_web')).texts).toEqual(['three']);
});

it('logs refuses what it cannot mean', async () => {
  const { ask } = await openShop();
  expect(await ask('shopp')).toMatchObject({ status: 2, err: expect.stringContaining('no stack or service shopp') });
  await expect(ask()).rejects.toThrow('give one stack or service');
  await expect(ask('--tail', 'some', 'shop')).rejects.toThrow('--tail must be');
  await expect(ask('--since', 'lunch', 'shop')).rejects.toThrow('--since must be');
});

it('logs shows a credential only when asked', async () => {
  const { ask } = await openShop();
  expect((await ask('blog')).texts).toEqual(['uses (hidden)']);
  expect((await ask('--show-values', 'blog')).texts).toEqual(['uses Tr0ub4dor-3xyz']);
});

it.each([
  [{ status: 200, headers: {}, stream: () => {} }, 2, /^swarmscope: The node swarm-2 has sent no answer within 3 s/],
  [{ status: 500, headers: {} }, 2, /on swarm-2 can't be read: .*HTTP 500/],
  [{ status: 404, headers: {} }, 0, /^$/],
])("after a node's answer %j, the other lines come with the status %d", async (answer, status, err) => {
  const { ask, client, hooks } = await openShop();
  const ids = (await client.tasks.list({ service: ['shop_job'] })).map(({ ID }) => ID);
  hooks.answer = ({ path }) => (ids.some((id) => path.includes(`/${id}/logs`)) ? answer : undefined);

  expect(await ask('shop')).toMatchObject({ status, texts: ['one', 'three'], err: expect.stringMatching(err) });
});

it('--follow adds each new line once, also of a new task and a new service', async () => {
  const { host, pass, create } = await openShop();
  let out = '';
  const keep = (text: string) => {
    out += text;
  };
  catchOutput(keep, keep);
  const stop = new AbortController();
  const following = logs(['--host', host, '--follow', '--tail', '1', 'shop'], stop.signal);
  await vi.waitUntil(() => textsOf(out).length >= 2, 10_000);

  await create('shop_new', 'swarm-3', 'echo hello; sleep 9999');
  await pass(100);
  await vi.waitUntil(() => textsOf(out).length >= 5, 10_000);
  stop.abort();
  expect([await following, textsOf(out).sort()]).toEqual([0, ['five', 'four', 'hello', 'three', 'two']]);
  expect(new Set(out.match(/shop_job\.1\.\w+/g)).size).toBe(2);
});
