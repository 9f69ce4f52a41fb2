import type { IncomingHttpHeaders } from 'node:http';

const loopback = /^((?:[\w-]+\.)*localhost|127(\.\d{1,3}){3}|\[::1\])(:\d+)?$/i;

const refusedPage = 'requests of web pages are refused';

/**
 * Returns the reason to refuse a TCP request that comes from a web page or names a foreign host (DNS rebinding), or
 * else undefined. Browsers send a page's origin, while programs have no reason to.
 */
export function refusalReason(headers: IncomingHttpHeaders): string | undefined {
  // Some clients send the engine's own address as their Origin header. That is safe, because the engine serves no web
  // pages.
  if (headers.origin !== undefined && headers.origin !== `http://${headers.host}`) return refusedPage;
  const site = headers['sec-fetch-site'];
  if (site !== undefined && site !== 'none') return refusedPage;
  // Accept an h2c upgrade without a Host header, which is how Docker's client requests BuildKit. A browser always sends
  // a host, and can't request h2c.
  if (!headers.host && headers.upgrade === 'h2c') return undefined;
  if (!loopback.test(headers.host ?? '')) return `the host ${JSON.stringify(headers.host ?? '')} is not this machine`;
  return undefined;
}
