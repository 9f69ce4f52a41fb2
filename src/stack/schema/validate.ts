import { tryParseDuration } from '../../formats/duration';
import { isPorts } from '../../formats/ports';
import type { Path, YamlMap, YamlValue } from '../yaml/values';
import { isList, isMap, withBigints } from '../yaml/values';
import type { Schema, TypeName } from './schema';

export interface SchemaError {
  /** The path of the invalid value. For an unknown key, the path of its mapping. */
  readonly path: Path;
  readonly kind: 'type' | 'oneOf' | 'unknown' | 'required' | 'unique' | 'choice' | 'format' | 'minimum';
  /** The docker command's message, without the path. */
  readonly text: string;
  /** The unknown or missing key. */
  readonly entry?: string;
}

/** The mutable path of the value being validated. Errors keep copies of it. */
type PathStack = (string | number)[];

/**
 * Validation errors, with a score of how well the schema matched. Among alternatives, the best match supplies the
 * errors.
 */
class ValidationResult {
  readonly errors: SchemaError[] = [];
  score = 0;

  add(error: SchemaError): void {
    this.errors.push({ ...error, path: [...error.path] });
    this.score -= 2;
  }

  enter(schema: Schema, value: YamlValue, path: PathStack, part: string | number): void {
    path.push(part);
    check(schema, value, path, this);
    path.pop();
  }

  merge(other: ValidationResult): void {
    for (const error of other.errors) this.errors.push(error);
    this.score += other.score;
  }
}

/** Returns all schema errors, in the order in which the docker command finds them. */
export function validate(schema: Schema, value: YamlValue): SchemaError[] {
  return check(schema, value, []).errors;
}

/**
 * Returns the one error that the docker command prints: the one with the deepest path. A `oneOf` error takes its text
 * from the next error.
 */
export function firstError(errors: readonly SchemaError[]): string | undefined {
  let best = 0;
  for (const [index, error] of errors.entries()) {
    const deeper = depth(error) - depth(errors[best]!);
    if (deeper > 0 || (deeper === 0 && error.kind === 'type' && errors[best]!.kind !== 'type')) best = index;
  }
  const error = errors[best];
  if (!error) return undefined;
  const detailed = error.kind === 'oneOf' ? (errors[best + 1] ?? error) : error;
  return `${fieldName(error.path)} ${detailed === error ? error.text : detailed.text}`;
}

export function fieldName(path: Path): string {
  return path.length === 0 ? '(root)' : path.join('.');
}

/** Keys with dots count as several levels, as in the docker command. */
function depth(error: SchemaError): number {
  return fieldName(error.path).split('.').length;
}

function check(schema: Schema, value: YamlValue, path: PathStack, outcome = new ValidationResult()): ValidationResult {
  if (!hasType(schema, value)) {
    outcome.add({ path, kind: 'type', text: `must be a ${typeNames(schema.types!)}` });
    return outcome;
  }
  if (schema.oneOf) checkAlternatives(schema.oneOf, value, path, outcome);
  outcome.score++;
  if (isList(value)) checkList(schema, value, path, outcome);
  else if (isMap(value)) checkMap(schema, value, path, outcome);
  else if (value !== null) checkScalar(schema, value, path, outcome);
  outcome.score += value === null || typeof value === 'boolean' ? 1 : 2;
  if (isMap(value) && schema.properties) {
    for (const name in schema.properties) {
      if (name in value) outcome.enter(schema.properties[name]!, value[name]!, path, name);
    }
  }
  outcome.score++;
  return outcome;
}

function checkAlternatives(
  alternatives: readonly Schema[],
  value: YamlValue,
  path: PathStack,
  outcome: ValidationResult,
): void {
  // No two alternatives in the Compose format match the same value, so the first match is enough.
  if (
    alternatives.some(
      (alternative) => hasType(alternative, value) && check(alternative, value, path).errors.length === 0,
    )
  )
    return;
  let closest: ValidationResult | undefined;
  for (const alternative of alternatives) {
    const tried = check(alternative, value, path);
    if (!closest || tried.score > closest.score) closest = tried;
  }
  outcome.add({ path, kind: 'oneOf', text: 'Must validate one and only one schema (oneOf)' });
  if (closest) outcome.merge(closest);
}

function checkList(schema: Schema, value: readonly YamlValue[], path: PathStack, outcome: ValidationResult): void {
  if (schema.items) {
    for (const [index, item] of value.entries()) outcome.enter(schema.items, item, path, index);
  }
  if (schema.unique && value.length > 1) {
    const seen = new Map<string, number>();
    for (const [index, item] of value.entries()) {
      const key = typeof item === 'string' ? JSON.stringify(item) : JSON.stringify(item, withBigints);
      const before = seen.get(key);
      if (before !== undefined) {
        outcome.add({
          path,
          kind: 'unique',
          text: `array items[${before},${index}] must be unique`,
          entry: `${index}`,
        });
      }
      seen.set(key, index);
    }
  }
  outcome.score++;
}

function checkMap(schema: Schema, value: YamlMap, path: PathStack, outcome: ValidationResult): void {
  for (const name of schema.required ?? []) {
    if (name in value) outcome.score++;
    else outcome.add({ path, kind: 'required', text: `${name} is required`, entry: name });
  }
  for (const name of Object.keys(value)) {
    const pattern = schema.named?.find(([names]) => names.test(name));
    if (pattern) {
      outcome.enter(pattern[1], value[name]!, path, name);
      outcome.score++;
    } else if (schema.closed && !(schema.properties && Object.hasOwn(schema.properties, name))) {
      outcome.add({ path, kind: 'unknown', text: `Additional property ${name} is not allowed`, entry: name });
    }
  }
  outcome.score++;
}

function checkScalar(
  schema: Schema,
  value: string | number | bigint | boolean,
  path: PathStack,
  outcome: ValidationResult,
): void {
  if (schema.choices && !schema.choices.includes(String(value))) {
    const choices = schema.choices.map((choice) => JSON.stringify(choice)).join(', ');
    outcome.add({ path, kind: 'choice', text: `${fieldName(path)} must be one of the following: ${choices}` });
  }
  if (schema.format && !fits(schema.format, String(value))) {
    outcome.add({ path, kind: 'format', text: `Does not match format '${schema.format}'` });
  }
  if (schema.minimum !== undefined && typeof value === 'number' && value < schema.minimum) {
    outcome.add({ path, kind: 'minimum', text: `Must be greater than or equal to ${schema.minimum}` });
  }
  outcome.score++;
}

function fits(format: NonNullable<Schema['format']>, text: string): boolean {
  return format === 'ports' ? isPorts(text) : tryParseDuration(text) !== undefined;
}

function hasType({ types }: Schema, value: YamlValue): boolean {
  const type = typeOf(value);
  return !types || types.includes(type) || (type === 'integer' && types.includes('number'));
}

function typeOf(value: YamlValue): TypeName {
  if (value === null) return 'null';
  if (isList(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  if (typeof value === 'bigint') return 'integer';
  return typeof value as 'string' | 'boolean' | 'object';
}

function typeNames(types: readonly TypeName[]): string {
  const names = types.map((type) => (type === 'object' ? 'mapping' : type === 'array' ? 'list' : type));
  return names.length === 1 ? names[0]! : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}
