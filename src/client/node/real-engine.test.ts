import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { HttpListener } from '../../engine/listeners/http-listener';
import { listenHttp } from '../../engine/listeners/http-listener';
import { DialTransport } from '../dial-transport';
import { contextOwner, listDockerContexts, ownContextHost, removeContext, writeContext } from './docker-contexts';
import { parseHost, redactedHost } from './endpoint';
import { HttpTransport } from './http-transport';
import { realEngine } from './real-engine';

let folder: string;
let listener: HttpListener | undefined;
beforeEach(async () => {
  folder = await fs.mkdtemp(path.join(os.tmpdir(), 'real-'));
});
afterEach(async () => {
  await listener?.close();
  listener = undefined;
  await fs.rm(folder, { recursive: true, force: true });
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
  it('are found by what Docker takes for an address', () => {
    const at = (host: string) => parseHost({ host });
    const tcp = { kind: 'tcp', host: 'localhost', port: 2375, secure: false, base: '' };
    expect(at('tcp://:2375')).toEqual(tcp);
    expect(at('tcp://')).toEqual(tcp);
    expect(at('127.0.0.1:2300')).toEqual({ ...tcp, host: '127.0.0.1', port: 2300 });
    expect(at('tcp://engine:2300/base/')).toEqual({ ...tcp, host: 'engine', port: 2300, base: '/base' });
    expect(at('unix://')).toEqual({ kind: 'socket', path: '/var/run/docker.sock' });
  });

  it('are asked below the path of their address', async () => {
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

  it('are never spoken with in plain text where the environment asks for TLS', async () => {
    for (const name of ['DOCKER_TLS_VERIFY', 'DOCKER_TLS']) {
      const env = { [name]: '1', DOCKER_HOST: await listen(), DOCKER_CERT_PATH: folder };
      const [context] = await listDockerContexts({ env, home: folder });
      expect(() => realEngine(context!.endpoint)).toThrow(
        `unable to resolve docker endpoint: open ${folder}/ca.pem: no such file or directory`,
      );
      await listener?.close();
    }
  });

  it('are spoken with over a unix socket: values, refusals, raw connections', async () => {
    await speaks(new DialTransport('x', realEngine({ host: await listen() })));
  });

  it('are spoken with over SSH, by the ssh program and `docker system dial-stdio`', async () => {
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
      '-o BatchMode=yes -o ConnectTimeout=30 -T -l me -p 2222 -- there docker system dial-stdio',
    );
  });

  it('answer over SSH while many streams are open', async () => {
    const ssh = path.join(folder, 'ssh');
    const reply = String.raw`case $url in /logs) n=9;; *) n=2;; esac; printf 'HTTP/1.1 200 OK\r\nContent-Length: %s\r\n\r\nOK' $n`;
    await fs.writeFile(ssh, `#!/bin/sh\nread method url rest\n${reply}\nwhile read line; do :; done\n`, {
      mode: 0o755,
    });
    const transport = new DialTransport('x', realEngine({ host: 'ssh://there' }, { ssh }));
    await Promise.all(Array.from({ length: 20 }, () => transport.open({ method: 'GET', path: '/logs' })));
    expect((await transport.request({ method: 'GET', path: '/info' })).body).toBe('OK');
    transport.close();
  });

  /** Creates a fake ssh that logs its logins. It never answers /silent, and exits at /drop. */
  async function countingSsh() {
    const [ssh, log] = [path.join(folder, 'ssh'), path.join(folder, 'logins')];
    const script = String.raw`while read method url rest; do
      while read line && [ ${'$'}{#line} -gt 1 ]; do :; done
      case $url in /silent) continue;; /drop) echo Broken pipe >&2; exit 255;; /late) sleep 0.3;; esac
      printf 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nOK'
    done`;
    await fs.writeFile(ssh, `#!/bin/sh\necho "$*" >>'${log}'\n${script}\n`, { mode: 0o755 });
    const connect = () => new DialTransport('x', realEngine({ host: 'ssh://me@[::1]' }, { ssh }));
    const transport = connect();
    const get = (route: string, signal?: AbortSignal) => transport.request({ method: 'GET', path: route, signal });
    return { transport, connect, get, logins: async () => (await fs.readFile(log, 'utf8')).trim().split('\n') };
  }

  it('get three SSH logins at most, also for logs and for requests that the caller gives up', async () => {
    const { transport, get, logins } = await countingSsh();
    for (const route of ['/silent', '/late', '/late'])
      await expect(get(route, AbortSignal.timeout(30))).rejects.toThrow();
    const log = async () => textOf((await transport.open({ method: 'GET', path: '/tasks/a/logs?tail=50' })).chunks);
    const info = async () => (await get('/info')).body;
    const answers = await Promise.all(Array.from({ length: 20 }, (_, index) => (index % 2 ? log() : info())));
    expect(answers).toEqual(Array(20).fill('OK'));
    expect(await logins()).toEqual(Array(3).fill(expect.stringContaining('-- ::1 docker')));
    transport.close();
  });

  it('keep an SSH login for the next connection', async () => {
    const { transport, connect, get, logins } = await countingSsh();
    await get('/info');
    transport.close();
    const next = connect();
    expect((await next.request({ method: 'GET', path: '/info' })).body).toBe('OK');
    expect(await logins()).toHaveLength(1);
    next.close();
  });

  it('get no fourth SSH login soon after three have failed', async () => {
    const { transport, get, logins } = await countingSsh();
    for (let count = 0; count < 5; count++) await expect(get('/drop')).rejects.toThrow('Broken pipe');
    expect(await logins()).toHaveLength(3);
    transport.close();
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
  ])('are named without a password: %s', (host, shown) => expect(redactedHost(host)).toBe(shown));

  it('that do not answer are told in the words of the command line', async () => {
    const gone = new DialTransport('x', realEngine({ host: `unix://${folder}/none.sock` }));
    await expect(gone.request({ method: 'GET', path: '/info' })).rejects.toThrow(
      `Cannot connect to the Docker daemon at unix://${folder}/none.sock. Is the docker daemon running?`,
    );
  });

  it('have addresses as DOCKER_HOST has them', () => {
    expect(parseHost({ host: 'tcp://a.b' })).toMatchObject({ kind: 'tcp', host: 'a.b', port: 2375, secure: false });
    expect(parseHost({ host: 'tcp://a.b', tls: {} })).toMatchObject({ port: 2376, secure: true });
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

  it('are written, found and removed; others and the settings stay untouched', async () => {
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

  it('of other people are neither written over nor removed', async () => {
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

  it('DOCKER_HOST comes before DOCKER_CONTEXT, and that before the settings', async () => {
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
