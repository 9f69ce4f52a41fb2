import { parser } from '@lezer/java';
import { Part, TranslationError } from '../runtime/syntax';

const text = JSON.stringify;
const isType = /^(?:TypeName|PrimitiveType|GenericType|ArrayType|ScopedTypeName|var|void|integral|boolean)$/;
const members = /^(?:Field|Method|Constructor)Declaration$/;

const wordsOfModules = /\b(?:exports|module|opens?|provides|requires|to|transitive|uses|with)\b/;
const quoted = /"""[\s\S]*?"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\/\/.*|\/\*[\s\S]*?\*\//;

/** Replaces the matches of a pattern, except inside strings and comments. */
const inCode = (source: string, form: RegExp, change: (found: string) => string): string =>
  source.replace(new RegExp(`${quoted.source}|(${form.source})`, 'g'), (whole, found) =>
    found ? change(found) : whole,
  );

/** Returns the code for a Java type's default value. */
const zero = (type: string): string =>
  type === 'boolean' ? 'false' : /^(?:byte|short|int|long|float|double|char)$/.test(type) ? '0' : 'null';

/**
 * Translates Java classes to JavaScript classes, with their annotations and field types as metadata. Field names get
 * the prefix `$`.
 */
class Translator {
  /** The scopes of local variables, innermost last. Each maps Java names to JavaScript names. */
  readonly #locals: Map<string, string>[] = [];
  /** The fields and methods of the enclosing classes, innermost last. `true` marks a static member. */
  readonly #members: { readonly name: string; readonly names: ReadonlyMap<string, boolean> }[] = [];
  /** The file's static imports: the class for each imported method name or `*`. */
  readonly #imported = new Map<string, string>();
  #package = '';
  /**
   * True if the file uses floating-point types. Its divisions are then refused, since floats and integers look alike at
   * run time.
   */
  #hasFractions = false;
  #count = 0;

  file(given: string): string {
    // Works around the parser, which reads the `>>` of nested generics as a shift, and names such as `to` as module
    // keywords.
    const source = inCode(given, /\b[A-Z]\w*<[\w\s,.?<>[\]]*>>/, (type) => type.replace(/>(?=>)/g, '> '));
    const masked = inCode(source, wordsOfModules, (word) => `_${word.slice(1)}`);
    const top = new Part(parser.parse(masked).topNode, source);
    this.#hasFractions = /\b(?:double|float|Double|Float)\b/.test(source);
    this.#package = top.get('PackageDeclaration')?.values.at(-1)?.text ?? '';
    for (const one of top.all('ImportDeclaration').filter((part) => part.has('static'))) {
      const [type = '', name = ''] = one.text
        .replace(/^import\s+static\s+|[\s;]/g, '')
        .split('.')
        .slice(-2);
      this.#imported.set(name, type);
    }
    return top.parts.map((one) => this.#type(one)).join('\n');
  }

  #declare(name: string): string {
    const own = `${name}$${++this.#count}`;
    this.#locals.at(-1)?.set(name, own);
    return own;
  }

  #within<Result>(work: () => Result): Result {
    this.#locals.push(new Map());
    const result = work();
    this.#locals.pop();
    return result;
  }

  #type(one: Part): string {
    const name = one.get('Definition')?.text ?? '';
    if (one.name === 'InterfaceDeclaration') return `_java.interface(${text(name)});`;
    if (one.name === 'EnumDeclaration') {
      const constants = one.get('EnumBody')!.all('EnumConstant');
      if (constants.some((part) => part.has('ArgumentList'))) throw new TranslationError('enums with fields');
      return `_java.enum(${text(name)}, ${text(constants.map((part) => part.get('Definition')!.text))});`;
    }
    if (one.name !== 'ClassDeclaration' && one.name !== 'RecordDeclaration') return '';
    const interfaces =
      one
        .get('SuperInterfaces')
        ?.get('InterfaceTypeList')
        ?.values.map((part) => part.text) ?? [];
    const begin = `static { _java.begin(this, ${text(name)}, ${this.#notes(one)}, ${text(interfaces)}, ${text(this.#package)}); }`;
    return `_java.define(${text(name)}, () => ${this.#class(one, name, one.get('Superclass')?.values.at(-1)?.text, begin)});`;
  }

  /** Translates annotations to an object such as `{ GetMapping: { value: '/' } }`. */
  #notes(one: Part): string {
    const notes = (one.get('Modifiers')?.all('MarkerAnnotation', 'Annotation') ?? []).map((note) => {
      const given = (note.get('AnnotationArgumentList')?.values ?? []).map((part) => {
        if (part.name !== 'ElementValuePair') return `value: ${this.#noted(part)}`;
        return `${part.values[0]!.text}: ${this.#noted(part.values.at(-1)!)}`;
      });
      return `${text(note.values[0]!.text.replace(/^.*\./, ''))}: { ${given.join(', ')} }`;
    });
    return `{ ${notes.join(', ')} }`;
  }

  #noted(value: Part): string {
    if (value.name === 'ElementValueArrayInitializer')
      return `[${value.values.map((one) => this.#noted(one)).join(', ')}]`;
    return /Literal$/.test(value.name) && value.name !== 'ClassLiteral' ? this.#expression(value) : text(value.text);
  }

  #class(one: Part, name: string, base?: string, begin = ''): string {
    const body = one.get('ClassBody', 'RecordBody')?.parts ?? [];
    const components = one.get('RecordHeader')?.all('RecordComponent') ?? [];
    const names = new Map<string, boolean>(components.map((part) => [part.get('Definition')!.text, false]));
    for (const part of body.filter((part) => members.test(part.name)))
      for (const own of part.name === 'FieldDeclaration' ? part.all('VariableDeclarator') : [part])
        names.set(own.get('Definition')!.text, part.get('Modifiers')?.has('static') ?? false);
    this.#members.push({ name, names });
    const fields: string[] = [];
    const lines: string[] = [];
    const told: string[] = [];
    const inner: string[] = [];
    const note = (kind: string, part: Part, own: string, more = '') =>
      told.push(
        `{ kind: ${text(kind)}, name: ${text(own)}, notes: ${this.#notes(part)}, type: ${text(typeOf(part))}${more} }`,
      );
    for (const part of components) note('field', part, part.get('Definition')!.text);
    for (const part of body) {
      const isStatic = part.get('Modifiers')?.has('static') ?? false;
      if (part.name === 'FieldDeclaration')
        for (const field of part.all('VariableDeclarator')) {
          const own = field.get('Definition')!.text;
          const value = field.get('AssignOp') ? this.#expression(field.values.at(-1)!) : zero(typeOf(part));
          (isStatic ? lines : fields).push(`${isStatic ? `static $${own} = ${value}` : `this.$${own} = ${value}`};`);
          if (!isStatic) note('field', part, own);
        }
      else if (part.name === 'MethodDeclaration' && part.get('Block')) {
        const own = part.get('Definition')!.text;
        const parameters = part.get('FormalParameters')!.all('FormalParameter');
        const words = parameters.map(
          (word) =>
            `{ name: ${text(word.get('Definition')!.text)}, type: ${text(typeOf(word))}, notes: ${this.#notes(word)} }`,
        );
        if (!isStatic) note('method', part, own, `, parameters: [${words.join(', ')}]`);
        // Overloaded methods aren't supported.
        const isAgain = lines.some((line) => line.startsWith(`${isStatic ? 'static ' : ''}${own}(`));
        if (isAgain) throw new TranslationError(`several methods ${own}`);
        lines.push(`${isStatic ? 'static ' : ''}${own}${this.#function(part)}`);
      } else if (
        /Declaration$/.test(part.name) &&
        part.name !== 'ConstructorDeclaration' &&
        part.name !== 'MethodDeclaration'
      )
        inner.push(this.#type(part));
    }
    const makers = body.filter((part) => part.name === 'ConstructorDeclaration');
    const cases = makers.map((part) => {
      const parameters = part.get('FormalParameters')!.all('FormalParameter');
      const isDerived = part.get('ConstructorBody')!.get('ExplicitConstructorInvocation') !== undefined;
      told.push(`{ kind: 'maker', types: ${text(parameters.map(typeOf))} }`);
      return `if (_given.length === ${parameters.length}) { ${isDerived ? '' : 'super._make(); '}(${this.#function(part, ' =>')})(..._given); }`;
    });
    const record = components.map((part, at) => `this.$${part.get('Definition')!.text} = _given[${at}];`).join(' ');
    const getters = components
      .map((part) => part.get('Definition')!.text)
      .filter((own) => !lines.some((line) => line.startsWith(`${own}(`)));
    this.#members.pop();
    const start = base ? ` extends _java.type(${text(base)})` : ' extends _java.Object';
    return (
      `class${start} { ${begin} ${one.name === 'RecordDeclaration' ? 'static isRecord = true; ' : ''}static told = [${told.join(', ')}]; static { ${inner.join(' ')} } constructor(...given) { super(_java.none); ${fields.join(' ')} if (given[0] !== _java.none) this._make(...given); } ` +
      `_make(..._given) { ${record} ${makers.length === 0 ? 'super._make(..._given);' : ''} ${cases.join(' ')} } ${getters.map((own) => `${own}() { return this.$${own}; }`).join(' ')} ${lines.join('\n')} }`
    );
  }

  #function(one: Part, arrow = ''): string {
    return this.#within(() => {
      const words = one
        .get('FormalParameters')!
        .all('FormalParameter', 'SpreadParameter')
        .map((part) => {
          const own = this.#declare(part.get('Definition')!.text);
          return part.name === 'SpreadParameter' ? `...${own}` : own;
        });
      return `(${words.join(', ')})${arrow} { ${this.#statements(one.get('Block', 'ConstructorBody')!)} }`;
    });
  }

  #statements(block: Part): string {
    return this.#within(() => block.parts.map((one) => this.#statement(one)).join('\n'));
  }

  #body(one: Part): string {
    return `{ ${one.name === 'Block' ? this.#statements(one) : this.#within(() => this.#statement(one))} }`;
  }

  #statement(one: Part): string {
    if (one.isSilent) return '';
    const values = one.values;
    switch (one.name) {
      case 'Block':
        return this.#body(one);
      case 'ExpressionStatement':
        return `${this.#expression(values[0]!)};`;
      case 'LocalVariableDeclaration':
        return one
          .all('VariableDeclarator')
          .map((part) => {
            const value = part.get('AssignOp') ? this.#expression(part.values.at(-1)!) : 'null';
            return `let ${this.#declare(part.get('Definition')!.text)} = ${value};`;
          })
          .join(' ');
      case 'ExplicitConstructorInvocation':
        return `${one.has('super') ? 'super._make' : 'this._make'}${this.#given(one)};`;
      case 'ReturnStatement':
        return `return ${values[1] ? this.#expression(values[1]) : ''};`;
      case 'ThrowStatement':
        return `throw ${this.#expression(values[1]!)};`;
      case 'BreakStatement':
      case 'ContinueStatement':
        return `${values[0]!.text};`;
      case 'IfStatement': {
        const [condition, body, otherwise] = one.parts.filter(({ name }) => !/^(?:if|else)$|Comment$/.test(name));
        const rest = otherwise ? ` else ${this.#body(otherwise)}` : '';
        return `if ${this.#expression(condition!)} ${this.#body(body!)}${rest}`;
      }
      case 'WhileStatement':
        return `while ${this.#expression(values[1]!)} ${this.#body(values[2]!)}`;
      case 'DoStatement':
        return `do ${this.#body(values[1]!)} while ${this.#expression(one.get('ParenthesizedExpression')!)};`;
      case 'ForStatement':
        return this.#within(() => {
          const [first, ...rest] = one.get('ForSpec')!.clauses;
          const start = first!.map((part) =>
            part.name === 'LocalVariableDeclaration' ? this.#statement(part) : `${this.#expression(part)};`,
          );
          const [condition, step] = rest.map((list) => list.map((part) => this.#expression(part)).join(', '));
          return `{ ${start.join(' ')} for (; ${condition}; ${step}) ${this.#body(one.parts.at(-1)!)} }`;
        });
      case 'EnhancedForStatement':
        return this.#within(() => {
          const spec = one.get('ForSpec')!;
          const list = this.#expression(spec.values.at(-1)!);
          return `for (const ${this.#declare(spec.get('Definition')!.text)} of _java.each(${list})) ${this.#body(one.parts.at(-1)!)}`;
        });
      case 'TryStatement':
      case 'TryWithResourcesStatement':
        return this.#try(one);
      case 'SynchronizedStatement':
        return this.#body(one.get('Block')!);
      case 'SwitchStatement':
        if (one.get('SwitchBlock')!.get('SwitchRule')) return `${this.#rules(one)};`;
        return `switch ${this.#expression(one.get('ParenthesizedExpression')!)} { ${this.#within(() =>
          one
            .get('SwitchBlock')!
            .parts.map((part) => (part.name === 'SwitchLabel' ? `${this.#label(part)}:` : this.#statement(part)))
            .join('\n'),
        )} }`;
      default:
        throw new TranslationError(one.name);
    }
  }

  #label(one: Part): string {
    const values = one.values.slice(1).map((value) => this.#expression(value));
    return one.has('default') ? 'default' : values.map((value) => `case ${value}`).join(': ');
  }

  /** Translates a `switch` with arrow cases, such as `case 1 -> 2`. */
  #rules(one: Part): string {
    const rules = one
      .get('SwitchBlock')!
      .all('SwitchRule')
      .map((rule) => {
        const body = rule.values.at(-1)!;
        const own =
          body.name === 'ExpressionStatement' ? `return ${this.#expression(body.values[0]!)};` : this.#statement(body);
        return `${this.#label(rule.get('SwitchLabel')!)}: { ${own} }`;
      });
    return `(() => { switch ${this.#expression(one.get('ParenthesizedExpression')!)} { ${rules.join('\n')} } })()`;
  }

  #try(one: Part): string {
    return this.#within(() => {
      const resources = (one.get('ResourceSpecification')?.all('Resource') ?? []).map(
        (part) => `const ${this.#declare(part.get('Definition')!.text)} = ${this.#expression(part.values.at(-1)!)};`,
      );
      const catches = one.all('CatchClause').map((part) => {
        const parameter = part.get('CatchFormalParameter')!;
        return this.#within(() => {
          const name = this.#declare(parameter.get('Definition')!.text);
          const types = parameter.get('CatchType')!.values.map((type) => `_java.isOf(_error, ${text(type.text)})`);
          return `if (${types.join(' || ')}) { const ${name} = _error; ${this.#statements(part.get('Block')!)} }`;
        });
      });
      const own =
        catches.length > 0
          ? ` catch (_error) { _java.check(_error); ${catches.join(' else ')} else throw _error; }`
          : '';
      const last = one.get('FinallyClause');
      const end = last ? ` finally ${this.#body(last.get('Block')!)}` : '';
      const body = `{ ${resources.join(' ')} ${this.#statements(one.get('Block')!)} }`;
      return own || end ? `try ${body}${own}${end}` : body;
    });
  }

  /** Translates a name, which is a local variable, a field of an enclosing class, or a class. */
  #name(name: string): string {
    const local = this.#locals.findLast((scope) => scope.has(name))?.get(name);
    if (local) return local;
    const owner = this.#members.findLast(({ names }) => names.has(name));
    if (!owner) return /^[A-Z]/.test(name) ? `_java.type(${text(name)})` : `this.$${name}`;
    if (owner.names.get(name)) return `_java.type(${text(owner.name)}).$${name}`;
    if (owner !== this.#members.at(-1)) throw new TranslationError('fields of a class around');
    return `this.$${name}`;
  }

  #given(one: Part): string {
    return `(${(one.get('ArgumentList')?.values ?? []).map((value) => this.#expression(value)).join(', ')})`;
  }

  #expression(one: Part): string {
    const values = one.values;
    switch (one.name) {
      case 'Identifier':
      case 'TypeName':
        return this.#name(one.text);
      case 'this':
      case 'null':
        return one.text;
      case 'super':
        return 'super';
      case 'IntegerLiteral':
      case 'FloatingPointLiteral':
        return one.text.replaceAll('_', '').replace(/(?<!^0x.*)[LlFfDd]$/, '');
      case 'BooleanLiteral':
        return one.text;
      case 'StringLiteral':
        return one.text;
      case 'CharacterLiteral':
        return one.text;
      case 'TextBlock': {
        const lines = one.text
          .slice(3, -3)
          .replace(/^[ \t]*\n/, '')
          .split('\n');
        const indent = Math.min(
          ...lines
            .filter((line, at) => line.trim() !== '' || at === lines.length - 1)
            .map((line) => /^\s*/.exec(line)![0].length),
        );
        return text(
          lines
            .map((line) => line.slice(indent))
            .join('\n')
            .replace(/\\"/g, '"'),
        );
      }
      case 'ClassLiteral':
        return `_java.type(${text(values[0]!.text)})`;
      case 'ParenthesizedExpression':
        return `(${this.#expression(values[0]!)})`;
      case 'FieldAccess':
        if (values.at(-1)!.text === 'this') return 'this';
        if (/^java(?:\.[a-z]+)+\.[A-Z]\w*$/.test(one.text)) return `_java.type(${text(values.at(-1)!.text)})`;
        return `_java.field(${this.#expression(values[0]!)}, ${text(values.at(-1)!.text)})`;
      case 'ScopedIdentifier':
        return `_java.type(${text(one.text.replace(/^.*\./, ''))})`;
      case 'ArrayAccess':
        return `${this.#expression(values[0]!)}[${this.#expression(values[1]!)}]`;
      case 'MethodInvocation':
        return this.#call(one);
      case 'ObjectCreationExpression': {
        const type = values.find((part) => isType.test(part.name))!.text.replace(/<[\s\S]*/, '');
        const body = one.get('ClassBody');
        return body
          ? `new (${this.#class(one, `_${++this.#count}`, type)})${this.#given(one)}`
          : `_java.make(_java.type(${text(type)}), ${this.#given(one).replace(/^\((.*)\)$/s, '[$1]')})`;
      }
      case 'ArrayCreationExpression':
        if (one.get('ArrayInitializer')) return this.#expression(one.get('ArrayInitializer')!);
        return `Array.from({ length: ${this.#expression(one.get('Dimension')!.values[0]!)} }, () => ${zero(values[1]!.text)})`;
      case 'ArrayInitializer':
        return `[${values.map((value) => this.#expression(value)).join(', ')}]`;
      case 'LambdaExpression':
        return this.#within(() => {
          const [names, body] = [one.parts[0]!, one.parts.at(-1)!];
          const words =
            names.name === 'Definition'
              ? [names.text]
              : names.parts.flatMap((part) =>
                  part.name === 'Definition' ? [part.text] : (part.get('Definition')?.text ?? []),
                );
          const own = words.map((word) => this.#declare(word));
          return `((${own.join(', ')}) => ${body.name === 'Block' ? this.#body(body) : this.#expression(body)})`;
        });
      case 'MethodReference':
        return `_java.reference(${this.#expression(values[0]!)}, ${text(values.at(-1)!.text)})`;
      case 'CastExpression':
        return `_java.cast(${text(values[0]!.text)}, ${this.#expression(values.at(-1)!)})`;
      case 'TernaryExpression': {
        const [condition, yes, no] = values
          .filter((value) => value.text !== '?')
          .map((value) => this.#expression(value));
        return `(${condition} ? ${yes} : ${no})`;
      }
      case 'InstanceofExpression':
        return `_java.isOf(${this.#expression(values[0]!)}, ${text(values.at(-1)!.text)})`;
      case 'SwitchExpression':
        return this.#rules(one);
      case 'UnaryExpression':
        return `${one.parts[0]!.text}${this.#expression(one.parts[1]!)}`;
      case 'UpdateExpression':
        return one.parts.map((part) => (part.name === 'UpdateOp' ? part.text : this.#expression(part))).join('');
      case 'AssignmentExpression': {
        const [target, operator, value] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
        const place =
          target!.name === 'FieldAccess'
            ? `${this.#expression(target!.values[0]!)}.$${target!.values.at(-1)!.text}`
            : this.#expression(target!);
        return `(${place} ${operator!.text} ${this.#expression(value!)})`;
      }
      case 'BinaryExpression': {
        const [left, operator, right] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
        const [a, b] = [this.#expression(left!), this.#expression(right!)];
        if (operator!.text === '+') return `_java.sum(${a}, ${b})`;
        if (operator!.text === '/' && this.#hasFractions) throw new TranslationError('divisions beside double');
        if (operator!.text === '/') return `_java.divided(${a}, ${b})`;
        return `(${a} ${operator!.text.replace(/^([!=]=)$/, '$1=')} ${b})`;
      }
      default:
        throw new TranslationError(one.name);
    }
  }

  #call(one: Part): string {
    const name = one.get('MethodName')!.text;
    const at = one.parts.findIndex((part) => part.name === 'MethodName');
    const target = one.parts.slice(0, at).find((part) => part.name !== '.' && !part.name.endsWith('Comment'));
    const given = this.#given(one).slice(1, -1);
    if (target?.name === 'super') return `super.${name}(${given})`;
    if (!target) {
      const owner = this.#members.findLast(({ names }) => names.has(name));
      const type = owner?.names.get(name)
        ? owner.name
        : owner
          ? undefined
          : (this.#imported.get(name) ?? this.#imported.get('*'));
      if (type) return `_java.type(${text(type)}).${name}(${given})`;
      if (owner && owner !== this.#members.at(-1)) throw new TranslationError('methods of a class around');
      return `this.${name}(${given})`;
    }
    return `_java.call(${this.#expression(target)}, ${text(name)}, [${given}])`;
  }
}

const typeOf = (one: Part): string => one.parts.find((part) => isType.test(part.name))?.text ?? '';

/** Translates a Java file to JavaScript. Throws a `TranslationError` for unsupported syntax. */
export const translateJava = (source: string): string => new Translator().file(source);
