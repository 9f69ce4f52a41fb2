import type { HttpReply } from '../../../simulation/daemon/guest';
import type { HttpOutcome, HttpRequest } from '../../../simulation/unix';

/** A server behind a proxy: its name in the settings, and where it is. */
interface Place {
  readonly host: string;
  readonly address: string;
  readonly port: number;
}

/** The headers of an answer without those about the connection to its server, which a proxy keeps to itself. */
export function passedHeaders({ connection: _, 'keep-alive': __, ...rest }: Readonly<Record<string, string>>) {
  return rest;
}

/** The answer of the first server that gives one, or `failure`, with the way that the request went. `finish` changes a server's answer. */
export function passOn<Server extends Place>(
  process: { readonly hostname: string; http(address: string, port: number, request: HttpRequest): HttpOutcome },
  proxy: string,
  places: readonly Server[],
  request: HttpRequest,
  failure: HttpReply,
  finish = (reply: HttpReply, _: Server): HttpReply => ({ ...reply, headers: passedHeaders(reply.headers ?? {}) }),
): HttpReply {
  const hops: string[] = [];
  for (const place of places) {
    const { address, port, host } = place;
    hops.push(`${proxy} on ${process.hostname}: passes it on to ${host} at ${address}`);
    const outcome = process.http(address, port, { ...request, isConfigured: true, isPlain: undefined, tls: undefined });
    hops.push(...outcome.hops);
    if (outcome.kind === 'answer') {
      const { status, headers, spellings, body, raw } = outcome;
      return finish({ status, headers, spellings, body, hops, ...(raw === undefined ? {} : { raw }) }, place);
    }
  }
  return { ...failure, hops };
}
