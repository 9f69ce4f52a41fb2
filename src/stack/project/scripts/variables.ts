// The variables of a script, and the texts that are only partly known because of them.

/** Stands for a value that the script doesn't give. Like a shell's wildcard, it matches any text. */
export const anyText = '*';

export type Variables = ReadonlyMap<string, string>;

/** A value that doubles in each line would fill the memory. */
export const maxValueLength = 2_000;

/** Matches a text against a pattern in which `anyText` stands for anything. */
export function fitsPattern(pattern: string, text: string): boolean {
  const [first = '', ...parts] = pattern.split(anyText);
  const last = parts.pop();
  if (last === undefined) return text === first;

  let at = first.length;
  for (const part of parts) {
    at = text.indexOf(part, at);
    if (at < 0) return false;
    at += part.length;
  }
  return text.startsWith(first) && text.endsWith(last) && at <= text.length - last.length;
}

/** Returns a pattern that fits both texts, such as `stack.*.yml`. */
export function joinValues(one: string, other: string): string {
  if (one === other) return one;

  const shortest = Math.min(one.length, other.length);
  let start = 0;
  while (start < shortest && one[start] === other[start]) start++;
  let end = 0;
  while (start + end < shortest && one.at(-1 - end) === other.at(-1 - end)) end++;

  return one.slice(0, start) + anyText + one.slice(one.length - end);
}

/** The ways to write a variable: in a template, in a shell with and without braces, and in a Makefile. */
export const variableForms = [
  String.raw`\$?\{\{\s*\.?(?<inTemplate>.{0,200}?)\s*\}\}`,
  String.raw`\$\{(?<braced>\w*)(?<operator>:?[-=?])?(?<rest>(?:[^{}\n]|\{[^{}\n]{0,200}\}){0,200})\}`,
  String.raw`\$(?<plain>\w+|[@*#?])`,
  String.raw`\$\((?<inMake>\w+)\)`,
].join('|');

const variable = new RegExp(variableForms, 'g');
const quote = /["']/g;

/** Replaces variables by their values or their defaults, and all others by `anyText`. */
export function expandVariables(text: string, variables: Variables): string {
  return text.replace(variable, (...match) => {
    const { inTemplate, braced, operator, rest = '', plain, inMake }: Partial<Record<string, string>> = match.at(-1);
    const value = variables.get(inTemplate ?? braced ?? plain ?? inMake ?? '');
    if (operator === undefined) return rest === '' ? (value ?? anyText) : anyText;

    const fallback = operator.endsWith('?') ? '' : expandVariables(rest.replace(quote, ''), variables);
    return value ?? (fallback || anyText);
  });
}
