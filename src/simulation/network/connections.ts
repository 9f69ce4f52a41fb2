import type { KeptConnection } from '../../api';
import type { Micros } from '../runtime';
import { second } from '../runtime';

/** The open connections of one client through virtual servers. Each stays with the task that it got first (DISC-75). */
export class Connections {
  readonly #open = new Map<string, { readonly backend: string; readonly usedAt: Micros }>();

  /** Returns the connection to a port, unless it has been idle for `idleLimit` seconds, after which the client closes it. */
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
