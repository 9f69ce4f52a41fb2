// Reads the steps of a tutorial from its fenced blocks. The words after a block's language are invisible to readers:
//   ```yaml file=PATH       the reader saves this file
//   ```diff file=PATH       the reader edits it
//   ```console status=1     commands after `$ `, each with its output; the status is 0 by default
import fs from 'node:fs';
import path from 'node:path';
import { marked } from 'marked';
import { root } from '../scripts/lib.mjs';

export const tutorialText = (name) => fs.readFileSync(path.join(root, `docs/tutorials/${name}.md`), 'utf8');

/** Returns edits as `{ file, before?, after }`, and commands as `{ command, shown, status }`. */
export function tutorialSteps(name) {
  const blocks = marked.lexer(tutorialText(name)).filter(({ type }) => type === 'code');

  return blocks.flatMap(({ lang, text }) => {
    const [language, ...pairs] = lang.split(' ');
    const { file, status = 0 } = Object.fromEntries(pairs.map((pair) => pair.split('=')));
    if (language === 'diff') return { file, before: diffWithout('+', text), after: diffWithout('-', text) };
    if (language !== 'console') return { file, after: `${text}\n` };

    const [, ...parts] = text.split(/^\$ /m);
    return parts.map((part) => {
      const [command, ...lines] = part.trimEnd().split('\n');
      return { command, shown: outputPattern(lines), status: Number(status) };
    });
  });
}

function diffWithout(sign, diff) {
  const lines = diff.split('\n').filter((line) => !line.startsWith(sign));
  return lines.map((line) => `${line.slice(1)}\n`).join('');
}

const special = /[\\^$.*+?()[\]{}|]/g;

/** Returns a pattern for a command's whole output. `…` stands for a part of a line, or alone for any lines. */
function outputPattern(lines) {
  const linePattern = (line) => `${line.replace(special, '\\$&').replaceAll('…', '.*')}\n`;
  return new RegExp(`^${lines.map((line) => (line === '…' ? '(?:.*\n)*' : linePattern(line))).join('')}$`);
}

/** Throws unless the lines to replace stand in the file exactly once. */
export function applyEdit(folder, { file, before, after }) {
  const target = path.join(folder, file);
  const around = before === undefined ? ['', ''] : fs.readFileSync(target, 'utf8').split(before);
  if (around.length !== 2) throw new Error(`${file} has these lines ${around.length - 1} times:\n${before}`);

  fs.mkdirSync(path.dirname(target), { recursive: true });
  fs.writeFileSync(target, around.join(after));
}
