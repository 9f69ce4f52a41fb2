import { parser } from '@lezer/php';
import { Part, TranslationError } from '../runtime/syntax';

const text = JSON.stringify;

/** Functions that take arguments by reference, with the indexes of those arguments. */
const changing: Readonly<Record<string, readonly number[]>> = {
  ...Object.fromEntries(
    'array_pop array_push array_shift array_splice array_unshift arsort asort end krsort ksort next reset rsort shuffle sort uasort uksort usort'
      .split(' ')
      .map((name) => [name, [0]]),
  ),
  exec: [1, 2],
  preg_match: [2],
  preg_match_all: [2],
};

const operators: Readonly<Record<string, string>> = { and: '&&', or: '||', '<>': '!=' };

/** Returns code that records the current file and line for exceptions, and evaluates to `value`. */
const noted = ({ line }: Part, value = '0'): string => `_php.on(_file, ${line}, ${value})`;

/** Translates a PHP page to JavaScript. Variables become properties of `$`, and `_php` provides PHP's semantics. */
class Translator {
  page(source: string): string {
    const top = new Part(parser.parse(source).topNode, source);
    return this.#statements(top.parts);
  }

  /** Translates a list of statements, hoisting functions and classes to the top. */
  #statements(parts: readonly Part[]): string {
    const isFirst = ({ name }: Part) => name === 'FunctionDefinition' || name === 'ClassDeclaration';
    return [...parts.filter(isFirst), ...parts.filter((one) => !isFirst(one))]
      .map((one) => this.#statement(one))
      .join('\n');
  }

