import fs from 'node:fs';
import path from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { openSimulation } from '../../test/testing/simulation';
import { writeContext } from '../client/node/docker-contexts';
import type { EngineResponse } from '../simulation/engine/http';
import { listenHttp } from '../simulation/engine/listeners/http-listener';
import type { StandardStreams } from './exec';
import { exec } from './exec';
import { run } from './testing/run';

const folder = folderWith({});
const cleanUps: (() => Promise<unknown>)[] = [];
/** Answers some requests in the engines' place. */
let intercept: ((route: string) => EngineResponse | undefined) | undefined;

// Only the manager and swarm-2 have a context.
beforeAll(async () => {
  vi.stubEnv('DOCKER_CONFIG', folder);
  const simulation = await openSimulation({ paused: true });
  for (const [context, node] of Object.entries({ prod: 'swarm-1', 'swarm-2': 'swarm-2' })) {
    const socket = path.join(folder, node);
    const listener = await listenHttp(
      { kind: 'unix', path: socket },
      async (request) => intercept?.(`${request.method} ${request.path}`) ?? simulation.live.request(node, request),
    );
    cleanUps.push(() => listener.close());
    await writeContext(context, `unix://${socket}`, '');
  }
  cleanUps.push(() => simulation.close());

  const { client } = simulation;
  const ContainerSpec = { Image: 'nginx', Env: ['PLACE={{.Task.Slot}} on {{.Node.Hostname}}'] };
  const onWorker = { ContainerSpec, Placement: { Constraints: ['node.hostname==swarm-2'] } };
  await client.services.create({ Name: 'web', TaskTemplate: onWorker, Mode: { Replicated: { Replicas: 11 } } });
  await client.services.create({ Name: 'idle', TaskTemplate: onWorker, Mode: { Replicated: { Replicas: 0 } } });
  await client.services.create({ Name: 'agent', TaskTemplate: { ContainerSpec }, Mode: { Global: {} } });
  await client.lab.step({ milliseconds: 60_000 });
  await client.lab.setClock({ paused: false });
});
afterEach(() => {
  intercept = undefined;
});
afterAll(async () => {
  for (const cleanUp of cleanUps) await cleanUp();
  vi.unstubAllEnvs();
});

async function execute(args: string[], { input = Buffer.alloc(0), terminals = [] as string[] } = {}) {
  const setRawMode = vi.fn();
  const streams = { stdin: Readable.from([input]), stdout: new PassThrough(), stderr: new PassThrough() };
  for (const [name, stream] of Object.entries(streams))
    Object.assign(stream, { isTTY: terminals.includes(name), setRawMode, rows: 24, columns: 80 });
  const outputs = Promise.all([buffer(streams.stdout), buffer(streams.stderr)]);

  const { status, err: said } = await run(
    (words) => exec(words, streams as unknown as StandardStreams),
    ...['--context', 'prod', ...args],
  );
  streams.stdout.end();
  streams.stderr.end();
  const [bytes, err] = await outputs;
  return { status, bytes, out: String(bytes), err: String(err), said, modes: setRawMode.mock.calls.flat() };
}

const place = ['--', 'sh', '-c', 'echo $PLACE; echo careful >&2; exit 7'];

it.each([
  ['web', /^1 on swarm-2\n$/],
  ['web.10', /^10 on swarm-2\n$/],
  ['agent', /on swarm-1\n$/],
  ['agent.swarm-2', /on swarm-2\n$/],
])("exec enters %s, and has the command's own outputs and status", async (target, out) => {
  const result = await execute([target, ...place]);
  expect(result).toMatchObject({ status: 7, out: expect.stringMatching(out), err: 'careful\n', said: '' });
});

it.each([
  ['we', 'service we not found'],
  ['web.12', "web.12 isn't running. The running tasks are web.1, web.2, "],
  ['web.', "web. isn't running"],
  ['idle', 'idle has no running task'],
  ['agent.swarm-3', 'To reach the node swarm-3, run "docker context create swarm-3 --docker host=ssh://USER@'],
])('exec runs nothing for %s, and says why', async (target, why) => {
  const result = await execute([target, ...place]);
  expect(result).toMatchObject({ status: 125, out: '', said: expect.stringContaining(why) });
});

it("exec needs -- before the command, and leaves the command's options alone", async () => {
  for (const args of [['web'], ['web', 'sh'], ['web', '--'], ['--', 'sh']])
    await expect(execute(args)).rejects.toThrow('give one service, then --');
  expect((await execute(['web', '--', 'echo', 'a', '--help', '--', '-T'])).out).toBe('a --help -- -T\n');
});

