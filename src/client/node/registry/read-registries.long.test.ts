import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderWith } from '../../../../test/testing/folder';
import type { RegistryQuestion } from '../../registry/records';
import { proxyFor } from './proxy';
import type { ReadingOptions } from './read-registries';
import { readRegistries } from './read-registries';
import { Requests } from './requests';
import { exposing, imageWith, indexWith, layer } from './testing/images';
import type { Answer, Handler, SeenRequest } from './testing/servers';
import { basic, registryWith, serve } from './testing/servers';

const shop = imageWith(exposing(3000));
const open = registryWith({ 'shop:1': shop, 'blog:1': imageWith(exposing(2368)) });
const login = 'ci:pw-of-the-test';

/** Reads images with these settings of Docker. It only notes the waits. */
async function read(
  images: readonly string[],
  { settings = {}, env, ...more }: Partial<RegistryQuestion & ReadingOptions & { settings: object }> = {},
) {
  const waits: number[] = [];
  const DOCKER_CONFIG = folderWith({ 'config.json': JSON.stringify(settings) });
  const all = { images, platforms: [], known: [], signal: new AbortController().signal, ...more };
  const readings = await readRegistries(all, {
    ...all,
    env: { DOCKER_CONFIG, ...env },
    sleep: async (milliseconds) => waits.push(milliseconds),
  });
  return { ...readings, waits, record: [...readings.records.values()][0], failure: [...readings.failures.values()][0] };
}

const loggedIn = (host: string, entry: object = { auth: btoa(login) }) => ({ settings: { auths: { [host]: entry } } });
const isFor = (part: string) => (request: SeenRequest) => request.url.pathname.includes(part);
const authorizations = (seen: readonly SeenRequest[]) => seen.flatMap(({ headers }) => headers.authorization ?? []);
const redirect = (location: string): Answer => ({ status: 307, headers: { location } });
const token: Answer = { body: '{"token":"t0ken"}' };

/** Serves a registry that wants the token `t0ken` of a token service. */
async function withTokens(issue: Handler, answer: Handler = open) {
  const service = await serve(issue);
  const challenge = `Bearer realm="http://${service.host}/token",service="tests"`;
  const registry = await serve((request) =>
    request.headers.authorization === 'Bearer t0ken'
      ? answer(request)
      : { status: 401, headers: { 'www-authenticate': challenge } },
  );
  return { service, registry, image: `${registry.host}/shop:1` };
}

