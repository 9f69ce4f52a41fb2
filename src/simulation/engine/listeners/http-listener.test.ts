import { createHash } from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { folderWith } from '../../../../test/testing/folder';
import { LazyBytes } from '../../../formats/lazy-bytes';
import type { EngineRequest, EngineResponse, StreamSink } from '../http';
import { formatListenAddress, parseListenAddress } from './hosts';
import type { HttpListener } from './http-listener';
import { listenHttp } from './http-listener';

let folder: string;
let listener: HttpListener | undefined;
let heard: EngineRequest[];
let answer: (request: EngineRequest) => Promise<EngineResponse>;

beforeEach(() => {
  folder = folderWith({});
  heard = [];
  answer = async () => ({ status: 200, headers: { 'Content-Type': 'application/json' }, json: { fine: true } });
});
afterEach(async () => {
  await listener?.close();
  listener = undefined;
});

const socketPath = () => path.join(folder, 'docker.sock');

async function listenUnix(): Promise<void> {
  listener = await listenHttp({ kind: 'unix', path: socketPath() }, (request) => {
    heard.push(request);
    return answer(request);
  });
}

/** Sends bytes and returns everything received until the connection closes or falls idle. */
function exchange(
  bytes: string | Uint8Array,
  to: net.NetConnectOpts = { path: socketPath() },
  end = true,
): Promise<string> {
  return new Promise((resolve) => {
    const line = net.connect(to);
    let back = '';
    line.on('data', (data) => (back += data.toString('latin1')));
    line.on('error', () => {});
    line.on('close', () => resolve(back));
    if (end) line.end(bytes);
    else line.write(bytes);
  });
}

const get = (more = '') => `GET /_ping HTTP/1.1\r\nHost: docker\r\n${more}\r\n`;

