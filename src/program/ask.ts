import { createInterface } from 'node:readline';
import { oneLine } from '../formats/one-line';

/** Asks a question in the terminal. Only "y" and "yes" agree. */
export const ask = async (question: string): Promise<boolean> => agrees(await readAnswer(question, 'y/N'));

export const agrees = (answer: string): boolean => /^y(es)?$/i.test(answer);

export async function readAnswer(question: string, choices: string): Promise<string> {
  process.stderr.write(`${oneLine(question)} [${choices}] `);
  const lines = createInterface({ input: process.stdin });
  const { value = '' } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return value.trim();
}
