// Applies Go's operator precedence. The parser reads `a + b.c` as `(a + b).c` and `!f(x)` as `(!f)(x)`, so expressions
// are parsed again.
import type { Part } from '../runtime/syntax';

/** An operator or an operand. For an operand such as `b.c`, `baseOperand` finds the `b`. */
type Word = string | Part;

const withSuffix = /^(?:(?:Call|Index|Selector|Slice)Expr|TypeAssertion(?:Expr)?)$/;

/** Returns the operators and operands of an expression in source order. */
export function flattenExpression(one: Part): Word[] {
  const [first, second, third] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
  if (one.name === 'BinaryExp') return [...flattenExpression(first!), second!.text, ...flattenExpression(third!)];
  if (one.name === 'UnaryExp') return [first!.text, ...flattenExpression(second!)];
  return withSuffix.test(one.name) ? [...flattenExpression(first!).slice(0, -1), one] : [one];
}

/** Returns the operand that precedes a field selector, an index or a call's arguments. */
export const baseOperand = (one: Part): Part => flattenExpression(one.parts[0]!).at(-1) as Part;

/** Binary operators, from the lowest precedence to the highest. */
const levels = ['||', '&&', '== != < <= > >=', '+ - | ^', '* / % << >> & &^'].map((all) => all.split(' '));

/**
 * A marker in generated code for an expression that is a float even if its value is whole. JavaScript numbers don't
 * carry that type.
 */
export const floatMarker = '/*float*/';
export const isFloatCode = (text: string): boolean => /^\(*\/\*float|^\d+\.\d*$|^\(await _builtins\.float/.test(text);

export function translateBinary(operator: string, left: string, right: string): string {
  const isOfTime = operator === '*' && [left, right].some((text) => /\.(?:Hour|Minute|(?:Millis|S)econd)$/.test(text));
  if ('+-*/'.includes(operator) && [left, right].some(isFloatCode) && !isOfTime)
    return `${floatMarker}(${left} ${operator} ${right})`;
  if (operator === '/') return `_divided(${left}, ${right})`;
  if (isOfTime) return `new _Duration(${left} * ${right})`;
  if (operator === '&^') return `(${left} & ~${right})`;
  if (operator === '==' || operator === '!=') return `(${left} ${operator}= ${right})`;
  return `(${left} ${operator} ${right})`;
}

/** Translates an expression to JavaScript. `operand` translates an operand together with its unary operators. */
export function translateByPrecedence(
  one: Part,
  operand: (part: Part, operators: readonly string[]) => string,
): string {
  const words = flattenExpression(one);
  const read = (level: number): string => {
    if (level === levels.length) {
      const operators = words.splice(
        0,
        words.findIndex((word) => typeof word !== 'string'),
      ) as string[];
      return operand(words.shift() as Part, operators);
    }
    let text = read(level + 1);
    while (levels[level]!.includes(words[0] as string))
      text = translateBinary(words.shift() as string, text, read(level + 1));
    return text;
  };
  return read(0);
}
