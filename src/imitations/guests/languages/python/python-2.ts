import { pythonTokens } from './tokens';

/**
 * Matches the prefixes that Python 3 dropped from built-ins and methods, as in `xrange`, `raw_input` and `iteritems`.
 */
const renamed = /(?<![\w.])(?:x(?=range\()|raw_(?=input\())|(?<=\.)iter(?=(?:items|keys|values)\(\))/g;

/** Converts the arguments of a Python 2 `print` statement to a `print()` call. */
function printCall(rest: string): string {
  const [, file, given = ''] = /^(?:>> *([\w.]+) *,?)?(.*)/s.exec(rest.trim())!;
  const values = given.trim().replace(/,$/, '');
  return `print(${[values, given.endsWith(',') && 'end=" "', file && `file=${file}`].filter(Boolean).join(', ')})`;
}

/** Converts Python 2 syntax to Python 3. The program then computes by Python 3's rules. */
export function fromPython2(text: string): string {
  const hasFunction = /^from __future__ import .*\bprint_function\b/m.test(text);
  let [done, depth] = ['', 0];
  /** The arguments read so far, while inside a `print` statement. */
  let rest: string | undefined;
  for (const [token] of text.matchAll(pythonTokens)) {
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
