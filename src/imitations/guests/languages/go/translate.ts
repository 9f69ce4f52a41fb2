import type { Part } from '../runtime/syntax';
import { TranslationError } from '../runtime/syntax';
import { Names } from './names';
import { baseOperand, flattenExpression, floatMarker, translateBinary, translateByPrecedence } from './operators';
import { parseGo } from './parse';

const numbers = /^(?:u?int(?:8|16|32|64)?|uintptr|float(?:32|64)|byte|rune)$/;
const types = /Type$|^TypeName$/;
/** Returns the code for a function's results. Multiple results become an array. */
const listOf = (all: readonly string[]): string => (all.length > 1 ? `[${all.join(', ')}]` : (all[0] ?? ''));

interface Function {
  /** The function's named results. */
  readonly results: readonly string[];
  isDeferring: boolean;
}

/**
 * Translates a Go package into a JavaScript function. All functions become async, because Go code may block anywhere.
 */
class Translator {
  readonly #names = new Names();
  readonly #functions: Function[] = [];
  /** The statements that `break` can leave, innermost last: undefined for a loop, or the label of a `switch`. */
  readonly #breaks: (string | undefined)[] = [];

  /** `values` holds the strings that the linker assigns to the package's variables. */
  constructor(private readonly values: Readonly<Record<string, string>>) {}

