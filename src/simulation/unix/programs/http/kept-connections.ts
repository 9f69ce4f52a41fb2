import { askHttp } from '../../outside';
import type { Process } from '../../process';
import type { Run } from '../../run-command';
import type { HttpOutcome, HttpRequest } from './http';

/** These servers close a connection behind each answer. */
const closers = /^(?:Werkzeug|gunicorn|(?:Base|Simple)HTTP)/;

/** Whether a client's connection is still open behind an answer. */
export const staysOpen = (request: HttpRequest, outcome: HttpOutcome): boolean =>
  outcome.kind === 'answer' &&
  outcome.raw === undefined &&
  ![request, outcome].some(({ headers }) => /close/i.test(headers.connection ?? '')) &&
  !closers.test(outcome.headers.server ?? '');

/** The connections that a client keeps open. A balancer chooses a task for each connection, and not for each request. */
export class KeptConnections {
  readonly #addresses = new Map<string, string>();

  /** The address of the open connection to a host's port. */
  addressOf({ host, port }: Place): string | undefined {
    return this.#addresses.get(`${host}:${port}`);
  }

  *ask(process: Process, place: Place, address: string, request: HttpRequest): Run<HttpOutcome> {
    const isSequel = this.addressOf(place) === address;
    let outcome = yield* askHttp(process, address, place.port, isSequel ? { ...request, isSequel } : request);
    // A client of HTTP connects again when it finds its idle connection closed.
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
