// Interprets the Ruby used in configuration files: variables, loops, blocks and methods, but no new classes. Prism,
// Ruby's own parser, parses it.
import * as ruby from '@ruby/prism/src/nodes.js';
import { parsePrism } from '@ruby/prism/src/parsePrism.js';
import { callRubyMethod, rubyFormat } from './methods';
import type { Block, RubyWorld, Value } from './values';
import {
  checkRubySize,
  inclusiveRange,
  isObject,
  isSame,
  isTrue,
  rubyObjectOf,
  rubyToArray,
  rubyToString,
} from './values';

type Node = ruby.Node;

/** The state of one execution of a Ruby file. */
interface Run extends RubyWorld {
  readonly file: string;
  /** The receiver of the current method. */
  readonly self?: Value;
  /** The number of syntax nodes that may still be evaluated. */
  readonly budget: { left: number };
}

interface Scope {
  readonly run: Run;
  readonly locals: Map<string, Value>;
  readonly outer?: Scope;
}

/** Thrown to implement `next`, `break` and `return`. */
class Jump {
  constructor(
    readonly kind: 'next' | 'break' | 'return',
    readonly value: Value,
  ) {}
}

function until(kind: Jump['kind'], work: () => Value): Value {
  try {
    return work();
  } catch (thrown) {
    if (thrown instanceof Jump && thrown.kind === kind) return thrown.value;
    throw thrown;
  }
}

type Named = { readonly name: string | null; readonly depth?: number };

/**
 * Returns the table that holds a variable. Constants and globals share one, as their first characters keep them apart.
 */
function tableOf({ depth }: Named, scope: Scope): Map<string, Value> {
  return depth === undefined
    ? scope.run.names
    : depth === 0
      ? scope.locals
      : tableOf({ name: null, depth: depth - 1 }, scope.outer!);
}

const read = (node: Named, scope: Scope): Value => tableOf(node, scope).get(node.name!) ?? null;

function write(node: Named, scope: Scope, value: Value): Value {
  tableOf(node, scope).set(node.name!, value);
  return value;
}

/** Assigns a value to a variable or parameter, or destructures it into several. */
function assign(target: Node, scope: Scope, value: Value = null): Value {
  if (target instanceof ruby.RequiredParameterNode) return write({ name: target.name, depth: 0 }, scope, value);
  if (target instanceof ruby.LocalVariableTargetNode) return write(target, scope, value);
  if (!(target instanceof ruby.MultiTargetNode || target instanceof ruby.MultiWriteNode) || target.rest)
    throw unknown(target);
  for (const [at, one] of target.lefts.entries()) assign(one, scope, rubyToArray(value)[at]);
  return value;
}

function bind(parameters: ruby.ParametersNode | null, scope: Scope, values: readonly Value[]): void {
  if (!parameters) return;
  const { requireds, optionals, rest, keywords, block } = parameters;
  if (rest || block || keywords.length > 0) throw unknown(parameters);
  for (const [at, one] of requireds.entries()) assign(one, scope, values[at]);
  for (const [at, one] of (optionals as ruby.OptionalParameterNode[]).entries()) {
    const given = values[requireds.length + at];
    scope.locals.set(one.name, given === undefined ? valueAt(one.value, scope) : given);
  }
}

function blockOf({ parameters: given, body }: ruby.BlockNode | ruby.LambdaNode, outer: Scope): Block {
  if (given && !(given instanceof ruby.BlockParametersNode)) throw unknown(given);
  const parameters = given?.parameters ?? null;
  return (...values) => {
    const scope = { run: outer.run, locals: new Map(), outer };
    const spreads = values.length === 1 && Array.isArray(values[0]) && (parameters?.requireds.length ?? 0) > 1;
    bind(parameters, scope, spreads ? rubyToArray(values[0]) : values);
    return until('next', () => valueAt(body, scope));
  };
}

const valuesAt = (nodes: readonly Node[] | undefined, scope: Scope): Value[] =>
  (nodes ?? []).flatMap((one) =>
    one instanceof ruby.SplatNode ? rubyToArray(valueAt(one.expression, scope)) : [valueAt(one, scope)],
  );

const isFloat = (node: Node | null | undefined): boolean =>
  node instanceof ruby.FloatNode || (node instanceof ruby.CallNode && node.name === 'to_f');

