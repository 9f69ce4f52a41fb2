import fs from 'node:fs';
import path from 'node:path';
import { afterEach } from 'vitest';
import { runShell, scriptFolder } from './run';

/** A folder for scripts that each test finds empty. `runText` saves a text as the file `page` and runs that. */
export function emptyFolder() {
  const { cwd, run } = scriptFolder();
  afterEach(() => {
    for (const name of fs.readdirSync(cwd)) fs.rmSync(path.join(cwd, name), { recursive: true });
  });
  const runText = (text: string, ...options: string[]) => {
    fs.writeFileSync(path.join(cwd, 'page'), text);
    return runShell(cwd, [...options, 'page']);
  };
  return { cwd, run, runText };
}
