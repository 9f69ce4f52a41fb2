import type { Token } from './lexer';
import { AwkSyntaxError, builtinNames, Lexer } from './lexer';

/** An expression that can be assigned to. */
export type Target =
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'field'; readonly index: Expression }
  | { readonly type: 'element'; readonly name: string; readonly keys: readonly Expression[] };

export type Expression =
  | Target
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'text'; readonly value: string }
  | { readonly type: 'pattern'; readonly source: string }
  | { readonly type: 'in'; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly type: 'assign'; readonly operator: string; readonly target: Target; readonly value: Expression }
  | { readonly type: 'step'; readonly by: number; readonly before: boolean; readonly target: Target }
  | { readonly type: 'unary'; readonly operator: string; readonly operand: Expression }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly type: 'match'; readonly not: boolean; readonly text: Expression; readonly pattern: Expression }
  | { readonly type: 'choice'; readonly condition: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly type: 'call'; readonly name: string; readonly words: readonly Expression[] }
  | { readonly type: 'group'; readonly words: readonly Expression[] }
  | {
      readonly type: 'getline';
      readonly from?: 'file' | 'command';
      readonly source?: Expression;
      readonly into?: Target;
    };

export type Statement =
  | { readonly type: 'expression'; readonly expression: Expression }
  | {
      readonly type: 'print';
      readonly formatted: boolean;
      readonly words: readonly Expression[];
      readonly into?: { readonly operator: string; readonly target: Expression };
    }
  | { readonly type: 'block'; readonly body: readonly Statement[] }
  | { readonly type: 'if'; readonly condition: Expression; readonly yes: Statement; readonly no?: Statement }
  | { readonly type: 'while'; readonly condition: Expression; readonly body: Statement; readonly bodyFirst: boolean }
  | {
      readonly type: 'for';
      readonly first?: Statement;
      readonly condition?: Expression;
      readonly step?: Statement;
      readonly body: Statement;
    }
  | { readonly type: 'each'; readonly variable: string; readonly name: string; readonly body: Statement }
  | { readonly type: 'delete'; readonly name: string; readonly keys?: readonly Expression[] }
  | { readonly type: 'return' | 'exit'; readonly value?: Expression }
  | { readonly type: 'next' | 'nextfile' | 'break' | 'continue' };

export interface Rule {
  readonly when: 'BEGIN' | 'END' | 'record';
  readonly from?: Expression;
  readonly to?: Expression;
  /** The rule's action. Without one, the record is printed. */
  readonly body?: Statement;
}

export interface FunctionDefinition {
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, FunctionDefinition>;
}

const comparisons = new Set(['<', '<=', '==', '!=', '>', '>=']);
const assignments = new Set(['=', '+=', '-=', '*=', '/=', '%=', '^=', '**=']);
/** Returns true if the token can start an operand. Any other token ends a concatenation. */
const beginsOperand = (token: Token): boolean =>
  ['number', 'text', 'name', 'call'].includes(token.kind) ||
  (token.kind === 'word' && builtinNames.has(token.text)) ||
  (token.kind === 'sign' && ['$', '(', '-', '+', '++', '--'].includes(token.text));

/** A recursive descent parser for awk programs. */
class Parser {
  readonly #lexer: Lexer;
  #token: Token;
  /**
   * These flags turn off two operators: `>` in `print`, where it is a redirection, and `in` in the head of a `for`
   * loop.
   */
  #noGreater = false;
  #noIn = false;

  constructor(text: string) {
    this.#lexer = new Lexer(text);
    this.#token = this.#lexer.next(true);
  }

