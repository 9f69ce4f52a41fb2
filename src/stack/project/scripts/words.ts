// Splits a script into words and operators. It accepts any text, as Makefiles, PowerShell and manuals come here too.
import { variableForms } from './variables';

export interface WordPart {
  /** A `substitution` is the script in `$(…)`, and a `process` is that in `<(…)`. */
  readonly kind: 'text' | 'variable' | 'substitution' | 'process';
  readonly text: string;
  readonly isQuoted: boolean;
}

export type Word = readonly WordPart[];

/** A command before its variables are expanded. */
export interface Statement {
  readonly words: Word[];
  readonly inputs: Word[];
  readonly outputs: Word[];
  /** The texts of its here-documents. */
  readonly documents: string[];
  /** The operator or line break after it. */
  end: string;
}

const blank = /(?:[ \t]|[\\`]\n)+|#.*/y;
const operator = /&&|\|[|&]?|[;&()\n]/y;
const documentStart = /<<-?[ \t]*\\?["']?([\w-]+)["']?/y;
const descriptorCopy = /\d?[<>]&[\d-]/y;
const redirection = /(?:[\d&]?>[>|]?|<<<|<(?!\())[ \t]*/y;
const variable = new RegExp(variableForms, 'y');
const template = /(\$?\{\{.{0,200}?\}\})/;
const singleQuoted = /'([^']*)'/y;
const backticks = /`([^`\n]+)`/y;
/** A backslash before a letter stays, as it separates the folders of a Windows path. */
const escaped = /\\([^\w.])/y;
const plainText = /[^ \t\n;&|()<>][^ \t\n;&|()<>"'`$\\{]*/y;
const quotedText = /[^"][^"`$\\{]*/y;
const doubleQuote = /"/y;
const substitutionStart = /[$<]\(/y;

const newStatement = (): Statement => ({ words: [], inputs: [], outputs: [], documents: [], end: '\n' });

class Scanner {
  #at = 0;
  readonly #openDocuments: { readonly statement: Statement; readonly marker: string }[] = [];

  constructor(private readonly text: string) {}

  *statements(): Generator<Statement> {
    let statement = newStatement();
    while (this.#at < this.text.length) {
      if (this.#take(blank) || this.#readRedirection(statement)) continue;

      const end = this.#take(operator)?.[0];
      if (end === undefined) {
        statement.words.push(this.#readWord());
        continue;
      }

      if (end === '\n') this.#readDocuments();
      statement.end = end;
      yield statement;
      statement = newStatement();
    }
    yield statement;
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.text);
    if (match) this.#at = pattern.lastIndex;
    return match;
  }

  #readRedirection(statement: Statement): boolean {
    if (this.#take(descriptorCopy)) return true;

    const marker = this.#take(documentStart)?.[1];
    if (marker !== undefined) {
      this.#openDocuments.push({ statement, marker });
      return true;
    }

    const sign = this.#take(redirection)?.[0];
    if (sign !== undefined) statement[sign.startsWith('<') ? 'inputs' : 'outputs'].push(this.#readWord());
    return sign !== undefined;
  }

  #readDocuments(): void {
    for (const { statement, marker } of this.#openDocuments.splice(0)) {
      const lastLine = new RegExp(String.raw`^[ \t]*${marker}[ \t]*$`, 'gm');
      const start = this.#at;
      const end = this.#take(lastLine)?.index;
      if (end === undefined) this.#at = this.text.length;
      statement.documents.push(this.text.slice(start, end));
    }
  }

  #readWord(): Word {
    const parts: WordPart[] = [];
    let isQuoted = false;
    for (;;) {
      if (this.#take(doubleQuote)) {
        isQuoted = !isQuoted;
        continue;
      }

      const literal = isQuoted ? undefined : this.#take(singleQuoted)?.[1];
      if (literal !== undefined) {
        // A template is filled in before the shell sees the quotes.
        for (const [index, text] of literal.split(template).entries())
          parts.push({ kind: index % 2 === 0 ? 'text' : 'variable', text, isQuoted: true });
        continue;
      }

      const part = this.#readPart(isQuoted);
      if (!part) return parts;
      parts.push({ ...part, isQuoted });
    }
  }

  #readPart(isQuoted: boolean): Omit<WordPart, 'isQuoted'> | undefined {
    const name = this.#take(variable)?.[0];
    if (name !== undefined) return { kind: 'variable', text: name };

    const start = this.#take(substitutionStart)?.[0];
    if (start) return { kind: start === '<(' ? 'process' : 'substitution', text: this.#readToParenthesis() };

    const script = this.#take(backticks)?.[1];
    if (script !== undefined) return { kind: 'substitution', text: script };

    const text = this.#take(escaped)?.[1]?.replace('\n', '') ?? this.#take(isQuoted ? quotedText : plainText)?.[0];
    return text === undefined ? undefined : { kind: 'text', text };
  }

  #readToParenthesis(): string {
    const start = this.#at;
    for (let depth = 1; depth > 0 && this.#at < this.text.length; this.#at++) {
      if (this.text[this.#at] === '(') depth++;
      if (this.text[this.#at] === ')') depth--;
    }
    return this.text.slice(start, this.#at - 1);
  }
}

export const splitStatements = (script: string): Statement[] => [
  ...new Scanner(script.replaceAll('\r\n', '\n')).statements(),
];
