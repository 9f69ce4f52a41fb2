// The open connections and cached addresses that proxies keep for their upstream servers.
import { Connections } from '../simulation/network/connections';
import { noteTroubles } from '../simulation/network/troubles';
import type { HttpOutcome, HttpRequest, Process } from '../simulation/unix';
import { getaddrinfoCandidates, resolveWithoutDns } from '../simulation/unix/programs/dns/dns-client';
import { staysOpen } from '../simulation/unix/programs/http/kept-connections';

/**
 * A proxy's pool of keep-alive connections, which close after `idleLimit` idle seconds. An open connection keeps
 * requests on one task; `setting` names the proxy option that would spread them over all tasks.
 */
export class KeepAlive {
  readonly #connections = new Connections();

  constructor(
    private readonly process: Process,
    private readonly terms: { readonly proxy: string; readonly idleLimit: number; readonly setting: string },
  ) {}

  http(address: string, port: number, request: HttpRequest): HttpOutcome {
    const { process } = this;
    if (request.isProbe) return process.http(address, port, request);
    const { proxy, idleLimit, setting } = this.terms;
    const kept = this.#connections.to(address, port, process.sim.now, idleLimit);
    let outcome = process.http(address, port, { ...request, isSequel: false, kept });
    // A stopping server closes its idle connections, so the proxy retries on a new one.
    if (kept && outcome.kind === 'refused' && !outcome.broken)
      outcome = process.http(address, port, { ...request, isSequel: false, kept: undefined });
    // The client's `Connection` header doesn't apply to the upstream connection.
    const { backend, hasOthers } =
      outcome.kind === 'answer' && staysOpen({ ...request, headers: {} }, outcome) ? outcome : {};
    this.#connections.used(address, port, process.sim.now, backend);
    if (backend && hasOthers) noteTroubles(() => ({ kind: 'kept-connection', proxy, address, backend, setting }));
    return outcome;
  }
}

/** Records a hint if a proxy still uses a cached address that the name no longer resolves to. */
export function noteCachedAddress(
  process: Process,
  proxy: string,
  name: string,
  address: string,
  setting: string,
): void {
  const hasIt = (one: string) =>
    process.sandbox?.lookup(one.replace(/\.?$/, '.'), 'A').answers.some(({ data }) => data === address) ?? true;
  noteTroubles(
    () =>
      !resolveWithoutDns(process, name) &&
      !getaddrinfoCandidates(process, name).some(hasIt) && { kind: 'cached-address', proxy, name, address, setting },
  );
}