describe('tokens', () => {
  it('trades the login for a token, waits out a 429, and follows a redirect without either', async () => {
    const storage = await serve(open);
    let refusals = 1;
    const { service, registry, image } = await withTokens(
      () => (refusals-- > 0 ? { status: 429, headers: { 'retry-after': '7' } } : token),
      (request) =>
        isFor('/blobs/')(request) ? redirect(`http://${storage.host}${request.url.pathname}`) : open(request),
    );

    const { record, waits } = await read([image], loggedIn(registry.host));

    expect(record).toMatchObject({ digest: shop.digest, config: exposing(3000) });
    expect(waits).toEqual([7_000]);
    expect(authorizations(service.seen)).toEqual([basic(login), basic(login)]);
    expect(service.seen[0]?.url.search).toBe('?service=tests&scope=repository%3Ashop%3Apull');
    expect(new Set(authorizations(registry.seen))).toEqual(new Set(['Bearer t0ken']));
    expect(storage.seen.map(({ headers }) => headers.authorization)).toEqual([undefined]);
    expect(registry.seen.filter(isFor(layer.digest))).toEqual([]);
  });

  it("doesn't send the login where the token service redirects, even if it is asked to", async () => {
    const other = await serve(() => ({ status: 401, headers: { 'www-authenticate': 'Basic realm="x"' } }));
    const { registry, image } = await withTokens(() => redirect(`http://${other.host}/token`));

    expect((await read([image], loggedIn(registry.host))).failure).toMatch(/refuses your login/);
    expect(other.seen.map(({ headers }) => headers.authorization)).toEqual([undefined]);
  });

  it("asks the token service of a redirect's target without the login", async () => {
    const { service, registry } = await withTokens(() => token);
    const front = await serve(({ url }) => redirect(`http://${registry.host}${url.pathname}`));

    expect((await read([`${front.host}/shop:1`], loggedIn(front.host))).record?.digest).toBe(shop.digest);
    expect(authorizations([...service.seen, ...front.seen])).toEqual([]);
  });

  it("keeps one registry's login from another", async () => {
    const { service, image } = await withTokens(() => token);

    expect((await read([image], loggedIn('127.0.0.1:1'))).record).toBeDefined();
    expect(authorizations(service.seen)).toEqual([]);
  });

  it('posts an identity token, but not along a redirect', async () => {
    const other = await serve(() => token);
    let answer: Answer = { body: '{"access_token":"t0ken"}' };
    const { service, registry, image } = await withTokens(() => answer);
    const settings = loggedIn(registry.host, { identitytoken: 'refresh-me' });

    expect((await read([image], settings)).record).toBeDefined();
    expect(service.seen).toMatchObject([{ method: 'POST', body: expect.stringContaining('refresh_token=refresh-me') }]);

    answer = redirect(`http://${other.host}/token`);
    expect((await read([image], settings)).failure).toMatch(/token service .* status 307/);
    expect(other.seen).toEqual([]);
  });

  it('reads a public image although the credential helper is missing, and names the helper for a private one', async () => {
    let answer = token;
    const { image } = await withTokens(() => answer);
    const broken = { settings: { credsStore: 'gone' }, env: { PATH: folderWith({}) } };

    expect((await read([image], broken)).record).toBeDefined();
    answer = { status: 401 };
    expect((await read([image], broken)).failure).toMatch(/needs a login, but docker-credential-gone .* PATH/);
  });

  it("doesn't quote a token service, which may repeat the login", async () => {
    const body = JSON.stringify({ errors: [{ message: login }] });
    const { registry, image } = await withTokens(() => ({ status: 500, body }));

    expect((await read([image], loggedIn(registry.host))).failure).toMatch(/status 500$/);
  });

  it('lets no server point from HTTPS to plain HTTP, or to this machine', () => {
    const options = { env: {}, signal: new AbortController().signal };
    const from = (text: string, insecure?: string[]) =>
      new Requests({ ...options, insecure }).addressFrom(new URL('https://registry.localhost/v2/'), text).href;

    expect(from('/token')).toBe('https://registry.localhost/token');
    expect(() => from('http://auth.localhost/')).toThrow(/without HTTPS/);
    expect(from('http://auth.localhost/', ['auth.localhost'])).toBe('http://auth.localhost/');
    expect(() => from('https://127.0.0.1/')).toThrow(/this machine/);
    expect(() => from('file:///token')).toThrow(/invalid address/);
  });
});

