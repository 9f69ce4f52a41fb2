import fs from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import type { EngineRequest, EngineResponse } from '../../simulation/engine/http';
import { FileSink } from '../../simulation/engine/listeners/file-sink';
import { parseListenAddress } from '../../simulation/engine/listeners/hosts';
import type { HttpListener } from '../../simulation/engine/listeners/http-listener';
import { listenHttp } from '../../simulation/engine/listeners/http-listener';
import { readJournalFile } from '../../simulation/engine/listeners/journal-file';
import { HttpTransport } from './http-transport';

let folder: string;
let listener: HttpListener | undefined;

beforeEach(() => {
  folder = folderWith({});
});
afterEach(async () => {
  await listener?.close();
  listener = undefined;
});

async function start(handle: (request: EngineRequest) => EngineResponse): Promise<string> {
  const socket = path.join(folder, 'docker.sock');
  listener = await listenHttp({ kind: 'unix', path: socket }, async (request) => handle(request));
  return socket;
}

describe('listen addresses', () => {
  it('parseListenAddress accepts unix sockets and loopback ports, and refuses other addresses', () => {
    expect(parseListenAddress('unix:///run/a.sock')).toEqual({ kind: 'unix', path: '/run/a.sock' });
    expect(parseListenAddress('tcp://127.0.0.1:2375')).toEqual({ kind: 'tcp', host: '127.0.0.1', port: 2375 });
    expect(() => parseListenAddress('tcp://0.0.0.0:2375')).toThrow('only loopback addresses');
    expect(() => parseListenAddress('tcp://192.168.1.5:2375')).toThrow('only loopback addresses');
    expect(() => parseListenAddress('http://x')).toThrow('give unix://');
    expect(() => parseListenAddress(`unix:///${'a'.repeat(120)}`)).toThrow('at most 107 bytes');
  });
});

describe('listenHttp', () => {
  it('the HTTP listener serves JSON on a socket that only its owner can open', async () => {
    const socket = await start(({ method, path: where }) => ({
      status: 201,
      headers: { 'X-A': 'b', 'Content-Type': 'application/json' },
      json: { method, where },
    }));
    expect(fs.statSync(socket).mode & 0o777).toBe(0o600);
    const transport = new HttpTransport(`unix://${socket}`);
    const response = await transport.request({ method: 'POST', path: '/x?y=z', body: { a: 1 } });
    expect(response).toMatchObject({ status: 201, body: { method: 'POST', where: '/x?y=z' } });
    expect(response.headers['x-a']).toBe('b');
    transport.close();
  });

  it('the HTTP listener streams chunks at once, and reports when the client disconnects', async () => {
    let write: (text: string) => void = () => {};
    let left = false;
    const socket = await start(() => ({
      status: 200,
      headers: { 'Content-Type': 'application/json' },
      stream: (sink) => {
        write = (text) => sink.write(text);
        sink.onClose(() => {
          left = true;
        });
        sink.write('{"n":1}\n');
      },
    }));
    const transport = new HttpTransport(`unix://${socket}`);
    const stop = new AbortController();
    const { chunks: all } = await transport.open({ method: 'GET', path: '/events', signal: stop.signal });
    const chunks = all[Symbol.asyncIterator]();
    const first = await chunks.next();
    expect(Buffer.from(first.value as Uint8Array).toString()).toBe('{"n":1}\n');
    write('{"n":2}\n');
    expect(Buffer.from((await chunks.next()).value as Uint8Array).toString()).toBe('{"n":2}\n');
    stop.abort();
    await expect.poll(() => left).toBe(true);
    transport.close();
  });

  it('API-60: an upgraded connection is raw in both directions, and a half-close ends the input', async () => {
    const socket = await start((request) => ({
      status: 101,
      headers: { 'Content-Type': 'application/vnd.docker.raw-stream', Connection: 'Upgrade', Upgrade: 'tcp' },
      hijack: true,
      stream: (sink) => {
        request.input?.onData((chunk) => sink.write(Buffer.from(chunk).toString().toUpperCase()));
        request.input?.onEnd(() => {
          sink.write('bye');
          sink.end();
        });
      },
    }));
    const text = await new Promise<string>((resolve, reject) => {
      let all = '';
      const line = net.connect({ path: socket, allowHalfOpen: true });
      line.on('data', (data) => {
        all += data.toString();
        if (all.includes('HELLO')) line.end();
      });
      line.on('end', () => resolve(all));
      line.on('error', reject);
      line.write(
        'POST /exec/1/start HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n{}hello',
      );
    });
    expect(text).toMatch(/^HTTP\/1\.1 101 UPGRADED\r\n/);
    expect(text).toContain('\r\n\r\nHELLO');
    expect(text.endsWith('bye')).toBe(true);
  });

  it('the HTTP listener refuses a socket on which another engine listens', async () => {
    const socket = await start(() => ({ status: 200, headers: {} }));
    await expect(
      listenHttp({ kind: 'unix', path: socket }, async () => ({ status: 200, headers: {} })),
    ).rejects.toThrow('another engine listens there');
  });

  it('the HTTP listener answers a HEAD request with Content-Length 0', async () => {
    const socket = await start(() => ({ status: 200, headers: { 'Content-Length': '0' } }));
    const length = await new Promise((resolve) => {
      http
        .request({ socketPath: socket, method: 'HEAD', path: '/_ping' }, (response) => {
          response.resume();
          resolve(response.headers['content-length']);
        })
        .end();
    });
    expect(length).toBe('0');
  });
});

describe('FileSink', () => {
  it('FileSink appends lines to a private file, and replaces all of them at once', async () => {
    const file = path.join(folder, 'a.journal');
    const sink = new FileSink(file, { sync: true });
    expect(await readJournalFile(file)).toBeUndefined();
    await sink.append('a');
    await sink.append('b');
    expect(await readJournalFile(file)).toEqual(['a', 'b']);
    await sink.replace(['c']);
    await sink.append('d');
    expect(await readJournalFile(file)).toEqual(['c', 'd']);
    await sink.close();
    expect(fs.statSync(file).mode & 0o777).toBe(0o600);
  });
});
