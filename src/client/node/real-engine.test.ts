import fs from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { HttpListener } from '../../simulation/engine/listeners/http-listener';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { DialTransport } from '../dial-transport';
import { contextOwner, listDockerContexts, ownContextHost, removeContext, writeContext } from './docker-contexts';
import { parseHost, redactedHost } from './endpoint';
import { HttpTransport } from './http-transport';
import { realEngine } from './real-engine';

let folder: string;
let listener: HttpListener | undefined;
beforeEach(async () => {
  folder = folderWith({});
});
afterEach(async () => {
  await listener?.close();
  listener = undefined;
});

async function listen(): Promise<string> {
  const socket = path.join(folder, 'd.sock');
  listener = await listenHttp({ kind: 'unix', path: socket }, async (request) => {
    const headers = { 'Content-Type': 'application/json' };
    if (request.path === '/no') return { status: 409, headers, json: { message: 'not now' } };
    if (request.path !== '/raw') {
      const body = Buffer.from((request.body as Uint8Array) ?? []).toString();
      return { status: 200, headers, json: { method: request.method, path: request.path, body } };
    }
    return {
      status: 101,
      headers: { Connection: 'Upgrade', Upgrade: 'tcp' },
      hijack: true,
      stream: (sink) => {
        sink.write('hello ');
        request.input?.onData((chunk) => sink.write(Buffer.from(chunk).toString().toUpperCase()));
        request.input?.onEnd(() => sink.end());
      },
    };
  });
  return `unix://${socket}`;
}

async function textOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  let text = '';
  for await (const chunk of chunks) text += Buffer.from(chunk).toString();
  return text;
}

async function speaks(transport: DialTransport): Promise<void> {
  const answer = await transport.request({ method: 'POST', path: '/x?a=%7Bb%7D', body: { c: 1 } });
  expect(answer).toMatchObject({ status: 200, body: { method: 'POST', path: '/x?a=%7Bb%7D', body: '{"c":1}' } });
  await expect(transport.open({ method: 'GET', path: '/no' })).rejects.toMatchObject({
    status: 409,
    message: 'not now',
  });
  const line = await transport.hijack({ method: 'POST', path: '/raw', body: {} });
  line.write('you');
  line.end();
  expect(await textOf(line.output)).toBe('hello YOU');
  transport.close();
}

describe('real engines', () => {
  it("parseHost fills in Docker's defaults for an incomplete address", () => {
    const at = (host: string) => parseHost({ host });
    const tcp = { kind: 'tcp', host: 'localhost', port: 2375, secure: false, base: '' };
    expect(at('tcp://:2375')).toEqual(tcp);
    expect(at('tcp://')).toEqual(tcp);
    expect(at('127.0.0.1:2300')).toEqual({ ...tcp, host: '127.0.0.1', port: 2300 });
    expect(at('tcp://engine:2300/base/')).toEqual({ ...tcp, host: 'engine', port: 2300, base: '/base' });
    expect(at('unix://')).toEqual({ kind: 'socket', path: '/var/run/docker.sock' });
  });

  it('requests to a real engine are prefixed with the path of its address', async () => {
    listener = await listenHttp({ kind: 'tcp', host: '127.0.0.1', port: 0 }, async ({ path: asked }) => ({
      status: 200,
      headers: { 'Content-Type': 'application/json' },
      json: asked,
    }));
    for (const dialler of [realEngine({ host: `${listener.address}/base` }), undefined]) {
      const transport = dialler ? new DialTransport('x', dialler) : new HttpTransport(`${listener.address}/base`);
      expect((await transport.request({ method: 'GET', path: '/x?a=1' })).body).toBe('/base/x?a=1');
      transport.close();
    }
  });

  it('a connection never falls back to plain text when the environment asks for TLS', async () => {
    for (const name of ['DOCKER_TLS_VERIFY', 'DOCKER_TLS']) {
      const env = { [name]: '1', DOCKER_HOST: await listen(), DOCKER_CERT_PATH: folder };
      const [context] = await listDockerContexts({ env, home: folder });
      expect(() => realEngine(context!.endpoint)).toThrow(
        `unable to resolve docker endpoint: open ${folder}/ca.pem: no such file or directory`,
      );
      await listener?.close();
    }
  });

  it('requests, errors and raw connections work over a unix socket', async () => {
    await speaks(new DialTransport('x', realEngine({ host: await listen() })));
  });

  it('a real engine is reached over SSH with the ssh program and `docker system dial-stdio`', async () => {
    const host = await listen();
    const ssh = path.join(folder, 'ssh');
    const log = path.join(folder, 'args');
    const dial = `require('node:net').connect(${JSON.stringify(host.slice(7))}, function () { process.stdin.pipe(this); this.pipe(process.stdout); })`;
    await fs.writeFile(
      ssh,
      `#!/bin/sh\necho "$@" >> '${log}'\nexec '${process.execPath}' -e "${dial.replaceAll('"', '\\"')}"\n`,
    );
    await fs.chmod(ssh, 0o755);
    await speaks(new DialTransport('x', realEngine({ host: 'ssh://me@there:2222' }, { ssh })));
    expect((await fs.readFile(log, 'utf8')).split('\n')[0]).toBe(
      '-o BatchMode=yes -o ConnectTimeout=30 -o LogLevel=ERROR -T -l me -p 2222 -- there docker system dial-stdio',
    );
  });

  it.each([
    ['http://bob:pw@there/api', 'http://bob:(hidden)@there/api'],
    ['tcp://bob:p/w@#@there:2375', 'tcp://bob:(hidden)@there:2375'],
    ['bob:pw@there:2375', 'bob:(hidden)@there:2375'],
    ['https://token@there:443', 'https://(hidden)@there:443'],
    ['https://there/api?key=pw', 'https://there/api?(hidden)'],
    ['ssh://bob:pw@there', 'ssh://bob:(hidden)@there'],
    ['ssh://bob@there:22', 'ssh://bob@there:22'],
    ['ssh://bob@corp@there', 'ssh://bob@corp@there'],
    ['unix:///run/a:b@c.sock', 'unix:///run/a:b@c.sock'],
  ])("an engine's address is shown without credentials: %s", (host, shown) => expect(redactedHost(host)).toBe(shown));

  it("an unreachable engine is reported with the Docker CLI's message", async () => {
    const gone = new DialTransport('x', realEngine({ host: `unix://${folder}/none.sock` }));
    await expect(gone.request({ method: 'GET', path: '/info' })).rejects.toThrow(
      `Cannot connect to the Docker daemon at unix://${folder}/none.sock. Is the docker daemon running?`,
    );
  });

  it('parseHost parses TCP, TLS and named-pipe addresses, and rejects invalid ones', () => {
    expect(parseHost({ host: 'tcp://a.b' })).toMatchObject({ kind: 'tcp', host: 'a.b', port: 2375, secure: false });
    expect(parseHost({ host: 'tcp://a.b', tls: {} })).toMatchObject({ port: 2375, secure: true });
    expect(parseHost({ host: 'https://a.b' })).toMatchObject({ port: 2376, secure: true });
    expect(parseHost({ host: 'https://[::1]:1' })).toMatchObject({ host: '[::1]', port: 1, secure: true });
    expect(parseHost({ host: 'npipe:////./pipe/x' })).toEqual({ kind: 'socket', path: '\\\\.\\pipe\\x' });
    for (const host of ['', 'docker', 'unix://a', 'ftp://x', 'ssh://a:secret@b']) {
      expect(() => parseHost({ host })).toThrow();
    }
  });
});

