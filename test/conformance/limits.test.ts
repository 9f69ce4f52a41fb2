// Tests the limits in docs/limits.md: input within a limit works with little memory, and input beyond it is refused.
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { folderWith } from '../testing/folder';
import { Served } from './serve';

let served: Served;
afterEach(() => served.stop());

const docker = async (...words: string[]) => {
  const { exit, out, err } = await served.run('docker', words);
  return exit === 0 ? out.trim() : `${exit} ${err.trim()}`;
};
/** Creates a file of `size` MiB and returns its path. */
function fileOf(size: number, name: string): string {
  const file = path.join(served.folder, name);
  fs.writeFileSync(file, '');
  fs.truncateSync(file, size * 2 ** 20);
  return file;
}

it('docker cp streams archives of up to 256 MiB with little memory, and refuses larger ones', async () => {
  served = await Served.within(128);
  await docker('run', '-d', '--name', 'box', 'alpine', 'sleep', '10000');
  const file = fileOf(255, 'large');
  fs.appendFileSync(file, 'end');
  expect(await docker('cp', file, 'box:/large')).toBe('');
  expect(await docker('cp', 'box:/large', `${file}.back`)).toBe('');
  expect((await served.run('cmp', [file, `${file}.back`])).exit).toBe(0);
  expect(await docker('cp', fileOf(257, 'larger'), 'box:/larger')).toContain('request body too large');
  expect(await docker('exec', 'box', 'ls', '/larger')).toContain('No such file');
  expect(served.peak).toBeLessThan(300);
});

it('a swarm accepts 200,000 tasks, and refuses a service that exceeds this limit', async () => {
  served = await Served.within(1_500, '--speed', '0.001');
  const create = (name: string, count: number) =>
    docker('service', 'create', '--detach', '--name', name, '--replicas', String(count), 'nginx');
  expect(await create('all', 200_001)).toContain('at most 200000 tasks');
  expect(await create('all', 200_000)).toMatch(/^\w{25}$/);
  expect(await create('more', 101)).toContain('at most 200000 tasks');
  expect(await docker('service', 'ls', '--format', '{{.Name}}')).toBe('all');
});

it('a container can hold large files of zeros, write 16 MiB of data, and keep its last 2,000 log writes', async () => {
  served = await Served.within(256, '--speed', '1000');
  const shell = (line: string) => docker('run', '--rm', 'alpine', 'sh', '-c', line);
  expect(
    await shell('dd if=/dev/zero of=/f bs=1M count=256 2>/dev/null; truncate -s 200M /t; wc -c /f /t | tail -1'),
  ).toBe('478150656 total');
  expect(await shell('head -c 16m /dev/zero > /a; ls -l /a | wc -l; head -c 17m /dev/zero > /b')).toMatch(
    /No space left on device/,
  );
  await docker('run', '--name', 'box', 'alpine', 'sh', '-c', 'for n in $(seq 3000); do echo $n; usleep 1000; done');
  const log = (await docker('logs', 'box')).split('\n');
  expect(log.at(-1)).toBe('3000');
  expect(log.length).toBeGreaterThanOrEqual(2_000);
  expect(log.length).toBeLessThan(3_000);
  expect(served.peak).toBeLessThan(600);
});

it('serve starts a swarm of 2,000 nodes, and refuses 2,001', async () => {
  served = await Served.within(512, '--nodes', '2000');
  expect((await docker('node', 'ls', '-q')).split('\n')).toHaveLength(2_000);
  const { exit, err } = await served.run(process.execPath, [
    path.join(served.folder, 'swarmscope.cjs'),
    'serve',
    '--nodes',
    '2001',
  ]);
  expect([exit, err]).toEqual([expect.any(Number), expect.stringContaining('from 1 to 2000')]);
  expect(exit).not.toBe(0);
});

it('check accepts a YAML file with up to 400,000 values, and refuses a larger one', async () => {
  served = await Served.within(128);
  const check = async (values: number) => {
    const file = path.join(served.folder, `${values}.yml`);
    fs.writeFileSync(file, `x-a: [${'1, '.repeat(values)}1]\nservices: {a: {image: "nginx:1"}}\n`);
    const program = path.join(served.folder, 'swarmscope.cjs');
    return (await served.run(process.execPath, ['--max-old-space-size=1024', program, 'check', file])).out;
  };
  expect(await check(399_000)).toContain('0 errors');
  expect(await check(401_000)).toMatch(/more than 400,000 keys and values.*\n1 error,/);
});

it("a bind mount of the user's folder is refused above 5,000 entries or 16 MB", async () => {
  const folder = folderWith({});
  served = await Served.within(256, '--files', folder);
  const mount = () => docker('run', '--rm', '-v', `${folder}:/d`, 'alpine', 'sh', '-c', 'ls /d | wc -l');
  for (let number = 0; number < 4_999; number++) fs.writeFileSync(path.join(folder, String(number)), 'x');
  expect(await mount()).toBe('4999');
  fs.writeFileSync(path.join(folder, 'more'), 'x');
  expect(await mount()).toMatch(/daemon: \S+ has more than 5000 files/);
  for (const number of [1, 2]) fs.rmSync(path.join(folder, String(number)));
  fs.writeFileSync(path.join(folder, 'more'), Buffer.alloc(17_000_000));
  expect(await mount()).toContain('16 MB');
});

it('a command in a container fails with "Argument list too long" above 20,000 arguments', async () => {
  served = await Served.within(128);
  const count = (words: number) =>
    docker('run', '--rm', 'alpine', 'sh', '-c', `{ echo $(seq ${words}) | wc -w; } 2>&1`);
  expect(await count(19_999)).toBe('19999');
  expect(await count(20_001)).toContain('Argument list too long');
});
