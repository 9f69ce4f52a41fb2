import { askHttp } from '../../outside';
import type { Process } from '../../process';
import type { Run } from '../../run-command';
import type { HttpOutcome, HttpRequest } from './http';

/** Matches the `Server` header of servers that close the connection after each response. */
const closers = /^(?:Werkzeug|gunicorn|(?:Base|Simple)HTTP)/;

/** Returns true if the client's connection stays open after a response. */
export const staysOpen = (request: HttpRequest, outcome: HttpOutcome): boolean =>
  outcome.kind === 'answer' &&
  outcome.raw === undefined &&
  ![request, outcome].some(({ headers }) => /close/i.test(headers.connection ?? '')) &&
  !closers.test(outcome.headers.server ?? '');

/** The connections that an HTTP client keeps open. A load balancer chooses a task per connection, not per request. */
export class KeptConnections {
  readonly #addresses = new Map<string, string>();

  /** Returns the IP address of the open connection to a host and port, if there is one. */
  addressOf({ host, port }: Place): string | undefined {
    return this.#addresses.get(`${host}:${port}`);
  }

  *ask(process: Process, place: Place, address: string, request: HttpRequest): Run<HttpOutcome> {
    const isSequel = this.addressOf(place) === address;
    let outcome = yield* askHttp(process, address, place.port, isSequel ? { ...request, isSequel } : request);
    // An HTTP client reconnects if it finds that its idle connection was closed.
    if (outcome.kind === 'refused' && isSequel) outcome = yield* askHttp(process, address, place.port, request);
    if (staysOpen(request, outcome)) this.#addresses.set(`${place.host}:${place.port}`, address);
    else this.#addresses.delete(`${place.host}:${place.port}`);
    return outcome;
  }
}

export interface Place {
  readonly host: string;
  readonly port: number;
}