  #body(one: Part | undefined): string {
    if (!one) return '{}';
    return `{ ${one.name === 'Block' || one.name === 'ColonBlock' ? this.#statements(one.parts) : this.#statement(one)} }`;
  }

  #statement(one: Part): string {
    if (one.isSilent) return '';
    const values = one.values;
    switch (one.name) {
      case 'Text':
        return `_php.echo(${text(one.text)});`;
      case 'TextInterpolation': {
        // PHP drops a newline that directly follows `?>`.
        const isAfter = one.parts[0]?.name === 'PhpClose';
        const own = one.get('Text')?.text ?? '';
        const shown = isAfter ? own.replace(/^\n/, '') : own;
        return `${shown ? `_php.echo(${text(shown)});` : ''}${one.text.endsWith('<?=') ? '_php.shows = true;' : ''}`;
      }
      case 'ExpressionStatement':
        return `${noted(one)}; _php.value(${this.#expression(values[0]!)});`;
      case 'EchoStatement': {
        const shown = values
          .slice(1)
          .flatMap((value) => (value.name === 'SequenceExpression' ? value.values : [value]));
        return `${noted(one)}; _php.echo(${shown.map((value) => this.#expression(value)).join(', ')});`;
      }
      case 'Block':
        return this.#body(one);
      case 'IfStatement':
        return this.#if(one);
      case 'WhileStatement':
        return `while (_php.bool(${this.#expression(one.get('ParenthesizedExpression')!)})) ${this.#body(one.parts[2])}`;
      case 'DoStatement':
        return `do ${this.#body(one.parts[1])} while (_php.bool(${this.#expression(one.get('ParenthesizedExpression')!)}));`;
      case 'ForStatement': {
        const lists = one.get('ForSpec')!.clauses;
        const [first, condition, step] = lists.map((list) => list.map((part) => this.#expression(part)).join(', '));
        return `for (${first}; ${condition ? `_php.bool((${condition}))` : ''}; ${step}) ${this.#body(one.parts[2])}`;
      }
      case 'ForeachStatement': {
        const spec = one.get('ForSpec')!.values.filter(({ name }) => name !== 'as');
        if (one.get('ForSpec')!.has('&')) throw new TranslationError('foreach by reference');
        const [list, item] = spec;
        const [key, value] = item!.name === 'Pair' ? item!.values : [undefined, item!];
        const puts = `${key ? this.#put(key, '_key') : ''}; ${this.#put(value!, '_value')};`;
        return `for (const [_key, _value] of _php.each(${this.#expression(list!)})) { ${puts} ${this.#body(one.parts[2])} }`;
      }
      case 'SwitchStatement': {
        const cases = one
          .get('Block')!
          .all('CaseStatement', 'DefaultStatement')
          .map((part) => {
            const isUsual = part.name === 'DefaultStatement';
            const at = part.parts.findIndex(({ name }) => name === ':' || name === ';');
            const test = isUsual ? 'default' : `case _php.same(_subject, ${this.#expression(part.parts[1]!)})`;
            return `${test}: ${this.#statements(part.parts.slice(at + 1))}`;
          });
        return `{ const _subject = ${this.#expression(one.get('ParenthesizedExpression')!)}; switch (true) { ${cases.join('\n')} } }`;
      }
      case 'BreakStatement':
      case 'ContinueStatement':
        if (values.length > 1) throw new TranslationError(one.text);
        return `${values[0]!.text};`;
      case 'ReturnStatement':
        return `${noted(one)}; return ${values[1] ? this.#expression(values[1]) : 'null'};`;
      case 'TryStatement':
        return this.#try(one);
      case 'FunctionDefinition':
        return `_php.functions[${text(one.get('Name')!.text.toLowerCase())}] = ${this.#function(one)};`;
      case 'ClassDeclaration':
        return this.#class(one);
      case 'GlobalDeclaration':
        return one
          .all('VariableName')
          .map((name) => `_php.link($, ${text(name.text.slice(1))}, _php.globals);`)
          .join(' ');
      case 'ConstDeclaration':
        return one
          .all('VariableDeclarator')
          .map((part) => `_php.constants[${text(part.values[0]!.text)}] = ${this.#expression(part.values.at(-1)!)};`)
          .join(' ');
      case 'UnsetStatement':
        return values
          .slice(1)
          .map((value) => this.#unset(value))
          .join(' ');
      case 'NamespaceUseDeclaration':
      case 'NamespaceDefinition':
      case 'DeclareStatement':
      case 'EmptyStatement':
      case 'InterfaceDeclaration':
        return '';
      default:
        throw new TranslationError(one.name);
    }
  }

  #if(one: Part): string {
    const branches: string[] = [];
    let condition = '';
    for (const part of one.parts) {
      if (part.name === 'ParenthesizedExpression') condition = `if (_php.bool(${this.#expression(part)})) `;
      else if (!/^(?:if|elseif|else|endif|;)$/.test(part.name) && !part.name.endsWith('Comment')) {
        branches.push(`${condition}${this.#body(part)}`);
        condition = '';
      }
    }
    return branches.join(' else ');
  }

  #try(one: Part): string {
    const catches: string[] = [];
    let last = '';
    for (const [at, part] of one.parts.entries()) {
      const body = one.parts[at + 1];
      if (part.name === 'finally') last = ` finally ${this.#body(body)}`;
      if (part.name !== 'CatchDeclarator') continue;
      const types = part.parts.flatMap((inner) =>
        inner.name === 'UnionType' ? inner.all('NamedType') : inner.name === 'NamedType' ? [inner] : [],
      );
      const name = part.get('VariableName');
      const test = types.map((type) => `_php.isOf(_error, ${text(type.text)})`).join(' || ');
      catches.push(`if (${test}) { ${name ? this.#put(name, '_error') : ''}; ${this.#body(body)} }`);
    }
    const own =
      catches.length > 0
        ? ` catch (_given) { const _error = _php.caught(_given); ${catches.join(' else ')} else throw _given; }`
        : '';
    return `try ${this.#body(one.get('Block'))}${own}${last}`;
  }

  /**
   * Translates a function, method, closure or arrow function. The last two can see variables of the enclosing scope.
   */
  #function(one: Part, isMethod = false): string {
    const parameters = one.get('ParamList')!.parts.filter(({ name }) => name.endsWith('Parameter'));
    if (parameters.some((part) => part.has('&'))) throw new TranslationError('parameters by reference');
    const lines = parameters.map((part, at) => {
      const name = part.get('VariableName')!.text.slice(1);
      const usual =
        part.has('=') || part.get('AssignOp') ? this.#expression(part.values.at(-1)!) : `_php.missing(${text(name)})`;
      const value =
        part.name === 'VariadicParameter'
          ? `_php.list(_given.slice(${at}))`
          : `_given.length > ${at} ? _given[${at}] : ${usual}`;
      const kept = part.name === 'PropertyParameter' ? ` this[${text(name)}] = $[${text(name)}];` : '';
      return `$[${text(name)}] = ${value};${kept}`;
    });
    const uses = one.get('UseList')?.parts ?? [];
    const taken = uses.flatMap((part, at) => {
      if (part.name !== 'VariableName') return [];
      const name = text(part.text.slice(1));
      return [uses[at - 1]?.name === '&' ? `_php.link($, ${name}, _outer);` : `$[${name}] = _outer[${name}];`];
    });
    const isArrow = one.name === 'ArrowFunction';
    const isClosure = isArrow || one.name === 'FunctionExpression';
    const scope = isArrow ? 'Object.create(_outer)' : '{}';
    const own = isMethod ? '$.this = this;' : isClosure ? '$.this = _outer.this;' : '';
    const body = isArrow
      ? `return ${this.#expression(one.values.at(-1)!)};`
      : this.#statements(one.get('Block')?.parts ?? []);
    const whole = `function (..._given) { const $ = ${scope}; ${own} ${lines.join(' ')} ${taken.join(' ')} ${body} return null; }`;
    return isClosure ? `((_outer) => ${whole})($)` : whole;
  }

  #class(one: Part): string {
    const name = one.get('Name')!.text;
    const members = one.get('DeclarationList')!.parts;
    const base = one.get('BaseClause')?.values.at(-1)?.text;
    const fields: string[] = [];
    const lines: string[] = [];
    for (const part of members) {
      const isStatic = part.has('static');
      for (const field of part.name === 'PropertyDeclaration' || part.name === 'ConstDeclaration'
        ? part.all('VariableDeclarator')
        : []) {
        const [word, ...rest] = field.values;
        const value = rest.length > 0 ? this.#expression(rest.at(-1)!) : 'null';
        if (isStatic || part.name === 'ConstDeclaration') lines.push(`_class[${text(word!.text)}] = ${value};`);
        else fields.push(`this[${text(word!.text.slice(1))}] = ${value};`);
      }
      if (part.name !== 'MethodDeclaration' || !part.get('Block')) continue;
      lines.push(
        `_class${isStatic ? '' : '.prototype'}[${text(part.get('Name')!.text)}] = ${this.#function(part, true)};`,
      );
    }
    const start = base ? ` extends _php.class(${text(base)})` : '';
    const made = `class${start} { constructor() { ${base ? 'super();' : ''} ${fields.join(' ')} } }`;
    return `{ const $ = {}; const _class = _php.define(${text(name)}, ${made}); ${lines.join('\n')} }`;
  }

  /** Translates a variable, element or property that holds an array, creating the array if it is missing. */
  #container(one: Part): string {
    if (one.name === 'VariableName') return `_php.held($, ${text(one.text.slice(1))})`;
    if (one.name === 'SubscriptExpression') {
      const [list, key] = one.values;
      return `_php.within(${this.#container(list!)}, ${key ? this.#expression(key) : 'undefined'})`;
    }
    if (one.name === 'MemberExpression') return `_php.held(${this.#expression(one.values[0]!)}, ${this.#member(one)})`;
    return this.#expression(one);
  }

  #classOf(one: Part): string {
    return one.name === 'VariableName' ? `${this.#expression(one)}.constructor` : `_php.class(${text(one.text)}, $)`;
  }

  #member(one: Part): string {
    const name = one.parts.at(-1)!;
    return name.name === 'Name' ? text(name.text) : this.#expression(name);
  }

  #put(target: Part, value: string): string {
    switch (target.name) {
      case 'VariableName':
        return `($[${text(target.text.slice(1))}] = ${value})`;
      case 'SubscriptExpression': {
        const [list, key] = target.values;
        return `_php.put(${this.#container(list!)}, ${key ? this.#expression(key) : 'undefined'}, ${value})`;
      }
      case 'MemberExpression':
        return `(${this.#expression(target.values[0]!)}[${this.#member(target)}] = ${value})`;
      case 'ScopedExpression':
        return `(${this.#expression(target)} = ${value})`;
      case 'ArrayExpression':
      case 'ListExpression': {
        // Counts the commas, because `[$a, , $c]` skips an item.
        let at = 0;
        const puts = (target.get('ValueList') ?? target).parts.flatMap((item) => {
          if (item.name === ',') at++;
          if (/^(?:\W+|list|array|\w+Comment)$/.test(item.name)) return [];
          const [key, own] =
            item.name === 'Pair' ? [this.#expression(item.values[0]!), item.values[1]!] : [String(at), item];
          return this.#put(own, `_php.at(_list, ${key})`);
        });
        return `((_list) => { ${puts.join('; ')}; return _list; })(${value})`;
      }
      default:
        throw new TranslationError(target.name);
    }
  }

  #unset(target: Part): string {
    if (target.name === 'VariableName') return `delete $[${text(target.text.slice(1))}];`;
    const [list, key] = target.values;
    return target.name === 'SubscriptExpression'
      ? `_php.remove(${this.#container(list!)}, ${this.#expression(key!)});`
      : `delete ${this.#expression(target)};`;
  }

  /** Translates a read that yields null for a missing value, without a warning. */
  #quiet(one: Part): string {
    if (one.name === 'VariableName') return `_php.quiet($, ${text(one.text.slice(1))})`;
    if (one.name === 'SubscriptExpression')
      return `_php.at(${this.#quiet(one.values[0]!)}, ${this.#expression(one.values[1]!)})`;
    if (one.name === 'MemberExpression') return `(${this.#quiet(one.values[0]!)}?.[${this.#member(one)}] ?? null)`;
    return this.#expression(one);
  }

  /** Translates a value that is assigned or passed on, copying it if it is an array. */
  #copied(one: Part): string {
    const value = this.#expression(one);
    return /^(?:VariableName|SubscriptExpression|MemberExpression)$/.test(one.name) ? `_php.copy(${value})` : value;
  }

  #expression(one: Part): string {
    const values = one.values;
    switch (one.name) {
      case 'VariableName':
        return one.text === '$this' ? '$.this' : `_php.read($, ${text(one.text.slice(1))}, ${one.line})`;
      case 'Integer':
      case 'Float':
        return one.text.replaceAll('_', '').replace(/^0(?=[0-7]+$)/, '0o');
      case 'Boolean':
        return one.text.toLowerCase();
      case 'null':
        return 'null';
      case 'ShellExpression':
        if (one.text.includes('$')) throw new TranslationError(one.name);
        return `_php.call('shell_exec', [${text(one.text.slice(1, -1))}])`;
      case 'String':
        return one.text.startsWith("'")
          ? text(one.text.slice(1, -1).replace(/\\([\\'])/g, '$1'))
          : this.#filled(one, one.text[0]!);
      case 'HeredocString':
        return this.#heredoc(one);
      case 'Name':
      case 'QualifiedName':
        if (/^(?:exit|die)$/i.test(one.text)) return '_php.functions.exit()';
        return one.text === '__LINE__'
          ? String(one.line)
          : `_php.constant(${text(one.text.replace(/^.*\\/, ''))}, _file)`;
      case 'ParenthesizedExpression':
        return `(${this.#expression(values[0]!)})`;
      case 'ArrayExpression': {
        const items = (one.get('ValueList') ?? one).values.filter(({ name }) => name !== 'array');
        const pairs = items.map((item) => {
          if (item.name === 'VariadicUnpacking') return `..._php.each(${this.#expression(item.values.at(-1)!)})`;
          if (item.name !== 'Pair') return `[undefined, ${this.#copied(item)}]`;
          return `[${item.values.map((part) => this.#copied(part)).join(', ')}]`;
        });
        return `_php.array([${pairs.join(', ')}])`;
      }
      case 'SubscriptExpression':
        return `_php.item(${this.#expression(values[0]!)}, ${this.#expression(values[1]!)}, ${one.line})`;
      case 'MemberExpression': {
        const isQuiet = one.has('?->');
        return `${this.#expression(values[0]!)}${isQuiet ? '?.' : ''}[${this.#member(one)}]`;
      }
      case 'ScopedExpression': {
        const member = one.get('ClassMemberName')!.text;
        const [of] = values;
        return member === 'class' ? text(of!.text) : `${this.#classOf(of!)}[${text(member)}]`;
      }
      case 'AssignmentExpression': {
        const [target, given] = one.parts.filter(({ name }) => name !== 'AssignOp' && !name.endsWith('Comment'));
        if (one.has('&')) throw new TranslationError('references');
        return this.#put(target!, this.#copied(given!));
      }
      case 'UpdateExpression':
        return this.#update(one);
      case 'BinaryExpression':
        return this.#binary(one);
      case 'UnaryExpression': {
        const [operator, value] = one.parts;
        if (operator!.text === '@') return `_php.silent(() => ${this.#expression(value!)})`;
        if (operator!.text === '!') return `!_php.bool(${this.#expression(value!)})`;
        return `${operator!.text}_php.number(${this.#expression(value!)})`;
      }
      case 'ConditionalExpression': {
        const [condition, ...rest] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
        const first = this.#expression(condition!);
        const last = this.#expression(rest.at(-1)!);
        return rest[1]!.text === ':'
          ? `((_one) => _php.bool(_one) ? _one : ${last})(${first})`
          : `(_php.bool(${first}) ? ${this.#expression(rest[1]!)} : ${last})`;
      }
      case 'CastExpression':
        return `_php.cast(${text(one.get('NamedType')?.text ?? values[0]!.text)}, ${this.#expression(one.parts.at(-1)!)})`;
      case 'PrintIntrinsic':
        return `_php.echo(${this.#expression(values.at(-1)!)})`;
      case 'FunctionExpression':
      case 'ArrowFunction':
        return this.#function(one);
      case 'NewExpression':
        return `_php.make(${text(values[1]!.text)}, ${this.#given(one)}, $)`;
      case 'ThrowExpression':
        return `_php.throw(${this.#expression(values.at(-1)!)})`;
      case 'RequireExpression':
      case 'IncludeExpression':
        return `_php.include(${text(values[0]!.text)}, ${noted(one, this.#expression(values.at(-1)!))}, $)`;
      case 'MatchExpression': {
        const arms = one
          .get('MatchBlock')!
          .all('MatchArm')
          .map((arm) => {
            const at = arm.parts.findIndex(({ name }) => name === '=>');
            const tests = arm.parts.slice(0, at).filter(({ name }) => name !== ',');
            const test = tests
              .map((part) => (part.text === 'default' ? 'true' : `_subject === ${this.#expression(part)}`))
              .join(' || ');
            return `${test} ? ${this.#expression(arm.parts[at + 1]!)} : `;
          });
        return `((_subject) => ${arms.join('')}_php.unmatched())(${this.#expression(one.get('ParenthesizedExpression')!)})`;
      }
      case 'SequenceExpression':
        return `(${values.map((value) => this.#expression(value)).join(', ')})`;
      case 'CallExpression':
        return this.#call(one);
      default:
        throw new TranslationError(one.name);
    }
  }

  #given(one: Part, refs: readonly number[] = []): string {
    const words = (one.get('ArgList')?.values ?? []).map((value, at) => {
      if (refs.includes(at))
        return `{ get: () => ${this.#quiet(value)}, set: (_value) => ${this.#put(value, '_value')} }`;
      return value.name === 'VariadicUnpacking'
        ? `..._php.values(${this.#expression(value.values.at(-1)!)})`
        : this.#copied(value);
    });
    return noted(one, `[${words.join(', ')}]`);
  }

  #call(one: Part): string {
    const [work] = one.values;
    const name = work!.text.replace(/^\\/, '').toLowerCase();
    if (work!.name === 'Name' || work!.name === 'QualifiedName') {
      const own = one.get('ArgList')!.values;
      if (name === 'isset') return `(${own.map((value) => `${this.#quiet(value)} !== null`).join(' && ')})`;
      if (name === 'empty') return `!_php.bool(${this.#quiet(own[0]!)})`;
      return `_php.call(${text(name)}, ${this.#given(one, changing[name])}, $)`;
    }
    if (work!.name === 'ScopedExpression' && /^parent$/i.test(work!.values[0]!.text))
      return `_php.parent(this, ${text(work!.get('ClassMemberName')!.text)}, ${this.#given(one)})`;
    if (work!.name === 'MemberExpression') {
      const target = this.#expression(work!.values[0]!);
      return `_php.method(${target}, ${this.#member(work!)}, ${this.#given(one)}, ${work!.has('?->')})`;
    }
    const bound = work!.name === 'ScopedExpression' ? `?.bind(${this.#classOf(work!.values[0]!)})` : '';
    return `_php.run(${this.#expression(work!)}${bound}, ${this.#given(one)})`;
  }

  #update(one: Part): string {
    const [first, second, third] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
    if (!third) {
      const isBefore = /^(?:\+\+|--)$/.test(first!.text);
      const target = isBefore ? second! : first!;
      const step = (isBefore ? first : second)!.text === '++' ? 1 : -1;
      const after = this.#put(target, `_php.number(${this.#quiet(target)}) + ${step}`);
      return isBefore ? after : `(${after} - ${step})`;
    }
    const operator = second!.text.slice(0, -1);
    if (operator === '??') return `(${this.#quiet(first!)} ?? ${this.#put(first!, this.#expression(third))})`;
    return this.#put(first!, calculated(operator, this.#expression(first!), this.#expression(third)));
  }

  #binary(one: Part): string {
    const [left, sign, right] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
    const operator = operators[sign!.text.toLowerCase()] ?? sign!.text;
    if (operator === '??') return `(${this.#quiet(left!)} ?? ${this.#expression(right!)})`;
    if (operator === 'instanceof') return `_php.isOf(${this.#expression(left!)}, ${text(right!.text)})`;
    return calculated(operator, this.#expression(left!), this.#expression(right!));
  }

  /** Translates a string with interpolated variables. */
  #filled(one: Part, quote: string): string {
    const parts = one.split().map((part, at, all) => {
      if (typeof part === 'string') {
        const own = part.slice(
          at === 0 ? quote.length : 0,
          at === all.length - 1 ? -quote.length || undefined : undefined,
        );
        return text(own);
      }
      if (part.name === 'EscapeSequence') return escaped(part.text);
      if (part.name === 'Interpolation') return `_php.text(${this.#expression(part.values[0]!)})`;
      const key = part.name === 'SubscriptExpression' ? part.values[1] : undefined;
      if (key?.name === 'Name')
        return `_php.text(_php.item(${this.#expression(part.values[0]!)}, ${text(key.text)}, ${part.line}))`;
      return `_php.text(${this.#expression(part)})`;
    });
    return `(${parts.filter((part) => part !== '""').join(' + ') || '""'})`;
  }

  /** Translates a heredoc. The closing line's indentation is removed from all lines. */
  #heredoc(one: Part): string {
    const [, quote, word = ''] = /^<<<[ \t]*(["']?)(\w+)/.exec(one.text) ?? [];
    const [, body = '', indent = ''] = new RegExp(`^[^\\n]*\\n([\\s\\S]*?)\\n?([ \\t]*)${word}$`).exec(one.text) ?? [];
    const plain = body.replace(new RegExp(`^${indent}`, 'gm'), '');
    if (quote === "'") return text(plain);
    const source = `<?php "${plain.replace(/(?<!\\)"/g, '\\"')}";`;
    const inner = new Part(parser.parse(source).topNode, source).get('ExpressionStatement')!.values[0]!;
    return this.#filled(inner, '"');
  }
}

