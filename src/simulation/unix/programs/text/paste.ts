import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin } from '../given';

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', 0: '' };

/** `paste [-s] [-d DELIMITERS] [FILE...]` merges the lines of files. Each `-` takes the next line of stdin. */
export const paste: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 's',
    values: 'd',
    long: { serial: 's', delimiters: 'd' },
  });
  if (options.wrong !== undefined) return usage(process, 'paste [-d LIST] [-s] [FILE]...', options.wrong);
  const signs = Array.from((options.value('d') ?? '\t').matchAll(/\\(.)|./gsu), ([sign, key]) =>
    key === undefined ? sign : (escapes[key] ?? key),
  );
  const write = (cells: readonly string[]): void =>
    process.stdout(
      `${cells.map((cell, at) => (at === 0 ? '' : (signs[(at - 1) % signs.length] ?? '')) + cell).join('')}\n`,
    );
  const names = options.operands.length > 0 ? options.operands : ['-'];
  // The lines of each file, in reverse order.
  const files: string[][] = [];
  for (const name of names) {
    const earlier = name === '-' ? files[names.indexOf(name)] : undefined;
    const text = earlier ? '' : yield* readFileOrStdin(process, name);
    if (text === undefined) return 1;
    files.push(earlier ?? (text === '' ? [] : text.replace(/\n$/, '').split('\n').reverse()));
  }
  if (options.has('s')) for (const lines of files) write(lines.splice(0).reverse());
  while (files.some((lines) => lines.length > 0)) write(files.map((lines) => lines.pop() ?? ''));
  return 0;
};
