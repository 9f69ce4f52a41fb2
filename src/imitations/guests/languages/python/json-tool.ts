import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { readAll } from '../../../../simulation/unix/input';
import type { Program } from '../../../../simulation/unix/process';

const form = /\s+|("(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*|true|false|null|[[\]{}:,])/gy;

/** Formats a JSON number as Python does. */
function numberText(text: string): string {
  if (!/[.eE]/.test(text)) return text;
  const value = String(Number(text));
  return /[.e]/.test(value) ? value : `${value}.0`;
}

const inAscii = (text: string): string =>
  text.replace(/[\u0080-\uffff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Reformats JSON as Python does, with one value per line. With an `indent` of 0, writes a single line. */
function laidOut(text: string, indent: number, isAscii: boolean): string {
  const words = [...text.matchAll(form)].flatMap(([, word]) => word ?? []);
  let depth = 0;
  const line = () => (indent === 0 ? '' : `\n${' '.repeat(indent * depth)}`);
  return words
    .map((word, at) => {
      const before = words[at - 1];
      if (word === '}' || word === ']') {
        depth--;
        return before === '{' || before === '[' ? word : line() + word;
      }
      const isFirst = before === '{' || before === '[';
      const start = isFirst || before === ',' ? line() : '';
      if (word === '{' || word === '[') depth++;
      if (word === ':') return indent === 0 ? ':' : ': ';
      return (
        start +
        (word.startsWith('"') ? (isAscii ? inAscii(word) : word) : /^[-\d]/.test(word) ? numberText(word) : word)
      );
    })
    .join('');
}

/** Returns Python's error message for invalid JSON. */
function mistake(text: string, error: unknown): string {
  const at = text.trim() === '' ? 0 : Number(/position (\d+)/.exec(String(error))?.[1] ?? 0);
  const lines = text.slice(0, at).split('\n');
  const place = `line ${lines.length} column ${lines.at(-1)!.length + 1} (char ${at})`;
  const before = text.slice(0, at).trimEnd().at(-1);
  if (before === '{') return `Expecting property name enclosed in double quotes: ${place}`;
  if (before === undefined || /[[,:]/.test(before)) return `Expecting value: ${place}`;
  return /non-whitespace/.test(String(error)) ? `Extra data: ${place}` : `Expecting ',' delimiter: ${place}`;
}

/** Implements `python3 -m json.tool [FILE]`, which pretty-prints JSON. */
export const jsonTool: Program = function* (process) {
  const words = process.argv.slice(3);
  const at = words.indexOf('--indent');
  const indent = words.includes('--compact') ? 0 : at < 0 ? 4 : Number(words[at + 1]);
  const [file] = words.filter((word, index) => !word.startsWith('--') && (at < 0 || index !== at + 1));
  const text =
    file === undefined || file === '-' ? yield* readAll(process) : process.fs.read(normalizePath(file, process.cwd));
  if (text === undefined) {
    process.stderr(
      `python -m json.tool: error: argument infile: can't open '${file}': [Errno 2] No such file or directory: '${file}'\n`,
    );
    return 2;
  }
  try {
    JSON.parse(text);
  } catch (error) {
    process.stderr(`${mistake(text, error)}\n`);
    return 1;
  }
  process.stdout(`${laidOut(text, indent, !words.includes('--no-ensure-ascii'))}\n`);
  return 0;
};
