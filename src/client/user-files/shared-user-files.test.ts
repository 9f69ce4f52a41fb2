import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import { withoutSecrets } from '../../simulation/engine/journal/sharing/without-secrets';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { SharedUserFiles } from './shared-user-files';
import type { MountWriter, SendRequest } from './user-files';
import { UserFilesTransport } from './user-files-transport';

let [folder, real, swarm] = ['', new FileSystem(), undefined as unknown as TestSimulation];

async function open(): Promise<void> {
  swarm = await openSimulation({
    ...{ config: { nodes: 1 }, speed: 1_000 },
    ...{ sink: new FileSink(`${folder}/journal`), reopen: true },
  });
}

async function reopen(): Promise<void> {
  await swarm.live.store();
  await swarm.close();
  await open();
}

function client(folders = ['/me'], writeBack?: MountWriter, began = 1e18) {
  const transport = swarm.transportFor('swarm-1');
  const ask: SendRequest = (method, path, body) => transport.request({ method, path, body });
  const files = new SharedUserFiles(real, folders, ask, { writeBack, now: () => began });
  const through = new UserFilesTransport(transport, files);
  const post = (path: string, body?: unknown) => through.request({ method: 'POST', path, body });
  return { post, files, look: () => post('/containers/box/exec', { Cmd: ['true'] }) };
}

/** Starts a container that changes some of the files that it mounts. */
async function begin() {
  [folder, real] = [folderWith({}), new FileSystem()];
  for (const name of ['edited', 'deleted', 'log', 'theirs', 'taken']) real.write(`/me/d/${name}`, 'old\n');
  await open();
  const once = 'mkdir /once && cd /d && echo its | tee -a log > theirs && rm taken && mkdir out && echo its > out/made';
  const { post, look } = client();
  const pull = { method: 'POST', path: '/images/create?fromImage=alpine&tag=latest' } as const;
  for await (const _ of (await swarm.transportFor('swarm-1').open(pull)).chunks);
  await post('/containers/create?name=box', {
    ...{ Image: 'alpine', Cmd: ['sh', '-c', `${once}; sleep 1d`] },
    HostConfig: { Binds: ['/me/d:/d'] },
  });
  await post('/containers/box/start');
  await swarm.clock.sleep(2_000);
  return { look };
}

function shown(files: Pick<FileSystem, 'list' | 'read' | 'isFolder'>, at = '/me/d'): string {
  const one = (path: string) =>
    files.isFolder(path) ? `(${shown(files, path)})` : files.read(path)?.replaceAll('\n', '.');
  return files
    .list(at)
    .sort()
    .map((name) => `${name}:${one(`${at}/${name}`)}`)
    .join(' ');
}
const onMachine = () => shown(swarm.cluster.machine('swarm-1').daemon.disk.files);
const lab = () => swarm.client.lab;

const untouched = 'deleted:old. edited:old. log:old.its. out:(made:its.) theirs:its.';

it("the user's edits reach an earlier client's mounts, but don't overwrite files that containers changed", async () => {
  await begin();
  await reopen();
  await Promise.all([client().look(), client().look()]);
  expect(onMachine()).toBe(untouched);
  await reopen();
  for (const name of ['edited', 'log', 'taken', 'out/made', 'new/file']) real.write(`/me/d/${name}`, 'new\n');
  for (const name of ['deleted', 'theirs']) real.remove(`/me/d/${name}`);
  real.write('/me/d/theirs/below', 'new\n');
  await client(['/me/other', '/me']).look();
  await client(['/me'], { allows: () => true, writes: () => false, mounts: async () => {} }).look();
  expect(onMachine()).toBe(untouched);
  const later = client();
  await later.look();
  expect(onMachine()).toBe('edited:new. log:old.its. new:(file:new.) out:(made:its.) theirs:its.');
  for (const name of ['new', 'out']) real.remove(`/me/d/${name}`);
  await later.post('/containers/box/restart?t=0');
  expect(onMachine()).toBe('edited:new. log:old.its. out:(made:its.) theirs:its.');
});

it("a later client's mount keeps containers' changes to a file, unless the user has written it since", async () => {
  await begin();
  await reopen();
  real.write('/me/d/log', 'new\n');
  const { post, files } = client();
  await files.bring(new Map([['/me/d/taken', false]]));
  await post('/containers/create', { Image: 'alpine', HostConfig: { Binds: ['/me/d:/d'] } });
  expect(onMachine()).toBe('deleted:old. edited:old. log:new. out:(made:its.) taken:old. theirs:its.');
  // A file modified after the client started counts as written, even if its content is the same.
  await client(['/me'], undefined, -1).post('/containers/create', {
    Image: 'alpine',
    HostConfig: { Binds: ['/me/d:/d'] },
  });
  expect(onMachine()).toContain('theirs:old.');
});

it('lines appended to a mounted file appear only once when two clients copy it', async () => {
  const [first, other] = [await begin(), client()];
  await other.look();
  real.write('/me/d/edited', 'old\na\n');
  await other.look();
  real.write('/me/d/edited', 'old\na\nb\n');
  await first.look();
  await other.look();
  expect(onMachine()).toContain('edited:old.a.b. ');
  real.write('/me/d/edited', 'old\na\nb\ntypo\n');
  await other.look();
  real.write('/me/d/edited', 'old\na\nb\nfixed\n');
  await first.look();
  expect(onMachine()).toContain('edited:old.a.b.fixed. ');
});

it('a request still succeeds when a mounted folder has grown too large to copy', async () => {
  await begin();
  real.write('/me/d/large', 'x'.repeat(17 * 2 ** 20));
  expect((await client().look()).status).toBe(201);
});

it("a journal exported for sharing has no fingerprints of the user's files", async () => {
  await begin();
  const shared = async () => withoutSecrets((await lab().journal()).trim().split('\n')).join();
  expect(await lab().journal()).toContain('?copies');
  expect(await shared()).not.toContain('copies');
  await reopen();
  expect(await lab().journal()).toContain('"copies"');
  expect(await shared()).not.toContain('copies');
});
