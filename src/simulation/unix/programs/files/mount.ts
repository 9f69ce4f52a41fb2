import { longestArchive } from '../../../../formats/lazy-bytes';
import { mountTable, readShares, replicaDevice, shareOptions, shareType } from '../../../../formats/mount-table';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { usualMachine } from '../../machine';
import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { gnuSize, humanSize } from '../human';

interface Mounted {
  readonly device: string;
  readonly target: string;
  readonly type: string;
  readonly options: string;
  /** The total and used size in blocks of 1,024 bytes. By default, `df` omits a mount without them. */
  readonly blocks?: readonly [all: number, used: number];
}

/** The total and used size of a machine's disk, in KiB. */
export const diskBlocks = [61_255_492, 12_406_608] as const;

/** Returns the largest size in bytes of a file of zeros. On a machine, that is the free disk space. */
export const maxZeroFileSize = ({ outside }: Process): number =>
  outside ? (diskBlocks[0] - diskBlocks[1]) * 1_024 : longestArchive;

const onDisk = { device: '/dev/sda1', type: 'ext4', blocks: diskBlocks };
const small = [65_536, 0] as const;

/** Returns the mounts for a container's secrets and configs, one for each file. */
function givenFiles({ machine }: Process): Mounted[] {
  return [...(machine?.given ?? [])].map((target) => ({
    device: 'tmpfs',
    target,
    type: 'tmpfs',
    options: 'ro,relatime',
    blocks: [4_096_000, 4] as const,
  }));
}

/** Returns the blocks that a folder's files use on a tmpfs, where folders themselves use none. */
function filled(fs: Process['fs'], folder: string): number {
  const inside = fs.list(folder).map((name) => normalizePath(name, folder));
  const taken = (path: string): number =>
    fs.isFolder(path) ? filled(fs, path) : Math.ceil((fs.stat(path, true)?.size ?? 0) / 4_096) * 4;
  return inside.reduce((sum, path) => sum + taken(path), 0);
}

const sized = (bytes?: number) => (bytes === undefined ? '' : `,size=${Math.ceil(bytes / 1_024)}k`);

/** Returns the mounts that `df` shows on an Ubuntu machine. */
function mountsOfMachine({
  fs,
  machine = usualMachine,
}: Pick<Process, 'machine'> & { fs: Pick<Process['fs'], 'read'> }): Mounted[] {
  const memory = machine.memory / 1_024;
  const shared = (target: string, all: number, used = 0): Mounted => ({
    device: 'tmpfs',
    target,
    type: 'tmpfs',
    options: `rw,nosuid,nodev,size=${Math.floor(all)}k`,
    blocks: [Math.floor(all), used],
  });
  return [
    shared('/run', memory / 10, 1_184),
    { ...onDisk, target: '/', options: 'rw,relatime' },
    shared('/dev/shm', memory / 2),
    shared('/run/lock', 5_120),
    shared('/run/user/0', memory / 10, 4),
    ...readShares(fs.read(mountTable))
      .filter(({ device }) => device !== replicaDevice)
      .map((one) => ({
        ...one,
        type: shareType(one),
        options: shareOptions(one),
        blocks: diskBlocks,
      })),
  ];
}

/** Returns the text of a machine's `/proc/mounts`. */
export const mountsText = (fs: Pick<Process['fs'], 'read'>): string =>
  mountsOfMachine({ fs })
    .map(({ device, target, type, options }) => `${device} ${target.replaceAll(' ', '\\040')} ${type} ${options} 0 0\n`)
    .join('');

