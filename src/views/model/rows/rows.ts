/** The rows of the trees, as plain data. Rows are compared, so they hold texts instead of API objects. */
import type { ConnectionQuestion, TriedConnection } from '../../../trials/connections/connection';

export type DataType = 'secret' | 'config' | 'volume';
export type ObjectType = 'node' | 'service' | 'task' | 'network' | 'container' | DataType;

/** The Docker object behind a row, which commands act on. */
export interface RowObject {
  readonly type: ObjectType;
  readonly id: string;
  readonly name: string;
  /** The container of a running task. */
  readonly containerID?: string;
  /** The host name of the container's node. */
  readonly node?: string;
}

/** A codicon and the ID of a theme colour. */
export interface RowIcon {
  readonly name: string;
  readonly color?: string;
}

export interface Row {
  /** An ID that is stable for the object's life. Selection and expansion depend on it. */
  readonly id: string;
  readonly kind: ObjectType | 'history' | 'group' | 'fact' | 'connection' | 'connections';
  readonly object?: RowObject | undefined;
  /** The connection that the row stands for. */
  readonly connection?: TriedConnection;
  /** The query that Ask DNS sends from this row, if the row names a connection. */
  readonly dnsQuestion?: ConnectionQuestion | undefined;
  readonly label: string;
  /** The side bar has room for about 35 characters with the label. The main fact comes first, and the hover has the rest. */
  readonly description: string;
  readonly icon: RowIcon;
  /** The row's space-separated tags, which menus match as `viewItem`. */
  readonly context: string;
  readonly folding: 'none' | 'folded' | 'unfolded';
}

/** Builds the rows of one tree from the cluster's objects. */
export interface RowSource {
  /** Reads objects that the model lists only on demand. */
  prepare?(): Promise<void>;
  roots(): Row[];
  children(row: Row): Row[];
  /** Returns a row's tooltip as Markdown. It is called on hover. */
  tooltip(row: Row): string;
}

export const colors = {
  good: 'testing.iconPassed',
  bad: 'testing.iconFailed',
  warn: 'charts.yellow',
  busy: 'charts.blue',
  off: 'disabledForeground',
} as const;

/** Compares names in natural order: `web.2` before `web.10`. */
const collator = new Intl.Collator('en', { numeric: true });
export const byName = (a: string, b: string): number => collator.compare(a, b);

/** Joins the non-empty parts of a description. */
export function joinDescription(...parts: (string | undefined | false)[]): string {
  return parts.filter((part) => part).join(' · ');
}