  program(): AwkProgram {
    const rules: Rule[] = [];
    const functions = new Map<string, FunctionDefinition>();
    for (this.#ends(); this.#token.kind !== 'end'; this.#ends()) {
      if (this.#takes('function') || this.#takes('func')) {
        const name = this.#token.text;
        if (this.#token.kind !== 'name' && this.#token.kind !== 'call') this.#wrong();
        this.#go();
        this.#expect('(');
        const parameters: string[] = [];
        while (!this.#takes(')')) {
          parameters.push(this.#name());
          if (!this.#is(')')) this.#expect(',');
          this.#lines();
        }
        this.#lines();
        functions.set(name, { parameters, body: this.#block() });
      } else rules.push(this.#rule());
    }
    return { rules, functions };
  }

  #rule(): Rule {
    for (const when of ['BEGIN', 'END'] as const)
      if (this.#takes(when)) {
        this.#lines();
        return { when, body: this.#block() };
      }
    if (this.#is('{')) return { when: 'record', body: this.#block() };
    const from = this.#expression();
    let to: Expression | undefined;
    if (this.#takes(',')) {
      this.#lines();
      to = this.#expression();
    }
    return { when: 'record', from, ...(to && { to }), ...(this.#is('{') && { body: this.#block() }) };
  }

  // Parsing statements

  #block(): Statement {
    this.#expect('{');
    const body: Statement[] = [];
    for (this.#ends(); !this.#takes('}'); this.#ends()) body.push(this.#statement());
    return { type: 'block', body };
  }

  /** Parses the body of an `if` or a loop. */
  #inner(): Statement {
    this.#lines();
    if (this.#takes(';')) return { type: 'block', body: [] };
    return this.#statement();
  }

  #statement(): Statement {
    if (this.#is('{')) return this.#block();
    if (this.#takes('if')) {
      const condition = this.#condition();
      const yes = this.#inner();
      // An `else` may follow the `;` or newline that ends the statement.
      while (this.#is(';') || this.#token.kind === 'end line') this.#go();
      if (!this.#takes('else')) return { type: 'if', condition, yes };
      return { type: 'if', condition, yes, no: this.#inner() };
    }
    if (this.#takes('while')) {
      const condition = this.#condition();
      return { type: 'while', condition, body: this.#inner(), bodyFirst: false };
    }
    if (this.#takes('do')) {
      const body = this.#inner();
      this.#ends();
      if (!this.#takes('while')) this.#wrong();
      const condition = this.#condition();
      this.#over();
      return { type: 'while', condition, body, bodyFirst: true };
    }
    if (this.#takes('for')) return this.#loop();
    const simple = this.#simple();
    this.#over();
    return simple;
  }

  #condition(): Expression {
    this.#expect('(');
    const condition = this.#expression();
    this.#expect(')');
    return condition;
  }

  #loop(): Statement {
    this.#expect('(');
    this.#noIn = true;
    const first = this.#is(';') ? undefined : this.#simple();
    this.#noIn = false;
    if (first?.type === 'expression' && first.expression.type === 'variable' && this.#takes('in')) {
      const name = this.#name();
      this.#expect(')');
      return { type: 'each', variable: first.expression.name, name, body: this.#inner() };
    }
    this.#expect(';');
    this.#lines();
    const condition = this.#is(';') ? undefined : this.#expression();
    this.#expect(';');
    this.#lines();
    const step = this.#is(')') ? undefined : this.#simple();
    this.#expect(')');
    const body = this.#inner();
    return { type: 'for', body, ...(first && { first }), ...(condition && { condition }), ...(step && { step }) };
  }

  #simple(): Statement {
    for (const type of ['next', 'nextfile', 'break', 'continue'] as const) if (this.#takes(type)) return { type };
    for (const type of ['return', 'exit'] as const)
      if (this.#takes(type)) return { type, ...(!this.#isOver() && { value: this.#expression() }) };
    if (this.#takes('delete')) {
      const name = this.#name();
      return { type: 'delete', name, ...(this.#takes('[') && { keys: this.#list(']') }) };
    }
    if (this.#takes('print')) return this.#print(false);
    if (this.#takes('printf')) return this.#print(true);
    return { type: 'expression', expression: this.#expression() };
  }

  #print(formatted: boolean): Statement {
    const words: Expression[] = [];
    this.#noGreater = true;
    const ends = () => this.#isOver() || ['>', '>>', '|'].includes(this.#sign());
    while (!ends()) {
      words.push(this.#expression());
      if (!this.#takes(',')) break;
      this.#lines();
    }
    const operator = this.#sign();
    const [only] = words;
    const flat = words.length === 1 && only?.type === 'group' ? only.words : words;
    let into: Extract<Statement, { type: 'print' }>['into'];
    if (['>', '>>', '|'].includes(operator)) {
      this.#go();
      into = { operator, target: this.#expression() };
    }
    this.#noGreater = false;
    return { type: 'print', formatted, words: flat, ...(into && { into }) };
  }

  // Parsing expressions, from lowest to highest precedence

  #expression(): Expression {
    const left = this.#choice();
    if (!assignments.has(this.#sign())) return left;
    if (left.type !== 'variable' && left.type !== 'field' && left.type !== 'element') this.#wrong();
    const operator = this.#token.text.replace('**', '^');
    this.#go();
    this.#lines();
    return { type: 'assign', operator, target: left as Target, value: this.#expression() };
  }

  #choice(): Expression {
    const condition = this.#either();
    if (!this.#takes('?')) return condition;
    this.#lines();
    const yes = this.#expression();
    this.#lines();
    this.#expect(':');
    this.#lines();
    return { type: 'choice', condition, yes, no: this.#expression() };
  }

  #either(): Expression {
    let left = this.#both();
    while (this.#takes('||')) {
      this.#lines();
      left = { type: 'binary', operator: '||', left, right: this.#both() };
    }
    return left;
  }

  #both(): Expression {
    let left = this.#member();
    while (this.#takes('&&')) {
      this.#lines();
      left = { type: 'binary', operator: '&&', left, right: this.#member() };
    }
    return left;
  }

  #member(): Expression {
    let left = this.#matching();
    while (!this.#noIn && this.#takes('in'))
      left = { type: 'in', keys: left.type === 'group' ? left.words : [left], name: this.#name() };
    return left;
  }

  #matching(): Expression {
    let text = this.#compared();
    while (this.#sign() === '~' || this.#sign() === '!~') {
      const not = this.#sign() === '!~';
      this.#go();
      text = { type: 'match', not, text, pattern: this.#compared() };
    }
    return text;
  }

  #compared(): Expression {
    let left = this.#joined();
    while (comparisons.has(this.#sign()) && !(this.#noGreater && this.#is('>'))) {
      const operator = this.#sign();
      this.#go();
      left = { type: 'binary', operator, left, right: this.#joined() };
    }
    return left;
  }

  /** Parses a concatenation of adjacent operands. */
  #joined(): Expression {
    let left = this.#sum();
    while (beginsOperand(this.#token) && !['+', '-'].includes(this.#sign()))
      left = { type: 'binary', operator: ' ', left, right: this.#sum() };
    return this.#fromCommand(left);
  }

  /** Parses `"command" | getline`. */
  #fromCommand(command: Expression): Expression {
    let left = command;
    while (this.#is('|') || this.#is('|&')) {
      const before = this.#token;
      this.#go();
      if (!this.#takes('getline')) {
        // This `|` is the pipe of a `print` statement, so put the token back.
        this.#pushed.push(this.#token);
        this.#token = before;
        return left;
      }
      const into = this.#into();
      left = { type: 'getline', from: 'command', source: left, ...(into && { into }) };
    }
    return left;
  }

  #sum(): Expression {
    let left = this.#product();
    while (this.#is('+') || this.#is('-')) {
      const operator = this.#sign();
      this.#go();
      left = { type: 'binary', operator, left, right: this.#product() };
    }
    return left;
  }

  #product(): Expression {
    let left = this.#signed();
    while (['*', '/', '%'].includes(this.#sign())) {
      const operator = this.#sign();
      this.#go();
      left = { type: 'binary', operator, left, right: this.#signed() };
    }
    return left;
  }

  #signed(): Expression {
    const operator = this.#sign();
    if (!['!', '-', '+'].includes(operator)) return this.#power();
    this.#go();
    return { type: 'unary', operator, operand: this.#signed() };
  }

  #power(): Expression {
    const left = this.#stepped();
    if (!this.#takes('^') && !this.#takes('**')) return left;
    return { type: 'binary', operator: '^', left, right: this.#signed() };
  }

  #stepped(): Expression {
    const operator = this.#sign();
    if (operator === '++' || operator === '--') {
      this.#go();
      return { type: 'step', by: operator === '++' ? 1 : -1, before: true, target: this.#target() };
    }
    const operand = this.#operand();
    const after = this.#sign();
    if (operand.type !== 'variable' && operand.type !== 'field' && operand.type !== 'element') return operand;
    if (after !== '++' && after !== '--') return operand;
    this.#go(false);
    return { type: 'step', by: after === '++' ? 1 : -1, before: false, target: operand };
  }

  #target(): Target {
    const operand = this.#operand();
    if (operand.type !== 'variable' && operand.type !== 'field' && operand.type !== 'element') return this.#wrong();
    return operand;
  }

  #into(): Target | undefined {
    return this.#token.kind === 'name' || this.#is('$') ? this.#target() : undefined;
  }

  #operand(): Expression {
    const { kind, text } = this.#token;
    if (this.#takes('$')) {
      const operator = this.#sign();
      if (operator === '++' || operator === '--') return { type: 'field', index: this.#stepped() };
      if (operator !== '-' && operator !== '+') return { type: 'field', index: this.#operand() };
      this.#go();
      return { type: 'field', index: { type: 'unary', operator, operand: this.#operand() } };
    }
    if (this.#takes('(')) {
      const [noIn, noGreater] = [this.#noIn, this.#noGreater];
      this.#noIn = false;
      this.#noGreater = false;
      const words = this.#list(')');
      this.#noIn = noIn;
      this.#noGreater = noGreater;
      if (words.length === 0) this.#wrong();
      return { type: 'group', words };
    }
    if (kind === 'number') {
      this.#go(false);
      return { type: 'number', value: Number(text) };
    }
    if (kind === 'text') {
      this.#go(false);
      return { type: 'text', value: text };
    }
    if (kind === 'pattern') {
      this.#go(false);
      return { type: 'pattern', source: text };
    }
    if (kind === 'call') {
      this.#go();
      this.#expect('(');
      return { type: 'call', name: text, words: this.#list(')') };
    }
    if (this.#takes('getline')) {
      const into = this.#into();
      if (!this.#takes('<')) return { type: 'getline', ...(into && { into }) };
      return { type: 'getline', from: 'file', source: this.#stepped(), ...(into && { into }) };
    }
    if (kind === 'word' && builtinNames.has(text)) {
      this.#go(false);
      if (this.#is('(')) {
        this.#go();
        return { type: 'call', name: text, words: this.#list(')') };
      }
      if (text !== 'length') this.#wrong();
      return { type: 'call', name: text, words: [] };
    }
    const name = this.#name();
    if (!this.#takes('[')) return { type: 'variable', name };
    return { type: 'element', name, keys: this.#list(']') };
  }

  /** Parses comma-separated expressions up to the closing token `end`. */
  #list(end: string): Expression[] {
    const words: Expression[] = [];
    const noIn = this.#noIn;
    this.#noIn = false;
    this.#lines();
    while (!this.#is(end)) {
      words.push(this.#expression());
      this.#lines();
      if (!this.#takes(',')) break;
      this.#lines();
    }
    this.#noIn = noIn;
    if (!this.#is(end)) this.#wrong();
    this.#go(false);
    return words;
  }

  // Reading tokens

  readonly #pushed: Token[] = [];

  /** Advances to the next token. `value` is true if an operand may start there. */
  #go(value = true): void {
    this.#token = this.#pushed.pop() ?? this.#lexer.next(value);
  }

  #sign(): string {
    return this.#token.kind === 'sign' ? this.#token.text : '';
  }

  #is(text: string): boolean {
    return (this.#token.kind === 'sign' || this.#token.kind === 'word') && this.#token.text === text;
  }

  #takes(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#go(text !== ')' && text !== ']');
    return true;
  }

  #expect(text: string): void {
    if (!this.#is(text)) this.#wrong();
    this.#go();
  }

  #name(): string {
    const { kind, text } = this.#token;
    if (kind !== 'name') this.#wrong();
    this.#go(false);
    return text;
  }

  /** Skips newlines. */
  #lines(): void {
    while (this.#token.kind === 'end line') this.#go();
  }

  /** Skips newlines and semicolons. */
  #ends(): void {
    while (this.#token.kind === 'end line' || this.#is(';')) this.#go();
  }

  #isOver(): boolean {
    return ['end line', 'end'].includes(this.#token.kind) || this.#is(';') || this.#is('}') || this.#is(')');
  }

  /** Consumes the end of a statement, or throws a syntax error. */
  #over(): void {
    if (!this.#isOver() || this.#is(')')) this.#wrong();
    if (!this.#is('}') && this.#token.kind !== 'end') this.#go();
  }

  #wrong(): never {
    throw new AwkSyntaxError(this.#token.text === '\n' ? 'end of line' : this.#token.text, this.#token.line);
  }
}

/** Parses an awk program. Throws `AwkSyntaxError`. */
export function parseAwk(text: string): AwkProgram {
  return new Parser(text).program();
}
