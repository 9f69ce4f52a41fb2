import type { Profile } from '../../../api';
import { parseApiJson } from '../../../api/exact-integers';
import { scanJson } from '../../../formats/json-scanner';
import { LazyBytes, longestArchive, materializeBytes } from '../../../formats/lazy-bytes';
import { decompressed, isCompressed } from '../../daemon';
import type { EngineRequest } from '../http';
import { EngineError } from '../http';
import { decodeGo, GoTypeError } from './go-json';
import type { BodyKind } from './request-types';
import { anyContentType, bodyType, serverErrorBodies } from './request-types';

const decoder = new TextDecoder();
const encoder = new TextEncoder();

/** Returns the body as text, or undefined if it is an in-process value that was never serialized. */
export function bodyText(body: unknown): string | undefined {
  if (body === undefined || body === null) return '';
  if (typeof body === 'string') return body;
  if (body instanceof Uint8Array) return decoder.decode(body);
  return undefined;
}

/** Returns the archive in a request's body, decompressed if necessary. */
export function archiveIn(body: unknown): Uint8Array | LazyBytes {
  const given = body instanceof Uint8Array || body instanceof LazyBytes ? body : encoder.encode(bodyText(body) ?? '');
  if (!isCompressed(given instanceof LazyBytes ? given.read(0, 2) : given)) return given;
  const packed = materializeBytes(given);
  // A gzip file ends with the uncompressed length.
  const length = new DataView(packed.buffer, packed.byteOffset + packed.length - 4).getUint32(0, true);
  if (length > longestArchive) throw new EngineError(413, 'http: request body too large');
  return decompressed(packed);
}

/**
 * Parses a request's body as JSON, with the errors of API-10. `kind` selects the Go type to decode into. Engine 20.10
 * omits the prefix `invalid JSON`, rejects an empty body, and stops after the first value; all engines parse logins
 * that way.
 */
export function readJson<T>(request: EngineRequest, profile: Profile, kind?: BodyKind): T {
  const text = bodyText(request.body);
  if (text === undefined) return request.body as T;
  const headers = request.headers ?? {};
  const isAccount = kind === 'auth';
  const strict = profile.strictBodies && !isAccount;
  const ownFaults = isAccount || (profile.ownFaults && kind !== undefined && serverErrorBodies.has(kind));
  if (text === '') {
    if (ownFaults) throw new EngineError(500, 'EOF');
    if (!strict) throw new EngineError(400, 'got EOF while reading request body');
    if (headers['transfer-encoding'] === 'chunked') {
      throw new EngineError(400, 'invalid JSON: got EOF while reading request body');
    }
    return {} as T;
  }
  const type = headers['content-type'];
  const checked = strict || kind === undefined || !anyContentType.has(kind);
  if (checked && (type !== undefined || request.body instanceof Uint8Array)) {
    const media = (type ?? '').split(';')[0]!.trim().toLowerCase();
    if (media !== 'application/json') throw new EngineError(400, wrongType(type ?? '', strict));
  }
  try {
    const { namesWholePaths } = profile.build;
    const value = parseJson(text, strict, namesWholePaths);
    if (kind === undefined) return value as T;
    // Docker decodes container and login bodies into an unnamed type, so their errors have no type name.
    const root = kind === 'container' || isAccount ? '' : undefined;
    return (decodeGo(value, bodyType(kind, profile), namesWholePaths, root) ?? {}) as T;
  } catch (error) {
    if (ownFaults) throw new EngineError(500, (error as Error).message);
    if (!(error instanceof GoTypeError)) throw error;
    throw new EngineError(400, strict ? `invalid JSON: ${error.message}` : error.message);
  }
}

function wrongType(type: string, strict: boolean): string {
  if (strict && type.trim() === '') return `malformed Content-Type header (${type}): mime: no media type`;
  return strict
    ? `unsupported Content-Type header (${type}): must be 'application/json'`
    : `Content-Type specified (${type}) must be 'application/json'`;
}

/**
 * Parses JSON with the error messages of Go's decoder. `strict` rejects trailing values, and prefixes errors with
 * `invalid JSON`. `showsEscapes` quotes a whole invalid escape, as Go does since 1.27.
 */
export function parseJson(text: string, strict = true, showsEscapes = false): unknown {
  if (nestsTooDeep(text)) {
    throw new EngineError(400, strict ? 'invalid JSON: exceeded max depth' : 'exceeded max depth');
  }
  try {
    return parseApiJson(text);
  } catch {
    const fault = scanJson(text, showsEscapes);
    if (fault.trailing) {
      if (!strict) return parseApiJson(text.slice(0, fault.end));
      throw new EngineError(400, 'unexpected content after JSON');
    }
    throw new EngineError(400, strict ? `invalid JSON: ${fault.message}` : fault.message);
  }
}

/** The nesting limit of Go's JSON decoder. */
const maxDepth = 10_000;

function nestsTooDeep(text: string): boolean {
  if (text.length <= maxDepth) return false;
  let depth = 0;
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\.)*"?|[[{\]}]/gs)) {
    if (token === '[' || token === '{') depth++;
    else if (token === ']' || token === '}') depth--;
    if (depth > maxDepth) return true;
  }
  return false;
}
