import type { Architecture, Profile } from '../../../api';
import { StreamDecoder } from '../../../formats/stream-decoder';
import type { Container, Daemon, DaemonError } from '../../daemon';
import { TypedInput } from '../../daemon';
import type { Era } from '../../network';
import type { EngineRequest, EngineResponse, RouteContext } from '../http';
import { WaitingError } from '../http';
import type { DetachKeys } from './detach-keys';

export interface ContainerEngine {
  readonly daemon: Daemon;
  readonly era: Era;
}

export type ContainerContext = RouteContext<ContainerEngine>;

/**
 * Returns the container that a request names, or throws 404. While the container is starting, the request waits, since
 * an engine serializes operations on a container.
 */
export function containerNamed({ daemon: { containers } }: Pick<ContainerEngine, 'daemon'>, reference = ''): Container {
  const container = containers.get(reference);
  if (!containers.isStarting(container)) return container;
  throw new WaitingError(409, `container ${container.id} is starting`, (done) =>
    containers.onceStarted(container, done),
  );
}

export function jsonAnswer(json: unknown, status = 200): EngineResponse {
  return { status, headers: { 'content-type': 'application/json' }, json };
}

/**
 * Waits in virtual time for an action of the daemon, then returns `answer`. A 304 error becomes a response without a
 * body.
 */
export function awaitDaemon(
  begin: (done: (error?: DaemonError) => void) => void,
  answer: EngineResponse,
): EngineResponse | Promise<EngineResponse> {
  try {
    return new Promise<EngineResponse>((resolve, reject) => {
      begin((error) => (error ? reject(error) : resolve(answer)));
    }).catch(notModified);
  } catch (error) {
    return notModified(error);
  }
}

function notModified(error: unknown): EngineResponse {
  if ((error as { status?: unknown }).status === 304) return { status: 304, headers: {} };
  throw error;
}

/** Returns true if the API version is at least `1.<wanted>`. */
export function atLeast([major, minor]: readonly [number, number], wanted: number): boolean {
  return major > 1 || minor >= wanted;
}

/** Returns the platform of the manifest shown with containers. Only the containerd store has manifests (API-41). */
export function manifestFor({ engine: { daemon }, apiVersion }: ContainerContext): Architecture | undefined {
  return daemon.profile.containerdStore && atLeast(apiVersion, 48) ? daemon.architecture : undefined;
}

const encoder = new TextEncoder();

/** Builds a frame of the multiplexed stream: stream number, length and payload (API-61). */
export function frame(stream: 1 | 2 | 3, content: string | Uint8Array): Uint8Array {
  const payload = typeof content === 'string' ? encoder.encode(content) : content;
  const bytes = new Uint8Array(8 + payload.length);
  bytes[0] = stream;
  new DataView(bytes.buffer).setUint32(4, payload.length);
  bytes.set(payload, 8);
  return bytes;
}

/** Returns the content type of an output stream. Multiplexed streams have their own type since API 1.42 (API-60). */
function streamType(tty: boolean, version: readonly [number, number]): string {
  return !tty && atLeast(version, 42)
    ? 'application/vnd.docker.multiplexed-stream'
    : 'application/vnd.docker.raw-stream';
}

/** Returns the headers of a logs response (API-61). Engines before API 1.42 sent no content type. */
export function logHeaders(profile: Profile, tty: boolean, version: readonly [number, number]): Record<string, string> {
  return profile.namesLogStreams ? { 'content-type': streamType(tty, version) } : {};
}

/** The key sequence with which a client detaches from a terminal, and its callback. */
export interface DetachOptions {
  readonly keys: DetachKeys;
  readonly left: () => void;
}

export function hijackedInput(request: EngineRequest, wanted: boolean, leaving?: DetachOptions): TypedInput {
  const input = new TypedInput();
  if (!wanted || !request.input) {
    input.end();
    return input;
  }
  const text = new StreamDecoder();
  let gone = false;
  request.input.onData((chunk) => {
    if (gone) return;
    const { passed, left } = leaving?.keys.pass(chunk) ?? { passed: chunk, left: false };
    if (passed.length > 0) input.write(text.take(passed));
    if (left) {
      gone = true;
      leaving?.left();
    }
  });
  request.input.onEnd(() => {
    const rest = text.end();
    if (rest !== '') input.write(rest);
    input.end();
  });
  return input;
}

/** Returns the status and headers of a hijacked connection: 101 if the client requested an upgrade, or else 200. */
export function rawAnswer(
  context: ContainerContext,
  tty: boolean,
): Pick<EngineResponse, 'status' | 'headers' | 'hijack'> {
  const upgrade = context.request.headers?.upgrade?.toLowerCase() === 'tcp';
  const type = upgrade ? streamType(tty, context.apiVersion) : 'application/vnd.docker.raw-stream';
  return {
    status: upgrade ? 101 : 200,
    headers: { 'content-type': type, ...(upgrade ? { connection: 'Upgrade', upgrade: 'tcp' } : {}) },
    hijack: true,
  };
}
