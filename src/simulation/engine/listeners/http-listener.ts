import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { dirname } from 'node:path';
import { pipeline, Readable } from 'node:stream';
import { messageOf } from '../../../api/errors';
import type { ProfileName } from '../../../api/profile';
import { LazyBytes, longestArchive, longestInMemory } from '../../../formats/lazy-bytes';
import type { EngineRequest, EngineResponse } from '../http';
import { builderHeader } from '../http';
import { EngineUnreachable } from '../request/unreachable';
import type { BuildKit } from './buildkit';
import { flatHeaders } from './flat-headers';
import type { ListenAddress } from './hosts';
import { formatListenAddress } from './hosts';
import { RawInput, rawSink } from './raw-connection';
import { Spool } from './spool';
import { refusalReason } from './web-guard';
import { isWebSocket, upgradeToWebSocket } from './web-socket';
import { wholeBody } from './whole-body';

/** Handles the requests to one node. Rejects with EngineUnreachable while the node is off. */
export type RequestHandler = (request: EngineRequest) => Promise<EngineResponse>;

export interface HttpListener {
  /** The bound address, as `unix:///path` or `tcp://127.0.0.1:PORT`. */
  readonly address: string;
  /** Closes all connections and removes the socket file, if any. */
  close(): Promise<void>;
}

const jsonType = { 'Content-Type': 'application/json' };
const tooLarge: EngineResponse = {
  status: 413,
  headers: jsonType,
  json: { message: 'http: request body too large' },
};
/** The maximum size of a request's headers, in bytes. */
const largestHead = 64 * 1024;

/** The delay, in milliseconds, between a hijacked response's headers and its stream. */
const hijackDelay = 20;

/** The milliseconds that a client gets to finish sending a refused body. */
const refusedBodyTimeout = 1_000;

class TooLarge extends Error {}
/** Thrown when the host has no space for a request body. */
class NoRoom extends Error {}

/** Serves the Engine API on a unix socket (mode 0600) or a loopback port. Throws if the address is in use. */
export async function listenHttp(address: ListenAddress, handle: RequestHandler): Promise<HttpListener> {
  const server = http.createServer({ keepAlive: true, insecureHTTPParser: false, maxHeaderSize: largestHead });
  const guarded = address.kind === 'tcp';
  const sockets = new Set<net.Socket>();
  let loaded: Promise<BuildKit> | undefined;
  const buildKit = () => (loaded ??= import('./buildkit').then(({ BuildKit }) => new BuildKit(handle)));
  server.requestTimeout = 0;
  // Docker closes no idle connection, so a client that was busy for a while finds its own still open.
  server.keepAliveTimeout = 0;
  server.on('connection', (socket) => {
    sockets.add(socket);
    // Ignore socket errors, so that a client's disconnect never affects other clients.
    socket.on('error', () => {});
    socket.on('close', () => sockets.delete(socket));
  });
  server.on('request', (request, response) => {
    const why = guarded ? refusalReason(request.headers) : undefined;
    if (why === undefined) void answerRequest(request, response, handle);
    else send({ ...jsonError(403, why), headers: { ...jsonType, Connection: 'close' } }, response);
  });
  server.on('upgrade', (request, socket: net.Socket, head: Buffer) => {
    const why = guarded ? refusalReason(request.headers) : undefined;
    if (why === undefined) void answerUpgrade(request, socket, head, handle, buildKit);
    else sendOverSocket(jsonError(403, why), socket);
  });
  server.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    const status = error.code === 'HPE_HEADER_OVERFLOW' ? 431 : 400;
    if (socket.writable) sendOverSocket(jsonError(status, http.STATUS_CODES[status] ?? ''), socket as net.Socket);
    else socket.destroy();
  });
  const taken = await listen(server, address);
  return {
    address: formatListenAddress(taken),
    async close() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), 'close');
      if (taken.kind === 'unix') fs.rmSync(taken.path, { force: true });
    },
  };
}

async function listen(server: http.Server, address: ListenAddress): Promise<ListenAddress> {
  if (address.kind === 'unix') await removeStaleSocket(address.path);

  if (address.kind === 'tcp') server.listen(address.port, address.host);
  else if (address.kind === 'npipe') server.listen(address.path);
  else {
    // Set the umask, so that no other user can connect in the moment before the chmod.
    const mask = process.umask(0o177);
    try {
      server.listen(address.path);
    } finally {
      process.umask(mask);
    }
  }
  await once(server, 'listening');

  if (address.kind === 'unix') fs.chmodSync(address.path, 0o600);
  if (address.kind !== 'tcp') return address;
  return { ...address, port: (server.address() as net.AddressInfo).port };
}