it('exec passes every byte in and out', async () => {
  const input = Buffer.from(Array.from({ length: 512 }, (_, index) => index % 256));
  expect(await execute(['web', '--', 'cat'], { input })).toMatchObject({ status: 0, bytes: input });
});

it('exec uses a terminal only if no stream is redirected, and restores it', async () => {
  const all = ['stdin', 'stdout', 'stderr'];
  const command = ['web', '--', 'echo', 'hello'];
  expect(await execute(command, { terminals: all })).toMatchObject({ out: 'hello\r\n', modes: [true, false] });

  const plain = { out: 'hello\n', modes: [] };
  expect(await execute(['-T', ...command], { terminals: all })).toMatchObject(plain);
  for (const redirected of all)
    expect(await execute(command, { terminals: all.filter((name) => name !== redirected) })).toMatchObject(plain);
});

it('exec fails if a read-only proxy refuses it, or if the status is lost', async () => {
  const refusal = { status: 403, headers: { 'Content-Type': 'application/json' }, json: { message: 'only reads' } };
  for (const refused of [/^POST /, /^GET .*\/exec\//]) {
    intercept = (route) => (refused.test(route) ? refusal : undefined);
    expect(await execute(['web', '--', 'true'])).toMatchObject({ status: 125, said: 'swarmscope: only reads\n' });
  }
});

it('exec fails if the output is cut off, though the command has succeeded', async () => {
  const frame = Uint8Array.of(1, 0, 0, 0, 0, 0, 0, 4, 100, 117, 109, 112);
  const upgrade = { connection: 'Upgrade', upgrade: 'tcp' };
  const ended = { Running: false, ExitCode: 0 };
  const statusAfter = async (bytes: Uint8Array, states: object[] = [ended]) => {
    const stream: EngineResponse['stream'] = (sink) => {
      sink.write(bytes);
      sink.end();
    };
    const headers = { 'Content-Type': 'application/json' };
    intercept = (route) => {
      if (route.endsWith('/start')) return { status: 101, headers: upgrade, hijack: true, stream };
      if (/^GET .*\/exec\//.test(route)) return { status: 200, headers, json: states.shift() };
      return undefined;
    };
    return (await execute(['web', '--', 'true'])).status;
  };

  expect([await statusAfter(frame), await statusAfter(frame.subarray(0, -1))]).toEqual([0, 125]);
  // The output has ended between two frames, but before the command.
  expect(await statusAfter(frame, [{ Running: true, ExitCode: null }, ended])).toBe(125);
});

it.each([
  [true, 125],
  [false, undefined],
])('if the engine of a silent command hangs (%s), exec ends with the status %s', async (hangs, expected) => {
  const started = Promise.withResolvers<{ end(): void }>();
  let pings = 0;
  intercept = (route) => {
    const headers = { connection: 'Upgrade', upgrade: 'tcp' };
    return route.endsWith('/start') ? { status: 101, headers, hijack: true, stream: started.resolve } : undefined;
  };
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  let status: number | undefined;
  const ended = execute(['agent', '--', 'true']).then((result) => (status = result.status));
  const sink = await started.promise;

  intercept = (route) => {
    if (route.endsWith('/_ping')) pings++;
    return hangs ? { status: 200, headers: {}, stream: () => {} } : undefined;
  };
  while (status === undefined && pings < 6) {
    await vi.advanceTimersByTimeAsync(5_000);
    await sleep(20);
  }
  expect(status).toBe(expected);

  sink.end();
  await ended;
});

it("a terminal starts with its size, and has the user's keys to detach", async () => {
  fs.writeFileSync(path.join(folder, 'config.json'), '{"detachKeys": "ctrl-a,d"}');
  onTestFinished(() => fs.rmSync(path.join(folder, 'config.json')));
  const terminals = ['stdin', 'stdout', 'stderr'];
  expect((await execute(['web', '--', 'stty', 'size'], { terminals })).out).toBe('24 80\r\n');

  const detached = await execute(['web', '--', 'sleep', '1000'], { terminals, input: Buffer.from('\x01d') });
  expect(detached).toMatchObject({ status: 125, said: expect.stringContaining('you detached') });
});

it('a signal restores the terminal, and then ends the program', async () => {
  const others = process.listeners('SIGHUP');
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const running = execute(['web', '--', 'sleep', '1'], { terminals: ['stdin', 'stdout', 'stderr'] });
  const listener = await vi.waitUntil(() => process.listeners('SIGHUP').find((one) => !others.includes(one)));

  listener('SIGHUP');
  expect([kill.mock.calls, process.listeners('SIGHUP')]).toEqual([[[process.pid, 'SIGHUP']], others]);
  expect((await running).modes).toEqual([true, false, false]);
});