function called(node: ruby.CallNode, scope: Scope): Value {
  const { receiver, name } = node;
  const self = receiver ? valueAt(receiver, scope) : scope.run.kernel;
  if (self === null && node.isSafeNavigation()) return null;
  const given = node.arguments_?.arguments_;
  const values = valuesAt(given, scope);
  const block = node.block ? (valueAt(node.block, scope) as Block) : undefined;
  const own = receiver ? undefined : scope.run.names.get(`${name}()`);
  if (typeof own === 'function') return own(...values);
  const text = receiver ? self : scope.run.self;
  const added = typeof text === 'string' && scope.run.names.get(`String#${name}`);
  if (typeof added === 'function') return added(text!, ...values);
  if (!receiver && name === 'printf')
    return callRubyMethod(self, 'print', [rubyFormat(rubyToString(values[0]), values.slice(1))]);
  if (!receiver && /^(?:format|sprintf)$/.test(name)) return rubyFormat(rubyToString(values[0]), values.slice(1));
  const method = name === '/' && (isFloat(receiver) || isFloat(given?.[0])) ? 'fdiv' : name;
  const result = until('break', () => callRubyMethod(self, method, values, block));
  if (name !== '<<' || typeof self !== 'string') return result;
  // Strings are immutable here, so `<<` assigns the longer string to the variable.
  let first = receiver;
  while (first instanceof ruby.CallNode && first.name === '<<') first = first.receiver;
  if (!first || !('name' in first) || first instanceof ruby.CallNode) throw unknown(node);
  return write(first as Named, scope, result);
}

const joined = ({ parts }: { parts: Node[] }, scope: Scope): string =>
  parts.map((part) => rubyToString(valueAt(part, scope))).join('');

function fits(pattern: Value, value: Value): boolean {
  if (isObject(pattern) && pattern.find) return typeof value === 'string' && pattern.find(value, 0) !== undefined;
  return Array.isArray(pattern) ? pattern.includes(value) : isSame(pattern, value);
}

function loop({ predicate, statements }: ruby.WhileNode | ruby.UntilNode, scope: Scope, wanted: boolean): Value {
  return until('break', () => {
    while (isTrue(valueAt(predicate, scope)) === wanted) until('next', () => valueAt(statements, scope));
    return null;
  });
}

const jump = (kind: Jump['kind']) => (node: { arguments_: ruby.ArgumentsNode | null }, scope: Scope) => {
  const values = valuesAt(node.arguments_?.arguments_, scope);
  throw new Jump(kind, values.length > 1 ? values : (values[0] ?? null));
};

function constant(name: string, { run }: Scope): Value {
  if (!run.names.has(name)) throw new Error(`${name} isn't defined, or isn't simulated`);
  return run.names.get(name) ?? null;
}

const pathOf = (node: Node | null): string[] =>
  node instanceof ruby.ConstantPathNode
    ? [...pathOf(node.parent), node.name ?? '']
    : node
      ? [(node as Named).name ?? '']
      : [];

const rules = new Map<unknown, (node: never, scope: Scope) => Value>();

/** Registers the rule that evaluates the given kinds of syntax node. */
function on<Kinds extends (new (...given: never[]) => object)[]>(
  kinds: [...Kinds],
  rule: (node: InstanceType<Kinds[number]>, scope: Scope) => Value,
): void {
  for (const kind of kinds) rules.set(kind, rule);
}

