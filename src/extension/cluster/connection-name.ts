import { parseHost } from '../../client/node/endpoint';
import type { Transport } from '../../client/transport';
import { withTimeout } from '../../observation/requests';
import type { RealTarget } from './real';

/** The longest wait for an engine's name, in milliseconds. Without a leader, `/info` takes five seconds. */
const nameTimeout = 7_000;

/** Gives connections short names. Terminals recognize their swarm by its name, so two addresses never share a name. */
export class ConnectionNames {
  readonly #labels = new Map<string, string>();

  async of(place: RealTarget, transport: Transport): Promise<string> {
    const { label } = place;
    // A label with `:` or `/` is an address, because a Docker context's name contains neither.
    const wanted = (/[:/]/.test(label) && (await hostOf(place, transport))) || label;
    let name = wanted;
    for (let number = 2; (this.#labels.get(name) ?? label) !== label; number++) name = `${wanted} (${number})`;
    this.#labels.set(name, label);
    return name;
  }
}

/**
 * Returns the engine's host name. A socket or loopback address may be a tunnel, so the name then comes from `/info`.
 */
async function hostOf({ endpoint }: RealTarget, transport: Transport): Promise<string | undefined> {
  const address = parseHost(endpoint);
  if (address.kind !== 'socket' && !/^(localhost$|127\.|\[::1\])/.test(address.host)) return address.host;
  const ask = (signal: AbortSignal) => transport.request({ method: 'GET', path: '/info', signal });
  const info = await withTimeout(nameTimeout, ask).catch(() => undefined);
  const name = (info?.body as { readonly Name?: unknown } | null | undefined)?.Name;
  return typeof name === 'string' && /^[\w.-]{1,64}$/.test(name) ? name : undefined;
}
