import { strconvError } from '../../../formats/template/literals';
import type { EngineResponse, Route } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';

export type NodeRoute = Route<NodeEngine>;
type Handle = NodeRoute['handle'];

/** Defines a read-only route. */
export function reads(method: 'GET' | 'HEAD' | 'POST' | 'DELETE', path: string, handle: Handle): NodeRoute {
  return { method, path, writes: false, handle };
}

/** Defines a route that may change state; its requests are journaled. */
export function writes(method: 'POST' | 'DELETE' | 'PUT' | 'PATCH', path: string, handle: Handle): NodeRoute {
  return { method, path, writes: true, handle };
}

export function ok(json: unknown): EngineResponse {
  return { status: 200, headers: {}, json };
}

export function created(json: unknown): EngineResponse {
  return { status: 201, headers: {}, json };
}

export const emptyOk: EngineResponse = { status: 200, headers: {} };

export const noContent: EngineResponse = { status: 204, headers: {} };

/** Parses the `version` parameter of an update (API-21). Throws 400 unless it is a whole number. */
export function readVersion(query: URLSearchParams, what: string): number {
  const text = query.get('version') ?? '';
  if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  if (what === 'secret' || what === 'config') throw new EngineError(400, `invalid ${what} version`);
  throw new EngineError(400, `invalid ${what} version '${text}': ${strconvError('ParseUint', text)}`);
}
