import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { EngineClient } from '../engine-client';
import { realTransport } from './real-transport';

let folder: string;
let server: http.Server;
let client: EngineClient;
let asked: http.IncomingMessage[];

beforeEach(() => {
  folder = folderWith({});
  vi.stubEnv('DOCKER_CONFIG', folder);
});
afterEach(() => {
  client.transport.close();
  server.close();
  vi.unstubAllEnvs();
});

async function engine(body: string, { status = 200, type = 'application/json', version = '1.47' } = {}) {
  asked = [];
  server = http.createServer((request, response) => {
    asked.push(request);
    if (request.url === '/_ping') response.writeHead(200, { 'api-version': version }).end('OK');
    else response.writeHead(status, { 'content-type': type }).end(body);
  });
  const socket = path.join(folder, 'd.sock');
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  client = new EngineClient(await realTransport(`unix://${socket}`));
}

const task = (Env: unknown) =>
  JSON.stringify([{ ID: 'a', Spec: { ContainerSpec: { Env } }, Status: { State: 'new' } }]);

it.each([
  ['1.47', '/v1.47'],
  ['1.99', '/v1.55'],
  ['', ''],
])(
  'requests to an engine of API version %j have the prefix %j and the headers of config.json',
  async (version, prefix) => {
    fs.writeFileSync(path.join(folder, 'config.json'), '\ufeff{"HttpHeaders": {"X-Key": "made-up"}}');
    await engine(task(['A=1']), { version });
    expect(await Promise.all([client.tasks.list(), client.tasks.list()])).toMatchObject([[{ ID: 'a' }], [{ ID: 'a' }]]);
    expect(asked.map(({ url }) => url)).toEqual(['/_ping', `${prefix}/tasks`, `${prefix}/tasks`]);
    expect(asked.map(({ headers }) => headers['x-key'])).toEqual(Array(3).fill('made-up'));
  },
);

it('DOCKER_CUSTOM_HEADERS replaces the headers of config.json', async () => {
  fs.writeFileSync(path.join(folder, 'config.json'), '{"HttpHeaders": {"X-Old": "made-up"}}');
  vi.stubEnv('DOCKER_CUSTOM_HEADERS', ' X-Key =a=b,"X-List=c,d",X-Empty=');
  await engine('[]');
  await client.tasks.list();
  expect(asked[1]?.headers).toMatchObject({ 'x-key': 'a=b', 'x-list': 'c,d', 'x-empty': '' });
  expect(asked[1]?.headers).not.toHaveProperty('x-old');
});

it.each(['hunter2', '=hunter2', 'A=b,', 'A="hunter2"'])(
  "DOCKER_CUSTOM_HEADERS=%s stops every request, and isn't quoted",
  async (text) => {
    vi.stubEnv('DOCKER_CUSTOM_HEADERS', text);
    await engine('[]');
    await expect(client.tasks.list()).rejects.toThrow(/^DOCKER_CUSTOM_HEADERS must have pairs(?!.*hunter2)/);
    expect(asked).toEqual([]);
  },
);

it('a fixed API version may start with "v"', async () => {
  await engine('[]');
  const host = `unix://${folder}/d.sock`;
  for (const version of ['1.44', ' v1.44 ', 'v']) {
    const transport = await realTransport(host, undefined, { version });
    await new EngineClient(transport).tasks.list().finally(() => transport.close());
  }
  expect(asked.map(({ url }) => url)).toEqual(['/v1.44/tasks', '/v1.44/tasks', '/_ping', '/v1.47/tasks']);
  await expect(realTransport(host, undefined, { version: 'vv1.44' })).rejects.toThrow('invalid API version (vv1.44)');
});

it.each([
  ['cut off', task(['A=hunter2']).slice(0, -9), {}],
  ['unexpected structure', task('A=hunter2'), {}],
  ['unexpected structure', 'null', {}],
  ['a web page', '<html>hunter2</html>', { type: 'text/html' }],
  ['a redirect', 'hunter2', { status: 302 }],
  ['HTTP 401', '<html>hunter2</html>', { status: 401, type: 'text/html' }],
])("the error for a broken response names the route and doesn't quote the body: %s", async (why, body, options) => {
  await engine(body, options);
  const message = await client.tasks.list().catch((error: Error) => error.message);
  expect(message).toMatch(new RegExp(`GET /tasks\\b.*${why}`));
  expect(message).not.toContain('hunter2');
});

it('a request for logs fails when the response is an HTML login page', async () => {
  await engine('<html>Sign in</html>', { type: 'text/html' });
  await expect(client.tasks.logs('a')[Symbol.asyncIterator]().next()).rejects.toThrow(/GET \/tasks\/a\/logs.*web page/);
});
