import type { SyntaxNode } from '@lezer/common';

/** Thrown if a program uses syntax that the translator doesn't support. */
export class TranslationError extends Error {}

/** A node of a program's syntax tree, with access to its source text and its children. */
export class Part {
  constructor(
    private readonly node: SyntaxNode,
    private readonly source: string,
  ) {}

  get name(): string {
    return this.node.name;
  }

  get text(): string {
    return this.source.slice(this.node.from, this.node.to);
  }

  /** The node's offset in the source. */
  get start(): number {
    return this.node.from;
  }

  /** The node's line number, starting at 1. */
  get line(): number {
    return this.source.slice(0, this.node.from).split('\n').length;
  }

  /** True if the node has no effect in a list of statements: a brace, a semicolon, a colon or a comment. */
  get isSilent(): boolean {
    return /^(?:[{};:]|LineComment|BlockComment)$/.test(this.name);
  }

  /** Splits the node into its children and the strings between them. */
  split(): readonly (string | Part)[] {
    const all: (string | Part)[] = [];
    let at = this.node.from;
    for (let one = this.node.firstChild; one; one = one.nextSibling) {
      all.push(this.source.slice(at, one.from), new Part(one, this.source));
      at = one.to;
    }
    return [...all, this.source.slice(at, this.node.to)];
  }

  get parts(): readonly Part[] {
    const parts: Part[] = [];
    for (let one = this.node.firstChild; one; one = one.nextSibling) parts.push(new Part(one, this.source));
    return parts;
  }

  /** The node's children, without comments and punctuation. */
  get values(): readonly Part[] {
    return this.parts.filter(({ name }) => !/^(?:[^\w\u26a0]+|LineComment|BlockComment)$/.test(name));
  }

  /** The three clauses of a `for (a; b; c)` header. A declaration includes its own semicolon. */
  get clauses(): readonly (readonly Part[])[] {
    const clauses: Part[][] = [[], [], []];
    let at = 0;
    for (const one of this.parts) {
      if (!/^[(),;]$/.test(one.name)) clauses[at]?.push(one);
      if (one.text.endsWith(';')) at++;
    }
    return clauses;
  }

  get(...names: readonly string[]): Part | undefined {
    return this.parts.find(({ name }) => names.includes(name));
  }

  all(...names: readonly string[]): readonly Part[] {
    return this.parts.filter(({ name }) => names.includes(name));
  }

  /** Returns true if the node has a child with this name, or a token with this text. */
  has(text: string): boolean {
    return this.parts.some((one) => one.name === text || (one.text === text && !one.node.firstChild));
  }
}
