// Writes variables in the form that `--variables` reads.

const needsEscapes = /['\\\r]/;

/** A backtick is written as a number, so that no command runs if a shell reads the file. */
const escapes: Readonly<Record<string, string>> = { '\r': '\\r', '`': '\\0140' };

function quote(value: string): string {
  if (!needsEscapes.test(value)) return `'${value}'`;

  return `"${value.replace(/["\\$`\r]/g, (sign) => escapes[sign] ?? `\\${sign}`)}"`;
}

/** Leaves out the variables without a value. */
export const formatVariables = (variables: ReadonlyMap<string, string | undefined>): string =>
  [...variables].map(([name, value]) => (value === undefined ? '' : `${name}=${quote(value)}\n`)).join('');
