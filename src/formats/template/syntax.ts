/**
 * A node of a template's syntax tree. `at` is the offset in the text; `source` is an operand as Go prints it in errors.
 */
export type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'action'; readonly pipeline: Pipeline }
  | {
      readonly kind: 'if' | 'with' | 'range';
      readonly pipeline: Pipeline;
      readonly then: readonly Node[];
      readonly otherwise: readonly Node[];
    }
  | { readonly kind: 'template'; readonly name: string; readonly pipeline: Pipeline | undefined; readonly at: number }
  | { readonly kind: 'break' | 'continue' };

/** A sequence of commands, each of which gets the previous result as its last argument. */
export interface Pipeline {
  readonly declares: readonly string[];
  /** True if the pipeline assigns to existing variables (`=`) instead of declaring them (`:=`). */
  readonly assigns: boolean;
  readonly commands: readonly Command[];
  readonly at: number;
}

export interface Command {
  readonly operands: readonly Operand[];
  readonly at: number;
}

export type Operand =
  | { readonly kind: 'literal'; readonly value: unknown; readonly source: string; readonly at: number }
  | { readonly kind: 'dot'; readonly source: string; readonly at: number }
  | { readonly kind: 'nil'; readonly source: string; readonly at: number }
  | { readonly kind: 'function'; readonly name: string; readonly source: string; readonly at: number }
  | {
      readonly kind: 'chain';
      /** The value whose fields are read: the dot, a variable, or a pipeline in parentheses. */
      readonly of: 'dot' | { readonly variable: string } | { readonly pipeline: Pipeline };
      readonly fields: readonly string[];
      readonly source: string;
      readonly at: number;
    };

/** A parsed template, with the named templates that it defines. */
export interface Definitions {
  readonly main: readonly Node[];
  readonly named: ReadonlyMap<string, readonly Node[]>;
}
