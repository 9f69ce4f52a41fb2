import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished, vi } from 'vitest';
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

/** Writes files into a folder that lasts as long as the test. */
export function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'program-')));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));

  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  return folder;
}