describe('limits', () => {
  it('asks only for the digest of a recorded tag, and for nothing if the digest is pinned', async () => {
    const { host, seen } = await serve(open);
    const known = [...(await read([`${host}/shop:1`])).records.values()];

    seen.length = 0;
    expect((await read([`${host}/shop:1`], { known })).record).toBe(known[0]);
    expect(seen.filter(isFor('/shop/')).map(({ method }) => method)).toEqual(['HEAD']);

    seen.length = 0;
    expect((await read([`${host}/shop:1@${shop.digest}`], { known })).record).toBe(known[0]);
    expect(seen).toEqual([]);
  });

  it('reports the remaining pulls, and makes none when there are none', async () => {
    let remaining = 76;
    const { host, seen } = await serve((request) => {
      const answer = open(request);
      return { ...answer, headers: { ...answer.headers, 'ratelimit-remaining': `${remaining};w=21600` } };
    });
    const { limits, records } = await read([`${host}/shop:1`]);
    expect(limits).toEqual([{ registry: host, remaining: 76 }]);

    remaining = 0;
    const again = await read([`${host}/blog:1`, `${host}/shop:1`], { known: [...records.values()] });
    expect(again.failure).toMatch(/allows no more requests for now. Try again later, or after 'docker login/);
    expect(again.record?.digest).toBe(shop.digest);
    expect(seen.filter(isFor('/blog/')).map(({ method }) => method)).toEqual(['HEAD']);
  });

  it.each<[string, Record<string, string>, number[], RegExp]>([
    ['no advice', {}, [1_000, 2_000, 4_000], /later/],
    ['an hour', { 'retry-after': '3600' }, [], /in 60 min/],
    [
      'a date',
      { date: 'Wed, 01 Jan 2025 00:00:00 GMT', 'retry-after': 'Wed, 01 Jan 2025 00:00:09 GMT' },
      [9_000, 9_000, 9_000],
      /in 1 min/,
    ],
  ])('gives up on a lasting 429 with %s', async (_, headers, expected, advice) => {
    const { host } = await serve((request) => (isFor('/shop/')(request) ? { status: 429, headers } : {}));
    const { waits, failure } = await read([`${host}/shop:1`]);

    expect(waits).toEqual(expected);
    expect(failure).toMatch(advice);
  });

  it('has at most four images under way, and returns what it has when it is cancelled', async () => {
    const stopping = new AbortController();
    let waiting = 0;
    const { host, seen } = await serve((request) => {
      if (!isFor('/slow')(request)) return open(request);
      if (++waiting === 4) stopping.abort();
      return new Promise(() => {});
    });
    const slow = Array.from({ length: 9 }, (_, index) => `${host}/slow:${index}`);

    const { records, failures } = await read([`${host}/shop:1`, ...slow], { signal: stopping.signal });

    expect([...records.keys(), ...failures.keys()]).toEqual([`${host}/shop:1`]);
    expect(seen.filter(isFor('/slow'))).toHaveLength(4);
  });
});

describe('manifests', () => {
  const index = indexWith({
    'unknown/unknown': {},
    'linux/arm/v6': exposing(6),
    'linux/arm64': exposing(64),
    'linux/amd64/v3': exposing(3),
    'linux/amd64': exposing(1),
  });

  it.each([
    [[], 1],
    [['linux/arm64/v8', 'linux/amd64'], 64],
    [['linux/s390x', 'linux/arm/v7'], 6],
  ])('for the nodes %j, picks their platform from an index', async (platforms, port) => {
    const { host } = await serve(registryWith({ 'shop:1': index }));
    const known = [...(await read([`${host}/shop:1`])).records.values()];

    const { record } = await read([`${host}/shop:1`], { platforms, known });

    expect(record?.config).toEqual(exposing(port));
    expect(record?.digest).toBe(index.digest);
  });

  it('says which platforms exist if the nodes have none of them', async () => {
    const { host } = await serve(open);
    const { failure } = await read([`${host}/shop:1`], { platforms: ['linux/arm64/v8'] });

    expect(failure).toBe('the image exists for linux/amd64, but not for linux/arm64/v8');
  });

  it.each<[string, Answer, RegExp]>([
    ['/manifests/', { body: '<html>' }, /isn't JSON/],
    ['/manifests/', { body: '{"schemaVersion":1}' }, /version 1/],
    ['/manifests/', { body: '{"config":{"digest":"../../x"}}' }, /names no configuration/],
    ['/manifests/', { body: '{"manifests":[null,{"platform":7}]}' }, /isn't an image/],
    ['/manifests/', redirect('/v2/shop/manifests/again'), /redirects more than 5 times/],
    ['/manifests/', { body: Buffer.alloc(9 * 2 ** 20) }, /larger than the limit of 8 MB/],
    ['/blobs/', { body: '{}' }, /doesn't match its digest/],
    ['/blobs/', { status: 500, body: '{"errors":[{"message":"disk full"}]}' }, /status 500: disk full/],
  ])('a bad answer for %s costs only its own image (%#)', async (part, answer, reason) => {
    const { host } = await serve((request) => (isFor(`/shop${part}`)(request) ? answer : open(request)));
    const { failure, records } = await read([`${host}/shop:1`, `${host}/blog:1`]);

    expect(failure).toMatch(reason);
    expect([...records.keys()]).toEqual([`${host}/blog:1`]);
  });
});

describe('proxies', () => {
  it.each([
    ['', true],
    ['*', false],
    ['other, LOCALHOST', false],
    ['.registry.localhost', true],
    ['*.localhost', false],
    ['istry.localhost', true],
    ['registry.localhost:443', false],
    ['registry.localhost:5000', true],
    ['127.0.0.0/8', true],
  ])('with no_proxy=%s, the proxy is used: %s', (no_proxy, isUsed) => {
    const proxy = proxyFor(new URL('https://registry.localhost/'), { https_proxy: '127.0.0.1:3128', no_proxy });
    expect(proxy?.href).toBe(isUsed ? 'http://127.0.0.1:3128/' : undefined);
  });

  it("uses no proxy for loopback, and doesn't quote an invalid one", () => {
    const env = { HTTPS_PROXY: 'socks5://me:pw@127.0.0.1' };
    expect(proxyFor(new URL('https://[::1]:5000/'), env)).toBeUndefined();
    expect(() => proxyFor(new URL('https://registry.localhost/'), env)).toThrow(/^HTTPS_PROXY must be [^@]*$/);
  });

  const hasOpenssl = spawnSync('openssl', ['version']).status === 0;

  it.skipIf(!hasOpenssl)('tunnels HTTPS, and trusts the same authorities as Docker (needs openssl)', async () => {
    const folder = folderWith({});
    const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out cert';
    const subject = '-subj /CN=tests -addext subjectAltName=DNS:registry.localhost,DNS:login.localhost';
    spawnSync('openssl', `${request} ${subject}`.split(' '), { cwd: folder });
    const cert = fs.readFileSync(path.join(folder, 'cert'), 'utf8');
    const challenge = { 'www-authenticate': 'Bearer realm="https://login.localhost/token"' };
    const guarded: typeof open = (seen) => {
      if (seen.url.pathname === '/token') return { body: '{"token":"t"}' };
      return seen.headers.authorization ? open(seen) : { status: 401, headers: challenge };
    };
    const { port } = await serve(guarded, { cert, key: fs.readFileSync(path.join(folder, 'key')) });

    const proxy = await serve(() => ({ status: 400 }));
    proxy.server.on('connect', ({ headers }, client: net.Socket) => {
      if (headers['proxy-authorization'] !== basic('me:pw')) return client.end('HTTP/1.1 407 Login\r\n\r\n');
      const target = net.connect(port, '127.0.0.1');
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      for (const socket of [client, target]) socket.on('error', () => {});
      return client.pipe(target).pipe(client);
    });
    const host = `registry.localhost:${port}`;
    const through = (user: string, env = {}, insecure?: string[]) =>
      read([`${host}/shop:1`], { env: { HTTPS_PROXY: `http://${user}${proxy.host}`, ...env }, insecure });
    const DOCKER_CONFIG = folderWith({ [`certs.d/${host}/ca.crt`]: cert });
    const ofOtherHost = { DOCKER_CONFIG: folderWith({ 'certs.d/login.localhost/ca.crt': cert }) };
    const file = path.join(folder, 'cert');

    for (const env of [
      { DOCKER_CONFIG },
      { SSL_CERT_FILE: file },
      { SSL_CERT_DIR: folder },
      { NODE_EXTRA_CA_CERTS: file },
    ])
      expect((await through('me:pw@', env)).record?.digest).toBe(shop.digest);
    expect((await through('me:pw@', ofOtherHost)).failure).toMatch(/unknown authority.*certs\.d/);
    expect((await through('me:pw@', {}, [host, 'login.localhost'])).record?.digest).toBe(shop.digest);
    expect((await through('')).failure).toMatch(/through the proxy 127\S+ failed: the proxy answered with status 407/);
  });
});
