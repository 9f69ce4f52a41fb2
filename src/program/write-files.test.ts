// In these tests containers change real files. They may write to `project`, but not to `beside`.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { openSimulation } from '../../test/testing/simulation';
import type { LabMountChange } from '../api';
import { disk } from '../client/user-files/node/disk';
import { userFiles } from '../client/user-files/node/user-files';
import type { SendRequest } from '../client/user-files/user-files';
import { momentHeader } from '../simulation/engine/past/moment';
import { second } from '../simulation/runtime';
import { runScript } from './sh/testing/run';
import { writeBackTo } from './write-files';

let root: string;
let project: string;
beforeEach(() => {
  root = folderWith({});
  project = path.join(root, 'project');
  fs.mkdirSync(project);
});
afterEach(() => {
  vi.restoreAllMocks();
});

function give(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(project, name)), { recursive: true });
    fs.writeFileSync(path.join(project, name), text);
  }
}

/** Returns the regular files below a folder. */
function real(folder = project): Record<string, string> {
  const found = fs.readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const places = found.map(({ parentPath, name }) => path.join(parentPath, name));
  return Object.fromEntries(places.map((place) => [path.relative(folder, place), fs.readFileSync(place, 'latin1')]));
}

const run = (script: string) => runScript(project, script, '--nodes', '1', '--write-files');
const inside = (commands: string, mounts = '-v $PWD:/d', image = 'alpine'): string =>
  `docker run -q --rm ${mounts} -w /d ${image} sh -c '${commands}'`;

it("without --write-files, containers' file changes stay in the simulation", async () => {
  give({ old: 'a', gone: 'b' });
  const { out } = await runScript(project, `${inside('echo hi > new; echo b > old; rm gone')}; cat new`);
  expect([out, real()]).toEqual(['hi\n', { old: 'a', gone: 'b' }]);
});

it("--write-files applies containers' creates, edits, moves and deletes, with exact bytes and modes", async () => {
  give({ old: 'a', gone: 'b', 'tree/deep/c': 'c', from: 'd' });
  fs.chmodSync(`${project}/old`, 0o640);
  const commands = 'printf "\\377" > new; chmod 700 new; echo b >> old; rm -r gone tree; mkdir -p e/f; mv from e/to';
  const { out, err } = await run(`${inside(commands)}; cat old; echo shell >> old`);
  expect([out, err, real()]).toEqual(['ab\n', '', { new: '\xff', old: 'ab\nshell\n', 'e/to': 'd' }]);
  expect([fs.existsSync(`${project}/tree`), fs.existsSync(`${project}/e/f`)]).toEqual([false, true]);
  expect(['new', 'old'].map((name) => fs.statSync(`${project}/${name}`).mode & 0o777)).toEqual([0o700, 0o640]);
});

it('--write-files keeps up with a service that goes on writing into a new folder', async () => {
  const { out, err } = await run(`mkdir logs
    docker service create -q --mount type=bind,src=$PWD/logs,dst=/l alpine sh -c 'sleep 30; echo 1 >> /l/a; sleep 30; echo 2 >> /l/a; sleep 999' >/dev/null
    sleep 35; cat logs/a; ${inside('echo 3 > x', '-v $PWD/out:/d')}; sleep 30`);
  expect([out, err, real()]).toEqual(['1\n', '', { 'logs/a': '1\n2\n', 'out/x': '3\n' }]);
});

it('with --write-files, the next container sees a file that the user has changed back', async () => {
  give({ a: 'first\n' });
  const { out } = await run(`${inside('echo second > a')}; echo first > a; ${inside('cat a')}`);
  expect(out).toBe('first\n');
});

it('--write-files writes only inside the project folder, and never through links', async () => {
  give({ '../beside/a': 'a', '../project2/a': 'a', hard: '' });
  fs.symlinkSync('../beside', `${project}/out`);
  fs.symlinkSync('../beside/a', `${project}/file`);
  fs.rmSync(`${project}/hard`);
  fs.linkSync(`${root}/beside/a`, `${project}/hard`);
  const links = 'echo x | tee out/a out/new file hard; ln -s ../beside own; echo x > own/b';
  const { err } = await run(
    `${inside(links)}; ${inside('echo x | tee beside/a project2/a project/../c project/in', '-v $PWD/..:/d')}; ${inside('rm -r out')}`,
  );
  expect([real(`${root}/beside`), real(`${root}/project2`)]).toEqual([{ a: 'a' }, { a: 'a' }]);
  expect(fs.readdirSync(root)).toEqual(['beside', 'project', 'project2']);
  expect(fs.readdirSync(project)).toEqual(['file', 'hard', 'in', 'out']);
  expect(err).toContain('changed in the simulation alone: a symbolic link');
});

it('--write-files refuses a path with .. that the engine reports', async () => {
  const after = { kind: 'file', mode: 0o644, text: 'x' } as const;
  const changes: LabMountChange[] = [{ path: `${project}/../x`, before: { kind: 'none' }, after, isStandIn: false }];
  const say = vi.fn();
  const ask = async () => ({ status: 200, body: { isFirst: false, changes } });
  const writeBack = writeBackTo(project, { ask, machine: 'swarm-1', say });
  await writeBack.mounts(project, new Map());
  await writeBack.close();
  expect([real(root), say.mock.calls]).toEqual([{}, [[expect.stringContaining("its name isn't a plain one")]]]);
});

