import { createInterface } from 'node:readline';
import { oneLine } from '../formats/one-line';

/** Asks a question in the terminal. Only "y" and "yes" agree. */
export async function ask(question: string): Promise<boolean> {
  process.stderr.write(`${oneLine(question)} [y/N] `);
  const lines = createInterface({ input: process.stdin });
  const { value = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return /^y(es)?$/i.test(value.trim());
}
