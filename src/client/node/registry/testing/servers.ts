// Servers on loopback whose answers a test decides. They last as long as the test.
import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { MadeImage } from './images';

export interface SeenRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: string;
}

export interface Answer {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
}

export type Handler = (request: SeenRequest) => Answer | Promise<Answer>;

export async function serve(handle: Handler, tls?: https.ServerOptions) {
  const seen: SeenRequest[] = [];
  const server = tls ? https.createServer(tls) : http.createServer();
  server.on('request', async (incoming: http.IncomingMessage, outgoing: http.ServerResponse) => {
    const { method = '', url = '', headers } = incoming;
    const request = { method, url: new URL(url, 'http://localhost'), headers, body: await text(incoming) };
    seen.push(request);

    const answer = await handle(request);
    outgoing.writeHead(answer.status ?? 200, answer.headers).end(answer.body);
  });

  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const { port } = server.address() as AddressInfo;
  return { server, port, host: `127.0.0.1:${port}`, seen };
}

const objectPath = /^\/v2\/(.+)\/(?:manifests|blobs)\/([^/]+)$/;

/** Answers as an open registry with these images, by `repository:tag`. */
export function registryWith(images: Readonly<Record<string, MadeImage>>): (request: SeenRequest) => Answer {
  return ({ url }) => {
    const [, repository, reference] = objectPath.exec(url.pathname) ?? [];
    if (!reference) return {};

    const wanted = images[`${repository}:${reference}`]?.digest ?? reference;
    const objects = Object.values(images).flatMap(({ blobs, manifests }) => [...blobs, ...manifests]);
    const found = objects.find(({ digest }) => digest === wanted);
    return found ? { headers: { 'docker-content-digest': found.digest }, body: found.bytes } : { status: 404 };
  };
}

export const basic = (login: string): string => `Basic ${btoa(login)}`;