on([ruby.NilNode], () => null);
on([ruby.TrueNode], () => true);
on([ruby.FalseNode], () => false);
on([ruby.IntegerNode, ruby.FloatNode], ({ value }) => Number(value));
on([ruby.StringNode, ruby.SymbolNode], ({ unescaped }) => unescaped.value);
on([ruby.InterpolatedStringNode, ruby.InterpolatedSymbolNode], joined);
on([ruby.XStringNode], ({ unescaped }, { run }) => callRubyMethod(run.kernel, '`', [unescaped.value]));
on([ruby.InterpolatedXStringNode], (node, scope) => callRubyMethod(scope.run.kernel, '`', [joined(node, scope)]));
on([ruby.RegularExpressionNode], (node, { run }) => run.regexp(node.unescaped.value, node.isIgnoreCase()));
on([ruby.InterpolatedRegularExpressionNode], (node, scope) =>
  scope.run.regexp(joined(node, scope), node.isIgnoreCase()),
);
on([ruby.EmbeddedVariableNode], ({ variable }, scope) => valueAt(variable, scope));
on([ruby.SourceFileNode], (_, { run }) => run.file);
on([ruby.ArrayNode], ({ elements }, scope) => valuesAt(elements, scope));
on([ruby.HashNode, ruby.KeywordHashNode], ({ elements }, scope) => {
  const all = elements.flatMap((one) =>
    one instanceof ruby.AssocNode
      ? [valuesAt([one.key, one.value], scope)]
      : rubyToArray(valueAt((one as ruby.AssocSplatNode).value, scope)),
  );
  return new Map(all as [Value, Value][]);
});
on([ruby.RangeNode], (node, scope) => {
  const [from, to] = [valueAt(node.left, scope), valueAt(node.right, scope)];
  if (typeof from !== 'number' || typeof to !== 'number' || from < 0 || to < 0) throw unknown(node);
  return inclusiveRange(from, to - Number(node.isExcludeEnd()));
});

on([ruby.LocalVariableReadNode, ruby.GlobalVariableReadNode, ruby.InstanceVariableReadNode], read);
on([ruby.ConstantReadNode, ruby.ConstantPathNode], (node, scope) => constant(pathOf(node).join('::'), scope));
on(
  [ruby.LocalVariableWriteNode, ruby.GlobalVariableWriteNode, ruby.InstanceVariableWriteNode, ruby.ConstantWriteNode],
  (node, scope) => write(node, scope, valueAt(node.value, scope)),
);
on(
  [
    ruby.LocalVariableOrWriteNode,
    ruby.GlobalVariableOrWriteNode,
    ruby.InstanceVariableOrWriteNode,
    ruby.ConstantOrWriteNode,
  ],
  (node, scope) => (isTrue(read(node, scope)) ? read(node, scope) : write(node, scope, valueAt(node.value, scope))),
);
on(
  [ruby.LocalVariableOperatorWriteNode, ruby.GlobalVariableOperatorWriteNode, ruby.InstanceVariableOperatorWriteNode],
  (node, scope) =>
    write(node, scope, callRubyMethod(read(node, scope), node.binaryOperator, [valueAt(node.value, scope)])),
);
on([ruby.IndexOrWriteNode], ({ receiver, arguments_, value }, scope) => {
  const [self, keys] = [valueAt(receiver, scope), valuesAt(arguments_?.arguments_, scope)];
  const known = callRubyMethod(self, '[]', keys);
  return isTrue(known) ? known : callRubyMethod(self, '[]=', [...keys, valueAt(value, scope)]);
});
on([ruby.MultiWriteNode], (node, scope) => assign(node, scope, valueAt(node.value, scope)));
on([ruby.DefinedNode], ({ value }, scope) => {
  if (value instanceof ruby.CallNode) return scope.run.names.has(`${value.name}()`) || null;
  return tableOf(value as Named, scope).has(pathOf(value).join('::')) || null;
});

on([ruby.CallNode], called);
on([ruby.BlockNode, ruby.LambdaNode], blockOf);
on([ruby.BlockArgumentNode], ({ expression }, scope) => {
  const value = valueAt(expression, scope);
  return typeof value === 'string' ? (self = null) => callRubyMethod(self, value, []) : value;
});

function invoked({ parameters, body }: ruby.DefNode, run: Run, values: readonly Value[]): Value {
  const scope = { run, locals: new Map() };
  bind(parameters, scope, values);
  return until('return', () => valueAt(body, scope));
}

/** Returns the method definitions of a class or module. Throws if it contains anything else. */
function methodsIn(node: ruby.ClassNode | ruby.ModuleNode): ruby.DefNode[] {
  const all = node.body instanceof ruby.StatementsNode ? node.body.body : [];
  if (!all.every((one) => one instanceof ruby.DefNode)) throw unknown(node);
  return all;
}

