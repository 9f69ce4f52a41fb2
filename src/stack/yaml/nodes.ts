import type { Range } from './values';

/** A node of the YAML syntax tree, before aliases and scalars are resolved. */
export type Node = Scalar | List | Mapping | Alias;

interface NodeBase {
  /** The node's range, or undefined if only the slow, error-tolerant parser can determine it. */
  readonly range: Range | undefined;
  readonly anchor?: string | undefined;
}

export interface Scalar extends NodeBase {
  readonly kind: 'scalar';
  /** The scalar's content, after quotes, escapes, folding and indentation are processed. */
  readonly text: string;
  readonly style: 'plain' | 'quoted' | 'block';
  readonly tag?: string | undefined;
}

export interface List extends NodeBase {
  readonly kind: 'list';
  readonly items: readonly Node[];
}

export interface Mapping extends NodeBase {
  readonly kind: 'mapping';
  readonly entries: readonly Entry[];
}

export interface Entry {
  readonly key: Node;
  /** The value, or null if the key has no colon. */
  readonly value: Node | null;
}

/** A reference to the node with the anchor `name`. */
export interface Alias extends NodeBase {
  readonly kind: 'alias';
  readonly name: string;
}