  package(sources: readonly string[]): string {
    const files = sources.map(parseGo);
    const declared = files.flatMap((file) => file.parts);
    const of = (name: string) => declared.filter((one) => one.name === name);
    const specs = (kind: string) => of(kind).flatMap((one) => this.#specs(one));
    const imports = new Map(specs('ImportDecl').map((spec) => this.#import(spec)));
    for (const one of declared) {
      const names =
        one.name === 'FunctionDecl' ? one.all('DefName') : this.#specs(one).flatMap((spec) => spec.all('DefName'));
      if (one.name !== 'ImportDecl')
        for (const { text } of names) if (text !== '_' && text !== 'init') this.#names.declare(text);
    }
    const lines = [
      ...[...imports].map(([name, path]) => `const ${name} = await _package(${JSON.stringify(path)});`),
      ...specs('TypeDecl').map((spec) => this.#type(spec)),
      ...of('FunctionDecl').map((one) => `${this.#function(one, this.#names.resolve(one.get('DefName')!.text))};`),
      ...of('MethodDecl').map((one) => this.#method(one)),
      ...of('ConstDecl').map((one) => this.#constants(one)),
      ...specs('VarDecl').map((spec) => this.#variable(spec, false)),
    ];
    const inits = of('FunctionDecl').filter((one) => one.get('DefName')?.text === 'init');
    const exported = [...this.#names.scopes[0]!].filter(([name]) => /^[A-Z]|^main$/.test(name));
    const names = exported.map(([name, own]) => `get ${name}() { return ${own}; }`);
    return `${lines.join('\n')}\n${inits.length > 0 ? 'await init();\n' : ''}return { ${names.join(', ')} };`;
  }

  #specs(declaration: Part): readonly Part[] {
    const list = declaration.get('SpecList') ?? declaration;
    return list.parts.filter(({ name }) => name.endsWith('Spec'));
  }

  #import(spec: Part): [string, string] {
    const path = spec.get('String')!.text.slice(1, -1);
    const name =
      spec.get('DefName')?.text ??
      path
        .replace(/\/v\d+$/, '')
        .replace(/^.*\//, '')
        .replace(/^go-|[-.]go$|\.v\d+$/g, '');
    return [name === '_' ? this.#names.fresh() : this.#names.declare(name), path];
  }

  #type(spec: Part): string {
    const name = this.#names.resolve(spec.get('DefName')!.text);
    const type = spec.parts.find((one) => types.test(one.name) && one.name !== 'DefName');
    if (type?.name === 'StructType') return `const ${name} = ${this.#struct(type, spec.get('DefName')!.text)};`;
    if (type?.name === 'InterfaceType') return `const ${name} = null;`;
    return `const ${name} = _alias(${type ? this.#zero(type) : 'null'}, ${type ? this.#typeText(type) : 'null'});`;
  }

  #struct(type: Part, name = ''): string {
    const fields = (type.get('StructBody')?.all('FieldDecl') ?? []).flatMap((field) => {
      const tag = field.get('String')?.text ?? '""';
      const own = field.parts.find((one) => types.test(one.name))!;
      const names = field.all('FieldName').map(({ text }) => text);
      const usual = names.length > 0 ? names : [own.text.replace(/^.*[.*]/, '')];
      const text = JSON.stringify(tag.slice(1, -1).replace(/\\"/g, '"'));
      return usual.map(
        (one) =>
          `[${JSON.stringify(one)}, () => ${this.#zero(own)}, ${text}, () => ${this.#typeText(own)}, ${names.length === 0}]`,
      );
    });
    return `_struct(${JSON.stringify(name)}, [${fields.join(', ')}])`;
  }

  /** Returns the code for a type's zero value. */
  #zero(type: Part): string {
    if (type.name === 'TypeName') {
      if (numbers.test(type.text)) return '0';
      if (type.text === 'string') return '""';
      if (type.text === 'bool') return 'false';
      return /^(?:error|any)$/.test(type.text) ? 'null' : `_new(${this.#names.resolve(type.text)})`;
    }
    if (type.name === 'QualifiedType') return `_new(${this.#typeText(type)})`;
    if (type.name === 'StructType') return `_new(${this.#struct(type)})`;
    if (type.name !== 'ArrayType') return type.name === 'SliceType' ? `_nil(() => ${this.#typeText(type)})` : 'null';
    const [size, element] = type.values;
    return `Array.from({ length: ${this.#expression(size!)} }, () => ${this.#zero(element!)})`;
  }

  /** Returns code that describes a type at run time: a struct's class, or an object whose `of` is the element type. */
  #typeText(type: Part): string {
    if (type.name === 'TypeName')
      return /^(?:error|any|bool|string)$/.test(type.text) || numbers.test(type.text)
        ? JSON.stringify(type.text)
        : this.#names.resolve(type.text);
    if (type.name === 'QualifiedType')
      return type.values.map((one, at) => (at === 0 ? this.#names.resolve(one.text) : one.text)).join('.');
    if (type.name === 'StructType') return this.#struct(type);
    const inner = type.values.filter((one) => types.test(one.name)).at(-1);
    if (type.name === 'PointerType' || type.name === 'ParenthesizedType') return inner ? this.#typeText(inner) : 'null';
    const zero = type.name === 'MapType' && inner ? `, zero: () => ${this.#zero(inner)}` : '';
    return inner ? `({ kind: ${JSON.stringify(type.name)}, of: ${this.#typeText(inner)}${zero} })` : 'null';
  }

  #function(one: Part, name = '', receiver = '', ofReceiver = ''): string {
    const [parameters, results] = one.all('Parameters').slice(receiver ? 1 : 0);
    return this.#names.within(() => {
      const start =
        receiver && receiver !== '_'
          ? `let ${this.#names.declare(receiver)} = ${this.#names.copied('this', ofReceiver)}; `
          : '';
      const words = (parameters?.all('Parameter') ?? []).flatMap((parameter) => {
        const names = parameter.all('DefName').map(({ text }) => this.#names.declare(text) || this.#names.fresh());
        const last = parameter.has('...') ? '...' : '';
        for (const word of last ? [] : names) this.#names.types.set(word, parameter.get('TypeName')?.text);
        return names.length > 0 ? names.map((word) => last + word) : [this.#names.fresh()];
      });
      const copies = words
        .map((word) => [word, this.#names.copied(word, this.#names.types.get(word))])
        .filter(([word, copy]) => word !== copy);
      const named = (results?.all('Parameter') ?? []).flatMap((result) => {
        const type = result.parts.find((part) => types.test(part.name));
        return result
          .all('DefName')
          .map(
            ({ text }) => [this.#names.declare(text) || this.#names.fresh(), type ? this.#zero(type) : 'null'] as const,
          );
      });
      const own: Function = { results: named.map(([word]) => word), isDeferring: false };
      this.#functions.push(own);
      const before = this.#breaks.splice(0);
      const head = [
        ...copies.map((pair) => `${pair.join(' = ')}; `),
        ...named.map(([word, zero]) => `let ${word} = ${zero}; `),
      ].join('');
      const body = this.#block(one.get('Block'));
      this.#breaks.push(...before);
      this.#functions.pop();
      const whole = own.isDeferring
        ? `const _later = []; try { ${body} } catch (_error) { _later.error = _error; } finally { await _unwind(_later); } return ${listOf(own.results)};`
        : body;
      return `async function ${name}(${words.join(', ')}) { ${start}${head}${whole} }`;
    });
  }

  #method(one: Part): string {
    const receiver = one.get('Parameters')!.get('Parameter')!;
    const type = receiver.parts.find((part) => types.test(part.name))!.text.replace(/[*\s]|\[.*/g, '');
    const name = one.get('FieldName')!.text;
    return `${this.#names.resolve(type)}.prototype.${name} = ${this.#function(one, '', receiver.get('DefName')?.text ?? '_', receiver.get('TypeName')?.text)};`;
  }

  /** Translates a `const` block. `iota` counts its lines, and a line without a value repeats the previous one. */
  #constants(declaration: Part): string {
    let last = '';
    return this.#specs(declaration)
      .map((spec, at) => {
        const names = spec.all('DefName').map(({ text }) => this.#names.resolve(text));
        const equals = spec.parts.findIndex(({ name }) => name === '=');
        const values = equals < 0 ? [] : spec.parts.slice(equals + 1).filter(({ name }) => name !== ',');
        if (values.length > 0) last = values.map((value) => this.#expression(value)).join(', ');
        return `const [${names.join(', ')}] = [${last.replace(/\biota\b/g, String(at))}];`;
      })
      .join('\n');
  }

  /** Translates a declaration such as `var a, b int = 1, 2`. */
  #variable(spec: Part, isLocal = true): string {
    const type = spec.parts.find((one) => types.test(one.name));
    const at = spec.parts.findIndex(({ name }) => name === '=');
    const values = at < 0 ? [] : spec.parts.slice(at + 1).filter(({ name }) => name !== ',');
    const given = values.map((value) => this.#expression(value));
    const known = given.map((text, at) => this.#names.typeOf(values[at], text));
    const names = spec
      .all('DefName')
      .map(({ text }) => (isLocal ? this.#names.declare(text) : this.#names.resolve(text)));
    for (const [at, name] of names.entries()) this.#names.types.set(name, type?.text ?? known[at]);
    const linked = (isLocal ? [] : spec.all('DefName'))
      .map(({ text }, at) =>
        Object.hasOwn(this.values, text) ? ` ${names[at]} = ${JSON.stringify(this.values[text])};` : '',
      )
      .join('');
    if (given.length === 0)
      return names.map((name) => `let ${name} = ${type ? this.#zero(type) : 'null'};`).join(' ') + linked;
    return `let [${names.join(', ')}] = ${given.length === 1 && names.length > 1 ? given[0] : `[${given.join(', ')}]`};${linked}`;
  }

  #block(block: Part | undefined): string {
    return this.#names.within(() => (block?.parts ?? []).map((one) => this.#statement(one)).join('\n'));
  }

  #statement(one: Part): string {
    if (one.isSilent) return '';
    switch (one.name) {
      case 'ExprStatement':
        return `${this.#expression(one.values[0]!)};`;
      case 'Block':
        return `{ ${this.#block(one)} }`;
      case 'VarDecl':
        return one.has('var')
          ? this.#specs(one)
              .map((spec) => this.#variable(spec))
              .join('\n')
          : this.#short(one);
      case 'ConstDecl':
        for (const { text } of this.#specs(one).flatMap((spec) => spec.all('DefName'))) this.#names.declare(text);
        return this.#constants(one);
      case 'TypeDecl':
        for (const { text } of this.#specs(one).flatMap((spec) => spec.all('DefName'))) this.#names.declare(text);
        return this.#specs(one)
          .map((spec) => this.#type(spec))
          .join('\n');
      case 'Assignment':
        return this.#assignment(one);
      case 'IncDecStatement':
        return this.#put(
          one.values[0]!,
          `${this.#expression(one.values[0]!)} ${one.has('++') || one.text.endsWith('++') ? '+' : '-'} 1`,
        );
      case 'ReturnStatement': {
        const values = one.values.filter(({ name }) => name !== 'return').map((value) => this.#expression(value));
        const named = this.#functions.at(-1)?.results ?? [];
        const all = values.length === 0 ? named : values;
        return `return ${listOf(all)};`;
      }
      case 'IfStatement':
        return this.#names.within(() => this.#if(one));
      case 'ForStatement':
        return this.#names.within(() => this.#for(one));
      case 'SwitchStatement':
      case 'TypeSwitchStatement':
        return this.#names.within(() => this.#switch(one));
      case 'GoStatement':
        return `_go(async () => ${this.#expression(one.get('CallExpr')!)});`;
      case 'DeferStatement':
        this.#functions.at(-1)!.isDeferring = true;
        return `_later.push(${this.#call(one.get('CallExpr')!, true)});`;
      case 'GotoStatement': {
        const label = one.get('LabelName')?.text ?? (one.has('break') ? this.#breaks.at(-1) : undefined);
        return `${one.parts[0]!.text} ${label ?? ''};`;
      }
      case 'SendStatement':
        return `await ${one.values.map((value) => this.#expression(value)).join('.send(')});`;
      case 'SelectStatement':
        return this.#select(one.get('SelectBlock')!);
      default:
        throw new TranslationError(one.name);
    }
  }

  /**
   * Translates a short declaration such as `a, err := f()`. Names that are already declared in the block keep their
   * variables.
   */
  #short(one: Part): string {
    const at = one.parts.findIndex(({ name }) => name === ':=');
    const given = one.parts.slice(at + 1).filter(({ name }) => name !== ',' && name !== ';');
    const names = one.parts.slice(0, at).filter(({ name }) => name !== ',');
    const values = this.#listed(given, names.length);
    const type = names.length === 1 ? this.#names.typeOf(given[0], values) : undefined;
    const scope = this.#names.scopes.at(-1)!;
    const fresh = names
      .filter(({ text }) => text !== '_' && !scope.has(text))
      .map(({ text }) => this.#names.declare(text));
    if (type) this.#names.types.set(fresh[0]!, type);
    const targets = names.map(({ text }) => (text === '_' ? '' : this.#names.resolve(text)));
    const declared = fresh.length > 0 ? `let ${fresh.join(', ')}; ` : '';
    return targets.length === 1
      ? `${declared}${targets[0]} = ${values};`
      : `${declared}[${targets.join(', ')}] = ${values};`;
  }

  /** Translates the right side of an assignment to `count` names, including the `value, ok` forms. */
  #listed(given: readonly Part[], count: number): string {
    const [first] = given;
    if (count === 1) return this.#expression(first!);
    if (given.length > 1) return `[${given.map((one) => this.#expression(one)).join(', ')}]`;
    if (first!.text.startsWith('<-')) return `await ${this.#expression(first!, true)}.receiveBoth()`;
    if (first!.name === 'IndexExpr') return `_found(${first!.values.map((one) => this.#expression(one)).join(', ')})`;
    if (first!.name === 'TypeAssertion' || first!.name === 'TypeAssertionExpr') {
      const [value, type] = first!.values;
      return `_asserted(${this.#expression(value!)}, ${this.#typeText(type!)})`;
    }
    return this.#expression(first!);
  }

  #assignment(one: Part): string {
    const at = one.parts.findIndex(({ name }) => name === '=' || name === 'UpdateOp');
    const targets = one.parts.slice(0, at).filter(({ name }) => name !== ',');
    const given = one.parts.slice(at + 1).filter(({ name }) => name !== ',');
    const operator = one.parts[at]!.text.slice(0, -1);
    if (targets.length === 1) {
      const value = this.#expression(given[0]!);
      const [target] = targets;
      return this.#put(target!, operator ? translateBinary(operator, this.#expression(target!), value) : value);
    }
    const name = this.#names.fresh();
    const puts = targets.map((target, index) => this.#put(target, `${name}[${index}]`));
    return `{ const ${name} = ${this.#listed(given, targets.length)}; ${puts.join(' ')} }`;
  }

  #put(target: Part, value: string): string {
    const words = flattenExpression(target);
    const operand = words.at(-1) as Part;
    return words.length > 1 ? `_setPointed(${this.#plain(operand)}, ${value});` : this.#putInto(operand, value);
  }

  #putInto(operand: Part, value: string): string {
    if (operand.text === '_') return `${value};`;
    if (operand.name !== 'IndexExpr') return `${this.#plain(operand)} = ${value};`;
    return `_put(${this.#plain(baseOperand(operand))}, ${this.#expression(operand.values[1]!)}, ${value});`;
  }

  #if(one: Part): string {
    const at = one.parts.findIndex(({ name }) => name === 'Block');
    const before = one.parts.slice(1, at).filter(({ name }) => name !== ';');
    const start = before.length > 1 ? this.#statement(before[0]!) : '';
    const rest = one.parts.slice(at + 1).find(({ name }) => name === 'Block' || name === 'IfStatement');
    const condition = this.#expression(before.at(-1)!);
    const body = `if (${condition}) { ${this.#block(one.parts[at])} }`;
    return `{ ${start} ${body}${rest ? ` else { ${this.#statement(rest)} }` : ''} }`;
  }

  #for(one: Part): string {
    const [clause] = one.parts.slice(1);
    this.#breaks.push(undefined);
    let head: string;
    let start = '';
    if (clause?.name === 'RangeClause') {
      const names = clause.all('DefName', 'VariableName');
      const at = clause.parts.findIndex(({ name }) => name === 'range');
      const value = this.#expression(clause.parts[at + 1]!);
      const words = clause.has(':=')
        ? names.filter(({ name }) => name === 'DefName').map(({ text }) => this.#names.declare(text))
        : [];
      head = `for await (const [${words.join(', ')}] of _range(${value}))`;
    } else if (clause?.name === 'ForClause') {
      const [first, , condition, , after] = separated(clause);
      start = first ? this.#statement(first) : '';
      const step = after ? this.#statement(after).replace(/;$/, '') : '';
      head = `for (; ${condition ? this.#expression(condition) : ''}; ${step})`;
    } else head = `while (${clause && clause.name !== 'Block' ? this.#expression(clause) : 'true'})`;
    const text = `{ ${start} ${head} { ${this.#block(one.get('Block'))} } }`;
    this.#breaks.pop();
    return text;
  }

  #switch(one: Part): string {
    const label = this.#names.fresh();
    const at = one.parts.findIndex(({ name }) => name === 'SwitchBlock');
    const head = one.parts.slice(1, at).filter(({ name }) => !/^[;()]$/.test(name));
    const isOfTypes = one.name === 'TypeSwitchStatement';
    const hasStart = head.length > 1 || one.has(';');
    const value = isOfTypes ? head.findLast(({ name }) => !/^(?:type|\.|:=)$/.test(name)) : head[Number(hasStart)];
    const start = !isOfTypes && hasStart ? this.#statement(head[0]!) : '';
    const subject = value ? this.#expression(value) : 'true';
    const bound =
      isOfTypes && head[0]!.name === 'DefName' ? `const ${this.#names.declare(head[0]!.text)} = ${label};` : '';
    this.#breaks.push(label);
    const cases: { test: string; body: string[] }[] = [];
    for (const part of one.parts[at]!.parts) {
      if (part.name !== 'Case') {
        cases.at(-1)?.body.push(this.#statement(part));
        continue;
      }
      const values = part.values.filter(({ name }) => name !== 'case' && name !== 'default');
      const tests = values.map((test) =>
        isOfTypes ? `_asserted(${label}, ${this.#typeText(test)})[1]` : `${label} === ${this.#expression(test)}`,
      );
      cases.push({ test: part.has('default') ? '' : tests.join(' || '), body: [] });
    }
    this.#breaks.pop();
    const usual = cases.filter(({ test }) => test === '');
    const branches = [...cases.filter(({ test }) => test !== ''), ...usual].map(
      ({ test, body }) => `${test ? `if (${test}) ` : ''}{ ${body.join('\n')} }`,
    );
    return `${label}: { ${start} const ${label} = ${subject}; ${bound} ${branches.join(' else ')} }`;
  }

  /** Translates a `select` statement. Cases that send aren't supported. */
  #select(block: Part): string {
    const label = this.#names.fresh();
    const cases: [head: Part, ...body: Part[]][] = [];
    for (const part of block.parts)
      if (part.name === 'Case') cases.push([part]);
      else cases.at(-1)?.push(part);
    if (cases.some(([head]) => head.has('SendStatement'))) throw new TranslationError('select');
    const channels = cases.map(([head]) => {
      const from = head.get('ReceiveStatement')?.values.at(-1);
      return from ? `[${this.#expression(from, true)}]` : 'null';
    });
    this.#breaks.push(label);
    const branches = cases.map(([head, ...body], at) =>
      this.#names.within(() => {
        const targets = head.get('ReceiveStatement')?.values.slice(0, -1) ?? [];
        const taken = targets.map((target, index) =>
          target.name === 'DefName'
            ? `let ${this.#names.declare(target.text) || this.#names.fresh()} = ${label}[${index + 1}];`
            : this.#put(target, `${label}[${index + 1}]`),
        );
        return `if (${label}[0] === ${at}) { ${[...taken, ...body.map((one) => this.#statement(one))].join('\n')} }`;
      }),
    );
    this.#breaks.pop();
    return `${label}: { const ${label} = await _select(${channels.join(', ')}); ${branches.join(' ')} }`;
  }

  /** Translates an expression. With `isChannel`, translates `<-channel` to the channel itself. */
  #expression(one: Part, isChannel = false): string {
    const whole = translateByPrecedence(one, (part, operators) => {
      const mark = part.name === 'VariableName' && /^float/.test(this.#names.typeOf(part) ?? '') ? floatMarker : '';
      return (
        mark +
        operators
          .slice(Number(isChannel))
          .reduceRight((text, operator) => this.#unary(operator, text, part), this.#plain(part))
      );
    });
    return one.name === 'VariableName' ? this.#names.copied(whole, this.#names.typeOf(one)) : whole;
  }

  /** Translates an operand, ignoring the operators that the parser wrongly nested in it. */
  #plain(one: Part): string {
    const { name, text } = one;
    switch (name) {
      case 'VariableName':
      case 'DefName':
      case 'TypeName':
        return this.#names.resolve(text);
      case 'Number':
        return text.replaceAll('_', '').replace(/^0(?=\d)/, '0o');
      case 'String':
        return text.startsWith('`')
          ? JSON.stringify(text.slice(1, -1))
          : text.replace(/\\a/g, '\\x07').replace(/\\U000(\w{5})/g, '\\u{$1}');
      case 'Rune':
        return `${text}.codePointAt(0)`;
      case 'Nil':
        return 'null';
      case 'Bool':
        return text;
      case 'ParenthesizedExpr':
        return `(${this.#expression(one.values[0]!)})`;
      case 'SelectorExpr':
        return `${this.#plain(baseOperand(one))}.${one.get('FieldName')!.text}`;
      case 'IndexExpr':
        return `_at(${this.#plain(baseOperand(one))}, ${this.#expression(one.values[1]!)})`;
      case 'SliceExpr': {
        const rest = one.parts.slice(1);
        const [from = '0', to = 'undefined'] = [':', ']'].map((end) => {
          const at = rest.findIndex((part) => part.name === end);
          const value = rest[at - 1];
          return value && !/^[[:]$/.test(value.name) ? this.#expression(value) : undefined;
        });
        return `_slice(${this.#plain(baseOperand(one))}, ${from}, ${to})`;
      }
      case 'FunctionLiteral':
        return `(${this.#function(one)})`;
      case 'TypedLiteral':
        return this.#literal(this.#typeText(one.values[0]!), one.get('LiteralValue')!);
      case 'TypeAssertion':
      case 'TypeAssertionExpr':
        return this.#plain(baseOperand(one));
      case 'Conversion':
        return this.#expression(one.values.at(-1)!);
      case 'CallExpr':
        return this.#call(one);
      default:
        if (types.test(name)) return this.#typeText(one);
        throw new TranslationError(name);
    }
  }

  #unary(operator: string, text: string, value: Part): string {
    if (operator === '<-') return `(await ${text}.receive())`;
    if (operator === '*') return `_pointed(${text})`;
    if (operator !== '&') return `(${operator === '^' ? '~' : operator}${text})`;
    return value.name === 'TypedLiteral'
      ? text
      : `_pointer(() => ${text}, (_value) => { ${this.#putInto(value, '_value')} })`;
  }

  /** Translates a composite literal. A name before a colon is a struct field or a map key. */
  #literal(type: string, literal: Part): string {
    const elements = literal.all('Element').map((element) => {
      const key = element.get('Key');
      const value = element.values.filter((part) => part.name !== 'Key').at(-1)!;
      const own =
        value.name === 'LiteralValue'
          ? this.#literal(`_of(${type}, ${key ? JSON.stringify(key.values[0]!.text) : 'null'})`, value)
          : this.#expression(value);
      if (!key) return `[null, ${own}]`;
      const word = key.values[0]!;
      const isField = word.name === 'VariableName' && !type.startsWith('(');
      return `[${isField ? JSON.stringify(word.text) : this.#expression(word)}, ${own}]`;
    });
    return `_made(${type}, [${elements.join(', ')}])`;
  }

  /**
   * Translates a call. With `isLater`, the code evaluates the arguments now and returns a function that makes the call.
   */
  #call(one: Part, isLater = false): string {
    const work = baseOperand(one);
    const given = one.get('Arguments')!;
    const isSpread = given.has('...');
    const values = given.values;
    if (work.text === 'make' || work.text === 'new') {
      const [type, size] = values;
      if (work.text === 'new') return this.#zero(type!).replace(/^\w+$/, `_new(${this.#expression(type!)})`);
      return `_make(${this.#typeText(type!)}, ${size ? this.#expression(size) : '0'})`;
    }
    const words = values.map((value, at) =>
      isSpread && at === values.length - 1 ? `...(${this.#expression(value)} ?? [])` : this.#expression(value),
    );
    const isBuiltin =
      work.name === 'VariableName' &&
      this.#names.resolve(work.text).replace('$', '') === work.text &&
      !this.#names.scopes.some((scope) => scope.has(work.text));
    const called = isBuiltin ? `_builtins.${work.text}` : this.#plain(work);
    return isLater
      ? `((..._given) => async () => ${called}(..._given))(${words.join(', ')})`
      : `(await ${called}(${words.join(', ')}))`;
  }
}

/** Splits `a; b; c` into its parts and semicolons, with undefined for each omitted part. */
function separated(clause: Part): readonly (Part | undefined)[] {
  const parts: (Part | undefined)[] = [undefined];
  for (const one of clause.parts) {
    if (one.name === ';') parts.push(one, undefined);
    else parts[parts.length - 1] = one;
  }
  return parts;
}

/** Translates the source files of a Go package to JavaScript. Throws a `TranslationError` for unsupported syntax. */
export const translateGo = (sources: readonly string[], values: Readonly<Record<string, string>> = {}): string =>
  new Translator(values).package(sources);
