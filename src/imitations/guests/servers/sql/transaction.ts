import type { SqlResult } from './client';
import type { Reader } from './reader';
import { SqlError } from './reader';
import type { Session, Transaction } from './session';
import type { Data } from './tables';

export const beginTransaction = ({ data }: Session): Transaction => ({ base: JSON.stringify(data) });

/** Restores the data from the start of the transaction. Auto-increment counters aren't reset. */
export function rollBack(session: Session): void {
  if (!session.transaction) return;
  const old = JSON.parse(session.transaction.base) as Data;
  for (const [database, tables] of Object.entries(old.databases))
    for (const [name, table] of Object.entries(tables))
      table.next = Math.max(table.next, session.data.databases[database]?.[name]?.next ?? 1);
  for (const part of Object.keys(session.data)) Reflect.deleteProperty(session.data, part);
  Object.assign(session.data, old);
  session.transaction = undefined;
}

/**
 * Runs `BEGIN`, `COMMIT` and `ROLLBACK`, and returns undefined for other statements. Must be called first for every
 * statement.
 */
export function transact(reader: Reader, session: Session): SqlResult | undefined {
  const { dialect, known, transaction } = session;
  const isMysql = dialect === 'mysql';
  // Simulated client libraries can't hold a transaction between requests, so their changes are already committed.
  if (reader.sees('rollback') && !transaction && !session.holds) throw reader.unknown();
  const word = ['begin', 'start transaction', 'commit', 'end', 'rollback'].find((one) => reader.take(one));
  if (word === undefined) {
    if (transaction?.failed)
      throw new SqlError('current transaction is aborted, commands ignored until end of transaction block');
    const alone = ['create database', 'drop database', 'vacuum'].find(
      (one) => !isMysql && transaction && reader.sees(one),
    );
    if (alone) throw new SqlError(`${alone.toUpperCase()} cannot run inside a transaction block`);
    // MySQL commits implicitly before each schema change.
    if (isMysql && reader.seesName(/^(?:create|alter|drop|truncate|grant|lock|unlock)$/))
      session.transaction = undefined;
    else if (known['@@autocommit'] === 0 && reader.seesName(/^(?:insert|update|delete|replace)$/))
      session.transaction ??= beginTransaction(session);
    return undefined;
  }
  if (/^(?:begin|start)/.test(word)) {
    reader.skipStatement();
    session.transaction = (!isMysql && transaction) || beginTransaction(session);
    return { tag: word.toUpperCase() };
  }
  reader.takeAny('work', 'transaction');
  // Savepoints aren't simulated, so `ROLLBACK TO` fails the transaction to keep its changes from being committed.
  if (transaction && reader.sees('to')) transaction.failed = true;
  reader.needEnd();
  const undoes = word === 'rollback' || transaction?.failed;
  if (undoes) rollBack(session);
  session.transaction = undefined;
  return { tag: undoes ? 'ROLLBACK' : 'COMMIT' };
}
