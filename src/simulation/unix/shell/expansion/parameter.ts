import { echoOutput } from '../../programs/text/printf';
import type { Run } from '../../run-command';
import { declaration } from '../builtins/variables';
import { Discarded } from '../control';
import { decodedPrompt } from '../prompt';
import type { Shell } from '../shell';
import type { Parameter, WordNode } from '../syntax';
import { ansiQuoted } from '../trace';
import { entriesOf } from '../variables';
import { asWritten } from '../written';
import type { Expander } from './expand';
import { fitsPattern, removeFitting, replaceFitting } from './pattern';

/** The result of a parameter expansion: a string, an array with one word per item, or a word to expand instead. */
type Value = string | string[] | WordNode;
type Operation = NonNullable<Parameter['operation']>;

/** Splits `name[key]` into its name and key. */
function subscript(parameter: string): { readonly name: string; readonly key: string } | undefined {
  const match = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(parameter);
  return match ? { name: match[1]!, key: match[2]! } : undefined;
}

/** The expansion operators that handle an unset value themselves. */
const providing = /^(?:DefaultValue|AssignDefault|ErrorIfUnset|UseAlternative)$/;

/** Matches bash's built-in arrays, which this shell may lack. */
const ownLists = /^(?:BASH_|(?:DIRSTACK|FUNCNAME|GROUPS|PIPESTATUS)$)/;

/** Returns the elements of `$@`, `$*`, `${x[@]}` or `${x[*]}`, or undefined for a scalar parameter. */
function elements(parameter: string, shell: Shell): string[] | undefined {
  if (parameter === '@' || parameter === '*') return [...shell.parameters];
  const found = subscript(parameter);
  if (found?.key !== '@' && found?.key !== '*') return undefined;
  const variable = shell.variables.get(found!.name);
  return variable ? entriesOf(variable).map(([, text]) => text) : [];
}

/** Returns the start index of `${x:OFFSET}`. A negative offset beyond the start selects nothing. */
const startIn = ({ length }: { readonly length: number }, offset: number): number =>
  offset >= 0 ? offset : -offset > length ? length : length + offset;

/** Makes a string indexable by character, because an emoji takes two code units in JavaScript. */
const characters = (text: string): string | string[] => (/[\ud800-\udbff]/.test(text) ? [...text] : text);

function* single(parameter: string, shell: Shell): Run<string | undefined> {
  const found = subscript(parameter);
  if (!found) return shell.parameter(parameter);
  return shell.element(found.name, yield* shell.subscript(found.name, found.key));
}