it("--write-files never changes read-only mounts, or files that the container didn't receive", async () => {
  const kept = { 'conf/a': 'a', 'lib/node_modules/b': 'b', '.git/HEAD': 'c' };
  give({ ...kept, 'lib/gone': '' });
  const { err } = await run(`${inside('echo x > conf/a; rm conf/a', '-v $PWD:/d:ro -v $PWD/new:/n:ro')}
    ${inside('mkdir .git; echo x > .git/hook', '-v $PWD:/d')}
    ${inside('rm -rf /d', '-v $PWD:/d -v $PWD/conf:/d/conf:ro')}`);
  expect([real(), fs.existsSync(`${project}/new`)]).toEqual([kept, false]);
  expect(err).toContain(`${project}/lib changed in the simulation alone: the real folder has files`);
});

it("--write-files doesn't overwrite or delete real files that changed while the container ran", async () => {
  give({ edited: 'a', deleted: 'b', from: 'c' });
  const commands = 'sleep 5; echo x > edited; rm deleted; mv from made; echo x > other';
  const { err } = await run(`${inside(commands, '-d -v $PWD:/d')}; echo mine | tee edited deleted made; sleep 9`);
  expect(real()).toEqual({ edited: 'mine\n', deleted: 'mine\n', made: 'mine\n', from: 'c', other: 'x\n' });
  expect(err).toContain(
    "(and 2 more) changed in the simulation alone: the real file isn't the one that the container had",
  );
  expect(err).toContain(`${project}/from changed in the simulation alone: it may have been moved`);
});

it.each([
  ['a compiler', inside('rm app; go build -o app main.go; true', undefined, 'golang')],
  ['a tool that does nothing', inside('bzip2 -c main.go > app')],
  [
    'an unknown tool in a detached container',
    `${inside('pandoc main.go > app', '-d -v $PWD:/d', 'some/tools')}; sleep 9`,
  ],
  ['openssl', inside('apk add -q openssl; openssl genrsa -out app')],
  ['a download', inside('wget -qO app http://some.example.org/app')],
  [
    'a program that lacks a package',
    inside('python -c "f = open(\\"app\\", \\"w\\"); f.close(); import numpy"', undefined, 'python'),
  ],
  ['a database', 'docker run -qd --name db -v $PWD:/data redis; sleep 5; docker exec db redis-cli save'],
])('--write-files never replaces real files with the imitated output of %s', async (_, script) => {
  const files = { app: 'real', 'dump.rdb': 'real', 'main.go': 'package main\nfunc main() {}\n' };
  give(files);
  const { err } = await run(script);
  expect(real()).toEqual(files);
  expect(err).toContain('only imitated');
});

it('--write-files reports a failed write, leaves the file intact, and writes it the next time', async () => {
  give({ a: 'old' });
  vi.spyOn(disk, 'rename').mockImplementationOnce(() => {
    throw new Error('No space left on device');
  });
  const seen: object[] = [];
  const remove = disk.remove;
  vi.spyOn(disk, 'remove').mockImplementation((place) => [remove(place), seen.push(real())][0] as boolean);
  const { err } = await run(`${inside('echo new > a')}; ${inside('echo new > a')}`);
  expect(err).toBe(`# ${project}/a changed in the simulation alone: writing failed: No space left on device\n`);
  expect(seen).toEqual([{ a: 'old' }, { a: 'new\n' }]);
});

it('--write-files is refused in the shared temporary folder and together with --host', async () => {
  await expect(runScript(os.tmpdir(), 'true', '--write-files')).rejects.toThrow('use the folder of one project');
  const host = `unix://${root}/none.sock`;
  await expect(runScript(project, 'true', '--write-files', '--host', host)).rejects.toThrow(
    'give it to swarmscope serve',
  );
});

it('--write-files writes nothing when the simulation is viewed in the past, rewound or reloaded', async () => {
  const simulation = await openSimulation({ config: { nodes: 1 }, paused: true });
  const { live } = simulation;
  const ask: SendRequest = (method, path, body) => simulation.transportFor('swarm-1').request({ method, path, body });
  const writeBack = writeBackTo(project, { ask, machine: 'swarm-1', onlyWhenAsked: true, say: () => {} });
  const pass = async (seconds: number) => {
    await live.pacer.advanceTo(live.cluster.sim.now + seconds * second);
    await writeBack.flush();
  };
  const Mounts = [{ Type: 'bind', Source: project, Target: '/d' }];
  const Command = ['sh', '-c', 'while :; do touch /d/x; sleep 5; done'];
  const service = { Name: 'a', TaskTemplate: { ContainerSpec: { Image: 'alpine', Command, Mounts } } };
  await userFiles([project], ask, { writeBack }).before('POST', '/services/create', service);
  await pass(5);
  await ask('POST', '/services/create', service);
  await pass(30);
  expect(real()).toEqual({ x: '' });
  fs.rmSync(`${project}/x`);
  const t = live.cluster.sim.now - second;
  const headers = { [momentHeader]: new Date(t / 1_000).toISOString() };
  expect((await live.request('swarm-1', { method: 'GET', path: '/containers/json', headers })).json).toHaveLength(1);
  await writeBack.flush();
  for (const again of [() => live.rewind({ t }), () => live.load(live.whole)]) {
    await again();
    await pass(10);
    await pass(10);
  }
  await simulation.close();
  expect(real()).toEqual({});
});
