import { afterEach, describe, expect, it } from 'vitest';
import type { LazyBytes } from '../../../formats/lazy-bytes';
import { readTar } from '../../unix/archive/tar';
import { Lab } from '../testing/lab';

let lab: Lab;
afterEach(() => lab.live.close());

async function output(image: string): Promise<string> {
  const { Id } = await lab.must('POST', '/containers/create', { Image: image });
  await lab.askFor(2, 'POST', `/containers/${Id}/start`);
  const daemon = lab.live.cluster.machine('swarm-1').daemon;
  const lines = daemon.containers.get(Id).logs.read({ stdout: true, stderr: true });
  return lines.map(({ text }) => text).join('\n');
}

async function load(body: Uint8Array | LazyBytes): Promise<[number, string]> {
  const { status, stream } = await lab.live.request('swarm-1', { method: 'POST', path: '/images/load', body });
  let said = '';
  stream!({ write: (chunk) => (said += String(chunk)), end: () => {}, onClose: () => {} });
  return [status, said];
}

describe('committed, saved and loaded images (API-63)', () => {
  it('an image committed from a container runs the same after it is saved, removed and loaded', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    const { Id } = await lab.must('POST', '/containers/create', {
      Image: 'alpine',
      Cmd: ['sh', '-c', 'echo kept > /f'],
    });
    await lab.askFor(2, 'POST', `/containers/${Id}/start`);
    const made = await lab.ask(
      'POST',
      `/commit?container=${Id}&repo=mine&tag=1&changes=CMD%20%5B%22cat%22%2C%22%2Ff%22%5D`,
    );
    expect(made.status).toBe(201);
    expect(await output('mine:1')).toBe('kept');
    const saved = await lab.live.request('swarm-1', { method: 'GET', path: '/images/mine:1/get' });
    await lab.must('DELETE', '/images/mine:1?force=1');
    expect((await lab.ask('GET', '/images/mine:1/json')).status).toBe(404);
    expect(await load(saved.bytes!)).toEqual([200, expect.stringContaining('Loaded image: mine:1')]);
    expect(await output('mine:1')).toBe('kept');
  });

  it('an image keeps its configuration when it is saved and loaded', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine', Cmd: ['true'] });
    const changes = [
      'LABEL a=b',
      'EXPOSE 81/udp',
      'VOLUME /data',
      'STOPSIGNAL SIGINT',
      'HEALTHCHECK --interval=3s CMD true',
      'USER nobody',
      'WORKDIR /w',
      'ENV x=y',
      'ONBUILD RUN true',
    ];
    await lab.must(
      'POST',
      `/commit?container=${Id}&repo=mine&${changes.map((one) => `changes=${encodeURIComponent(one)}`).join('&')}`,
    );
    const before = (await lab.get('/images/mine/json')).Config;
    expect(before).toMatchObject({ Labels: { a: 'b' }, StopSignal: 'SIGINT', Healthcheck: { Interval: 3e9 } });
    const { bytes } = await lab.live.request('swarm-1', { method: 'GET', path: '/images/mine/get' });
    await lab.must('DELETE', '/images/mine');
    await load(bytes!);
    expect((await lab.get('/images/mine/json')).Config).toEqual(before);
  });

  it('a saved archive holds an image once with all its tags, and load prints IDs if the last has no tag', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    await lab.must('POST', '/images/alpine/tag?repo=mine&tag=1');
    await lab.must('POST', '/images/alpine/tag?repo=mine&tag=2');
    const { Id } = await lab.get('/images/alpine/json');
    const { Id: other } = await lab.get('/images/nginx/json');
    const packed = async (...names: string[]) => {
      const path = `/images/get?${names.map((name) => `names=${encodeURIComponent(name)}`).join('&')}`;
      return (await lab.live.request('swarm-1', { method: 'GET', path })).bytes!;
    };
    const hex = /^[0-9a-f]{64}/;
    const names = readTar(await packed('alpine')).map(({ name }) => name.replace(hex, 'ID'));
    const ofLayer = ['ID/VERSION', 'ID/json', 'ID/layer.tar'];
    expect(names.sort()).toEqual(['ID', 'ID.json', ...ofLayer, 'manifest.json', 'repositories']);
    const line = (stream: string) => `${JSON.stringify({ stream })}\r\n`;
    const named = ['mine:1', 'mine:2'].map((name) => line(`Loaded image: ${name}\n`)).join('');
    expect(await load(await packed('mine', Id))).toEqual([200, named]);
    const ids = line(`Loaded image ID: ${Id}\nLoaded image ID: ${other}\n`);
    expect(await load(await packed('mine', other))).toEqual([200, named + ids]);
  });

  it.each([
    ['28', ['index.json', 'manifest.json', 'oci-layout', 'repositories']],
    ['29', ['index.json', 'manifest.json', 'oci-layout']],
  ] as const)(
    'engine %s saves images in the OCI layout, and loads them with the same IDs',
    async (profile, besides) => {
      lab = await Lab.create({ profile });
      await lab.askFor(9, 'POST', '/images/create?fromImage=alpine&tag=3');
      const { Id } = await lab.get('/images/alpine:3/json');
      const { bytes } = await lab.live.request('swarm-1', { method: 'GET', path: '/images/alpine:3/get' });
      const entries = readTar(bytes!);
      expect(entries.map(({ name }) => name).filter((name) => !name.startsWith('blobs'))).toEqual(besides);
      const index = JSON.parse(
        new TextDecoder().decode(entries.find(({ name }) => name === 'index.json')!.data as Uint8Array),
      );
      const annotations = { 'io.containerd.image.name': 'docker.io/library/alpine:3' };
      expect(index).toMatchObject({ schemaVersion: 2, manifests: [{ annotations }] });
      await lab.must('DELETE', '/images/alpine:3');
      await load(bytes!);
      expect((await lab.get('/images/alpine:3/json')).Id).toBe(Id);
    },
  );

  it("a container for another platform can be created only after that platform's image is pulled", async () => {
    lab = await Lab.create();
    const pull = (more = '') => lab.askFor(9, 'POST', `/images/create?fromImage=alpine&tag=3${more}`);
    const create = () => lab.ask('POST', '/containers/create?platform=linux/arm64', { Image: 'alpine:3' });
    await pull();
    const why = 'its platform (linux/amd64) does not match the specified platform (linux/arm64)';
    expect(await create()).toMatchObject({ status: 404, json: { message: expect.stringContaining(why) } });
    await pull('&platform=linux/arm64');
    expect((await create()).status).toBe(201);
  });

  it('image load reports an invalid archive, and commit refuses an unknown container or a bad body', async () => {
    lab = await Lab.create({ profile: '20.10', registry: 'offline' });
    const body = new TextEncoder().encode('no archive');
    expect(await load(body)).toEqual([200, expect.stringContaining('unexpected EOF')]);
    expect((await lab.ask('POST', '/commit?container=nosuch')).status).toBe(404);
    const { Id } = await lab.must('POST', '/containers/create', { Image: 'alpine' });
    const commit = (text: string) =>
      lab.live.request('swarm-1', {
        method: 'POST',
        path: `/commit?container=${Id}`,
        headers: { 'content-type': 'application/json' },
        body: new TextEncoder().encode(text),
      });
    expect([(await commit('')).status, (await commit('{"Cmd":5}')).status]).toEqual([201, 500]);
  });
});
