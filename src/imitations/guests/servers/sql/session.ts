import type { Scope } from './expression';
import type { Dialect, Value } from './reader';
import type { Slots } from './slots';
import type { Primary, Standby } from './standby';
import type { Data, Table } from './tables';

/** User and place of a statement. */
export interface Session {
  readonly data: Data;
  readonly dialect: Dialect;
  readonly user: string;
  database: string;
  readonly known: Record<string, Value>;
  /** Values that `SET` and `INSERT` left for later statements of the connection, by the names that `known` has. */
  readonly variables: Record<string, Value>;
  readonly query: Scope['query'];
  /** The standbys that follow the server, and its replication slots. */
  readonly standbys?: () => readonly Standby[];
  readonly slots?: Slots;
  /** The primary of a standby, while that answers. */
  readonly followed?: () => Primary | undefined;
  /** The results that `WITH` named for the query at hand. */
  readonly named?: ReadonlyMap<string, Table>;
  /** The `search_path` of the view at hand. */
  readonly path?: string;
  transaction?: Transaction | undefined;
  /** MySQL checks no rights, or has some from a file that isn't read here. */
  readonly skipsGrants?: boolean;
  /** Its client holds a transaction between requests. */
  holds?: boolean;
}

/** A transaction that is open. Between two requests its client holds it. */
export interface Transaction {
  /** The server's data at its start, as JSON. */
  readonly base: string;
  /** PostgreSQL takes no more statements after an error. */
  failed?: boolean;
}
