import type { EngineResponse } from '../http';

/** Returns an error response in the engine's own format (API-7). */
export function engineErrorResponse(status: number, message: string): EngineResponse {
  return { status, headers: { 'Content-Type': 'application/json' }, json: { message } };
}
