import fs from 'node:fs';
import path from 'node:path';
import { afterEach } from 'vitest';
import { runShell, scriptFolder } from './run';

/** Creates a script folder that is emptied after each test. `runText` saves a text as the file `page` and runs it. */
export function emptyFolder() {
  const { cwd, run } = scriptFolder();
  afterEach(() => {
    for (const name of fs.readdirSync(cwd)) fs.rmSync(path.join(cwd, name), { recursive: true });
  });
  const runText = (text: string, ...options: string[]) => {
    fs.writeFileSync(path.join(cwd, 'page'), text);
    return runShell(cwd, [...options, 'page']);
  };
  const page = (text: string, ...options: string[]) => runText(text.replace(/^ +/gm, ''), ...options);
  let folders = 0;
  /**
   * Runs a script on one node and returns its output. The script's `start` function runs the container `app` and waits.
   */
  const printed = async (script: string) => {
    const start = 'start() { docker run -d --name app "$@"; sleep 30; } &> /dev/null';
    return (await run(`#!/bin/bash\nmkdir ${++folders}; cd ${folders}; ${start}\n${script}`, '--nodes', '1')).out;
  };
  const write = (files: Readonly<Record<string, string>>) => {
    for (const [name, text] of Object.entries(files)) {
      fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      fs.writeFileSync(path.join(cwd, name), text);
    }
  };
  return { cwd, run, runText, page, printed, write };
}