const escapes: Readonly<Record<string, string>> = { '\\e': '\x1b', '\\"': '"', '\\$': '$', '\\\\': '\\' };
const escaped = (sign: string): string =>
  sign in escapes ? text(escapes[sign]) : /^\\[nrtvf]$/.test(sign) ? `"${sign}"` : text(sign);

function calculated(operator: string, left: string, right: string): string {
  if (operator === '.') return `(_php.text(${left}) + _php.text(${right}))`;
  if (operator === '&&' || operator === '||') return `(_php.bool(${left}) ${operator} _php.bool(${right}))`;
  if (operator === '===' || operator === '!==')
    return `(${operator === '!==' ? '!' : ''}_php.identical(${left}, ${right}))`;
  if (operator === '==' || operator === '!=') return `(${operator === '!=' ? '!' : ''}_php.same(${left}, ${right}))`;
  if (/^(?:<=>|[<>]=?)$/.test(operator))
    return `(_php.compared(${left}, ${right}) ${operator === '<=>' ? '' : `${operator} 0`})`;
  return `_php.calculated(${text(operator)}, ${left}, ${right})`;
}

/** Translates a PHP page to JavaScript. Throws a `TranslationError` for unsupported syntax. */
export const translatePhp = (source: string): string => new Translator().page(source);
