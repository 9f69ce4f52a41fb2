// The connections and addresses that proxies keep of the servers behind them.
import { Connections } from '../../../simulation/network/connections';
import { noteTroubles } from '../../../simulation/network/troubles';
import type { HttpOutcome, HttpRequest, Process } from '../../../simulation/unix';
import { candidatesOf, known } from '../../../simulation/unix/programs/dns/dns-client';
import { staysOpen } from '../../../simulation/unix/programs/http/kept-connections';

/** A proxy's keep-alive. It closes a connection after `idleLimit` seconds of silence. `setting` spreads the requests. */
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
    // A server that stops closes its idle connections, and the proxy opens a new one.
    if (kept && outcome.kind === 'refused' && !outcome.broken)
      outcome = process.http(address, port, { ...request, isSequel: false, kept: undefined });
    // The client's header `Connection` is only about its own connection.
    const { backend, hasOthers } =
      outcome.kind === 'answer' && staysOpen({ ...request, headers: {} }, outcome) ? outcome : {};
    this.#connections.used(address, port, process.sim.now, backend);
    if (backend && hasOthers) noteTroubles(() => ({ kind: 'kept-connection', proxy, address, backend, setting }));
    return outcome;
  }
}

/** Explains an address that a proxy still uses, although its name has lost it. */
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
      !known(process, name) &&
      !candidatesOf(process, name).some(hasIt) && { kind: 'cached-address', proxy, name, address, setting },
  );
}