/** Expands `$name` or `${name...}`. `quoted` is true if the result becomes a single word. */
export function* parameterValue(part: Parameter, shell: Shell, expander: Expander, quoted: boolean): Run<Value> {
  const { parameter, operation } = part;
  if (operation?.type === 'BadSubstitution' && shell.isBash) {
    shell.complain(`\${${operation.text}}: bad substitution`);
    throw new Discarded(true);
  }
  if (operation?.type === 'VarNamePrefix')
    return shell.variables.names().filter((name) => name.startsWith(operation.prefix));
  if (operation?.type === 'ArrayKeys') {
    const variable = shell.variables.get(operation.array);
    return variable ? entriesOf(variable).map(([key]) => key) : [];
  }
  if (operation?.type === 'Indirection') {
    const reference = shell.variables.referenceOf(parameter);
    if (reference && !operation.innerOp) return reference;
    // The parser treats `${!}` and `${!:-x}` as indirections without a name.
    const name = parameter === '' ? '!' : ((yield* single(parameter, shell)) ?? '');
    if (shell.isBash && name !== '' && !/^(?:\w+(?:\[.*\])?|[-!#$*?@])$/s.test(name))
      shell.fail(`${name}: invalid variable name`);
    const inner = operation.innerOp ?? null;
    return yield* parameterValue(
      { type: 'ParameterExpansion', parameter: name, operation: inner },
      shell,
      expander,
      quoted,
    );
  }
  // A fast path, because loops often read an array's length in every iteration.
  const counted =
    operation?.type === 'Length' && shell.variables.get(/^(\w+)\[[@*]\]$/.exec(parameter)?.[1] ?? '')?.value;
  if (counted instanceof Map && counted.size > 0) return String(counted.size);
  const list = elements(parameter, shell);
  if (list) return yield* ofList(parameter, list, operation, shell, expander, quoted);
  const value = yield* single(parameter, shell);
  if (!operation) {
    if (value === undefined && shell.options.has('nounset'))
      shell.fail(
        shell.isBash
          ? `${/^\d/.test(parameter) ? '$' : ''}${parameter}: unbound variable`
          : `${parameter}: parameter not set`,
      );
    return value ?? '';
  }
  if (value === undefined && shell.isBash && !providing.test(operation.type) && shell.options.has('nounset'))
    shell.fail(`${parameter}: unbound variable`);
  return yield* applied(operation, parameter, value, shell, expander);
}

function* ofList(
  parameter: string,
  list: string[],
  operation: Operation | null,
  shell: Shell,
  expander: Expander,
  quoted: boolean,
): Run<Value> {
  const star = parameter === '*' || parameter.endsWith('[*]');
  const joined = (values: string[]): Value =>
    star && quoted ? values.join((shell.variables.text('IFS') ?? ' ')[0] ?? '') : values;
  if (!operation) return joined(list);
  if (operation.type === 'Length') {
    const name = subscript(parameter)?.name;
    const isUnset =
      name && list.length === 0 && !ownLists.test(name) && (shell.variables.get(name) ?? { isBare: true }).isBare;
    if (!isUnset || !shell.isBash || !shell.options.has('nounset')) return String(list.length);
    shell.complain(`${name}: unbound variable`);
    throw new Discarded(true);
  }
  if (operation.type === 'Transform' && operation.operator === 'A') {
    const name = subscript(parameter)?.name;
    if (name !== undefined) return declaration(name, shell) ?? '';
    return list.length === 0 ? '' : `set -- ${list.map((one) => transformed('Q', one)).join(' ')}`;
  }
  if (operation.type === 'Transform' && /k/i.test(operation.operator))
    shell.lack(`\${${parameter}@${operation.operator}}`);
  if (operation.type === 'Substring') {
    const all = parameter === '@' || parameter === '*' ? [shell.name, ...list] : list;
    const offset = Number(yield* shell.calculator.value(operation.offset));
    const length = operation.length ? Number(yield* shell.calculator.value(operation.length)) : undefined;
    // An array's offset counts indexes, including unset ones.
    const variable = shell.variables.get(subscript(parameter)?.name ?? '');
    const isIndexed = variable && !variable.table && offset > 0;
    const start = isIndexed ? entriesOf(variable).filter(([key]) => Number(key) < offset).length : startIn(all, offset);
    return joined(all.slice(start, length === undefined ? undefined : start + Math.max(0, length)));
  }
  // `"${list[@]+"${list[@]}"}"` expands to no word for an empty array.
  if (operation.type === 'UseAlternative' && list.length === 0) return joined([]);
  if (providing.test(operation.type)) {
    const whole = list.length === 0 ? undefined : list.join(' ');
    const value = yield* applied(operation, parameter, whole, shell, expander);
    return value === whole ? joined(list) : value;
  }
  const results: string[] = [];
  for (const one of list) {
    const value = yield* applied(operation, parameter, one, shell, expander);
    results.push(typeof value === 'string' ? value : '');
  }
  return joined(results);
}

/**
 * Returns the extra `}` at the end of a default such as `${json:-{}}`. The parser treats it as part of the default, but
 * a real shell stops at the first `}` and appends the extra one even if the variable is set.
 */
function closing({ parts }: WordNode): string {
  const last = parts.flatMap(asWritten).at(-1);
  return (last?.type === 'Literal' && /\}+$/.exec(last.value)?.[0]) || '';
}

function* applied(
  operation: Operation,
  parameter: string,
  value: string | undefined,
  shell: Shell,
  expander: Expander,
): Run<string | WordNode> {
  const missing = (checkEmpty: boolean) => value === undefined || (checkEmpty && value === '');
  switch (operation.type) {
    case 'DefaultValue':
      return missing(operation.checkEmpty) ? operation.word : value! + closing(operation.word);
    case 'UseAlternative':
      return missing(operation.checkEmpty) ? '' : operation.word;
    case 'AssignDefault': {
      if (!missing(operation.checkEmpty)) return value!;
      const text = yield* expander.text(operation.word);
      if (!/^[A-Za-z_]/.test(parameter)) shell.fail(`${parameter}: bad variable name`);
      const element = subscript(parameter);
      if (element) shell.variables.setElement(element.name, yield* shell.subscript(element.name, element.key), text);
      else shell.assign(parameter, text);
      return text;
    }
    case 'ErrorIfUnset': {
      if (!missing(operation.checkEmpty)) return value!;
      // Strip the single quotes around the message of `${name:?'message'}`.
      const text = (yield* expander.text(operation.word)).replace(/^'([^']*)'$/, '$1');
      shell.fail(`${parameter}: ${text || (operation.checkEmpty ? 'parameter not set or null' : 'parameter not set')}`);
      break;
    }
    case 'Length':
      return String(characters(value ?? '').length);
    case 'Substring': {
      const text = characters(value ?? '');
      const offset = Number(yield* shell.calculator.value(operation.offset));
      const start = startIn(text, offset);
      const length = operation.length ? Number(yield* shell.calculator.value(operation.length)) : text.length;
      const part = text.slice(start, length < 0 ? Math.max(start, text.length + length) : start + length);
      return typeof part === 'string' ? part : part.join('');
    }
    case 'PatternRemoval':
      return removeFitting(value ?? '', yield* expander.pattern(operation.pattern), operation.side, operation.greedy);
    case 'PatternReplacement': {
      const given = yield* expander.pattern(operation.pattern);
      const replacement = yield* expander.replacement(operation.replacement);
      // After `//`, a `%` or `#` is literal.
      const { all, anchor } = operation;
      const pattern = all && anchor ? (anchor === 'end' ? '%' : '#') + given : given;
      return replaceFitting(value ?? '', pattern, replacement, { all, anchor: all ? null : anchor });
    }
    case 'CaseModification': {
      const pattern = operation.pattern ? yield* expander.pattern(operation.pattern) : '?';
      const change = (text: string) =>
        !fitsPattern(pattern, text) ? text : operation.direction === 'upper' ? text.toUpperCase() : text.toLowerCase();
      const text = value ?? '';
      return operation.all ? [...text].map(change).join('') : change(text.slice(0, 1)) + text.slice(1);
    }
    case 'Transform': {
      const { operator } = operation;
      if (operator === 'P' && /(?<!\\)\$[\w({]|`/.test(value ?? '')) shell.lack(`\${${parameter}@P}`);
      if (operator === 'P') return decodedPrompt(value ?? '', shell);
      if (!/a/i.test(operator)) return value === undefined ? '' : transformed(operator.replace(/k/i, 'Q'), value);
      const name = subscript(parameter)?.name ?? parameter;
      const letters = /^declare -(\w*)/.exec(declaration(name, shell) ?? '')?.[1];
      if (operator === 'a' || letters === undefined) return letters ?? '';
      return `${letters && `declare -${letters} `}${name}${value === undefined ? '' : `=${transformed('Q', value)}`}`;
    }
    default:
      shell.fail('bad substitution');
  }
  return '';
}

function transformed(operator: string, value: string): string {
  if (operator === 'E') return echoOutput(['-ne', `${value} `]).slice(0, -1);
  if (operator === 'Q' && /\p{Cc}/u.test(value)) return ansiQuoted(value);
  if (operator === 'Q') return `'${value.replaceAll("'", "'\\''")}'`;
  if (operator === 'U') return value.toUpperCase();
  if (operator === 'L') return value.toLowerCase();
  if (operator === 'u') return value.slice(0, 1).toUpperCase() + value.slice(1);
  return value;
}
