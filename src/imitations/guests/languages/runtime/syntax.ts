import type { SyntaxNode } from '@lezer/common';

/** A program that has something which isn't translated. */
export class TranslationError extends Error {}

/** A part of a program's text, with its parts. */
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

  /** Its place in the program's text. */
  get start(): number {
    return this.node.from;
  }

  /** Its line in the program, from 1. */
  get line(): number {
    return this.source.slice(0, this.node.from).split('\n').length;
  }

  /** Whether it does nothing in a list of statements: a bracket, a semicolon or a comment. */
  get isSilent(): boolean {
    return /^(?:[{};:]|LineComment|BlockComment)$/.test(this.name);
  }

  /** Its text with each part given out by itself, and what stands between them. */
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

  /** The parts that mean something by themselves, without comments, brackets and commas. */
  get values(): readonly Part[] {
    return this.parts.filter(({ name }) => !/^(?:[^\w\u26a0]+|LineComment|BlockComment)$/.test(name));
  }

  /** The three lists of `(a; b; c)`. Declarations have their semicolon in them. */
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

  /** Whether a sign or word is among its parts. */
  has(text: string): boolean {
    return this.parts.some((one) => one.name === text || (one.text === text && !one.node.firstChild));
  }
}
