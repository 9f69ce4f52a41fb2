import { afterEach, describe, expect, it } from 'vitest';
import { materializeBytes } from '../../../formats/lazy-bytes';
import { readTar, writeTar } from '../../unix/archive/tar';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

/** Creates a container with links to a file, to a folder, to nothing, and to the root. */
async function withLinks(profile: '20.10' | '28') {
  lab = await Lab.create({ profile, registry: 'offline' });
  const script =
    'mkdir -p /bar/quux; echo world > /bar/quux/baz; cd /bar; ln -s gone lost; ln -s quux/baz file; ln -s quux dir; ln -s / root';
  const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['sh', '-c', script] });
  expect((await lab.askFor(2, 'POST', `/containers/${Id}/start`)).status).toBe(204);
  const ask = (method: string, path: string, body?: Uint8Array) => {
    const headers = { 'content-type': 'application/x-tar' };
    return lab.live.request('swarm-1', { method, path: `/containers/${Id}/archive?path=${path}`, headers, body });
  };
  const names = async (path: string) => {
    const { bytes } = await ask('GET', path);
    return readTar(bytes!, { asNamed: true, links: true }).map(({ name, target }) =>
      target ? `${name} -> ${target}` : name,
    );
  };
  return { id: Id as string, ask, names };
}

describe('archives of containers, as docker cp gets and sends them', () => {
  it('a container archive keeps symbolic links as links, even a link to a parent folder', async () => {
    const { names, ask } = await withLinks('28');
    expect(await names('/bar')).toEqual([
      'bar',
      'bar/dir -> quux',
      'bar/file -> quux/baz',
      'bar/lost -> gone',
      'bar/quux',
      'bar/quux/baz',
      'bar/root -> /',
    ]);
    expect(await names('bar/dir')).toEqual(['dir -> quux']);
    expect(await names('/bar/lost')).toEqual(['lost -> gone']);
    const { headers } = await ask('HEAD', '/bar/file');
    const stat = JSON.parse(atob(headers['X-Docker-Container-Path-Stat']!));
    expect(stat).toMatchObject({ name: 'file', mode: 0o1_000_000_777, linkTarget: '/bar/quux/baz' });
  });

  it('a container archive follows a link to a folder if the path ends in a slash or a dot', async () => {
    const { names } = await withLinks('28');
    expect(await names('/bar/dir/')).toEqual(['dir', 'dir/baz']);
    expect(await names('/bar/dir/.')).toEqual(['.', './baz']);
    const root = await names('/');
    expect(root).toContain('/bar/quux/baz');
    expect(await names('./')).toContain('./bar/quux/baz');
  });

  it("copying into a container's /dev or /proc changes nothing, and new links are listed as changes", async () => {
    const { ask, id } = await withLinks('28');
    const file = { name: 'null', kind: 'file', mode: 0o644, time: 0, data: new Uint8Array(3) } as const;
    for (const folder of ['/dev', '/proc']) expect((await ask('PUT', folder, writeTar([file]))).status).toBe(200);
    const changes: { Path: string }[] = await lab.get(`/containers/${id}/changes`);
    expect(changes.map(({ Path }) => Path)).toEqual([
      ...['/bar', '/bar/dir', '/bar/file', '/bar/lost', '/bar/quux', '/bar/quux/baz', '/bar/root'],
    ]);
  });

  it('the archive routes refuse a file path with a trailing slash as "not a directory"', async () => {
    const { ask } = await withLinks('28');
    for (const method of ['GET', 'PUT']) {
      const { status, json } = await ask(method, '/etc/passwd/', new Uint8Array());
      expect([status, json]).toEqual([500, { message: 'lstat /etc/passwd/: not a directory' }]);
    }
    expect((await ask('GET', '/etc/gone/')).status).toBe(404);
  });

  it('with noOverwriteDirNonDir, a copy that replaces a folder with a file, or the reverse, gets 500', async () => {
    const { ask, names } = await withLinks('20.10');
    const entry = { mode: 0o755, time: 0, data: new Uint8Array() };
    for (const [name, kind, message] of [
      ['quux', 'file', 'cannot overwrite directory "/bar/quux" with non-directory "/bar"'],
      ['quux/baz', 'folder', 'cannot overwrite non-directory "/bar/quux/baz" with directory "/bar"'],
    ] as const) {
      const refused = await ask('PUT', '/bar&noOverwriteDirNonDir=true', writeTar([{ ...entry, name, kind }]));
      expect(refused).toMatchObject({ status: 500, json: { message } });
    }
    expect(await names('/bar/quux')).toEqual(['quux', 'quux/baz']);
  });

  it("with copyUIDGID, files copied into a container belong to the container's user", async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    await lab.must('POST', '/containers/create?name=own', { Image: 'alpine', Cmd: ['true'], User: '405:100' });
    const ask = (method: string, query: string, body?: Uint8Array) =>
      lab.live.request('swarm-1', { method, path: `/containers/own/archive?path=${query}`, headers: {}, body });
    const entry = { name: 'f', kind: 'file', mode: 0o600, time: 0, uid: 7, gid: 7, data: new Uint8Array() } as const;
    expect((await ask('PUT', '/tmp&copyUIDGID=true', writeTar([entry]))).status).toBe(200);
    expect(readTar((await ask('GET', '/tmp/f')).bytes!)).toMatchObject([{ uid: 405, mode: 0o600 }]);
  });

  it('copying an archive into a container creates its links, and follows a link at the destination', async () => {
    const { ask, names } = await withLinks('28');
    const entry = { mode: 0o777, time: 0, data: new Uint8Array() };
    const target = `${'long/'.repeat(30)}way`;
    const body = writeTar([{ ...entry, name: 'new', kind: 'link', target }]);
    expect((await ask('PUT', '/bar/dir', body)).status).toBe(200);
    expect(await names('/bar/quux')).toEqual(['quux', 'quux/baz', `quux/new -> ${target}`]);
    // A file copied over a link replaces the link, not its target.
    const data = new TextEncoder().encode('mine');
    expect((await ask('PUT', '/bar', writeTar([{ ...entry, name: 'file', kind: 'file', data }]))).status).toBe(200);
    const { bytes } = await ask('GET', '/bar');
    const texts = readTar(bytes!, { links: true }).map(
      ({ name, data: text }) => `${name}: ${new TextDecoder().decode(materializeBytes(text))}`,
    );
    expect(texts).toEqual(expect.arrayContaining(['bar/file: mine', 'bar/quux/baz: world\n']));
    // Owners are preserved in both directions.
    await ask('PUT', '/bar', writeTar([{ ...entry, name: 'file', kind: 'file', data, uid: 1_000, gid: 70 }]));
    expect(readTar((await ask('GET', '/bar/file')).bytes!)).toMatchObject([{ uid: 1_000, gid: 70, mode: 0o777 }]);
  });
});
