// The syntax of Traefik's rules, such as ``Host(`a.test`) && !PathPrefix(`/x`)``, in versions 2 and 3.
import { closestSpelling } from '../../spelling';

export type RuleSyntax = 'v2' | 'v3';
export type RuleProtocol = 'http' | 'tcp';

export interface MatcherCall {
  readonly name: string;
  readonly values: readonly string[];
  /** The offsets of the call's name, and of the end of its closing bracket. */
  readonly start: number;
  readonly end: number;
}

export type Condition =
  | { readonly call: MatcherCall }
  | { readonly not: Condition }
  | { readonly operator: '&&' | '||'; readonly left: Condition; readonly right: Condition };

export interface ParsedRule {
  readonly condition: Condition;
  readonly calls: readonly MatcherCall[];
}

export interface RuleFault {
  /** `parsing` for a mistake of syntax or an unknown matcher, and `adding` for values that a matcher refuses. */
  readonly step: 'parsing' | 'adding';
  /** Traefik's words, or nothing if they aren't known. */
  readonly error: string;
  readonly start: number;
  readonly end: number;
  /** The matcher that was probably meant. */
  readonly nearest?: string | undefined;
}

/** Each matcher with the numbers of values that it takes. A matcher of version 2 takes a list. */
const matchers: Readonly<Record<RuleProtocol, Record<RuleSyntax, Readonly<Record<string, readonly number[]>>>>> = {
  http: {
    v2: {
      ClientIP: [],
      Headers: [],
      HeadersRegexp: [],
      Host: [],
      HostHeader: [],
      HostRegexp: [],
      Method: [],
      Path: [],
      PathPrefix: [],
      Query: [],
    },
    v3: {
      ClientIP: [1],
      Header: [2],
      HeaderRegexp: [2],
      Host: [1],
      HostRegexp: [1],
      Method: [1],
      Path: [1],
      PathPrefix: [1],
      PathRegexp: [1],
      Query: [1, 2],
      QueryRegexp: [1, 2],
    },
  },
  tcp: {
    v2: { ALPN: [], ClientIP: [], HostSNI: [], HostSNIRegexp: [] },
    v3: { ALPN: [1], ClientIP: [1], HostSNI: [1], HostSNIRegexp: [1] },
  },
};

export const matcherNames = (protocol: RuleProtocol, syntax: RuleSyntax): string[] =>
  Object.keys(matchers[protocol][syntax]);

const ruleToken = /\/\/.*|\/\*[\s\S]*?\*\/|&&|\|\||`[^`]*`|"(?:[^"\\\n]|\\.)*"|'[^']*'|\w+|\n|\S/g;
const comment = /^\/[/*]/;
const quotedValue = /^(?:`[^`]*`|"(?:[^"\\]|\\[abfnrtv\\"xuU0-7])*")$/;
const runeLiteral = /^'.{2,}'$/;

class RuleParser {
  readonly calls: MatcherCall[] = [];
  readonly #tokens: { readonly text: string; readonly start: number }[] = [];
  #at = 0;

