import type { Micros } from '../../../runtime';
import { second } from '../../../runtime';
import { whyUnread } from '../../files';
import type { FileStat } from '../../files/file-facts';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { onTerminal } from '../../process';
import type { Run } from '../../run-command';
import { turnsOf } from '../../run-command';
import { fitsPattern } from '../../shell/expansion/pattern';
import { groupName, modeText, userName } from '../accounts/accounts';
import { gnuSize, humanSize, kilobytes } from '../human';
import { dateText, formattedTime } from '../system/date';
import { byVersion } from '../text/sort';
import { inode } from './stat';

interface Entry {
  readonly name: string;
  readonly path: string;
  readonly stat: FileStat;
}

const halfYear = 15_811_200 * second;
const noStat: FileStat = { kind: 'folder', size: 4_096, mode: 0o755, uid: 0, gid: 0, modified: 0 };

/**
 * Formats a time as `ls -l` does: `Nov 24 20:53`, or with the year instead of the time if it is over half a year away.
 */
function whenText(modified: Micros, now: Micros): string {
  const text = dateText(modified, '');
  const clock = Math.abs(now - modified) < halfYear ? text.slice(10, 16) : `  ${text.slice(-4)}`.slice(-6);
  return text.slice(4, 10) + clock;
}

const styles: Readonly<Record<string, string>> = {
  'long-iso': '%Y-%m-%d %H:%M',
  'full-iso': '%Y-%m-%d %H:%M:%S.%N +0000',
  iso: '%m-%d %H:%M',
};

/** Formats a time for `--time-style`. Returns undefined without a known style. */
function styledTime(modified: Micros, style: string | undefined): string | undefined {
  const format = style?.startsWith('+') ? style.slice(1) : styles[style ?? ''];
  return format === undefined ? undefined : formattedTime(modified, format);
}

function links({ fs }: Process, { path, stat }: Entry): number {
  if (stat.kind !== 'folder') return 1;
  return 2 + fs.list(path).filter((name) => fs.isFolder(normalizePath(name, path))).length;
}

function decorated(entry: Entry, options: Options): string {
  if (!options.has('F') && !(options.has('p') && entry.stat.kind === 'folder')) return entry.name;
  const { kind, mode } = entry.stat;
  if (kind === 'folder') return `${entry.name}/`;
  return entry.name + (kind === 'link' ? '@' : mode & 0o111 ? '*' : '');
}

/** Returns true if a file uses disk blocks. Links and the kernel's in-memory folders use none. */
const onDisk = ({ kind, size }: FileStat) => kind !== 'link' && (kind !== 'folder' || size >= 4_096);

/**
 * Returns a function that formats the inode (`-i`) and size (`-s`) before a name. GNU ls pads sizes to the widest in
 * `entries`.
 */
function figuresOf(process: Process, entries: readonly Entry[], { has }: Options): (entry: Entry) => string {
  const gnu = isGnu(process);
  const size = ({ stat }: Entry): string => {
    const blocks = onDisk(stat) ? kilobytes(stat.size) : 0;
    return gnu && has('h') ? gnuSize(blocks * 1_024) : String(blocks);
  };
  const width = gnu && has('s') ? entries.reduce((most, entry) => Math.max(most, size(entry).length), 0) : 6;
  return (entry) =>
    (has('i') ? `${String(inode(entry.path)).padStart(7)} ` : '') + (has('s') ? `${size(entry).padStart(width)} ` : '');
}

function longLines(process: Process, entries: readonly Entry[], options: Options): string {
  const gnu = isGnu(process);
  const figures = figuresOf(process, entries, options);
  const numeric = options.has('n');
  const human = gnu ? gnuSize : humanSize;
  const rows = entries.map((entry) => {
    const { stat } = entry;
    const [major, minor] = stat.numbers ?? [];
    const size = options.has('h') ? human(stat.size) : String(stat.size);
    return {
      entry,
      links: String(links(process, entry)),
      owner: numeric ? String(stat.uid) : userName(process.fs, stat.uid),
      group: numeric ? String(stat.gid) : groupName(process.fs, stat.gid),
      size: stat.numbers ? `${String(major).padStart(gnu ? 3 : 4)}, ${String(minor).padStart(3)}` : size,
    };
  });
  // GNU ls sizes its columns to their content. BusyBox uses fixed widths.
  const width = (column: 'links' | 'owner' | 'group' | 'size', usual: number): number =>
    gnu ? Math.max(...rows.map((row) => row[column].length)) : usual;
  const [linked, owned, grouped] = [width('links', 4), width('owner', 8), width('group', 8)];
  const sized = width('size', options.has('h') ? 7 : 9);
  return rows
    .map(({ entry, links, owner, group, size }) => {
      const { stat } = entry;
      const target = stat.target === undefined ? '' : ` -> ${stat.target}`;
      const people = gnu ? [owner, group] : [owner.slice(0, 8), group.slice(0, 8)];
      return `${figures(entry)}${modeText(stat.kind, stat.mode)} ${links.padStart(linked)} ${people[0]!.padEnd(owned)} ${people[1]!.padEnd(grouped)} ${size.padStart(sized)} ${styledTime(stat.modified, options.value('T')) ?? whenText(stat.modified, process.sim.now)} ${decorated(entry, options)}${target}\n`;
    })
    .join('');
}

