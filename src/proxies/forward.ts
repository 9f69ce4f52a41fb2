import type { HttpHop } from '../api';
import type { HttpReply } from '../simulation/daemon/guest';
import type { Backend, ProxyVisit } from '../simulation/daemon/proxy-routes';
import { recordCall } from '../simulation/daemon/proxy-routes';
import type { HttpOutcome, HttpRequest } from '../simulation/unix';

/** An upstream server of a proxy: its host name in the configuration, its address and its port. */
interface Place extends Backend {
  readonly address: string;
  readonly port: number;
}

/** Returns a response's headers without `Connection` and `Keep-Alive`, which a proxy doesn't pass on. */
export function passedHeaders({ connection: _, 'keep-alive': __, ...rest }: Readonly<Record<string, string>>) {
  return rest;
}

/**
 * Tries the upstream servers in order and returns the first response, or `failure` if none responds. The result lists
 * the hops that the request took. `finish` may change a server's response.
 */
export function forwardToUpstreams<Server extends Place>(
  process: { readonly hostname: string; http(address: string, port: number, request: HttpRequest): HttpOutcome },
  proxy: string,
  places: readonly Server[],
  request: HttpRequest,
  failure: HttpReply,
  finish = (reply: HttpReply, _: Server): HttpReply => ({ ...reply, headers: passedHeaders(reply.headers ?? {}) }),
  visit?: ProxyVisit,
): HttpReply {
  if (visit) visit.end = 'no server';

  const hops: HttpHop[] = [];
  for (const place of places) {
    const { address, port, host } = place;
    hops.push(`${proxy} on ${process.hostname}: passes it on to ${host} at ${address}`);
    const isPlain = visit && place.protocol === 'http';
    const outcome = recordCall(visit, { purpose: 'forward', server: place, address, path: request.path }, () =>
      process.http(address, port, { ...request, isConfigured: true, isPlain, tls: undefined }),
    );
    hops.push(...outcome.hops);
    if (outcome.kind === 'answer') {
      const { status, headers, spellings, body, raw } = outcome;
      return finish({ status, headers, spellings, body, hops, ...(raw === undefined ? {} : { raw }) }, place);
    }
  }
  return { ...failure, hops };
}
