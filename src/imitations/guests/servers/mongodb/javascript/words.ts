/** A token of JavaScript source. */
export interface Word {
  readonly kind: 'name' | 'number' | 'text' | 'template' | 'pattern' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
  /** True if the token is the first on its line. */
  readonly first: boolean;
}

const form =
  /(?<space>\s+|\/\/[^\n]*|\/\*[\s\S]*?\*\/)|(?<number>0x[\da-f]+|\d+(?:\.\d+)?(?:e[+-]?\d+)?)|(?<text>"(?:[^"\\]|\\[\s\S])*"|'(?:[^'\\]|\\[\s\S])*')|(?<template>`(?:[^`\\]|\\[\s\S])*`)|(?<name>[\w$\u0080-\uffff]+)|(?<sign>=>|\.{3}|===|!==|==|!=|<=|>=|&&|\|\||\?\?|\?\.(?!\d)|\+\+|--|\+=|-=|\*=|\/=|[-+*/%=<>!?:;,.(){}[\]~&|^])/iy;
const pattern = /\/((?:[^/\\\n[]|\\.|\[(?:[^\]\\\n]|\\.)*\])+)\/[a-z]*/y;

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '\0', '\n': '' };

/** Resolves the escape sequences in the contents of a string literal. */
export const unescapeLiteral = (text: string): string =>
  text.replace(/\\(?:u([\da-f]{4})|([\s\S]))/gi, (_, code: string | undefined, one: string) =>
    code === undefined ? (escapes[one] ?? one) : String.fromCharCode(Number.parseInt(code, 16)),
  );

export class JavaScriptError extends Error {}

export function tokenizeJavaScript(source: string): readonly Word[] {
  const words: Word[] = [];
  let first = true;
  let at = 0;
  while (at < source.length) {
    const before = words.at(-1);
    // A slash after a value is a division, not the start of a regular expression.
    const isValue = before && (/^(?:name|number|text|template)$/.test(before.kind) || /^[)\]}]$/.test(before.text));
    pattern.lastIndex = at;
    const regular = source[at] === '/' && !/^\/[/*]/.test(source.slice(at, at + 2)) && !isValue && pattern.exec(source);
    form.lastIndex = at;
    const match = regular || form.exec(source);
    if (!match) throw new JavaScriptError(`SyntaxError: Invalid or unexpected token (${source[at]})`);
    const [kind = 'pattern', text = match[0]] = regular
      ? []
      : (Object.entries(match.groups ?? {}).find(([, one]) => one !== undefined) ?? []);
    if (kind === 'space') first ||= text.includes('\n');
    else {
      words.push({ kind: kind as Word['kind'], text, at, first });
      first = false;
    }
    at += match[0].length;
  }
  return words;
}
