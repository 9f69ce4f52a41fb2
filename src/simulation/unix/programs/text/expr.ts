import { Expression, fromBasic } from '../../library/expression';
import type { Program } from '../../process';

/** An error of `expr`, such as invalid syntax or a non-integer operand. */
class ExprError extends Error {}

const levels: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];
const isNumber = (text: string): boolean => /^-?\d+$/.test(text);
const isNull = (text: string): boolean => text === '' || /^-?0+$/.test(text);

function number(text: string): bigint {
  if (!isNumber(text)) throw new ExprError('non-integer argument');
  return BigInt(text);
}

/**
 * Evaluates `text : regex`. Returns the first group's match or, without a group, the length of the match at the start.
 */
function matched(text: string, expression: string): string {
  const match = Expression.of(`^(?:${fromBasic(expression.replace(/^\^/, ''))})`).find(text);
  const hasGroup = /\\\(/.test(expression);
  return hasGroup ? (match?.groups[1] ?? '') : String(match ? match.end : 0);
}

function calculated(operator: string, left: string, right: string): string {
  if (operator === '|') return isNull(left) ? (isNull(right) ? '0' : right) : left;
  if (operator === '&') return isNull(left) || isNull(right) ? '0' : left;
  if (operator === ':') return matched(left, right);
  if (/[<=>]/.test(operator)) {
    const [a, b] = isNumber(left) && isNumber(right) ? [BigInt(left), BigInt(right)] : [left, right];
    const fits = { '<': a < b, '<=': a <= b, '=': a === b, '==': a === b, '!=': a !== b, '>=': a >= b, '>': a > b }[
      operator
    ];
    return fits ? '1' : '0';
  }
  const [a, b] = [number(left), number(right)];
  if (operator === '+') return String(a + b);
  if (operator === '-') return String(a - b);
  if (operator === '*') return String(a * b);
  if (b === 0n) throw new ExprError('division by zero');
  return String(operator === '/' ? a / b : a % b);
}

/**
 * `expr EXPRESSION` prints an expression's value. It exits with 1 if the value is 0 or empty, and with 2 if the
 * expression is invalid.
 */
export const expr: Program = ({ argv, stdout, stderr }) => {
  const words = argv.slice(1);
  const next = (): string => {
    const word = words.shift();
    if (word === undefined) throw new ExprError(`syntax error: missing argument after ‘${argv.at(-1)}’`);
    return word;
  };
  const operand = (): string => {
    const word = next();
    if (word === '(') {
      const value = level(0);
      if (words.shift() !== ')') throw new ExprError("syntax error: expecting ')'");
      return value;
    }
    if (words.length === 0) return word;
    if (word === 'length') return String(operand().length);
    if (word === 'match') return matched(operand(), operand());
    if (word === 'index') {
      const [text, letters] = [operand(), operand()];
      return String([...text].findIndex((letter) => letters.includes(letter)) + 1);
    }
    if (word !== 'substr') return word;
    const [text, from, count] = [operand(), Number(operand()), Number(operand())];
    return from >= 1 && count > 0 ? text.slice(from - 1, from - 1 + count) : '';
  };
  const level = (at: number): string => {
    const operators = levels[at];
    if (!operators) return operand();
    let left = level(at + 1);
    while (words[0] !== undefined && operators.includes(words[0]))
      left = calculated(words.shift()!, left, level(at + 1));
    return left;
  };
  try {
    if (words[0] === '--') words.shift();
    const value = level(0);
    if (words.length > 0) throw new ExprError(`syntax error: unexpected argument ‘${words[0]}’`);
    stdout(`${value}\n`);
    return isNull(value) ? 1 : 0;
  } catch (error) {
    if (!(error instanceof ExprError)) throw error;
    stderr(`expr: ${error.message}\n`);
    return 2;
  }
};