on([ruby.DefNode], (node, scope) =>
  write({ name: `${node.name}()` }, scope, (...values) => invoked(node, scope.run, values)),
);
on([ruby.SelfNode], (_, { run }) => run.self ?? run.kernel);
on([ruby.ClassNode], (node, { run }) => {
  if (node.name !== 'String') throw unknown(node);
  for (const one of methodsIn(node))
    run.names.set(`String#${one.name}`, (self = null, ...values) => invoked(one, { ...run, self }, values));
  return null;
});
on([ruby.ModuleNode], (node, scope) => {
  const methods = methodsIn(node).map((one) => [
    one.name,
    (values: Value[]) => invoked(one, { ...scope.run, self }, values),
  ]);
  const self: Value = rubyObjectOf(Object.fromEntries(methods));
  return write(node, scope, self);
});

on([ruby.StatementsNode], ({ body }, scope) => valuesAt(body, scope).at(-1) ?? null);
on([ruby.ProgramNode, ruby.ElseNode, ruby.EmbeddedStatementsNode], ({ statements }, scope) =>
  valueAt(statements, scope),
);
on([ruby.ParenthesesNode], ({ body }, scope) => valueAt(body, scope));
on([ruby.AndNode, ruby.OrNode], (node, scope) => {
  const first = valueAt(node.left, scope);
  return isTrue(first) === node instanceof ruby.OrNode ? first : valueAt(node.right, scope);
});
on([ruby.IfNode], (node, scope) =>
  valueAt(isTrue(valueAt(node.predicate, scope)) ? node.statements : node.subsequent, scope),
);
on([ruby.UnlessNode], (node, scope) =>
  valueAt(isTrue(valueAt(node.predicate, scope)) ? node.elseClause : node.statements, scope),
);
on([ruby.CaseNode], ({ predicate, conditions, elseClause }, scope) => {
  const value = valueAt(predicate, scope);
  const chosen = (conditions as ruby.WhenNode[]).find((when) =>
    valuesAt(when.conditions, scope).some((one) => (predicate ? fits(one, value) : isTrue(one))),
  );
  return valueAt(chosen ? chosen.statements : elseClause, scope);
});
on([ruby.ForNode], ({ index, collection, statements }, scope) =>
  until('break', () => {
    for (const one of rubyToArray(valueAt(collection, scope))) {
      assign(index, scope, one);
      until('next', () => valueAt(statements, scope));
    }
    return null;
  }),
);
on([ruby.WhileNode], (node, scope) => loop(node, scope, true));
on([ruby.UntilNode], (node, scope) => loop(node, scope, false));
on([ruby.NextNode], jump('next'));
on([ruby.BreakNode], jump('break'));
on([ruby.ReturnNode], jump('return'));
// `rescue` is ignored, because it could hide an error caused by an unsimulated feature.
on([ruby.BeginNode], (node, scope) => {
  const result = valueAt(node.statements, scope);
  valueAt(node.ensureClause?.statements ?? null, scope);
  return result;
});
on([ruby.RescueModifierNode], ({ expression }, scope) => valueAt(expression, scope));

const unknown = ({ location }: Node): Error => new Error(`\`${location.slice().split('\n', 1)[0]}' isn't simulated`);

/** An error whose message already names the file and line. */
class Placed extends Error {}

const placed = (file: string, line: number, message: string) =>
  new Placed(`${file.replace(/^.*\//, '')}:${line}: ${message}`);

function valueAt(node: Node | null, scope: Scope): Value {
  if (!node) return null;
  try {
    if (--scope.run.budget.left < 0) throw new Error('the file takes too long');
    const rule = rules.get(node.constructor);
    if (!rule) throw unknown(node);
    return checkRubySize(rule(node as never, scope));
  } catch (thrown) {
    if (!(thrown instanceof Error) || thrown instanceof Placed) throw thrown;
    throw placed(scope.run.file, node.location.startLine(), thrown.message);
  }
}

/** The maximum number of syntax nodes that one file may evaluate. */
const mostSteps = 200_000;

/**
 * Runs a Ruby file, parsing it with Prism's WebAssembly exports. Errors name their line, including those from blocks
 * that are called later.
 */
export function runRuby(prism: Parameters<typeof parsePrism>[0], file: string, text: string, world: RubyWorld): void {
  const { value, errors } = parsePrism(prism, new TextEncoder().encode(text));
  const [error] = errors;
  if (error) throw placed(file, error.location.startLine(), `syntax error: ${error.message}`);
  until('return', () => valueAt(value, { run: { ...world, file, budget: { left: mostSteps } }, locals: new Map() }));
}