/** Removes a socket file that has no listener. Throws if the socket is still in use. */
async function removeStaleSocket(path: string): Promise<void> {
  // Check for the socket's folder first, because Node would report a missing folder as a permission error.
  if (!fs.existsSync(dirname(path))) {
    throw new Error(`unix://${path}: the folder ${dirname(path)} doesn't exist; create it, or name another socket`);
  }
  if (!fs.existsSync(path)) return;
  if (!fs.statSync(path).isSocket()) throw new Error(`${path} exists and is not a socket`);

  const probe = net.connect(path);
  const alive = await once(probe, 'connect').catch(() => undefined);
  probe.destroy();
  if (alive) throw new Error(`${path}: another engine listens there`);
  fs.rmSync(path, { force: true });
}

function jsonError(status: number, message: string): EngineResponse {
  return { status, headers: jsonType, json: { message } };
}

/** Returns the maximum size of a request's body. */
function limitOf(request: http.IncomingMessage): number {
  const { method, url = '' } = request;
  const archive = method === 'PUT' ? /\/archive(\?|$)/ : /\/(?:build|images\/load)(\?|$)|\/images\/create\?.*fromSrc=/;
  return archive.test(url) ? longestArchive : longestInMemory;
}

/** Reads a request's body. Rejects with TooLarge as early as possible, and discards the rest. */
function readBody(request: http.IncomingMessage): Promise<Uint8Array | LazyBytes> {
  const limit = limitOf(request);
  if (Number(request.headers['content-length'] ?? 0) > limit) return Promise.reject(new TooLarge());
  return new Promise((resolve, reject) => {
    let body: Spool | undefined = new Spool();
    request.on('data', (chunk: Buffer) => {
      if (!body) return;
      try {
        if (body.length + chunk.length > limit) throw new TooLarge();
        body.write(chunk);
      } catch (error) {
        body = undefined;
        reject(error instanceof TooLarge ? error : new NoRoom(messageOf(error)));
      }
    });
    request.on('end', () => body && resolve(body.end()));
    request.on('error', reject);
    request.on('close', () => {
      if (!request.readableEnded) reject(Object.assign(new Error('the client has left'), { code: 'ECONNRESET' }));
    });
  });
}

async function answerRequest(
  request: http.IncomingMessage,
  response: http.ServerResponse,
  handle: RequestHandler,
): Promise<void> {
  const gone = new AbortController();
  response.on('close', () => {
    if (!response.writableFinished) gone.abort();
  });
  const input = mayHijack(request) ? new RawInput() : undefined;
  try {
    const body = await readBody(request);
    const answer = await handle({
      method: request.method ?? 'GET',
      path: request.url ?? '/',
      headers: flatHeaders(request),
      body,
      signal: gone.signal,
      ...(input && { input }),
    });
    if (response.destroyed) return;
    if (answer.hijack) hijackPlain(answer, response, input);
    else send(answer, response);
  } catch (error) {
    if (error instanceof TooLarge) {
      refuse(tooLarge, request, response);
      return;
    }
    if (error instanceof NoRoom) {
      refuse(jsonError(500, error.message), request, response);
      return;
    }
    if (!isDisconnect(error)) console.error(error);
    response.destroy();
  }
}

/**
 * Sends an error response, and gives the client a moment to finish sending. Closing at once would make it lose the
 * response.
 */
function refuse(answer: EngineResponse, request: http.IncomingMessage, response: http.ServerResponse): void {
  const body = wholeBody(answer)!;
  response.writeHead(answer.status, { ...jsonType, 'Content-Length': String(body.length), Connection: 'close' });
  response.write(body);
  request.resume();
  const end = () => {
    clearTimeout(limit);
    response.end();
  };
  const limit = setTimeout(end, refusedBodyTimeout);
  request.once('end', end);
  request.once('close', end);
}

/** Returns true if the engine is off or the client disconnected while sending. */
function isDisconnect(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return error instanceof EngineUnreachable || code === 'ECONNRESET' || code === 'ERR_STREAM_PREMATURE_CLOSE';
}

function send(answer: EngineResponse, response: http.ServerResponse): void {
  if (answer.bytes instanceof LazyBytes) {
    response.writeHead(answer.status, { 'Content-Length': String(answer.bytes.length), ...answer.headers });
    pipeline(Readable.from(answer.bytes.pieces()), response, () => {});
    return;
  }
  const body = answer.stream ? undefined : wholeBody(answer);
  const length = body ? { 'Content-Length': String(body.length) } : {};
  response.writeHead(answer.status, { ...length, ...answer.headers });
  if (answer.stream) {
    response.flushHeaders();
    answer.stream(rawSink(response));
    return;
  }
  response.end(body);
}

