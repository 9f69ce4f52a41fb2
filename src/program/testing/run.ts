import { vi } from 'vitest';
import { catchOutput } from './testbed';

/** Runs a command in this process, and returns its exit status and output. */
export async function run(command: (args: string[]) => Promise<number>, ...args: string[]) {
  const out: string[] = [];
  const err: string[] = [];
  catchOutput(
    (text) => void out.push(text),
    (text) => void err.push(text),
  );
  try {
    return { status: await command(args), out: out.join(''), err: err.join('') };
  } finally {
    vi.restoreAllMocks();
  }
}
