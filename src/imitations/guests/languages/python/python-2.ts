import { tokens } from './tokens';

/** Built-in names and methods that Python 3 has under another name. */
const renamed = /(?<![\w.])(?:x(?=range\()|raw_(?=input\())|(?<=\.)iter(?=(?:items|keys|values)\(\))/g;

/** The call for the rest of a `print` statement. */
function printCall(rest: string): string {
  const [, file, given = ''] = /^(?:>> *([\w.]+) *,?)?(.*)/s.exec(rest.trim())!;
  const values = given.trim().replace(/,$/, '');
  return `print(${[values, given.endsWith(',') && 'end=" "', file && `file=${file}`].filter(Boolean).join(', ')})`;
}

/** A program for Python 2 in the syntax of Python 3. It computes as Python 3 does. */
export function fromPython2(text: string): string {
  const hasFunction = /^from __future__ import .*\bprint_function\b/m.test(text);
  let [done, depth] = ['', 0];
  /** The rest of the `print` statement that is being read. */
  let rest: string | undefined;
  for (const [token] of text.matchAll(tokens)) {
    if (/^[([{]$/.test(token)) depth++;
    if (/^[)\]}]$/.test(token)) depth--;
    if (rest !== undefined && depth === 0 && /^(?:[;#]|\s*\n)/.test(token) && !rest.endsWith('\\')) {
      done += printCall(rest);
      rest = undefined;
    }
    if (rest !== undefined) rest += token;
    else if (token === 'print' && depth === 0 && !hasFunction) rest = '';
    else done += token;
  }
  return (done + (rest === undefined ? '' : printCall(rest)))
    .replace(/^([ \t]*except +(?:[\w.]+|\(.*\))) *, *(\w+) *:/gm, '$1 as $2:')
    .replace(renamed, '');
}