/** Returns the column widths of GNU ls: as many columns as fit in a line, each as wide as its longest name. */
function ownWidths(names: readonly string[], across: boolean, room: number): number[] {
  for (let count = Math.min(names.length, Math.ceil(room / 3)); count > 1; count--) {
    const lines = Math.ceil(names.length / count);
    const widths = Array<number>(count).fill(3);
    for (const [index, { length }] of names.entries()) {
      const column = across ? index % count : Math.floor(index / lines);
      widths[column] = Math.max(widths[column]!, length + (column === count - 1 ? 0 : 2));
    }
    if (widths.reduce((sum, width) => sum + width) < room) return widths;
  }
  return [0];
}

/** Lays out names in columns, top to bottom (`-C`) or left to right (`-x`), in lines of `room` characters. */
function columns(names: readonly string[], across: boolean, room: number, gnu: boolean): string {
  const width = Math.max(...names.map((name) => name.length)) + 2;
  const widths = gnu ? ownWidths(names, across, room) : undefined;
  const perLine = widths?.length ?? Math.max(1, Math.floor(room / width));
  const lines = Math.ceil(names.length / perLine);
  let text = '';
  for (let line = 0; line < lines; line++) {
    const shown = across
      ? names.slice(line * perLine, (line + 1) * perLine)
      : names.filter((_, index) => index % lines === line);
    text += `${shown
      .map((name, column) => name.padEnd(widths?.[column] ?? width))
      .join('')
      .trimEnd()}\n`;
  }
  return text;
}

function show(process: Process, given: readonly Entry[], options: Options): void {
  const entries = [...given];
  if (options.has('S')) entries.sort((a, b) => b.stat.size - a.stat.size);
  if (options.has('t')) entries.sort((a, b) => b.stat.modified - a.stat.modified);
  if (options.has('v')) entries.sort((a, b) => byVersion(a.name, b.name));
  const ending = ({ name }: Entry) => /\.[^.]*$/.exec(name)?.[0] ?? '';
  if (options.has('X')) entries.sort((a, b) => Number(ending(a) > ending(b)) - Number(ending(a) < ending(b)));
  if (options.has('r')) entries.reverse();
  if (options.has('/')) entries.sort((a, b) => Number(b.stat.kind === 'folder') - Number(a.stat.kind === 'folder'));
  if (entries.length === 0) return;
  if (options.has('l') || options.has('n')) {
    process.stdout(longLines(process, entries, options));
    return;
  }
  const figures = figuresOf(process, entries, options);
  const names = entries.map((entry) => figures(entry) + decorated(entry, options));
  const inColumns = options.has('C') || options.has('x') || (onTerminal(process, 1) && !options.has('1'));
  const room = Number(options.value('w') ?? ((onTerminal(process, 1) && process.terminal?.size[1]) || 80)) || 1e9;
  process.stdout(
    inColumns ? columns(names, options.has('x'), room, isGnu(process)) : names.map((name) => `${name}\n`).join(''),
  );
}

function folderEntries({ fs }: Process, path: string, options: Options): Entry[] {
  const entries = fs.list(path).map((name) => {
    const inside = normalizePath(name, path);
    return { name, path: inside, stat: fs.stat(inside, !options.has('L')) ?? fs.stat(inside, true) ?? noStat };
  });
  const isWanted = ({ name }: Entry) =>
    !options.values
      .get('I')
      ?.some((pattern) => name.startsWith('.') === pattern.startsWith('.') && fitsPattern(pattern, name));
  if (!options.has('a'))
    return entries.filter((entry) => (options.has('A') || !entry.name.startsWith('.')) && isWanted(entry));
  const dots = ['.', '..'].map((name) => {
    const inside = normalizePath(name, path);
    return { name, path: inside, stat: fs.stat(inside) ?? noStat };
  });
  return [...dots, ...entries].filter(isWanted);
}

