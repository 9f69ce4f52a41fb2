import type { KeptConnection } from '../../api';
import type { Micros } from '../runtime';
import { second } from '../runtime';

/**
 * One client's open connections to virtual IPs. Each connection stays with the task that it first reached (DISC-75).
 */
export class Connections {
  readonly #open = new Map<string, { readonly backend: string; readonly usedAt: Micros }>();

  /** Returns the open connection to an address and port, unless the client closed it after `idleLimit` idle seconds. */
  to(address: string, port: number, now: Micros, idleLimit = Number.POSITIVE_INFINITY): KeptConnection | undefined {
    const open = this.#open.get(`${address}:${port}`);
    const kept = open && { backend: open.backend, idle: (now - open.usedAt) / second };
    return kept && kept.idle < idleLimit ? kept : undefined;
  }

  /** Records an exchange with the task at `backend`, or closes the connection if `backend` is undefined. */
  used(address: string, port: number, now: Micros, backend: string | undefined): void {
    if (backend === undefined) this.#open.delete(`${address}:${port}`);
    else this.#open.set(`${address}:${port}`, { backend, usedAt: now });
  }
}