describe('the HTTP listener', () => {
  it('sets no time limit for an idle connection, like Docker', async () => {
    await listenUnix();
    const head = await exchange(get());
    expect(head).toMatch(/^Connection: keep-alive/im);
    expect(head).not.toMatch(/^Keep-Alive: timeout/im);
  });

  it('the HTTP listener creates its Unix socket with mode 0600', async () => {
    await listenUnix();
    expect(fs.statSync(socketPath()).mode & 0o777).toBe(0o600);
  });

  it('the HTTP listener names the missing folder of its socket in the error', async () => {
    const path = `${folder}/none/docker.sock`;
    await expect(listenHttp({ kind: 'unix', path }, answer)).rejects.toThrow(`the folder ${folder}/none doesn't exist`);
  });

  it('the HTTP listener answers pipelined requests on one connection in order', async () => {
    await listenUnix();
    answer = async (request) => ({ status: 200, headers: {}, text: request.path });
    const back = await exchange(
      '/a /b /c'
        .split(' ')
        .map((route) => `GET ${route} HTTP/1.1\r\nHost: docker\r\n\r\n`)
        .join(''),
    );
    expect(back.match(/\/[abc]$|\/[abc](?=HTTP)/gm)?.join('')).toMatch(/^\/a\/b\/c/);
  });

  it('the HTTP listener keeps large archives out of memory, in both requests and responses', async () => {
    await listenUnix();
    const archive = Buffer.alloc(20 * 2 ** 20, 'archive ');
    answer = async ({ body }) => ({ status: 200, headers: {}, bytes: body as LazyBytes });
    const back = await exchange(
      Buffer.concat([
        Buffer.from(
          `PUT /containers/a/archive?path=/ HTTP/1.1\r\nHost: d\r\nConnection: close\r\nContent-Length: ${archive.length}\r\n\r\n`,
        ),
        archive,
      ]),
      undefined,
      false,
    );
    const body = heard[0]?.body as LazyBytes;
    expect(body).toBeInstanceOf(LazyBytes);
    expect(body.digest).toBe(`sha256:${createHash('sha256').update(archive).digest('hex')}`);
    expect(body.part(8, 15).all()).toEqual(new Uint8Array(Buffer.from('archive')));
    expect(back.slice(back.indexOf('\r\n\r\n') + 4) === archive.toString('latin1')).toBe(true);
    const small = 'PUT /containers/a/archive HTTP/1.1\r\nHost: d\r\nContent-Length: 3\r\n\r\nabc';
    await exchange(small);
    expect(heard[1]?.body).toEqual(Buffer.from('abc'));
  });

  it('the HTTP listener refuses an oversized body, declared or chunked, and oversized headers', async () => {
    await listenUnix();
    const big = 17 * 1024 * 1024;
    const said = await exchange(
      `POST /services/create HTTP/1.1\r\nHost: docker\r\nContent-Length: ${big}\r\n\r\n`,
      undefined,
      false,
    );
    expect(said).toMatch(/^HTTP\/1\.1 413 [\s\S]*\{"message":"http: request body too large"\}\n$/);
    const chunk = `${(1024 * 1024).toString(16)}\r\n${'x'.repeat(1024 * 1024)}\r\n`;
    const unsaid = await exchange(
      `POST /services/create HTTP/1.1\r\nHost: docker\r\nTransfer-Encoding: chunked\r\n\r\n${chunk.repeat(20)}`,
      undefined,
      false,
    );
    expect(unsaid).toMatch(/^HTTP\/1\.1 413 [\s\S]*\{"message":"http: request body too large"\}\n$/);
    const head = await exchange(get(`X: ${'x'.repeat(100_000)}\r\n`));
    expect(head).toMatch(/^HTTP\/1\.1 431 [\s\S]*\{"message":/);
    expect(heard).toEqual([]);
  });

  it('the HTTP listener answers random bytes with 400 or nothing, and keeps serving', async () => {
    await listenUnix();
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 300 }), async (bytes) => {
        const back = await exchange(bytes);
        expect(back === '' || /^HTTP\/1\.1 400 [\s\S]*\{"message":/.test(back)).toBe(true);
      }),
      { numRuns: 60 },
    );
    expect(await exchange(get('Connection: close\r\n'))).toContain('{"fine":true}');
  });

  it('API-60: a connection is hijacked without an Upgrade header too, and output continues after input ends', async () => {
    await listenUnix();
    answer = async ({ input }) => ({
      status: 200,
      headers: { 'Content-Type': 'application/vnd.docker.raw-stream' },
      hijack: true,
      stream: (sink) => {
        input!.onData((chunk) => sink.write(Buffer.from(Buffer.from(chunk).toString().toUpperCase())));
        input!.onEnd(() => {
          sink.write(Buffer.from('.'));
          sink.end();
        });
      },
    });
    const line = net.connect({ path: socketPath() });
    let back = '';
    line.on('data', (data) => (back += data.toString('latin1')));
    const over = new Promise((resolve) => line.on('close', resolve));
    line.write('POST /v1.41/exec/1/start HTTP/1.1\r\nHost: docker\r\nContent-Length: 2\r\n\r\n{}');
    await expect.poll(() => back).toContain('\r\n\r\n');
    line.write('GET ');
    await expect.poll(() => back).toContain('GET ');
    line.end('me');
    await over;
    expect(back.split('\r\n\r\n')).toEqual([expect.stringMatching(/^HTTP\/1.1 200 OK\r\n/), 'GET ME.']);
  });

  it('API-60: input sent right after the response headers reaches a hijacked stream that starts later', async () => {
    await listenUnix();
    answer = async ({ input }) => ({
      status: 200,
      headers: {},
      hijack: true,
      stream: (sink) => {
        input!.onData((chunk) => sink.write(chunk));
        input!.onEnd(() => sink.end());
      },
    });
    const line = net.connect({ path: socketPath() });
    let back = '';
    line.on('data', (data) => (back += data.toString('latin1')));
    line.once('data', () => line.end('early'));
    line.write('POST /exec/1/start HTTP/1.1\r\nHost: docker\r\nContent-Length: 2\r\n\r\n{}');
    await new Promise((resolve) => line.on('close', resolve));
    expect(back).toBe('HTTP/1.1 200 OK\r\n\r\nearly');
  });

  it.each([
    ['with the head', '{"a":1}in', ''],
    ['after the head', '', '{"a":1}in'],
    ['in two parts', '{"a"', ':1}in'],
  ])(
    'API-60: an upgrade request gets its body and the following input when they arrive %s',
    async (_, first, later) => {
      await listenUnix();
      answer = async ({ input, body }) => ({
        status: 101,
        headers: {},
        hijack: true,
        stream: (sink) => {
          sink.write(`${Buffer.from(body as Uint8Array)}|`);
          input!.onData((chunk) => sink.write(chunk));
          input!.onEnd(() => sink.end());
        },
      });
      const line = net.connect({ path: socketPath() });
      const head =
        'POST /exec/1/start HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Length: 7';
      line.write(`${head}\r\n\r\n${first}`, () => setTimeout(() => line.end(`${later}put`), 10));
      expect((await line.toArray()).join('')).toBe('HTTP/1.1 101 UPGRADED\r\n\r\n{"a":1}|input');
    },
  );

  it('a WebSocket opens for a hijacked response, and an error response stays plain HTTP', async () => {
    await listenUnix();
    answer = async ({ path: asked, input }): Promise<EngineResponse> =>
      asked === '/no'
        ? { status: 404, headers: { 'Content-Type': 'application/json' }, json: { message: 'nothing' } }
        : {
            status: 200,
            headers: {},
            hijack: true,
            stream: (sink) => {
              sink.write(Buffer.from([1, 2]));
              input!.onData((chunk) => {
                sink.write(chunk);
                sink.end();
              });
            },
          };
    const open = (asked: string) => new WebSocket(`ws+unix://${socketPath()}:${asked}`);
    const client = open('/yes');
    const got: Buffer[] = [];
    client.on('message', (message: Buffer) => {
      got.push(message);
      if (got.length === 1) client.send('hello');
    });
    await new Promise((resolve) => client.on('close', resolve));
    expect(got.map(String)).toEqual(['\u0001\u0002', 'hello']);
    const refused = await new Promise<Error>((resolve) => open('/no').on('error', resolve));
    expect(refused.message).toContain('404');
  });

  it('the HTTP listener does not pass on a request that is cut off', async () => {
    await listenUnix();
    const whole =
      'POST /services/create HTTP/1.1\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: 12\r\n\r\n{"Name":"a"}';
    for (let length = 1; length < whole.length; length += 7) await exchange(whole.slice(0, length));
    expect(heard).toEqual([]);
  });

  it('the HTTP listener closes a stream when its client disconnects or stops reading', async () => {
    await listenUnix();
    let sink: StreamSink | undefined;
    const closed = () => new Promise<void>((resolve) => sink!.onClose(resolve));
    answer = async () => ({ status: 200, headers: {}, stream: (to) => (sink = to) });
    const leaving = net.connect(socketPath(), () => leaving.write(get()));
    await new Promise((resolve) => leaving.once('data', resolve));
    const gone = closed();
    leaving.destroy();
    await gone;
    const idle = net.connect(socketPath(), () => idle.write(get()));
    await new Promise((resolve) => idle.once('data', resolve));
    idle.pause();
    idle.on('error', () => {});
    const cut = closed();
    let sent = 0;
    const chunk = 'x'.repeat(1024 * 1024);
    const pump = setInterval(() => {
      sink!.write(chunk);
      sent++;
    }, 1);
    await cut;
    clearInterval(pump);
    expect(sent).toBeLessThan(40);
    idle.destroy();
  });

  it('the HTTP listener survives clients that reset their connection after any kind of response', async () => {
    const address = { kind: 'tcp', host: '127.0.0.1', port: 0 } as const;
    const raw = { status: 200, headers: {}, hijack: true, stream: (sink: StreamSink) => sink.write('on') };
    listener = await listenHttp(address, async ({ path: asked }) =>
      asked.startsWith('/exec') ? raw : answer({} as never),
    );
    const port = Number(listener.address.split(':').at(-1));
    const upgrade = 'Host: localhost\r\nConnection: Upgrade\r\nUpgrade: ';
    for (const head of [
      `GET / HTTP/1.1\r\n${upgrade}websocket\r\nOrigin: http://evil.example\r\n\r\n`,
      `GET / HTTP/1.1\r\n${upgrade}websocket\r\n\r\n`,
      `POST /exec/1/start HTTP/1.1\r\n${upgrade}tcp\r\n\r\n`,
      'POST /exec/1/start HTTP/1.1\r\nHost: localhost\r\n\r\n',
      'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n',
    ]) {
      const line = net.connect(port, '127.0.0.1', () => line.write(head));
      await new Promise((resolve) => line.once('data', resolve));
      line.resetAndDestroy();
    }
    expect(await exchange('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n', { port, host: '127.0.0.1' })).toContain('200');
  });

  it('on TCP, the HTTP listener refuses foreign Host and Origin headers, which keeps web pages out', async () => {
    listener = await listenHttp({ kind: 'tcp', host: '127.0.0.1', port: 0 }, async (request) => {
      heard.push(request);
      return answer(request);
    });
    const port = Number(listener.address.split(':').at(-1));
    const ask = (head: string) =>
      exchange(`GET /info HTTP/1.1\r\n${head}Connection: close\r\n\r\n`, { port, host: '127.0.0.1' });
    expect(await ask('Host: evil.example\r\n')).toMatch(/^HTTP\/1\.1 403 [\s\S]*\{"message":/);
    expect(await ask(`Host: 127.0.0.1:${port}\r\nOrigin: http://evil.example\r\n`)).toMatch(/^HTTP\/1\.1 403 /);
    expect(await ask(`Host: localhost:${port}\r\nSec-Fetch-Site: cross-site\r\n`)).toMatch(/^HTTP\/1\.1 403 /);
    expect(await ask('Host: \r\n')).toMatch(/^HTTP\/1\.1 403 /);
    const asBuildx = 'Connection: Upgrade\r\nUpgrade: h2c\r\n';
    expect(await ask(`Host: evil.example\r\n${asBuildx}`)).toMatch(/^HTTP\/1\.1 403 /);
    expect(heard).toEqual([]);
    expect(await ask(`Host: \r\n${asBuildx}`)).toMatch(/^HTTP\/1\.1 200 /);
    expect(await ask(`Host: localhost:${port}\r\n`)).toMatch(/^HTTP\/1\.1 200 /);
    expect(await ask(`Host: 127.0.0.1:${port}\r\n`)).toMatch(/^HTTP\/1\.1 200 /);
  });
});

describe('named pipes', () => {
  it("named pipe addresses convert between Docker's npipe:// form and the Windows path", () => {
    const address = parseListenAddress('npipe:////./pipe/docker_engine');
    expect(address).toEqual({ kind: 'npipe', path: '\\\\.\\pipe\\docker_engine' });
    expect(formatListenAddress(address)).toBe('npipe:////./pipe/docker_engine');
    expect(() => parseListenAddress('npipe:////server/pipe/x')).toThrow('npipe:////./pipe/NAME');
  });
});