/** Long options of `ls`, with their short equivalents. */
const spelled = new Map([
  ['--full-time', ['-l', '-Tfull-iso']],
  ['--sort=time', ['-t']],
  ['--sort=size', ['-S']],
  ['--sort=version', ['-v']],
  ['--sort=extension', ['-X']],
]);

/** `ls` lists files, in columns if its output is a terminal. */
export const ls: Program = function* (process) {
  const words = process.argv.slice(1).flatMap((word) => spelled.get(word) ?? word);
  const options = readOptions(words, {
    flags: '1AaCxdLHRFplinqshrSXvctuk',
    values: isGnu(process) ? 'wTI' : 'wT',
    long: {
      color: 'k',
      'time-style': 'T',
      ...(isGnu(process) && { ignore: 'I' }),
      all: 'a',
      'almost-all': 'A',
      reverse: 'r',
      recursive: 'R',
      'human-readable': 'h',
      directory: 'd',
      'group-directories-first': '/',
    },
  });
  if (options.wrong !== undefined)
    return usage(process, 'ls [-1AaCxdLHRFplinshrSXvctu] [-w WIDTH] [FILE]...', options.wrong);
  const { fs, cwd } = process;
  const given = options.operands.length > 0 ? options.operands : ['.'];
  const files: Entry[] = [];
  const folders: { readonly name: string; readonly path: string }[] = [];
  let status = 0;
  for (const name of given) {
    const path = normalizePath(name, cwd);
    const long = options.has('l') && !name.endsWith('/') && !options.has('H');
    const stat = fs.stat(path, (long || options.has('d')) && !options.has('L') && name !== '.');
    const isFolder = stat?.kind === 'folder' || (stat === undefined && fs.isFolder(path));
    if (name === '' || (!stat && !isFolder)) {
      const why = name === '' ? 'No such file or directory' : whyUnread(fs, path);
      process.stderr(`ls: ${isGnu(process) ? `cannot access '${name}'` : name}: ${why}\n`);
      status = isGnu(process) ? 2 : 1;
    } else if (isFolder && !options.has('d')) folders.push({ name, path });
    else files.push({ name, path, stat: stat ?? noStat });
  }
  const byName = (a: { name: string }, b: { name: string }) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
  show(process, files.sort(byName), options);
  const titled = given.length > 1 || options.has('R');
  let first = files.length === 0;
  const turn = turnsOf(process);
  /** Lists one folder. When links are followed, `above` holds the resolved parent folders, to detect loops. */
  const visit = function* (name: string, path: string, above: readonly string[] = []): Run<void> {
    yield* turn();
    const within = options.has('L') ? [...above, fs.resolve(path)] : above;
    if (above.includes(within.at(-1)!)) {
      process.stderr(`ls: ${name}: not listing already-listed directory\n`);
      status = 2;
      return;
    }
    if (fs.denies?.(path, 4)) {
      process.stderr(`ls: ${isGnu(process) ? 'cannot open directory' : "can't open"} '${name}': Permission denied\n`);
      status = isGnu(process) ? 2 : 1;
      return;
    }
    const entries = folderEntries(process, path, options);
    if (titled) process.stdout(`${first ? '' : '\n'}${name}:\n`);
    first = false;
    if (options.has('l') || options.has('s') || options.has('n')) {
      const total = entries.reduce((sum, { stat }) => sum + (onDisk(stat) ? kilobytes(stat.size) : 0), 0);
      process.stdout(`total ${options.has('h') && isGnu(process) ? gnuSize(total * 1_024) : total}\n`);
    }
    show(process, entries, options);
    if (!options.has('R')) return;
    for (const entry of entries) {
      if (entry.stat.kind !== 'folder' || entry.name === '.' || entry.name === '..') continue;
      yield* visit(name.endsWith('/') ? name + entry.name : `${name}/${entry.name}`, entry.path, within);
    }
  };
  for (const { name, path } of folders.sort(byName)) yield* visit(name, path);
  return status;
};
