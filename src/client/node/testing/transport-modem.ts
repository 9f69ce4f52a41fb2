import { Duplex, Readable } from 'node:stream';
import Modem from 'docker-modem';
import type { RawConnection, Transport, TransportRequest } from '../../transport';
import { EngineApiError } from '../../transport';

/**
 * The internal methods of docker-modem that send a request and handle its response. Its type declarations omit them.
 */
interface ModemInternals {
  buildRequest(options: BuiltRequest, context: Modem.DialOptions, data: Data, callback: Modem.RequestCallback): void;
  buildPayload(
    error: null,
    isStream: boolean,
    statusCodes: Modem.StatusCodes,
    openStdin: false,
    request: object,
    response: object,
    body: unknown,
    callback: Modem.RequestCallback,
  ): void;
}

interface BuiltRequest {
  readonly path: string;
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly signal?: AbortSignal;
}

type Data = string | Buffer | NodeJS.ReadableStream | undefined;

/**
 * Returns a docker-modem that uses any transport, so that dockerode can reach a simulated engine in the same process:
 * `new Docker({ modem: modemOn(transport) })`. docker-modem still builds the requests and interprets the responses.
 */
export function modemOn(transport: Transport): Modem {
  // A socket path stops docker-modem from adding a host to URLs. The socket is never opened.
  const modem = new Modem({ socketPath: 'in-process', host: undefined, port: undefined });
  const inside = modem as unknown as ModemInternals;
  inside.buildRequest = (options, context, data, callback) => {
    send(transport, inside, options, context, data, callback).catch((error: Error) => callback(error, null));
  };
  return modem;
}

async function send(
  transport: Transport,
  inside: ModemInternals,
  options: BuiltRequest,
  { isStream = false, statusCodes = {}, hijack, openStdin }: Modem.DialOptions,
  data: Data,
  callback: Modem.RequestCallback,
): Promise<void> {
  const request: TransportRequest = {
    method: options.method as TransportRequest['method'],
    path: options.path,
    headers: options.headers,
    body: await readBody(data),
    ...(options.signal && { signal: options.signal }),
  };
  const finish = (streams: boolean, response: object, body: unknown) =>
    inside.buildPayload(null, streams, statusCodes, false, {}, response, body, callback);
  try {
    if (hijack || openStdin) callback(null, toDuplex(await transport.hijack(request)));
    else if (isStream) {
      const { status, headers, chunks } = await transport.open(request);
      finish(true, Object.assign(Readable.from(chunks, { objectMode: false }), { statusCode: status, headers }), null);
    } else {
      const { status, headers, body } = await transport.request(request);
      finish(false, { statusCode: status, headers }, body === '' ? Buffer.alloc(0) : body);
    }
  } catch (error) {
    if (!(error instanceof EngineApiError)) throw error;
    finish(false, { statusCode: error.status, headers: {} }, { message: error.message });
  }
}

/** Reads a whole body, even a tar stream, because a transport can't stream requests. */
async function readBody(data: Data): Promise<string | Buffer | undefined> {
  if (data === undefined || typeof data === 'string' || Buffer.isBuffer(data)) return data;
  const chunks: Buffer[] = [];
  for await (const chunk of data) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

function toDuplex(line: RawConnection): Duplex {
  const output = line.output[Symbol.asyncIterator]();
  return new Duplex({
    read() {
      output.next().then(
        ({ done, value }) => this.push(done ? null : value),
        (error: Error) => this.destroy(error),
      );
    },
    write(chunk: Buffer, _encoding, done) {
      line.write(chunk);
      done();
    },
    final(done) {
      line.end();
      done();
    },
    destroy(error, done) {
      line.close();
      done(error);
    },
  });
}
