/** Returns a variable's value, or undefined if it is unset. */
export type Lookup = (name: string) => string | undefined;

/** Returns a lookup in `env` that also sees variables added later. */
export const lookupIn =
  (env: Readonly<Record<string, string>>): Lookup =>
  (name) =>
    Object.hasOwn(env, name) ? env[name] : undefined;

/** A CI system gives a missing secret as an empty text. */
export const withoutEmpty = (env: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(env).filter(([, value]) => value !== ''));

/** A variable reference, such as `$NAME`, `${NAME}` or `${NAME:-default}`. */
export interface VariableUse {
  readonly name: string;
  /** The reference's offsets in the text. */
  readonly start: number;
  readonly end: number;
  /** The default value, used if the variable is unset. */
  readonly fallback?: string;
  /** The tail of an unbraced `$NAME-tail`. Docker treats it as a default, and drops it when NAME is set. */
  readonly swallowed?: string;
}

const variable = /\$(?:(\$)|([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)|\{([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)\}|)/gi;

/** Thrown for a malformed template or an unset required variable. */
export class TemplateError extends Error {
  constructor(readonly template: string) {
    super(`Invalid template: ${JSON.stringify(template)}`);
    this.name = 'TemplateError';
  }
}

/** Expands variables like the docker command, including its quirks. Throws a TemplateError. */
export function substitute(template: string, lookup: Lookup): string {
  if (!template.includes('$')) return template;
  let error: TemplateError | undefined;
  const result = template.replace(variable, (_, escaped?: string, named?: string, braced?: string) => {
    if (escaped) return escaped;
    const expression = named ?? braced;
    if (expression === undefined) {
      error = new TemplateError(template);
      return '';
    }
    // Like Docker, let a successful substitution clear an earlier error.
    error = undefined;
    const { name, operator, rest } = splitExpression(expression);
    const value = lookup(name);
    if (operator === ':-') return value || rest;
    if (operator === '-') return value ?? rest;
    if ((operator === ':?' && !value) || (operator === '?' && value === undefined)) {
      error = new TemplateError(`required variable ${name} is missing a value: ${rest}`);
      return '';
    }
    return value ?? '';
  });
  if (error) throw error;
  return result;
}

/** Docker tries the operators in this order, regardless of their position in the text. */
const operators = [':-', '-', ':?', '?'] as const;

function splitExpression(expression: string): { name: string; operator?: (typeof operators)[number]; rest: string } {
  const operator = operators.find((candidate) => expression.includes(candidate));
  if (!operator) return { name: expression, rest: '' };
  const at = expression.indexOf(operator);
  return { name: expression.slice(0, at), operator, rest: expression.slice(at + operator.length) };
}

/** Returns the variable references of a string, in order. */
export function variablesIn(template: string): VariableUse[] {
  if (!template.includes('$')) return [];
  return [...template.matchAll(variable)].flatMap((match): VariableUse[] => {
    const expression = match[2] ?? match[3];
    if (expression === undefined) return [];
    const { name, operator, rest } = splitExpression(expression);
    const isDefault = operator === '-' || operator === ':-';
    return [
      {
        name,
        start: match.index,
        end: match.index + match[0].length,
        ...(isDefault ? { fallback: rest } : {}),
        ...(match[2] !== undefined && operator ? { swallowed: `${operator}${rest}` } : {}),
      },
    ];
  });
}
