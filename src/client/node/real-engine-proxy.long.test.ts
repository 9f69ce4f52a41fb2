import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { DialTransport } from '../dial-transport';
import type { EngineEndpoint } from './endpoint';
import { realEngine } from './real-engine';
import { basic, serve } from './registry/testing/servers';

beforeEach(() => {
  for (const name of ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY']) {
    vi.stubEnv(name, undefined);
    vi.stubEnv(name.toLowerCase(), undefined);
  }
});
afterEach(() => void vi.unstubAllEnvs());

function connect(endpoint: EngineEndpoint) {
  const transport = new DialTransport('x', realEngine(endpoint));
  onTestFinished(() => transport.close());
  return async () => (await transport.request({ method: 'POST', path: '/x', body: {} })).body;
}

it('requests to a plain tcp:// address go through HTTP_PROXY, unless it is a loopback address', async () => {
  const engine = await serve(() => ({ body: 'direct' }));
  const proxy = await serve(({ url, body }) => ({ body: `${url.href} ${body}` }));
  vi.stubEnv('HTTP_PROXY', proxy.host);

  const ask = connect({ host: 'tcp://engine.localhost/base' });
  expect([await ask(), await ask()]).toEqual(Array(2).fill('http://engine.localhost:2375/base/x {}'));
  expect(await connect({ host: `tcp://${engine.host}` })()).toBe('direct');
});

const hasOpenssl = spawnSync('openssl', ['version']).status === 0;

it.skipIf(!hasOpenssl)('TLS goes through HTTPS_PROXY, and both sides check certificates (needs openssl)', async () => {
  const folder = folderWith({});
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out cert';
  const subject = '-subj /CN=tests -addext subjectAltName=DNS:engine.localhost,IP:127.0.0.1';
  spawnSync('openssl', `${request} ${subject}`.split(' '), { cwd: folder });
  const [cert, key] = ['cert', 'key'].map((name) => fs.readFileSync(path.join(folder, name), 'utf8'));
  const tls = { ca: cert, cert, key };

  const engine = await serve(() => ({ body: 'engine' }), { ...tls, requestCert: true });
  const proxy = await serve(() => ({ status: 400 }));
  const tunnels: unknown[] = [];
  proxy.server.on('connect', ({ url, headers }, client: net.Socket) => {
    if (headers['proxy-authorization'] !== basic('me:made-up')) return client.end('HTTP/1.1 407 Login\r\n\r\n');
    tunnels.push(url);
    const target = net.connect(engine.port, '127.0.0.1');
    client.write('HTTP/1.1 200 OK\r\n\r\n');
    for (const socket of [client, target]) socket.on('error', () => {});
    return client.pipe(target).pipe(client);
  });

  vi.stubEnv('HTTPS_PROXY', `http://me:made-up@${proxy.host}`);
  const host = 'tcp://engine.localhost';
  const ask = connect({ host, tls });
  expect([await ask(), await ask(), await connect({ host: `tcp://${engine.host}`, tls })()]).toEqual(
    Array(3).fill('engine'),
  );
  expect(tunnels).toEqual(['engine.localhost:2375']);

  await expect(connect({ host, tls: { cert, key } })()).rejects.toThrow('self-signed certificate');
  await expect(connect({ host: 'tcp://other.localhost', tls })()).rejects.toThrow('altnames');
  await expect(connect({ host, tls: { ca: cert } })()).rejects.toThrow('error during connect');

  vi.stubEnv('HTTPS_PROXY', `http://me:wrong@${proxy.host}`);
  await expect(connect({ host, tls })()).rejects.toThrow(
    `proxy ${proxy.host} failed: the proxy answered with status 407`,
  );
});

it('NO_PROXY exempts an engine, and an invalid proxy is an error only where it would be used', () => {
  vi.stubEnv('HTTPS_PROXY', 'socks5://127.0.0.1');
  const open = (endpoint: EngineEndpoint) => () => realEngine(endpoint).close();
  expect(open({ host: 'tcp://engine.localhost', tls: {} })).toThrow('HTTPS_PROXY must be');
  expect(open({ host: 'tcp://engine.localhost' })).not.toThrow();

  vi.stubEnv('NO_PROXY', 'engine.localhost:2375');
  expect(open({ host: 'tcp://engine.localhost', tls: {} })).not.toThrow();
});
