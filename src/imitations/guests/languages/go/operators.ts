// Applies Go's operator precedence. The parser reads `a + b.c` as `(a + b).c` and `!f(x)` as `(!f)(x)`, so expressions
// are parsed again.
import type { Part } from '../runtime/syntax';

/** An operator or an operand. For an operand such as `b.c`, `baseOf` finds the `b`. */
type Word = string | Part;

const withSuffix = /^(?:(?:Call|Index|Selector|Slice)Expr|TypeAssertion(?:Expr)?)$/;

/** Returns the operators and operands of an expression in source order. */
export function wordsOf(one: Part): Word[] {
  const [first, second, third] = one.parts.filter(({ name }) => !name.endsWith('Comment'));
  if (one.name === 'BinaryExp') return [...wordsOf(first!), second!.text, ...wordsOf(third!)];
  if (one.name === 'UnaryExp') return [first!.text, ...wordsOf(second!)];
  return withSuffix.test(one.name) ? [...wordsOf(first!).slice(0, -1), one] : [one];
}

/** Returns the operand that precedes a field selector, an index or a call's arguments. */
export const baseOf = (one: Part): Part => wordsOf(one.parts[0]!).at(-1) as Part;

/** Binary operators, from the lowest precedence to the highest. */
const levels = ['||', '&&', '== != < <= > >=', '+ - | ^', '* / % << >> & &^'].map((all) => all.split(' '));

/**
 * A marker in generated code for an expression that is a float even if its value is whole. JavaScript numbers don't
 * carry that type.
 */
export const fraction = '/*float*/';
export const isFraction = (text: string): boolean => /^\(*\/\*float|^\d+\.\d*$|^\(await _builtins\.float/.test(text);

export function binary(operator: string, left: string, right: string): string {
  const isOfTime = operator === '*' && [left, right].some((text) => /\.(?:Hour|Minute|(?:Millis|S)econd)$/.test(text));
  if ('+-*/'.includes(operator) && [left, right].some(isFraction) && !isOfTime)
    return `${fraction}(${left} ${operator} ${right})`;
  if (operator === '/') return `_divided(${left}, ${right})`;
  if (isOfTime) return `new _Duration(${left} * ${right})`;
  if (operator === '&^') return `(${left} & ~${right})`;
  if (operator === '==' || operator === '!=') return `(${left} ${operator}= ${right})`;
  return `(${left} ${operator} ${right})`;
}

/** Translates an expression to JavaScript. `operand` translates an operand together with its unary operators. */
export function inOrder(one: Part, operand: (part: Part, operators: readonly string[]) => string): string {
  const words = wordsOf(one);
  const read = (level: number): string => {
    if (level === levels.length) {
      const operators = words.splice(
        0,
        words.findIndex((word) => typeof word !== 'string'),
      ) as string[];
      return operand(words.shift() as Part, operators);
    }
    let text = read(level + 1);
    while (levels[level]!.includes(words[0] as string)) text = binary(words.shift() as string, text, read(level + 1));
    return text;
  };
  return read(0);
}
