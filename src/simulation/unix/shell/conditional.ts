import type { Files } from '../files';
import { normalizePath } from '../files/file-system';
import { Expression, hasPerlGroup, withoutPerl } from '../library/expression';
import { testFile } from '../programs/files/test-program';
import type { Run } from '../run-command';
import { unescapePattern } from './expansion/pattern';
import type { Shell } from './shell';
import type { Condition, WordNode } from './syntax';
import { trace } from './trace';

/** Evaluates the tests `-v NAME` and `-v NAME[KEY]`. */
export function* isSet(text: string, shell: Shell): Run<boolean> {
  const [, name, key = ''] = /^(\w+)\[(.*)\]$/.exec(text) ?? [];
  if (name && /^[@*]$/.test(key) && !shell.variables.get(name)?.table) {
    const value = shell.variables.get(name)?.value;
    return typeof value === 'object' ? value.size > 0 : value !== undefined;
  }
  return (name ? shell.element(name, yield* shell.subscript(name, key)) : shell.parameter(text)) !== undefined;
}

/** Evaluates `-p` or `-f` for a path that names a descriptor, such as `/dev/stdin`. */
export function isOpenAs(operator: string, name: string, { fds }: Shell): boolean {
  const source = fds.get(
    name === '/dev/stdin' ? 0 : Number(/^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(name)?.[1]),
  )?.source;
  return (operator === '-p' ? source?.isPipe : operator === '-f' && source?.isFile) ?? false;
}

/** Thrown for an invalid regular expression after `=~`, which makes `[[` return 2. */
export class WrongExpression extends Error {}

/** Evaluates `text =~ expression` and sets BASH_REMATCH. */
function matches(text: string, expression: string, shell: Shell): boolean {
  if (hasPerlGroup(expression)) throw new WrongExpression();
  const source = withoutPerl(expression);
  let groups: readonly (string | undefined)[] | undefined;
  try {
    groups = Expression.of(source, { ignoreCase: shell.shopts.has('nocasematch') }).find(text)?.groups;
  } catch {
    throw new WrongExpression();
  }
  shell.variables.set('BASH_REMATCH', new Map((groups ?? []).map((group, index) => [String(index), group ?? ''])));
  return groups !== undefined;
}

/** Evaluates a `[[ ... ]]` condition. */
export function* evaluateCondition(condition: Condition, shell: Shell): Run<boolean> {
  const { expander } = shell;
  switch (condition.type) {
    case 'CondNot':
      return !(yield* evaluateCondition(condition.operand, shell));
    case 'CondAnd':
      return (yield* evaluateCondition(condition.left, shell)) && (yield* evaluateCondition(condition.right, shell));
    case 'CondOr':
      return (yield* evaluateCondition(condition.left, shell)) || (yield* evaluateCondition(condition.right, shell));
    case 'CondGroup':
      return yield* evaluateCondition(condition.expression, shell);
    case 'CondWord':
      return (yield* expander.text(condition.word)) !== '';
    case 'CondUnary': {
      const text = yield* expander.text(condition.operand);
      yield* trace(() => `[[ ${condition.operator} ${text} ]]`, shell);
      if (condition.operator === '-z') return text === '';
      if (condition.operator === '-n') return text !== '';
      if (condition.operator === '-v') return yield* isSet(text, shell);
      if (condition.operator === '-o') return shell.options.has(text);
      if (condition.operator === '-t') return shell.fds.get(Number(text))?.terminal ?? false;
      if (isOpenAs(condition.operator, text, shell)) return true;
      shell.process.dependsOn?.(normalizePath(text, shell.cwd));
      return testFile(condition.operator, text, yield* filesWith([text], shell), shell.cwd) ?? false;
    }
    case 'CondBinary': {
      const left = yield* expander.text(condition.left);
      const { operator } = condition;
      if (operator === '=' || operator === '==' || operator === '!=') {
        const pattern = yield* expander.pattern(condition.right);
        yield* trace(() => `[[ ${left} ${operator} ${shownPattern(pattern, condition.right)} ]]`, shell);
        return shell.fits(pattern, left) === (operator !== '!=');
      }
      if (operator === '=~') {
        const expression = yield* expander.expression(condition.right);
        yield* trace(() => `[[ ${left} =~ ${expression} ]]`, shell);
        return matches(left, expression, shell);
      }
      const right = yield* expander.text(condition.right);
      yield* trace(() => `[[ ${left} ${operator} ${right} ]]`, shell);
      if (operator === '<') return left < right;
      if (operator === '>') return left > right;
      if (operator === '-nt' || operator === '-ot' || operator === '-ef') {
        const [a, b] = [shell.stat(left), shell.stat(right)];
        if (operator === '-ef')
          return !!a && !!b && shell.process.fs.resolve(a.path) === shell.process.fs.resolve(b.path);
        return operator === '-nt'
          ? (a?.modified ?? -1) > (b?.modified ?? -1)
          : (a?.modified ?? -1) < (b?.modified ?? -1);
      }
      const [a, b] = [shell.calculator.compute(left), shell.calculator.compute(right)];
      return compare(operator, a, b);
    }
  }
}

function compare(operator: string, a: bigint, b: bigint): boolean {
  switch (operator) {
    case '-eq':
      return a === b;
    case '-ne':
      return a !== b;
    case '-lt':
      return a < b;
    case '-le':
      return a <= b;
    case '-gt':
      return a > b;
    default:
      return a >= b;
  }
}

/** Formats a pattern for `set -x`, which puts a backslash before each character of a quoted pattern. */
function shownPattern(pattern: string, { parts }: WordNode): string {
  const quoted = parts.every(({ type }) => type === 'DoubleQuoted' || type === 'SingleQuoted');
  return quoted ? unescapePattern(pattern).replace(/[\s\S]/g, '\\$&') : pattern;
}

/** Returns the files in which a test looks up the given names. A machine creates some files only on demand. */
export function* filesWith(names: readonly string[], { process, cwd }: Shell): Run<Files> {
  if (!process.filesFor || names.length === 0) return process.fs;
  return yield* process.filesFor(names.map((name) => normalizePath(name, cwd)).join(' '), process);
}
