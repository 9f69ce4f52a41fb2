/** Implements gRPC on HTTP/2 streams, for both client and server. */
import type http2 from 'node:http2';
import querystring from 'node:querystring';
import { messageOf } from '../../../../api/errors';
import type { Fields } from './protobuf';
import { encode, Message } from './protobuf';

export const grpcCodes = { canceled: 1, unknown: 2, notFound: 5, exhausted: 8, unimplemented: 12 } as const;

/** The status of a failed gRPC call. Each detail is a `google.protobuf.Any`. */
export class GrpcError extends Error {
  constructor(
    readonly code: number,
    message: string,
    readonly details: readonly Fields[] = [],
  ) {
    super(message);
  }
}

/** The memory that one HTTP/2 connection may use, in megabytes. */
export const maxSessionMemory = 64;
/** The maximum size of a message in bytes, which is gRPC's usual limit. */
const longestMessage = 4 * 2 ** 20;
/** The size of a gRPC message's prefix: a compression flag and the length. */
const headLength = 5;
const grpcType = { 'content-type': 'application/grpc' };

/**
 * Node runs promise callbacks while it reads a frame, and uses freed memory if they destroy an open stream or
 * connection. So such work is deferred to the next turn of the event loop.
 */
const afterReading = (destroy: () => void): void => void setImmediate(destroy);

export function frame(fields: Fields): Buffer {
  const body = encode(fields);
  const head = Buffer.alloc(headLength);
  head.writeUInt32BE(body.length, 1);
  return Buffer.concat([head, body]);
}

/**
 * Yields a stream's messages as they arrive. The stream stays open after a malformed message, so that the error can be
 * sent.
 */
async function* messagesOf(stream: http2.Http2Stream): AsyncGenerator<Message> {
  let chunks: Buffer[] = [];
  let have = 0;
  let needed = headLength;
  for await (const chunk of stream.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    have += chunk.length;
    if (have < needed) continue;
    let bytes = Buffer.concat(chunks);
    for (needed = headLength; bytes.length >= needed; needed = headLength) {
      if (bytes[0] !== 0) throw new GrpcError(grpcCodes.unimplemented, "compressed messages aren't simulated");
      const length = bytes.readUInt32BE(1);
      if (length > longestMessage)
        throw new GrpcError(grpcCodes.exhausted, `received message larger than max (${length} vs. ${longestMessage})`);
      needed += length;
      if (bytes.length < needed) break;
      yield new Message(bytes.subarray(headLength, needed));
      bytes = bytes.subarray(needed);
    }
    chunks = [bytes];
    have = bytes.length;
  }
  if (have > 0) throw new Error('unexpected EOF');
}

/** An incoming gRPC call. */
export interface Call {
  readonly requests: AsyncIterable<Message>;
  readonly headers: http2.IncomingHttpHeaders;
  /** The stream to which a streaming method writes its responses. */
  readonly stream: http2.ServerHttp2Stream;
  /** Aborts when the client cancels the call. */
  readonly signal: AbortSignal;
}

/** A gRPC method. It returns its single response, or undefined if it wrote its responses to the stream. */
export type Method = (call: Call) => Fields | undefined | Promise<Fields | undefined>;

/** Wraps a method that takes exactly one request message. */
export const unary =
  (method: (request: Message, call: Call) => ReturnType<Method>): Method =>
  async (call) => {
    let request: Message | undefined;
    for await (const message of call.requests) {
      if (request) throw new Error('the call has more than one message');
      request = message;
    }
    if (!request) throw new Error('the call has no message');
    return method(request, call);
  };

/** Serves a gRPC call. Never rejects. */
export async function serveGrpcCall(
  stream: http2.ServerHttp2Stream,
  headers: http2.IncomingHttpHeaders,
  method: Method | undefined,
): Promise<void> {
  const gone = new AbortController();
  let trailers: http2.OutgoingHttpHeaders = { 'grpc-status': 0 };
  stream.on('error', () => {});
  stream.once('close', () => afterReading(() => gone.abort()));
  stream.once('wantTrailers', () => stream.sendTrailers(trailers));
  try {
    stream.respond({ ':status': 200, ...grpcType }, { waitForTrailers: true });
    if (!method) throw new GrpcError(grpcCodes.unimplemented, `${headers[':path']} isn't simulated`);
    const result = await method({ requests: messagesOf(stream), headers, stream, signal: gone.signal });
    if (result) stream.write(frame(result));
  } catch (error) {
    trailers = trailersOf(error instanceof GrpcError ? error : new GrpcError(grpcCodes.unknown, messageOf(error)));
  }
  stream.resume().end();
}

/**
 * Builds the trailers of a failed call. Node sends at most 64 KB of headers, so a long message is cut and long details
 * are omitted.
 */
function trailersOf({ code, message, details }: GrpcError): http2.OutgoingHttpHeaders {
  const text = Buffer.from(message.slice(0, 2_000)).toString();
  const status = encode({ 1: code, 2: text, 3: details });
  return {
    'grpc-status': code,
    'grpc-message': encodeURIComponent(text),
    ...(details.length > 0 && status.length < 30_000 && { 'grpc-status-details-bin': status.toString('base64') }),
  };
}

/**
 * Calls a gRPC method. Iterating over `answers` throws if the call fails. The call ends when the iteration stops or the
 * signal aborts.
 */
export function callGrpcMethod(
  connection: http2.ClientHttp2Session,
  path: string,
  headers: http2.OutgoingHttpHeaders,
  signal: AbortSignal,
): { readonly stream: http2.ClientHttp2Stream; readonly answers: AsyncGenerator<Message> } {
  const all = { ':method': 'POST', ':path': path, ...grpcType, te: 'trailers', ...headers };
  const stream = connection.request(all, { signal });
  let last: http2.IncomingHttpHeaders = {};
  stream.on('error', () => {});
  for (const event of ['response', 'trailers']) stream.once(event, (given) => (last = given));
  async function* answers(): AsyncGenerator<Message> {
    try {
      yield* messagesOf(stream);
      const { 'grpc-status': code = grpcCodes.canceled, 'grpc-message': why = 'the client has left' } = last;
      if (code !== '0') throw new GrpcError(Number(code) || grpcCodes.unknown, querystring.unescape(String(why)));
    } finally {
      afterReading(() => stream.destroy());
    }
  }
  return { stream, answers: answers() };
}
