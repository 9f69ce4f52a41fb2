import { describe, expect, it } from 'vitest';
import type { NetworkResource } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { EngineApiError } from '../../../client/transport';
import { english } from '../../../formats/message';
import { NoAnswer } from '../../../observation/requests';
import type { TarEntry } from '../../../simulation/unix/archive/tar';
import { writeTar } from '../../../simulation/unix/archive/tar';
import type { ClusterView } from '../../../stack/checks';
import { filesAt } from './archive';
import { budgetOf, reasonOf } from './budget';
import { readManagerFacts } from './read';
import { bind, serviceOf, taskOf } from './testing/facts';

const networks = [{ Name: 'edge', Id: 'edge-id', Driver: 'overlay' }] as NetworkResource[];
const notFound = new EngineApiError(404, 'no such file');

/** Returns a running container as the engine lists it. `details` is what an inspection adds. */
const listed = (name: string, on: readonly string[], more: object = {}, details: object = {}) => ({
  Id: name,
  Names: [`/${name}`],
  Image: 'acme/app',
  State: 'running',
  NetworkSettings: { Networks: Object.fromEntries(on.map((network) => [network, {}])) },
  ...more,
  details: { Config: {}, HostConfig: {}, ...details },
});

/** Returns an engine with these containers, which gives one answer to every request for an archive. */
function engineWith(containers: readonly ReturnType<typeof listed>[] | Error, archive: Uint8Array | Error = notFound) {
  const all = async () => (containers instanceof Error ? Promise.reject(containers) : containers);
  const inspect = async (id: string) =>
    (await all()).flatMap((one) => (one.Id === id ? { ...one, ...one.details } : []))[0];
  const open = async () => (archive instanceof Error ? Promise.reject(archive) : { chunks: [archive] });
  return { containers: { list: all, inspect }, transport: { open } } as unknown as EngineClient;
}

async function factsOf(containers: Parameters<typeof engineWith>[0], cluster: ClusterView = {}) {
  const facts = await readManagerFacts(engineWith(containers), { networks, ...cluster }, 'manager');
  return { ...facts, unread: facts.unread.map(({ why }) => english(why)) };
}

describe("the manager's plain containers", () => {
  it('are those that run in a network of their own, and the proxies on an overlay network', async () => {
    const { containers, unread } = await factsOf([
      listed('app', ['tools']),
      listed('task', ['edge'], { Labels: { 'com.docker.swarm.task.id': 'a' } }),
      listed('broken', ['edge'], { Image: 7 }),
      listed('stopped', ['edge'], { State: 'exited' }),
      listed('monitor', ['host'], { HostConfig: { NetworkMode: 'host' } }),
      listed('local-proxy', ['tools'], { State: 'exited', Image: 'traefik:v3' }),
      listed('front', ['edge'], { State: 'exited', Image: 'traefik:v3' }, { Config: null }),
    ]);
    expect(containers.map(({ name }) => name)).toEqual(['front', 'app']);
    expect(unread).toEqual([]);
  });

  it('know their overlay networks, and their neighbours on the other networks', async () => {
    const { containers } = await factsOf([
      listed('app', ['edge', 'tools']),
      listed('DB', ['tools']),
      listed('far', ['edge']),
    ]);
    expect(containers[0]).toMatchObject({ overlays: [{ id: 'edge-id' }], localNames: ['app', 'db'] });
  });

  it("have their mounts and ports in a service's terms", async () => {
    const Mounts = [
      { Type: 'bind', Source: '/srv/a', Destination: '/a', RW: false },
      { Type: 'volume', Name: 'data', Source: '/var/lib/docker/volumes/data', Destination: '/b' },
      { Type: 'tmpfs', Source: '', Destination: '/c' },
      { Type: 'bind', Destination: '/d' },
      { Type: 'bind', Source: '/srv/e' },
      null,
    ];
    const PortBindings = { '53/udp': [{ HostPort: '53' }], '80/tcp': [{ HostPort: '' }] };
    const { containers } = await factsOf([listed('app', ['edge'], {}, { Mounts, HostConfig: { PortBindings } })]);

    expect(containers[0]?.settings?.spec.Mounts).toEqual([
      { Type: 'bind', Source: '/srv/a', Target: '/a', ReadOnly: true },
      { Type: 'volume', Source: 'data', Target: '/b', ReadOnly: false },
    ]);
    expect(containers[0]?.settings?.ports).toMatchObject([
      { Protocol: 'udp', PublishedPort: 53 },
      { Protocol: 'tcp', PublishedPort: undefined },
    ]);
  });

  it.each([
    [
      ['node', 'app.js'],
      ['node', 'app.js'],
    ],
    [['/docker-entrypoint.sh'], undefined],
  ])('with the entry point %j get the command %j', async (Entrypoint, command) => {
    const { containers } = await factsOf([listed('app', ['edge'], {}, { Config: { Entrypoint } })]);
    expect(containers[0]?.settings?.spec.Command).toEqual(command);
  });

  it("are named as unread if the engine doesn't show them", async () => {
    expect((await factsOf(new Error('forbidden'))).unread).toEqual([
      expect.stringContaining("weren't checked: forbidden"),
    ]);
    expect((await factsOf([listed('app', ['edge'], {}, { HostConfig: null }), listed('db', [])])).unread).toEqual([
      expect.stringContaining("weren't read: app."),
    ]);
  });
});

