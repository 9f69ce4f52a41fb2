import { once } from 'node:events';
import * as http from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { askSite, parseSiteUrl, watchSites } from './doctor-sites';

async function serve(listener: http.RequestListener): Promise<URL> {
  const server = http.createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return parseSiteUrl(`http://anna:fig@127.0.0.1:${(server.address() as AddressInfo).port}/a?key=plum`);
}

it("follows no redirect, doesn't wait for the body, and names a site without its login and query", async () => {
  const asked: string[] = [];
  const url = await serve((request, response) => {
    asked.push(`${request.method} ${request.url}`);
    response.writeHead(302, { location: '/b' }).write('endless');
  });

  const watch = watchSites([url]);
  await watch.stop();

  expect(watch.sites).toMatchObject([{ name: `http://${url.host}/a`, answers: [302] }]);
  expect(asked).toEqual(['GET /a?key=plum']);
});

it('says why a site gave no answer', async () => {
  expect(await askSite(await serve(() => {}), 10)).toBe('no answer (timeout)');
  expect(await askSite(await serve(({ socket }) => socket.destroy()))).toBe('no answer (ECONNRESET)');
});

it.each(['shop.test', 'shop.test:80', 'ftp://shop.test/', ''])('refuses the address "%s"', (text) => {
  expect(() => parseSiteUrl(text)).toThrow('http:// or https://');
});