  constructor(text: string) {
    for (const { 0: token, index: start } of text.trimEnd().matchAll(ruleToken)) {
      // Go ends the expression at a line break after a bracket or a value.
      const isSpace = token === '\n' && !/[)`"]$/.test(this.#tokens.at(-1)?.text ?? '');
      if (!isSpace && !comment.test(token)) this.#tokens.push({ text: token, start });
    }
  }

  /** The fault at the token that the parser has stopped at. */
  get fault(): RuleFault {
    const { text = '', start = 0 } = this.#tokens[this.#at] ?? this.#tokens.at(-1) ?? {};
    const error = runeLiteral.test(text) ? `1:${start + 1}: illegal rune literal` : '';
    return { step: 'parsing', error, start, end: start + text.length };
  }

  whole(): Condition | undefined {
    const condition = this.#joined('||');
    return this.#at === this.#tokens.length ? condition : undefined;
  }

  #takes(text: string): boolean {
    const isNext = this.#tokens[this.#at]?.text === text;
    if (isNext) this.#at++;
    return isNext;
  }

  #joined(operator: '&&' | '||'): Condition | undefined {
    const operand = () => (operator === '||' ? this.#joined('&&') : this.#single());
    let left = operand();
    while (left && this.#takes(operator)) {
      const right = operand();
      left = right && { operator, left, right };
    }
    return left;
  }

  #single(): Condition | undefined {
    if (this.#takes('!')) {
      const not = this.#single();
      return not && { not };
    }
    if (!this.#takes('(')) return this.#call();

    const inner = this.#joined('||');
    return inner && this.#takes(')') ? inner : undefined;
  }

  #call(): Condition | undefined {
    const { text: name = '', start = 0 } = this.#tokens[this.#at] ?? {};
    if (!/^\w+$/.test(name) || !this.#takes(name) || !this.#takes('(')) return undefined;

    const values: string[] = [];
    do {
      const { text = '' } = this.#tokens[this.#at] ?? {};
      if (!quotedValue.test(text)) break;
      values.push(text.startsWith('`') ? text.slice(1, -1) : text.slice(1, -1).replace(/\\(["\\])/g, '$1'));
      this.#at++;
    } while (this.#takes(','));

    const end = (this.#tokens[this.#at]?.start ?? 0) + 1;
    if (!this.#takes(')')) return undefined;

    const call = { name, values, start, end };
    this.calls.push(call);
    return { call };
  }
}

/** Parses a rule, or the constraints of a provider, which have the same grammar. */
export function parseRule(text: string): ParsedRule | RuleFault {
  const parser = new RuleParser(text);
  try {
    const condition = parser.whole();
    return condition ? { condition, calls: parser.calls } : parser.fault;
  } catch (error) {
    // The rule has more levels of brackets than the stack has room for.
    if (error instanceof RangeError) return parser.fault;
    throw error;
  }
}

/** Returns the calls of matchers in a rule, or none if it can't be parsed. */
export function callsIn(text: string): readonly MatcherCall[] {
  const rule = parseRule(text);
  return 'step' in rule ? [] : rule.calls;
}

/** Returns a rule that Traefik accepts in this syntax, or its first fault. */
export function checkedRule(text: string, syntax: RuleSyntax, protocol: RuleProtocol = 'http'): ParsedRule | RuleFault {
  const rule = parseRule(text);
  if ('step' in rule) return rule;

  const faults = rule.calls.flatMap((call) => faultOfCall(call, syntax, protocol) ?? []);
  return faults.find(({ step }) => step === 'parsing') ?? faults[0] ?? rule;
}

/** Traefik takes a matcher's name in four spellings, such as `PathPrefix`, `Pathprefix`, `pathprefix` and `PATHPREFIX`. */
const isSpellingOf = (known: string, name: string): boolean =>
  [known, known.toLowerCase(), known.toUpperCase(), known.charAt(0) + known.slice(1).toLowerCase()].includes(name);

function faultOfCall(call: MatcherCall, syntax: RuleSyntax, protocol: RuleProtocol): RuleFault | undefined {
  const { name, start, end } = call;
  const all = matchers[protocol][syntax];
  const known = Object.hasOwn(all, name) ? name : Object.keys(all).find((own) => isSpellingOf(own, name));
  if (known === undefined) {
    const nearest = closestSpelling(name, matcherNames(protocol, syntax));
    return { step: 'parsing', error: `unsupported function: ${name}`, start, end: start + name.length, nearest };
  }

  const error = errorOfValues({ ...call, name: known }, all[known] ?? []);
  return error ? { step: 'adding', error, start, end } : undefined;
}

const beyondAscii = /[^\0-\x7f]/;
const leadingRepetition = /^[*+?]/;

function errorOfValues({ name, values }: MatcherCall, counts: readonly number[]): string | undefined {
  const isList = counts.length === 0;
  const refusal = (why: string) => `error while adding rule ${name}: ${why}`;
  if (values.length === 0) return `error while checking rule ${name}: no args for matcher ${name}`;
  if (!isList && !counts.includes(values.length))
    return refusal(`unexpected number of parameters; got ${values.length}, expected one of [${counts.join(' ')}]`);
  if (values.includes('')) return `error while checking rule ${name}: empty args for matcher ${name}, []`;
  if (name.startsWith('Headers') && values.length % 2 === 1)
    return refusal('number of parameters must be multiple of 2');

  for (const value of values) {
    if ((name === 'Path' || name === 'PathPrefix') && !value.startsWith('/'))
      return refusal(`path "${value}" does not start with a '/'`);
    if (name === 'Host' && beyondAscii.test(value))
      return refusal(`invalid value "${value}" for Host matcher, non-ASCII characters are not allowed`);
    if (!isList && name.endsWith('Regexp') && leadingRepetition.test(value))
      return refusal('error parsing regexp: missing argument to repetition operator');
  }
  return undefined;
}

/** Matches `{name}` and `{name:pattern}` of version 2. It spares `${VARIABLE}`, and `\p{L}` in a regular expression. */
export const rulePlaceholder = /(?<!\$|\\[pPx])\{[a-z_][\w-]*(?::((?:[^{}]|\{[^{}]*\})*))?\}/i;
const hostOrPath = /^(?:host|path)/i;

/** Returns the first placeholder of version 2 in a host or path. Version 3 accepts it, and takes it literally. */
export function placeholderIn({ name, values }: MatcherCall): string | undefined {
  return hostOrPath.test(name) ? values.map((value) => rulePlaceholder.exec(value)?.[0]).find(Boolean) : undefined;
}