describe("a proxy's files", () => {
  const missing = expect.stringContaining("front weren't read: the engine showed no such file");
  const details = {
    Config: { Image: 'caddy:2' },
    Mounts: [{ Type: 'bind', Source: '/srv', Destination: '/etc/caddy' }],
  };

  it.each([
    ['runs on an overlay network', ['edge'], 'running', [missing]],
    ['has stopped', ['edge'], 'exited', []],
    ['is on no overlay network', ['tools'], 'running', [expect.stringContaining('no such file')]],
  ])('are asked for only if its container runs: it %s', async (_, on, State, unread) => {
    expect((await factsOf([listed('front', on, { Image: 'caddy:2', State }, details)])).unread).toEqual(unread);
  });

  it.each([
    ['running', 'manager', [missing]],
    ['running', 'worker', []],
    ['failed', 'manager', []],
  ])('are asked for only if its task runs here: %s on the %s', async (state, node, unread) => {
    const proxy = serviceOf('front', { Image: 'caddy:2', Mounts: [bind('/etc/caddy')] });
    expect((await factsOf([], { services: [proxy], tasks: [taskOf(proxy, state, node)] })).unread).toEqual(unread);
  });
});

describe('an archive', () => {
  const read = (archive: Uint8Array | Error) =>
    filesAt(engineWith([], archive), 'front', '/etc/sites', new AbortController().signal);
  const entry = (name: string, kind: TarEntry['kind'], target?: string) => ({
    name,
    kind,
    target,
    mode: 0o644,
    time: 0,
    data: new Uint8Array(),
  });

  it('gives its files and links with their whole paths', async () => {
    expect(
      await read(writeTar([entry('sites', 'folder'), entry('sites/a', 'file'), entry('sites/b', 'link', '../all/b')])),
    ).toEqual([
      { path: '/etc/sites/a', read: expect.any(Function) },
      { path: '/etc/sites/b', linksTo: '/etc/all/b' },
    ]);
  });

  it('is empty for a missing path, and an error if it is forbidden or too large', async () => {
    expect(await read(notFound)).toEqual([]);
    await expect(read(new EngineApiError(403, 'forbidden'))).rejects.toThrow('forbidden');
    await expect(read(new Uint8Array(5 * 1024 ** 2))).rejects.toThrow('/etc/sites is larger than 4');
  });
});

it('starts no request after the time is up, and says so', async () => {
  await expect(budgetOf({ each: 1_000, total: 0 }).run(async () => 'answer')).rejects.toBeInstanceOf(NoAnswer);
  expect(reasonOf(new NoAnswer(5))).toMatchObject({ text: 'no answer within {0} s', values: [5] });
});
