// Keeps the Engine API's 64-bit integers exact. JavaScript rounds integers above 2^53, and an engine replaces all tasks
// if a spec comes back with a rounded one. Such an integer is held as its decimal text, because text survives threads,
// snapshots and journals, and still compares with numbers.
import { goFields, sharedTypes } from './go-types';

/** Returns the value that stands for an integer in a field: a number, or its text if a number would change a digit. */
export function exactInteger(integer: bigint | string): number {
  const digits = String(integer);
  return isLargeInteger(digits) ? (digits as unknown as number) : Number(digits);
}

const manyDigits = /^-?[1-9]\d{15,19}$/;

/** Returns true if a value is the text of an integer that a number can't hold. */
export function isLargeInteger(value: unknown): value is string {
  return typeof value === 'string' && manyDigits.test(value) && String(Number(value)) !== value;
}

/** Adds one to an unsigned counter such as `ForceUpdate`. The counter wraps around as it does in Go. */
export function incremented(counter = 0): number {
  return exactInteger(BigInt.asUintN(64, BigInt(String(counter)) + 1n));
}

/** These patterns are quick, and spare almost every text the exact search. */
const mayHaveBareInteger = /":\s*-?\d{16}/;
const mayHaveQuotedInteger = /": ?"-?\d{16,20}"/;

/** Parses the JSON of the Engine API, and keeps its 64-bit fields exact. */
export function parseApiJson(text: string): unknown {
  if (!mayHaveBareInteger.test(text)) return JSON.parse(text);

  const quote = (member: string, key: string, digits: string) =>
    isLargeInteger(digits) ? `${key}"${digits}"` : member;
  return JSON.parse(text.replace(patterns().bareInteger, quote));
}

/** Writes the JSON of the Engine API, with every 64-bit field as a number. */
export function stringifyApiJson(value: unknown, indent?: number): string {
  const text = JSON.stringify(value, undefined, indent);
  if (!mayHaveQuotedInteger.test(text)) return text;

  const unquote = (member: string, key?: string, digits?: string) => (isLargeInteger(digits) ? key + digits : member);
  return text.replace(patterns().textMapOrQuotedInteger, unquote);
}

const integerType = /^\*?(?:u?int(?:64)?|time\.Duration)$/;

/** The members of these objects are the user's texts, even if one has the name of a 64-bit field. */
const textMapType = /^map\[string\]string$|NamedGenericResource$/;

let compiled: Readonly<Record<'bareInteger' | 'textMapOrQuotedInteger', RegExp>> | undefined;

function patterns() {
  if (compiled) return compiled;

  const string = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
  const textMap = String.raw`${keyPattern(textMapType)}\{(?:\s*${string}: ?${string},?)*\s*\}`;
  const integerKey = keyPattern(integerType);
  compiled = {
    bareInteger: new RegExp(String.raw`(${integerKey})(-?\d+)(?=\s*[,}])`, 'g'),
    textMapOrQuotedInteger: new RegExp(String.raw`${textMap}|(${integerKey})"(-?\d+)"`, 'g'),
  };
  return compiled;
}

/** Returns a pattern for the JSON keys of all fields of a Go type. */
function keyPattern(goType: RegExp): string {
  const fields = Object.values(sharedTypes).flatMap((text) => (text.startsWith('= ') ? [] : goFields(text)));
  const names = fields.filter(({ type }) => goType.test(type)).map(({ json }) => json);
  return String.raw`"(?:${names.join('|')})":\s*`;
}
