import type { Run } from '../run-command';
import { nextLine } from './builtins/read';
import { Interrupted } from './control';
import type { Shell } from './shell';

/** Formats a `select` menu as bash does, in tab-separated columns filled from top to bottom. */
export function menuOf(words: readonly string[], width: number): string {
  const digits = String(words.length).length;
  const column = Math.max(...words.map(({ length }) => length)) + digits + 4;
  const most = Math.max(1, Math.floor(width / column));
  let rows = Math.ceil(words.length / most);
  let columns = Math.ceil(words.length / rows);
  if (rows === 1) [rows, columns] = [columns, 1];
  let text = '';
  for (let row = 0; row < rows; row++) {
    for (let at = 0; at < columns && row + at * rows < words.length; at++) {
      const index = row + at * rows;
      const number = String(index + 1).padStart(at === 0 ? String(rows).length : digits);
      text += `${number}) ${words[index]}`;
      if (index + rows >= words.length) break;
      let place = at * column + number.length + 2 + words[index]!.length;
      const next = (at + 1) * column;
      while (place < next) {
        const isTab = Math.floor(next / 8) > Math.floor(place / 8);
        text += isTab ? '\t' : ' ';
        place += isTab ? 8 - (place % 8) : 1;
      }
    }
    text += '\n';
  }
  return text;
}

function show(words: readonly string[], shell: Shell): void {
  shell.err(menuOf(words, Number(shell.variables.text('COLUMNS') ?? 80)));
}

/** Defers the menu until the first prompt, because only then is the loop's stderr redirection in effect. */
function menu(words: readonly string[], shell: Shell): number {
  shell.asks = words.length > 0;
  return 0;
}

/** Reads the number of a choice into `REPLY`, and the chosen word into a variable. Returns 1 at the end of input. */
function* choose([name = '', ...words]: readonly string[], shell: Shell): Run {
  const source = shell.fds.get(0)?.source;
  if (words.length === 0) return 2;
  if (!source) return 1;
  if (shell.asks) show(words, shell);
  shell.asks = false;
  for (;;) {
    shell.err(shell.variables.text('PS3') ?? '#? ');
    const line = yield* nextLine(source, shell, Number.POSITIVE_INFINITY);
    if (shell.interrupted) throw new Interrupted();
    if (!line) {
      shell.out('\n');
      return 1;
    }
    const reply = line.trim();
    if (reply === '') {
      show(words, shell);
      continue;
    }
    shell.variables.set('REPLY', reply);
    shell.variables.set(name, /^\d+$/.test(reply) ? (words[Number(reply) - 1] ?? '') : '');
    return 0;
  }
}

export const selectBuiltins = { __menu: menu, __choose: choose };