/** Returns true if a request without `Upgrade` may hijack its connection in both directions (API-60, API-62). */
function mayHijack({ method, url = '' }: http.IncomingMessage): boolean {
  return method === 'POST' && /\/(?:containers\/[^/]+\/attach|exec\/[^/]+\/start)(?:\?|$)/.test(url);
}

/** Hijacks a connection without `Upgrade`: sends status 200, then raw bytes (API-60). */
function hijackPlain(answer: EngineResponse, response: http.ServerResponse, input: RawInput | undefined): void {
  const socket = response.socket;
  if (!socket) return;
  response.detachSocket(socket);
  // Add a `data` listener, because Node's HTTP parser otherwise keeps reading the socket, and treats early input as a
  // request.
  socket.on('data', () => {});
  socket.removeAllListeners('data');
  socket.pause();
  // The end of the client's input must not end the response.
  socket.removeAllListeners('end');
  input?.open(socket);
  const status = answer.status === 101 ? 200 : answer.status;
  writeHead(socket, status, http.STATUS_CODES[status] ?? '', answer.headers);
  setTimeout(() => answer.stream?.(rawSink(socket)), hijackDelay);
}

function writeHead(
  socket: net.Socket,
  status: number,
  reason: string,
  headers: Readonly<Record<string, string>>,
): void {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.write(`HTTP/1.1 ${status} ${reason}\r\n${lines.join('')}\r\n`);
}

/** Handles a request with `Upgrade: tcp`: reads its body, if any, then makes the connection raw in both directions. */
async function answerUpgrade(
  request: http.IncomingMessage,
  socket: net.Socket,
  head: Buffer,
  handle: RequestHandler,
  buildKit: () => Promise<BuildKit>,
): Promise<void> {
  const gone = new AbortController();
  socket.on('close', () => gone.abort());
  socket.on('error', () => socket.destroy());
  try {
    // Since version 26, Node reads the body of an upgrade request like any other. Earlier versions leave it on the
    // socket.
    const { body, rest } =
      request.complete && request.readableLength === 0
        ? await bodyFromSocket(request, socket, head)
        : { body: await readBody(request), rest: head };
    const raw = new RawInput();
    if (!isWebSocket(request)) raw.open(socket, rest);
    const answer = await handle({
      method: request.method ?? 'GET',
      path: request.url ?? '/',
      headers: flatHeaders(request),
      body,
      signal: gone.signal,
      input: raw,
    });
    if (socket.destroyed) return;
    if (!answer.hijack) {
      sendOverSocket(answer, socket);
      return;
    }
    if (isWebSocket(request)) {
      upgradeToWebSocket(request, socket, rest, raw, answer);
      return;
    }
    const { [builderHeader]: profile, ...headers } = answer.headers;
    const builder = profile === undefined ? undefined : await buildKit();
    const reason = answer.status === 101 ? 'UPGRADED' : (http.STATUS_CODES[answer.status] ?? '');
    writeHead(socket, answer.status, reason, headers);
    // Delay the stream, as a real process would: a client that buffers the headers would lose bytes that arrive with
    // them.
    setTimeout(() => {
      answer.stream?.(rawSink(socket));
      builder?.take(request, socket, rest, profile as ProfileName);
    }, hijackDelay);
  } catch (error) {
    if (error instanceof TooLarge) {
      sendOverSocket(tooLarge, socket);
      return;
    }
    if (!isDisconnect(error)) console.error(error);
    socket.destroy();
  }
}

/** Sends an ordinary response, such as an error, directly over the socket of an upgrade request. */
function sendOverSocket(answer: EngineResponse, socket: net.Socket): void {
  const body = wholeBody(answer) ?? Buffer.alloc(0);
  const reason = http.STATUS_CODES[answer.status] ?? '';
  writeHead(socket, answer.status, reason, {
    ...answer.headers,
    'Content-Length': String(body.length),
    Connection: 'close',
  });
  if (answer.stream) answer.stream(rawSink(socket));
  else socket.end(body);
}

async function bodyFromSocket(
  request: http.IncomingMessage,
  socket: net.Socket,
  head: Buffer,
): Promise<{ readonly body: Uint8Array; readonly rest: Buffer }> {
  const length = Number(request.headers['content-length'] ?? 0);
  if (!(length <= limitOf(request))) throw new TooLarge();
  let have = head;
  const chunks = have.length < length ? socket.iterator({ destroyOnReturn: false }) : [];
  for await (const chunk of chunks) {
    have = Buffer.concat([have, chunk]);
    if (have.length >= length) break;
  }
  return { body: have.subarray(0, length), rest: have.subarray(length) };
}
