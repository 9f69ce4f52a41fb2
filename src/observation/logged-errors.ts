// An error that a running task keeps logging.

import type { Service, Task } from '../api';
import type { Message } from '../formats/message';

export interface RepeatedError {
  readonly service: Service;
  readonly task: Task;
  /** Its latest line, without credentials and visitors' addresses. */
  readonly quote: readonly Message[];
  /** Point to the pages of the causes that have its text. */
  readonly pointers: readonly Message[];
  readonly count: number;
  /** The time of its first line among those that were read, in milliseconds since 1970. */
  readonly since: number;
  /** True if it comes from a proxy, or is about a name, a connection, a login, a missing database, a full disk or a killed process. */
  readonly isSerious: boolean;
  /** True if the logs show that it began with the awaited deployment, and it has outlasted a server's start. */
  readonly isNew: boolean;
}

/** A site that a proxy has served, and for which it now finds no route. */
export interface RemovedSite {
  readonly proxy: Service;
  /** Its host names, or the router's name if the log has none. */
  readonly site: string;
  readonly router: string;
  /** The number of requests that got 404. */
  readonly count: number;
}
