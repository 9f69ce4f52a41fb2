import fs from 'node:fs';
import path from 'node:path';
import { sh } from '../../../src/program/sh';
import { onRecordedEngine } from '../../../src/program/sh/testing/run';
import { folderWith } from '../../testing/folder';

/**
 * Runs `swarmscope sh` in a temporary folder with copies of `files`. Returns all output, followed by the exit status.
 */
export async function runShell(args: readonly string[], files: readonly string[], folder = 'shop'): Promise<string> {
  const outer = folderWith({});
  const cwd = path.join(outer, folder);
  fs.mkdirSync(cwd);
  for (const file of files) fs.copyFileSync(file, path.join(cwd, path.basename(file)));
  const decoder = new TextDecoder();
  let text = '';
  const write = (bytes: Uint8Array): void => {
    text += decoder.decode(bytes, { stream: true });
  };
  const status = await sh(onRecordedEngine(args), { cwd, stdout: write, stderr: write });
  return `${text}exit status ${status}\n`;
}

/** Masks output that unrelated changes to the simulation would alter: IDs, random numbers, ages and progress lines. */
export function steady(text: string): string {
  return text
    .replace(/\r/g, '')
    .replace(/\b[0-9a-f]{64}\b/g, 'ID64')
    .replace(/\b(?=\w*\d)[0-9a-z]{25}\b/g, 'ID25')
    .replace(/^(?=\w*\d)[0-9a-z]{12} /gm, 'ID12         ')
    .replace(/, id: \d+/g, ', id: N')
    .replace(/(;; WHEN: |^Date: ).*/gm, '$1…')
    .replace(/(?:Less than a second|About a minute|\d+ \w+) ago */g, 'a while ago ')
    .replace(/^(?:overall progress: .*|verify: Waiting .*|\d+\/\d+: .*)\n/gm, '')
    .replace(/[ \t]+$/gm, '');
}
