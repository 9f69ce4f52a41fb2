import type { EngineRequest } from '../http';

/**
 * Returns true if a request is read-only. That holds for every GET and HEAD, except the WebSocket attach, which takes
 * input.
 */
export function isReadOnly({ method, path }: Pick<EngineRequest, 'method' | 'path'>): boolean {
  return (method === 'GET' || method === 'HEAD') && !/\/attach\/ws(?:\?|$)/.test(path);
}

/**
 * Returns true if a request is allowed on a read-only cluster: a read, or a simulated DNS or HTTP request, although
 * that may draw random numbers.
 */
export function isQuestion(request: Pick<EngineRequest, 'method' | 'path'>): boolean {
  const { method, path } = request;
  return isReadOnly(request) || (method === 'POST' && /^(\/v[\d.]+)?\/lab\/(dns|http)$/.test(path));
}
