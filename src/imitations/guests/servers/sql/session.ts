import type { Scope } from './expression';
import type { Dialect, Value } from './reader';
import type { Slots } from './slots';
import type { Primary, Standby } from './standby';
import type { Data, Table } from './tables';

/** The context in which an SQL statement runs, including its user and database. */
export interface Session {
  readonly data: Data;
  readonly dialect: Dialect;
  readonly user: string;
  database: string;
  readonly known: Record<string, Value>;
  /** Values that `SET` and `INSERT` stored for the connection's later statements, keyed like `known`. */
  readonly variables: Record<string, Value>;
  readonly query: Scope['query'];
  /** Returns the standbys that follow this server. */
  readonly standbys?: () => readonly Standby[];
  readonly slots?: Slots;
  /** Returns this standby's primary, if it responds. */
  readonly followed?: () => Primary | undefined;
  /** The results that `WITH` defined for the current query. */
  readonly named?: ReadonlyMap<string, Table>;
  /** The `search_path` of the view being evaluated. */
  readonly path?: string;
  transaction?: Transaction | undefined;
  /** True if MySQL skips privilege checks, or may get privileges from an init file that isn't read here. */
  readonly skipsGrants?: boolean;
  /** True if the client can keep a transaction open between requests. */
  holds?: boolean;
}

/** An open transaction. The client holds it between requests. */
export interface Transaction {
  /** The server's data at the start of the transaction, as JSON. */
  readonly base: string;
  /** True after an error, when PostgreSQL rejects further statements in the transaction. */
  failed?: boolean;
}