describe('docker contexts', () => {
  const place = (env: Record<string, string> = {}) => ({
    env: { DOCKER_CONFIG: folder, ...env },
    platform: 'linux' as const,
  });

  it('a Docker context is written, listed and removed without a change to config.json', async () => {
    const config = path.join(folder, 'config.json');
    await fs.writeFile(config, '{"currentContext":"swarmscope"}');
    await writeContext('swarmscope', 'unix:///a.sock', 'ours', place());
    await writeContext('swarmscope', 'unix:///b.sock', 'ours', place());
    const [first, ours] = await listDockerContexts(place());
    expect(first).toMatchObject({ name: 'default', current: false, endpoint: { host: 'unix:///var/run/docker.sock' } });
    expect(ours).toMatchObject({ name: 'swarmscope', current: true, ours: true, endpoint: { host: 'unix:///b.sock' } });
    expect(await ownContextHost('swarmscope', place())).toBe('unix:///b.sock');
    expect(await removeContext('swarmscope', place())).toBe(true);
    expect(await listDockerContexts(place())).toHaveLength(1);
    expect(await fs.readFile(config, 'utf8')).toBe('{"currentContext":"swarmscope"}');
  });

  it("a Docker context that Swarmscope didn't create is neither overwritten nor removed", async () => {
    await writeContext('swarmscope', 'unix:///a.sock', 'x', place());
    const [id] = await fs.readdir(path.join(folder, 'contexts/meta'));
    const meta = path.join(folder, 'contexts/meta', id ?? '', 'meta.json');
    const theirs = '{"Name":"swarmscope","Metadata":{},"Endpoints":{"docker":{"Host":"tcp://their:1"}}}';
    await fs.writeFile(meta, theirs);
    expect(await contextOwner('swarmscope', place())).toBe('other');
    await expect(writeContext('swarmscope', 'unix:///b', 'x', place())).rejects.toThrow('already exists');
    expect(await removeContext('swarmscope', place())).toBe(false);
    expect(await fs.readFile(meta, 'utf8')).toBe(theirs);
  });

  it.each([
    ['tcp://a.b', false, 'tcp://a.b:80'],
    ['tcp://[::1]/base', true, 'tcp://[::1]:443/base'],
    ['tcp://a.b:2376', true, 'tcp://a.b:2376'],
    ['ssh://a.b', false, 'ssh://a.b'],
  ])("a context's address %s (TLS: %s) leads to %s, as for the docker command", async (Host, SkipTLSVerify, host) => {
    const meta = path.join(folder, 'contexts/meta/id/meta.json');
    await fs.mkdir(path.dirname(meta), { recursive: true });
    await fs.writeFile(meta, JSON.stringify({ Name: 'far', Endpoints: { docker: { Host, SkipTLSVerify } } }));
    expect((await listDockerContexts(place()))[1]?.endpoint.host).toBe(host);
  });

  it('DOCKER_HOST takes precedence over DOCKER_CONTEXT when the current context is chosen', async () => {
    const current = async (env: Record<string, string>) =>
      (await listDockerContexts(place(env))).find((context) => context.current);
    await writeContext('swarmscope', 'unix:///a.sock', 'x', place());
    expect(await current({ DOCKER_CONTEXT: 'swarmscope' })).toMatchObject({ name: 'swarmscope' });
    expect(await current({ DOCKER_CONTEXT: 'swarmscope', DOCKER_HOST: 'tcp://h:1' })).toMatchObject({
      name: 'default',
      endpoint: { host: 'tcp://h:1' },
    });
  });
});
