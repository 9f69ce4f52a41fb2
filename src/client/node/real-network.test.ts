import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { sh } from '../../program/sh';

const cwd = folderWith({});
const servers: http.Server[] = [];
let env = '';
let plain = 0;
/** The number of open requests that the server hasn't answered. */
let waiting = 0;

const answer: http.RequestListener = (request, response) => {
  const { url = '', rawHeaders, socket } = request;
  if (url.startsWith('/lab')) return void response.writeHead(404).end('{"message":"page not found"}');
  if (url === '/close') return void socket.destroy();
  if (url === '/cut')
    return void response.writeHead(200, { 'content-length': 9 }).write('part', () => socket.destroy());
  if (url === '/stream') response.write('part\n');
  if (url === '/stream' || url === '/never') {
    waiting++;
    return void socket.on('close', () => waiting--);
  }
  response.setHeader('ETag', 'a').setHeader('Set-Cookie', ['a=1', 'b=2']);
  const name = (socket as { servername?: string }).servername || '-';
  response.end(url === '/headers' ? `${rawHeaders.join(' ')}\n` : `${request.headers.host} ${name} ${url}\n`);
};

async function listen(server: http.Server): Promise<number> {
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

async function run(script: string): Promise<string> {
  let said = '';
  const write = (bytes: Uint8Array) => {
    said += Buffer.from(bytes).toString();
  };
  await sh(['--host', `tcp://127.0.0.1:${plain}`, '-c', env + script], { cwd, stdout: write, stderr: write });
  return said.replace(/:\d{4,5}\b/g, ':PORT').replace(/after \d+/g, 'after N');
}

beforeAll(async () => {
  plain = await listen(http.createServer(answer));
  await run(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem \
    -subj /CN=shop.test -addext subjectAltName=DNS:shop.test`);
  const [key, cert] = ['key.pem', 'cert.pem'].map((name) => fs.readFileSync(path.join(cwd, name)));
  env = `plain=${plain}; secure=${await listen(https.createServer({ key, cert }, answer))}\n`;
});

afterAll(() => {
  for (const server of servers) server.close().closeAllConnections();
});

it('a real server gets the headers that curl and wget were given, and no others', async () => {
  expect(
    await run(`curl -sH 'Host: shop' localhost:$plain; curl -s whoami.localhost:$plain/ä; curl -sA me localhost:$plain/headers
      wget -qO- --header 'Host: shop' localhost:$plain; curl -si localhost:$plain | grep -E 'ETag|Cookie' | tr -d '\\r'`),
  ).toBe(`shop - /
whoami.localhost:PORT - /%c3%a4
Host localhost:PORT User-Agent me Accept */*
shop - /
ETag: a
Set-Cookie: a=1
Set-Cookie: b=2
`);
});

it("curl and wget verify a real server's certificate, unless the user turns that off", async () => {
  expect(
    await run(`shop="--resolve shop.test:$secure:127.0.0.1 https://shop.test:$secure"
      curl -sS $shop; curl -sSk $shop; curl -sS --cacert cert.pem $shop; curl -sS --cacert none.pem $shop
      curl -sS --cacert cert.pem https://localhost:$secure; curl -s https://localhost:$plain; echo $?
      wget -qO- https://localhost:$secure; echo $?; wget -qO- --no-check-certificate https://127.0.0.1:$secure`),
  ).toBe(`curl: (60) SSL certificate problem: self-signed certificate
shop.test:PORT shop.test /
shop.test:PORT shop.test /
curl: (77) error setting certificate file: none.pem
curl: (60) SSL: the certificate doesn't match target host name 'localhost'
35
5
127.0.0.1:PORT - /
`);
});

it('curl and wget report why a real request failed or timed out, and close its connection', async () => {
  expect(
    await run(`for page in close cut; do curl -sS localhost:$plain/$page; done; curl -sS a..b
      for page in never stream; do curl -sS -m 0.5 localhost:$plain/$page; done
      wget -qO- -T 0.2 -t 1 localhost:$plain/stream; echo $?; timeout 0.2 curl -s localhost:$plain/never; echo $?`),
  ).toBe(`curl: (52) Empty reply from server
curl: (18) transfer closed with outstanding read data remaining
curl: (6) Could not resolve host: a..b
curl: (28) Operation timed out after N milliseconds with 0 bytes received
part
curl: (28) Operation timed out after N milliseconds with 5 bytes received
4
124
`);
  await expect.poll(() => waiting).toBe(0);
});