/** Returns a container's mounts, in the order in which its runtime creates them. */
function mountsOf(process: Process): Mounted[] {
  if (process.outside) return mountsOfMachine(process);
  const { memory, mounts, sharedMemory = 64 * 1_024 ** 2 } = process.machine ?? usualMachine;
  const shared = sharedMemory / 1_024;
  const half = [Math.floor(memory / 2_048), 0] as const;
  const inMemory = (target: string, bytes?: number) =>
    [bytes === undefined ? half[0] : Math.ceil(bytes / 4_096) * 4, filled(process.fs, target)] as const;
  const layers = '/var/lib/docker/overlay2';
  const plain = 'rw,nosuid,nodev,noexec,relatime';
  const readOnly = 'ro,nosuid,nodev,noexec,relatime';
  return [
    {
      device: 'overlay',
      target: '/',
      type: 'overlay',
      options: `rw,relatime,lowerdir=${layers}/l/base,upperdir=${layers}/container/diff,workdir=${layers}/container/work`,
      blocks: diskBlocks,
    },
    { device: 'proc', target: '/proc', type: 'proc', options: plain },
    { device: 'tmpfs', target: '/dev', type: 'tmpfs', options: 'rw,nosuid,size=65536k,mode=755', blocks: small },
    {
      device: 'devpts',
      target: '/dev/pts',
      type: 'devpts',
      options: 'rw,nosuid,noexec,relatime,gid=5,mode=620,ptmxmode=666',
    },
    { device: 'sysfs', target: '/sys', type: 'sysfs', options: readOnly },
    { device: 'cgroup', target: '/sys/fs/cgroup', type: 'cgroup2', options: readOnly },
    { device: 'mqueue', target: '/dev/mqueue', type: 'mqueue', options: plain },
    { device: 'shm', target: '/dev/shm', type: 'tmpfs', options: `${plain},size=${shared}k`, blocks: [shared, 0] },
    ...mounts
      .map((one) => ({ ...one, target: process.fs.resolve(one.target) }))
      .map(
        ({ type, target, readOnly: ro, size, mode, noExec, disk: own }): Mounted =>
          type === 'tmpfs'
            ? {
                device: 'tmpfs',
                target,
                type: 'tmpfs',
                options: `${noExec === false ? plain.replace(',noexec', '') : plain}${sized(size)}${mode === undefined ? '' : `,mode=${mode.toString(8)}`}`,
                blocks: inMemory(target, size),
              }
            : {
                ...onDisk,
                ...own,
                ...(own?.type === 'tmpfs' && { blocks: inMemory(target, own.size) }),
                target,
                options: `${ro ? 'ro' : 'rw'},relatime${sized(own?.size)}`,
              },
      ),
    ...['/etc/resolv.conf', '/etc/hostname', '/etc/hosts'].map((target) => ({
      ...onDisk,
      target,
      options: 'rw,relatime',
    })),
    ...givenFiles(process),
    ...['bus', 'fs', 'irq', 'sys'].map((name) => ({
      device: 'proc',
      target: `/proc/${name}`,
      type: 'proc',
      options: readOnly,
    })),
    { device: 'tmpfs', target: '/proc/acpi', type: 'tmpfs', options: 'ro,relatime', blocks: half },
    { device: 'tmpfs', target: '/proc/keys', type: 'tmpfs', options: 'rw,nosuid,size=65536k,mode=755', blocks: small },
    {
      device: 'tmpfs',
      target: '/proc/timer_list',
      type: 'tmpfs',
      options: 'rw,nosuid,size=65536k,mode=755',
      blocks: small,
    },
    { device: 'tmpfs', target: '/sys/firmware', type: 'tmpfs', options: 'ro,relatime', blocks: half },
  ];
}

/** `mount [-t TYPE]` lists the mounts. Mounting fails, as it does without privileges. */
export const mount: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'arwiflnsv', values: 'tO' });
  if (options.operands.length > 0 || options.has('a')) {
    process.stderr('mount: permission denied (are you root?)\n');
    return 1;
  }
  const type = options.value('t');
  for (const one of mountsOf(process)) {
    if (type === undefined || one.type === type)
      process.stdout(`${one.device} on ${one.target} type ${one.type} (${one.options})\n`);
  }
  return 0;
};

/** `umount` always fails, because a container isn't allowed to unmount. */
export const umount: Program = (process) => {
  const targets = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (targets.length === 0) return usage(process, 'umount [-rlfda] FILESYSTEM|DIRECTORY');
  for (const target of targets) process.stderr(`umount: can't unmount ${target}: Operation not permitted\n`);
  return 1;
};

