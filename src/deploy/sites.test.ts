import { once } from 'node:events';
import * as http from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { askSite, resolveOnSite, watchSites } from './sites';

async function serve(listener: http.RequestListener): Promise<URL> {
  const server = http.createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return new URL(`http://anna:fig@127.0.0.1:${(server.address() as AddressInfo).port}/a?key=plum`);
}

it("follows a redirect, doesn't wait for the body, and names a site without its login and query", async () => {
  const asked: string[] = [];
  const url = await serve((request, response) => {
    asked.push(`${request.method} ${request.url}`);
    response.writeHead(request.url === '/b' ? 502 : 302, { location: '/b' }).write('endless');
  });

  const watch = watchSites([url]);
  await watch.stop();

  expect(watch.sites).toMatchObject([{ name: `http://${url.host}/a`, answers: [502] }]);
  expect(asked).toEqual(['GET /a?key=plum', 'GET /b']);
});

it('says why a site gave no answer', async () => {
  expect(await askSite(await serve(() => {}), 10)).toBe('no answer (timeout)');
  expect(await askSite(await serve(({ socket }) => socket.destroy()))).toBe('no answer (ECONNRESET)');
});

it('passes a site that redirects until it gets its cookie', async () => {
  const url = await serve(({ headers }, response) =>
    response
      .writeHead(headers.cookie === 'seen=1' ? 200 : 302, { location: '/a', 'set-cookie': 'seen=1; Path=/' })
      .end(),
  );
  expect(await askSite(url)).toBe(200);
});

it('fails a circle of redirects', async () => {
  expect(await askSite(await serve((_, response) => response.writeHead(301, { location: '/a' }).end()))).toBe(
    'redirect loop',
  );
});

it.each([
  ['/b', 'http://anna:fig@shop.test/b'],
  ['https://shop.test/b', 'https://anna:fig@shop.test/b'],
  ['http://shop.test:81/', undefined],
  ['https://login.shop.test/', undefined],
  ['//other.test/', undefined],
  ['blob:http://shop.test/a', undefined],
  ['http://', undefined],
])('resolves the redirect to %s as %s', (location, target) => {
  expect(resolveOnSite(location, new URL('http://anna:fig@shop.test/a'))?.href).toBe(target);
});

it("hides a token in a site's path", async () => {
  const url = new URL('/health-of-the-shop/9f8a7b6c5d4e3f2a1b/v2', await serve((_, response) => response.end()));
  const watch = watchSites([url]);
  await watch.stop();

  expect(watch.sites[0]?.name).toBe(`${url.origin}/health-of-the-shop/(hidden)/v2`);
});

it('follows a location only in a redirect', async () => {
  const url = await serve((request, response) =>
    response.writeHead(request.url === '/b' ? 500 : 201, { location: '/b' }).end(),
  );
  expect(await askSite(url)).toBe(201);
});

it.each([
  ['http://shop.test/', 'https://shop.test/', true],
  ['http://shop.test:8080/', 'https://shop.test/', false],
  ['http://shop.test/', 'https://other.test/', false],
  ['https://shop.test/', 'http://shop.test/', false],
  ['https://shop.test/', 'blob:https://shop.test/a', false],
  ['http://shop.test/', 'http://[', false],
  ['http://shop.test/', undefined, false],
])('whether a redirect from %s to %s stays on the site', (from, location, stays) => {
  expect(resolveOnSite(location, new URL(from)) !== undefined).toBe(stays);
});
