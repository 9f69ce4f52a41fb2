import { once } from 'node:events';
import path from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../../../../test/testing/folder';
import type { ProfileName } from '../../../../api/profile';
import { Lab } from '../../testing/lab';
import type { HttpListener } from '../http-listener';
import { listenHttp } from '../http-listener';
import { packets } from './client-session';
import { frame, GrpcError, grpcCodes } from './grpc';
import type { Fields } from './protobuf';
import { pairs } from './protobuf';
import { Buildx, offering } from './testing/buildx';

let folder: string;
let lab: Lab;
let listener: HttpListener;
let buildx: Buildx;
let clock: NodeJS.Timeout;
/** The mutating requests received so far. */
let changes: string[];

async function start(profile: ProfileName = '28'): Promise<void> {
  folder = folderWith({});
  lab = await Lab.create({ nodes: 1, profile });
  changes = [];
  const socket = path.join(folder, 'engine.sock');
  listener = await listenHttp({ kind: 'unix', path: socket }, (request) => {
    const [route = ''] = request.path.split('?');
    if (request.method !== 'GET' && !request.headers?.upgrade) changes.push(`${request.method} ${route}`);
    return lab.live.request('swarm-1', request);
  });
  clock = setInterval(() => void lab.run(1), 2);
  buildx = await Buildx.connect(socket);
}

afterEach(async () => {
  clearInterval(clock);
  await buildx.close();
  await listener.close();
  await lab.live.close();
});

const tags = async () => (await lab.get('/images/json')).flatMap(({ RepoTags }: { RepoTags: string[] }) => RepoTags);
const containers = async () => (await lab.get('/containers/json?all=1')).length;

describe('a BuildKit build', () => {
  it('a BuildKit build becomes one POST /build, whose output is reported as BuildKit steps', async () => {
    await start();
    const excluded: string[] = [];
    const files = {
      Other: '-> real',
      real: 'ARG A=alpine\nARG B=$A\nFROM $B AS one\nARG WHO\nCOPY . /x\nRUN echo $WHO $(ls -A /x) $(cat /x/a)\nFROM one\nRUN false\n',
      '.dockerignore': '# no\n/logs/\r\n! ./logs/é\n',
      a: 'text',
    };
    await buildx.offer('own', offering(files, excluded));
    const result = await buildx.build({ filename: 'Other', target: 'one', 'build-arg:WHO': 'me', 'label:a': 'b' });
    expect(buildx.shown).toEqual([
      '[internal] load build definition from Other',
      '[internal] load metadata for docker.io/library/alpine:latest',
      '[internal] load .dockerignore',
      '[internal] load build context',
      '[one 1/3] FROM docker.io/library/alpine:latest',
      '[one 2/3] COPY . /x',
      '[one 3/3] RUN echo $WHO $(ls -A /x) $(cat /x/a)',
      'me .dockerignore Other a real text\n',
      'exporting to image',
    ]);
    expect(excluded).toEqual(['logs/', '!logs/é']);
    const { Id, Config } = await lab.get('/images/app/json');
    expect([result.get('containerimage.digest'), Config.Labels]).toEqual([Id, { a: 'b' }]);
    expect(changes).toEqual(['POST /build', 'DELETE /images/alpine:latest']);
  });

  it('a BuildKit build fetches the secrets for its RUN steps from the client', async () => {
    await start();
    const mounts = '--mount=type=secret,id=a --mount=type=secret,id=b';
    const files = offering({ Dockerfile: `FROM alpine\nRUN ${mounts} cat /run/secrets/*` });
    await buildx.offer('own', async (asked) => {
      if (!asked.headers[':path']?.endsWith('/GetSecret')) return files(asked);
      for await (const one of asked.requests) if (one.text(1) === 'a') return { 1: 'hush' };
      throw new GrpcError(grpcCodes.notFound, 'not found');
    });
    await buildx.build();
    expect(buildx.shown).toContain('hush\n');
  });

  it('BuildKit builds the same image for labels in any order, and a build without output keeps that image', async () => {
    await start();
    await buildx.offer('own', offering({ Dockerfile: 'FROM alpine\nCMD true' }));
    const first = await buildx.build({ 'label:a': '1', 'label:b': '2' });
    expect(await buildx.build({ 'label:b': '2', 'label:a': '1' })).toEqual(first);
    await buildx.build({ 'label:a': '1', 'label:b': '2' }, []);
    await buildx.build({}, []);
    expect([await tags(), (await lab.get('/images/json')).length]).toEqual([['app:latest'], 1]);
  });

  it('a BuildKit build reads a shared context folder over the gRPC connection itself', async () => {
    await start();
    await buildx.offer('own', offering({ Dockerfile: 'FROM alpine\nCOPY a /\nRUN wc -c < /a' }));
    await buildx.offer('shared', offering({ a: 'x'.repeat(3e6) }), true);
    await buildx.build({ 'local-sessionid:context': 'shared' });
    expect(buildx.shown).toContain('3000000\n');
  });

  it("an engine with containerd's image store pushes a BuildKit build with the client's credentials", async () => {
    await start('29');
    const files = offering({ Dockerfile: 'FROM alpine\nCMD true' });
    let account = {};
    await buildx.offer('own', (call) => (call.headers[':path']!.endsWith('/Credentials') ? account : files(call)));
    const push = () => buildx.build({}, { 1: 'moby', 2: pairs({ name: 'me/app', push: 'true' }) });
    await expect(push()).rejects.toThrow('failed to push docker.io/me/app:latest: denied');
    account = { 1: 'me', 2: 'secret' };
    await push();
    expect((await lab.ask('GET', '/distribution/me/app/json')).status).toBe(200);
  });

  it('a BuildKit build fails with the exit code of its RUN command', async () => {
    await start();
    await buildx.offer('own', offering({ Dockerfile: 'FROM alpine\nRUN exit 3' }));
    const why = 'process "/bin/sh -c exit 3" did not complete successfully: exit code: 3';
    await expect(buildx.build()).rejects.toThrow(why);
    expect([buildx.shown.at(-1), await tags()]).toEqual([`ERROR: ${why}`, []]);
  });

  it('a BuildKit build leaves no container or image behind when its client disconnects', async () => {
    await start();
    await buildx.offer('own', offering({ Dockerfile: 'FROM alpine\nRUN echo on; sleep 1000000\nCMD true' }));
    const built = buildx.build().catch(() => {});
    await vi.waitFor(() => expect(buildx.shown).toContain('on\n'));
    await buildx.close();
    await built;
    await vi.waitFor(async () => expect([await containers(), await lab.get('/images/json?all=1')]).toEqual([0, []]));
  });
});