/** `df [-hkmPT] [FILE...]` prints the size and usage of file systems. */
export const df: Program = (process) => {
  const options = readOptions(process.argv.slice(1), {
    flags: 'PkmhTaiH',
    values: 'BtxO',
    long: {
      'human-readable': 'h',
      'block-size': 'B',
      output: 'O',
      'print-type': 'T',
      portability: 'P',
      inodes: 'i',
      total: 'H',
      type: 't',
    },
  });
  if (options.wrong !== undefined)
    return usage(process, 'df [-PkmhTai] [-B SIZE] [-t TYPE] [FILESYSTEM]...', options.wrong);
  const all = mountsOf(process).filter(
    ({ blocks, type }) =>
      (blocks !== undefined || options.has('a')) &&
      (options.value('t') ?? type) === type &&
      !options.values.get('x')?.includes(type),
  );
  let status = 0;
  const wanted: Mounted[] = options.operands.length > 0 ? [] : all;
  const lost: string[] = [];
  for (const name of options.operands) {
    const given = normalizePath(name, process.cwd);
    // Map /var/run to /run here, because the machine's symbolic links aren't applied to the path of the shell's engine
    // socket.
    const path = process.fs.resolve(process.outside ? given.replace(/^\/var(?=\/run\/)/, '') : given);
    const inside = all.filter(({ target }) => target === '/' || path === target || path.startsWith(`${target}/`));
    const found =
      process.fs.exists(path) || all.some(({ target }) => target === path)
        ? inside.sort((a, b) => b.target.length - a.target.length)[0]
        : undefined;
    if (found) wanted.push(found);
    else lost.push(name);
  }
  (isGnu(process) ? gnuTable : busyboxTable)(process, options.has('i') ? wanted.map(withInodes) : wanted, options);
  for (const name of lost) {
    process.stderr(
      isGnu(process) ? `df: ${name}: No such file or directory\n` : `df: ${name}: can't find mount point\n`,
    );
    status = 1;
  }
  return status;
};

/** Converts a mount's blocks to inodes for `df -i`. Assumes one inode per 16 KB, and files of 64 KB on average. */
const withInodes = ({ blocks: [total, used] = [0, 0], ...rest }: Mounted): Mounted => ({
  ...rest,
  blocks: [Math.floor(total / 16), Math.floor(used / 64)],
});

const percentOf = (used: number, total: number): number => (total === 0 ? 0 : Math.ceil((used * 100) / total));

function busyboxTable({ stdout }: Process, wanted: readonly Mounted[], options: Options): void {
  const human = options.has('h');
  const shown = (blocks: number) =>
    human ? humanSize(blocks * 1_024) : String(options.has('m') ? Math.round(blocks / 1_024) : blocks);
  const typed = options.has('T');
  const title = options.has('i') ? '   Inodes' : human ? '     Size' : options.has('m') ? '1M-blocks' : '1K-blocks';
  stdout(`Filesystem           ${typed ? 'Type       ' : ''}${title}      Used Available Use% Mounted on\n`);
  for (const { device, type, target, blocks = [0, 0] } of wanted) {
    const [total, used] = blocks;
    const free = total - used;
    stdout(
      `${device.padEnd(20)} ${typed ? `${type.padEnd(10)} ` : ''}${shown(total).padStart(9)} ${shown(used).padStart(9)} ${shown(free).padStart(9)} ${String(percentOf(used, total)).padStart(3)}% ${target}\n`,
    );
  }
}

/** Returns GNU df's unit, in blocks of 1,024 bytes. `-BG` prints the unit after each number, and `-B1G` doesn't. */
function unitOf(options: Options): { readonly title: string; readonly blocks: number; readonly suffix: string } {
  const wanted = options.value('B') ?? (options.has('m') ? '1M' : options.has('P') ? '1024' : '1K');
  const [, count = '', letter = ''] = /^(\d*)([KMGTP]?)/i.exec(wanted)!;
  const unit = letter.toUpperCase();
  const blocks = Number(count || 1) * 1_024 ** (unit === '' ? -1 : 'KMGTP'.indexOf(unit));
  const size = `${count || 1}${unit || (options.value('B') === undefined ? '' : 'B')}`;
  return { title: `${size}-blocks`, blocks, suffix: count === '' ? unit : '' };
}

