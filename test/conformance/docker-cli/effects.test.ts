import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { HttpTransport } from '../../../src/client/node/http-transport';
import { docker } from '../../../src/terminal/docker';
import { recordedProcess } from './node-process';
import { Simulated } from './simulated';
import type { Exchange } from './tape';
import { RecordingTransport } from './tape';

/** Tests the side effects of docker commands, as opposed to their output. */
let place: Simulated;
beforeAll(async () => {
  place = await Simulated.open(true);
});
afterAll(() => place.close());

async function run(line: string, terminal?: { readonly columns: number; readonly rows: number }) {
  const tape: Exchange[] = [];
  const own = recordedProcess({
    args: line.split(' '),
    env: { DOCKER_HOST: place.host, HOME: place.folder },
    cwd: place.folder,
    clock: place.clock,
    ...(terminal && { terminal }),
    connect: (address) => new RecordingTransport(new HttpTransport(address!), tape),
  });
  const exit = await docker(own.process);
  return { exit, out: own.out(), err: own.err(), asked: tape.map(({ asked }) => asked) };
}

const file = (...names: string[]) => path.join(place.folder, ...names);

it('docker cp copies files and folders into and out of a container', async () => {
  fs.mkdirSync(file('in', 'deep', 'empty'), { recursive: true });
  fs.writeFileSync(file('in', 'deep', 'a.txt'), 'hello');
  expect((await run('run -d --name c1 alpine sleep 1000')).exit).toBe(0);
  expect(await run('cp in c1:/tmp')).toMatchObject({ exit: 0, out: '' });
  expect((await run('exec c1 cat /tmp/in/deep/a.txt')).out).toBe('hello');
  await run('cp c1:/tmp/in out');
  expect(fs.readFileSync(file('out', 'deep', 'a.txt'), 'utf8')).toBe('hello');
  expect(fs.existsSync(file('out', 'deep', 'empty'))).toBe(true);
  await run('cp c1:/tmp/in/deep/a.txt b.txt');
  expect(fs.readFileSync(file('b.txt'), 'utf8')).toBe('hello');
});

it('docker cp follows symbolic links inside the container, in both directions', async () => {
  fs.writeFileSync(file('new.txt'), 'new');
  await run('run -d --name linked alpine sleep 1000');
  for (const line of ['mkdir /kept', 'ln -s /kept /link', 'ln -s /link/new.txt /name'])
    await run(`exec linked ${line}`);
  expect((await run('cp new.txt linked:/link')).exit).toBe(0);
  expect((await run('exec linked cat /kept/new.txt')).out).toBe('new');
  await run('cp linked:/name copy.txt');
  expect(fs.readFileSync(file('copy.txt'), 'utf8')).toBe('new');
});

it("docker run -t resizes the container's terminal to the size of the user's terminal", async () => {
  const { asked } = await run('run -t --rm alpine sleep 5', { columns: 91, rows: 17 });
  expect(asked.some((one) => /^POST \/containers\/\w+\/resize\?h=17&w=91$/.test(one))).toBe(true);
});

it('docker login stores the credentials in config.json, and docker logout removes them', async () => {
  await run('login -u me -p secret localhost:5000');
  const settings = () => JSON.parse(fs.readFileSync(file('.docker', 'config.json'), 'utf8')) as { auths: object };
  expect(settings().auths).toEqual({ 'localhost:5000': { auth: Buffer.from('me:secret').toString('base64') } });
  await run('logout localhost:5000');
  expect(settings().auths).toEqual({});
});

it('docker build sends its options to the engine as query parameters', async () => {
  fs.writeFileSync(file('in', 'Dockerfile'), 'FROM alpine');
  const { asked } = await run('build --no-cache --pull -t a -t b --build-arg X=1 --target t in');
  const query = new URLSearchParams(asked.find((one) => one.startsWith('POST /build'))?.split('?')[1]);
  expect(query.getAll('t')).toEqual(['a', 'b']);
  expect(Object.fromEntries(query)).toMatchObject({
    nocache: '1',
    pull: '1',
    buildargs: '{"X":"1"}',
    target: 't',
    dockerfile: 'Dockerfile',
  });
});

it('docker stack rm --detach=false waits until the tasks have stopped', async () => {
  fs.writeFileSync(file('stack.yml'), 'services:\n  one:\n    image: nginx\n');
  expect((await run('stack deploy --detach=false -q -c stack.yml st')).exit).toBe(0);
  const { exit, asked } = await run('stack rm --detach=false st');
  expect(exit).toBe(0);
  expect(asked.at(-1)).toMatch(/^GET \/tasks/);
  expect((await run('ps -q --filter name=st_one')).out).toBe('');
});
