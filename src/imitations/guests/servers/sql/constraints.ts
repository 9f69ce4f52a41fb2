// Enforces `CHECK` constraints and foreign keys.
import { expression } from './expression';
import { isCalled, scopeOf } from './places';
import type { Dialect, Value } from './reader';
import { Reader, SqlError } from './reader';
import { bareTableName } from './schemas';
import type { Session } from './session';
import type { Constraint, Table, Tables } from './tables';

/** Returns a table's constraints, each with its name, generated if needed, and its SQL definition. */
export function constraintsOf(
  { constraints = [] }: Table,
  table: string,
  dialect: Dialect,
  quoted = (name: string) => name,
  parentName = quoted,
) {
  return constraints.map((rule) => {
    const { check, columns, parent = '', keys = [], actions } = rule;
    const number = constraints.filter((one) => !one.name && !one.check === !check).indexOf(rule) + 1;
    const end = dialect === 'mysql' ? [check ? 'chk' : 'ibfk', number] : [...columns, check ? 'check' : 'fkey'];
    const list = (names: readonly string[]) =>
      names.length > 0 ? ` (${names.map((one) => quoted(one)).join(', ')})` : '';
    const text = check
      ? `CHECK ${check}`
      : `FOREIGN KEY${list(columns)} REFERENCES ${parentName(parent)}${list(keys)} ${actions}`.trim();
    return { ...rule, name: rule.name || [bareTableName(table), ...end].join('_'), text };
  });
}

/** Returns true if a row violates a `CHECK`. A condition that the simulation can't evaluate is ignored. */
function breaks(check: string, name: string, table: Table, row: Value[], session: Session): boolean {
  try {
    const value = expression(new Reader(check, session.dialect)).of(
      scopeOf([{ name, table, rows: [] }], [row], session),
    );
    return value === false && !(session.dialect === 'mysql' && /^5\.[\d.]+$/.test(String(session.known.version)));
  } catch (error) {
    if (error instanceof SqlError) return false;
    throw error;
  }
}

type Rows = Table['rows'];

const hasOnlyGrown = ({ rows }: Table, old: Rows): boolean => old.every((row, at) => rows[at] === row);

/** Returns the rows that a statement added or changed. */
function freshRows(table: Table, old: Rows): Rows {
  if (hasOnlyGrown(table, old)) return table.rows.slice(old.length);
  const known = new Set(old);
  return table.rows.filter((row) => !known.has(row));
}

/**
 * Checks one constraint against the rows that a statement changed, and applies foreign key actions. Returns true if an
 * action changed more rows.
 */
function enforce(
  tables: Tables,
  key: string,
  rule: Constraint & { text: string },
  before: ReadonlyMap<Table, Rows>,
  session: Session,
  isUpdate: boolean,
): boolean {
  const { dialect, known } = session;
  const [table, name, parentName] = [tables[key]!, bareTableName(key), bareTableName(rule.parent ?? '')];
  const fresh = freshRows(table, before.get(table)!);
  const broken = fresh.find((row) => rule.check && breaks(rule.check, name, table, row, session));
  if (broken)
    throw dialect === 'mysql'
      ? new SqlError(`Check constraint '${rule.name}' is violated.`, '3819 (HY000)')
      : new SqlError(
          `new row for relation "${name}" violates check constraint "${rule.name}"\nDETAIL:  Failing row contains (${broken.map((one) => one ?? 'null').join(', ')}).`,
        );
  const parent = tables[rule.parent ?? ''];
  if (!parent?.columns || known['@@foreign_key_checks'] === 0 || known['@@session_replication_role'] === 'replica')
    return false;
  const keys = rule.keys?.length ? rule.keys : parent.primary;
  const placesOf = ({ columns }: Table, names: readonly string[]) =>
    names.map((one) => columns.findIndex((column) => isCalled(column, one, session)));
  const [own, theirs] = [placesOf(table, rule.columns), placesOf(parent, keys)];
  const keyOf = (row: Value[], at: readonly number[]) => at.map((one) => row[one]).join(', ');
  const small = (row: Value[], at: readonly number[]) => keyOf(row, at).toLowerCase();
  const old = before.get(parent)!;
  const hasParent = (row: Value[]) =>
    parent.rows.some((one) => own.every((at, index) => row[at] === one[theirs[index]!]));
  if (fresh.length < 100 && hasOnlyGrown(parent, old) && fresh.every(hasParent)) return false;
  const added = new Set(fresh);
  const there = new Set(parent.rows.map((row) => small(row, theirs)));
  const were = new Map(old.map((row, at) => [small(row, theirs), at]));
  const lost = new Set(
    table.rows.filter(
      (row) =>
        own.every((at) => (row[at] ?? null) !== null) &&
        !there.has(small(row, own)) &&
        (were.has(small(row, own)) || added.has(row)),
    ),
  );
  const [first] = lost;
  if (!first || theirs.includes(-1)) return false;
  const isChild = !were.has(small(first, own));
  const action = isChild
    ? ''
    : new RegExp(`ON ${isUpdate ? 'UPDATE' : 'DELETE'} (CASCADE|SET NULL)`).exec(rule.actions ?? '')?.[1];
  if (!action && dialect === 'mysql')
    throw new SqlError(
      `Cannot ${isChild ? 'add or update a child' : 'delete or update a parent'} row: a foreign key constraint fails (\`${session.database}\`.\`${name}\`, CONSTRAINT \`${rule.name}\` ${rule.text})`,
      `${isChild ? 1452 : 1451} (23000)`,
    );
  if (!action)
    throw new SqlError(
      isChild
        ? `insert or update on table "${name}" violates foreign key constraint "${rule.name}"\nDETAIL:  Key (${rule.columns.join(', ')})=(${keyOf(first, own)}) is not present in table "${parentName}".`
        : `update or delete on table "${parentName}" violates foreign key constraint "${rule.name}" on table "${name}"\nDETAIL:  Key (${keys.join(', ')})=(${keyOf(first, own)}) is still referenced from table "${name}".`,
    );
  table.rows = table.rows.flatMap((row) => {
    if (!lost.has(row)) return [row];
    // An update keeps the order of rows, so the changed parent is at its old index.
    const next = action === 'CASCADE' ? parent.rows[were.get(small(row, own))!] : undefined;
    return action === 'CASCADE' && !isUpdate
      ? []
      : [row.map((value, at) => (own.includes(at) ? (next?.[theirs[own.indexOf(at)]!] ?? null) : value))];
  });
  return true;
}

/** Runs a statement, and rolls back its row changes if they violate a constraint. */
export function runWithConstraints<Result>(reader: Reader, session: Session, run: () => Result): Result {
  const { dialect, data } = session;
  const databases = Object.values(data.databases).filter((one) =>
    Object.values(one).some(({ constraints }) => constraints),
  );
  if (!reader.seesName(/^(?:insert|update|delete|replace|copy)$/) || reader.sees('insert ignore')) return run();
  const isUpdate = reader.sees('update');
  const before = new Map(databases.flatMap(Object.values<Table>).map((table) => [table, table.rows.slice()]));
  const quoted = (name: string) => `\`${name}\``;
  try {
    const result = run();
    const step = (tables: Tables) =>
      Object.entries(tables).some(([name, table]) =>
        constraintsOf(table, name, dialect, quoted).some((rule) =>
          enforce(tables, name, rule, before, session, isUpdate),
        ),
      );
    while (databases.some(step));
    return result;
  } catch (error) {
    for (const [table, rows] of before) table.rows = rows;
    throw error;
  }
}
