import { expect, it, vi } from 'vitest';
import { FileSystem } from '../../simulation/unix/files/file-system';
import { UserFiles } from './user-files';

it("a bind mount of /tmp copies its small files, but not other programs' folders", async () => {
  const shared = '/tmp';
  const files = new FileSystem();
  files.write(`${shared}/a`, 'mine');
  files.write(`${shared}/large`, 'x'.repeat(40_000));
  for (let count = 0; count < 6_000; count++) files.write(`${shared}/other/${count}`, '');
  let sent: unknown;
  const user = new UserFiles(files, ['/tmp'], async (_, __, body) => {
    sent = body;
    return { status: 200, body: undefined };
  });
  await user.before('POST', '/containers/create', '{"HostConfig":{"Binds":["/tmp:/t"]}}');
  expect(sent).toEqual({ [shared]: { facts: { mode: 0o1777, uid: 0, gid: 0, modified: 0 } }, [`${shared}/a`]: 'mine' });
});

it('a mounted file keeps its executable bit, and an unchanged file is copied only once', async () => {
  const files = new FileSystem();
  files.write('/home/run.sh', 'echo hi');
  files.change('/home/run.sh', { mode: 0o755 });
  files.write('/home/notes', 'a');
  const sent: unknown[] = [];
  const user = new UserFiles(files, ['/home'], (_, __, body) => {
    if (body) sent.push(body);
    return Promise.resolve({ status: 200, body: undefined });
  });
  const start = () => user.before('POST', '/containers/create', '{"HostConfig":{"Binds":["/home:/home"]}}');
  await start();
  await start();
  files.change('/home/run.sh', { mode: 0o644 });
  await start();
  expect(sent).toEqual([
    { '/home': true, '/home/notes': 'a', '/home/run.sh': { text: 'echo hi', mode: 0o755 } },
    { '/home/run.sh': 'echo hi' },
  ]);
});

it('a mounted file is read again only if it has changed or was written very recently', async () => {
  const files = new FileSystem();
  let now = 100_000_000;
  const write = (path: string, text: string) => {
    files.write(path, text);
    files.change(path, { modified: now });
  };
  const sent: unknown[] = [];
  const ask = async (_: string, __: string, body: unknown) => ({ status: 200, body: body && sent.push(body) });
  const user = new UserFiles(files, ['/home'], ask, { now: () => now });
  write('/home/a', 'one');
  write('/home/b', 'one');
  await user.before('POST', '/containers/create', '{"HostConfig":{"Binds":["/home:/home"]}}');
  const look = () => user.before('POST', '/v1.51/containers/x/exec', '{}');
  write('/home/a', 'two');
  await look();
  now += 5_000_000;
  await look();
  const read = vi.spyOn(files, 'read');
  write('/home/b', 'ten');
  await look();
  expect(read.mock.calls).toEqual([['/home/b']]);
  expect(sent.slice(1)).toEqual([{ '/home/a': 'two' }, { '/home/b': 'ten' }]);
});
