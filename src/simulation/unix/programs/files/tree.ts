import { normalizePath } from '../../files/file-system';
import { isOfPackage } from '../../gnu';
import { readOptions } from '../../options';
import type { Program } from '../../process';
import { reportUnsimulated } from '../without';

/** Formats a size as `tree -h` does, rounded to the nearest digit: `4.0K` or ` 20K`. */
function shortSize(bytes: number): string {
  const power = Math.floor(Math.log2(bytes) / 10);
  const value = bytes / 1_024 ** power;
  return (power > 0 ? value.toFixed(value < 10 ? 1 : 0) + 'KMGT'[power - 1] : `${bytes}`).padStart(4);
}

/** `tree [-adfhs] [--du] [--noreport] [-L LEVEL] [FOLDER...]` prints folders as a tree. */
export const tree: Program = (process) => {
  const { argv, cwd, env, fs, stdout } = process;
  const spec = { flags: 'adfhs', values: 'L', long: { du: 'U', noreport: 'R' } };
  const { has, operands, value, wrong } = readOptions(argv.slice(1), spec);
  if (wrong !== undefined) return reportUnsimulated(process, wrong);
  const isPackage = isOfPackage(process, 'tree');
  const isPlain = isPackage && !/utf-?8/i.test(env.get('LC_ALL') || env.get('LANG') || '');
  const [branch, last, bar] = isPlain ? ['|-- ', '`-- ', '|   '] : ['├── ', '└── ', '│\u00a0\u00a0 '];
  const sized = (bytes: number) => (has('h') ? shortSize(bytes) : `${bytes}`.padStart(11));
  const lines: string[] = [];
  let [folders, files, total, status] = [0, 0, 0, 0];
  /** Lists a file or folder, and returns its size including everything listed below it. */
  const list = (name: string, start: string, indent: string, depth: number): number => {
    const path = normalizePath(name, cwd);
    const { kind, size = 0, target } = fs.stat(path, depth > 0) ?? {};
    const names = (kind === 'folder' && depth !== Number(value('L')) ? [...fs.list(path)].sort() : []).filter(
      (one) => (has('a') || !one.startsWith('.')) && (!has('d') || fs.isFolder(`${path}/${one}`)),
    );
    if (!fs.isFolder(path)) files++;
    else if (depth > 0 || (isPackage && names.length > 0)) folders++;
    const at = lines.push('') - 1;
    const sum = names.reduce((all, one, index) => {
      const [own, below] = index === names.length - 1 ? [last, '    '] : [branch, bar];
      return all + list(`${name.replace(/\/$/, '')}/${one}`, indent + own, indent + below, depth + 1);
    }, size);
    const label = has('U') || has('s') || has('h') ? `[${sized(has('U') ? sum : size)}]  ` : '';
    const shown = depth === 0 || has('f') ? name : name.replace(/.*\//s, '');
    lines[at] = `${start}${label}${shown}${target === undefined ? '' : ` -> ${target}`}`;
    return sum;
  };
  for (const name of operands.length > 0 ? operands : ['.']) {
    const path = normalizePath(name, cwd);
    if (fs.isFolder(path)) total += list(name, '', '', 0);
    else lines.push(`${name}  [error opening dir]`);
    if (!fs.exists(path)) status = 2;
    else if (!fs.isFolder(path)) files++;
  }
  const used = has('U') ? ` ${sized(total)}${has('h') ? '' : ' bytes'} used in ` : '';
  const rest = has('d') ? '' : `, ${files} file${files === 1 ? '' : 's'}`;
  if (!has('R')) lines.push('', `${used}${folders} director${folders === 1 ? 'y' : 'ies'}${rest}`);
  stdout(`${lines.join('\n')}\n`);
  return status;
};