describe('refused BuildKit requests', () => {
  it('BuildKit refuses a feature that is not simulated by name, and changes nothing', async () => {
    await start();
    await buildx.offer('own', offering({ Dockerfile: 'FROM alpine', Other: '# syntax=acme/yaml\nfrom: alpine' }));
    await expect(buildx.build({}, { 1: 'local' })).rejects.toThrow("--output type=local isn't simulated");
    await expect(buildx.build({ filename: 'Other' })).rejects.toThrow("the frontend acme/yaml isn't simulated");
    await expect(buildx.build({ 'context:x': 'local:x' })).rejects.toThrow('the additional context x');
    await expect(buildx.build({ context: 'https://example.com/a.git' })).rejects.toThrow('clone the repository');
    await expect(buildx.build({ requestid: 'frontend.lint' })).rejects.toThrow('--check');
    await expect(buildx.build({ filename: 'None' })).rejects.toThrow('open None: no such file');
    await expect(buildx.ask('Control/ListenBuildHistory', {})).rejects.toMatchObject({ code: 12 });
    expect(changes).toEqual([]);
  });

  it.each<[string, Fields[]]>([
    ['invalid path "../a"', [{ 2: { 1: '../a' } }]],
    ['larger than 256 MiB', [{ 2: { 1: 'a', 5: 2 ** 28 } }]],
    ['invalid packet', [{ 2: { 1: 'a' } }, {}, { 1: packets.data, 3: 7, 4: 'x' }]],
    ['error from sender: denied', [{ 1: packets.error, 4: 'denied' }]],
    ['unexpected EOF', [{ 2: { 1: 'a' } }]],
  ])('a bad transfer of the build context fails the build with: %s', async (why, sent) => {
    await start();
    await buildx.offer('own', ({ stream }) => void stream.write(Buffer.concat(sent.map(frame))));
    await expect(buildx.build()).rejects.toThrow(why);
    expect(changes).toEqual([]);
  });

  it('malformed gRPC bytes end only that call or connection, and the engine keeps serving', async () => {
    await start();
    const sent = (hex: string) => buildx.ask('Control/Solve', Buffer.from(hex, 'hex'));
    await expect(sent('00ffffffff')).rejects.toThrow('larger than max');
    await expect(sent('0100000000')).rejects.toThrow('compressed');
    await expect(sent('000000000108')).rejects.toThrow('invalid wire-format');
    await expect(sent('000000000508')).rejects.toThrow('unexpected EOF');
    await expect(sent('0000000000')).rejects.toThrow('invalid build ID');
    for (const route of ['/grpc', '/session']) {
      for (const text of ['', 'no HTTP/2 at all, and more of it'])
        await once((await buildx.upgrade(route)).end(text).resume(), 'close');
    }
    await buildx.ask('Control/ListWorkers', {});
  });
});