/** Prints GNU df's table, in which each column is as wide as its content. */
function gnuTable({ stdout }: Process, wanted: readonly Mounted[], options: Options): void {
  const typed = options.has('T');
  const unit = unitOf(options);
  const shown = (blocks: number) =>
    options.has('h')
      ? gnuSize(options.has('i') ? blocks : blocks * 1_024)
      : `${Math.ceil(blocks / unit.blocks)}${unit.suffix}`;
  const titles = [
    'Filesystem',
    ...(typed ? ['Type'] : []),
    ...(options.has('i')
      ? ['Inodes', 'IUsed', 'IFree']
      : options.has('h')
        ? ['Size', 'Used', 'Avail']
        : [unit.title, 'Used', 'Available']),
  ];
  const rows = wanted.map(({ device, type, target, blocks = [0, 0] }) => {
    const [total, used] = blocks;
    const share = `${percentOf(used, total)}%`;
    return [device, ...(typed ? [type] : []), shown(total), shown(used), shown(total - used), share, target];
  });
  if (options.has('H')) {
    const [total, used] = [0, 1].map((at) => wanted.reduce((sum, { blocks = [0, 0] }) => sum + blocks[at]!, 0)) as [
      number,
      number,
    ];
    const share = `${percentOf(used, total)}%`;
    rows.push(['total', ...(typed ? ['-'] : []), shown(total), shown(used), shown(total - used), share, '-']);
  }
  let all = [[...titles, options.has('i') ? 'IUse%' : options.has('P') ? 'Capacity' : 'Use%', 'Mounted on'], ...rows];
  // Minimum column widths: 14 characters for device names, 5 for numbers.
  let least = [14, ...(typed ? [4] : []), 5, 5, 5, 4, 0];
  /** True for each left-aligned column. */
  let texts = [true, ...(typed ? [true] : []), false, false, false, false, true];
  const asked = options.value('O')?.split(',');
  if (asked) {
    const names = ['source', ...(typed ? ['fstype'] : []), 'size', 'used', 'avail', 'pcent', 'target'];
    const places = asked.map((name) => names.indexOf(name)).filter((place) => place >= 0);
    all = all.map((row) => places.map((place) => row[place]!));
    least = places.map((place) => least[place]!);
    texts = places.map((place) => texts[place]!);
  }
  const widths = least.map((width, column) => Math.max(width, ...all.map((row) => row[column]!.length)));
  for (const row of all)
    stdout(
      `${row
        .map((text, column) => {
          if (!texts[column]) return text.padStart(widths[column]!);
          return column === row.length - 1 ? text : text.padEnd(widths[column]!);
        })
        .join(' ')}\n`,
    );
}

/** `mountpoint [-q] FOLDER` checks whether a folder is a mount point. */
export const mountpoint: Program = (process) => {
  const { flags, operands } = readOptions(process.argv.slice(1), { flags: 'qdn' });
  const [folder] = operands;
  if (folder === undefined) return usage(process, 'mountpoint [-q] { [-dn] DIR | -x DEVICE }');
  const path = normalizePath(folder, process.cwd);
  const isMount = mountsOf(process).some(({ target }) => target === path);
  if (!flags.has('q')) process.stdout(`${folder} is ${isMount ? '' : 'not '}a mountpoint\n`);
  return isMount ? 0 : 1;
};

/**
 * `findmnt [-nr] [-o COLUMNS] [-t TYPES] [-T PATH] [SOURCE] [TARGET]` prints matching mounts, always as a list, never
 * as a tree.
 */
export const findmnt: Program = (process) => {
  const long = {
    noheadings: 'n',
    raw: 'r',
    list: 'l',
    output: 'o',
    types: 't',
    target: 'T',
    mountpoint: 'M',
    source: 'S',
  };
  const options = readOptions(process.argv.slice(1), { flags: 'nrl', values: 'otTMS', long });
  const titles = (options.value('o') ?? 'TARGET,SOURCE,FSTYPE,OPTIONS').toUpperCase().split(',');
  const fields = { TARGET: 'target', SOURCE: 'device', FSTYPE: 'type', OPTIONS: 'options' } as const;
  if (options.wrong !== undefined || !titles.every((title) => title in fields))
    throw new Error("these options aren't simulated: -n, -r, -t, -T, -M, -S and -o with the usual columns are");
  const place = (name: string) => process.fs.resolve(normalizePath(name, process.cwd));
  const named = [...options.operands, options.value('M'), options.value('S')].filter((name) => name !== undefined);
  const inside = options.value('T');
  const found = mountsOf(process).filter(
    ({ device, target, type }) =>
      named.every((name) => name === device || place(name) === target) &&
      (options.value('t')?.split(',').includes(type) ?? true) &&
      (inside === undefined || target === '/' || `${place(inside)}/`.startsWith(`${target}/`)),
  );
  const shown = inside === undefined ? found : found.sort((a, b) => b.target.length - a.target.length).slice(0, 1);
  if (shown.length === 0) return 1;
  const cells = shown.map((one) => titles.map((title) => one[fields[title as keyof typeof fields]]));
  const rows = options.has('n') ? cells : [titles, ...cells];
  const widths = titles.map((_, at) => (options.has('r') ? 0 : Math.max(...rows.map((row) => row[at]!.length))));
  for (const row of rows)
    process.stdout(
      `${row
        .map((cell, at) => cell.padEnd(widths[at]!))
        .join(' ')
        .trimEnd()}\n`,
    );
  return 0;
};
