// Programs that report on a machine. Their numbers agree with `free`, `df`, `top` and `uptime`.

import { second } from '../../simulation/runtime';
import type { Process, Program } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { kernelRelease, usualMachine } from '../../simulation/unix/machine';
import type { OptionSpec } from '../../simulation/unix/options';
import { readOptions } from '../../simulation/unix/options';
import { busyPercent } from '../../simulation/unix/programs/processes/procps';
import { formattedTime } from '../../simulation/unix/programs/system/date';
import { memoryLines } from '../../simulation/unix/programs/system/free';
import { uptime } from '../../simulation/unix/programs/system/uptime';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { bootTime } from '../../terminal/shell/descriptors';
import { waitFor } from '../../terminal/shell/wait-for';
import { ipvsFaults, labOf, ownMachine } from '../shell-tools/own-machine';
import { withDockerProcesses } from './docker-processes';
import { withHardware } from './system-facts';

function optionsOf(words: readonly string[], spec: OptionSpec) {
  const options = readOptions(words.slice(1), spec);
  if (options.wrong !== undefined) throw new Error(`${words.slice(1).join(' ')} isn't simulated`);
  return options;
}

/** Imitates `w`. Like `who`, it lists no logins. */
const w: Program = function* (process): Run {
  if (optionsOf(process.argv, { flags: 'hiu', long: { 'no-header': 'h' } }).has('h')) return 0;
  yield* finish(uptime, derive(process, { argv: ['uptime'] }));
  process.stdout('USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n');
  return 0;
};

/** Imitates `last`, which shows only the machine's latest boot. */
const last: Program = (process) => {
  const words = process.argv.filter((word) => !/^-\d+$/.test(word));
  const options = optionsOf(words, { flags: 'aFiwx', values: 'n' });
  const [short, full] = ['%a %b %e %H:%M', '%a %b %e %T %Y'].map((format) => formattedTime(bootTime(process), format));
  const from = options.has('i') ? '0.0.0.0' : kernelRelease;
  const time = `${options.has('F') ? full : short}   still running`;
  const line = options.has('a') ? `${time.padEnd(options.has('F') ? 64 : 37)} ${from}` : `${from.padEnd(16)} ${time}`;
  if (options.operands.length === 0 || options.operands.includes('reboot'))
    process.stdout(`reboot   system boot  ${line}\n`);
  process.stdout(`\nwtmp begins ${full}\n`);
  return 0;
};

/** Imitates `lsblk`: one disk, whose partition holds the file system that `df` shows. */
const lsblk: Program = function* (process): Run {
  const { argv, stdout, stderr } = process;
  const long = { fs: 'f', list: 'l', nodeps: 'd', noheadings: 'n', output: 'o', paths: 'p', raw: 'r' };
  const options = optionsOf(argv, { flags: 'adflnpr', values: 'o', long });
  const [device = '/dev/sda'] = options.operands;
  if (!/^\/dev\/sda1?$/.test(device)) {
    stderr(`lsblk: ${device}: not a block device\n`);
    return 32;
  }
  const folder = options.has('p') ? '/dev/' : '';
  const branch = device === '/dev/sda' && !options.has('l') && !options.has('r') ? '└─' : '';
  const usage: string[] = [];
  const df = derive(process, { argv: ['df', '-h', '/'], stdout: (text) => void usage.push(text) });
  if (options.has('f') || /FSAVAIL|FSUSE/i.test(options.value('o') ?? '')) yield* call(df);
  const [, free = '', used = ''] = /(\S+) +(\d+%)/.exec(usage.join('')) ?? [];
  const columns: Readonly<Record<string, readonly string[]>> = {
    ...{ NAME: [`${folder}sda`, `${branch}${folder}sda1`], 'MAJ:MIN': ['8:0  ', '8:1  '], TYPE: ['disk', 'part'] },
    ...{ RM: ['0', '0'], SIZE: ['60G', '60G'], RO: ['0', '0'] },
    ...{ FSTYPE: ['', 'ext4'], MOUNTPOINT: ['', '/'], MOUNTPOINTS: ['', '/'] },
    ...{ FSVER: ['', '1.0'], LABEL: ['', ''], UUID: ['', '5b1c7e0a-3f64-4d92-a8c1-9e27d40b6f35'] },
    ...{ FSAVAIL: ['', free], 'FSUSE%': ['', used] },
  };
  const usual = options.has('f') ? 'FSTYPE,FSVER,LABEL,UUID,FSAVAIL,FSUSE%' : 'MAJ:MIN,RM,SIZE,RO,TYPE';
  const titles = (options.value('o') ?? `NAME,${usual},MOUNTPOINTS`).toUpperCase().split(',');
  const rows = (device === '/dev/sda1' ? [1] : options.has('d') ? [0] : [0, 1]).map((row) => row + 1);
  if (!options.has('n')) rows.unshift(0);
  const cells = titles.map((title, at) => {
    if (!columns[title]) throw new Error(`the column ${title} isn't simulated`);
    const texts = rows.map((row) => [title, ...columns[title]!][row]!);
    const width = Math.max(...texts.map(({ length }) => length));
    if (options.has('r')) return texts.map((text) => text.trim());
    if (/^(?:FSAVAIL|FSUSE|MAJ|R|SIZE)/.test(title)) return texts.map((text) => text.padStart(width));
    return at === titles.length - 1 ? texts : texts.map((text) => text.padEnd(width));
  });
  for (const at of rows.keys()) stdout(`${cells.map((column) => column[at]).join(' ')}\n`);
  return 0;
};

/** Imitates `vmstat [-S UNIT] [DELAY [COUNT]]`. Blocks, interrupts and context switches are always 0. */
const vmstat: Program = function* (process): Run {
  const options = optionsOf(process.argv, { flags: 'nw', values: 'S', long: { unit: 'S', wide: 'w' } });
  const unit = { k: 1_000, K: 1_024, m: 1_000_000, M: 1_024 ** 2 }[options.value('S') ?? 'K'];
  const [delay = 1, count = options.operands.length > 0 ? Number.POSITIVE_INFINITY : 1] = options.operands.map(Number);
  if (!unit || !(delay >= 1 && count >= 0)) throw new Error('failed to parse argument');
  const [tasks, memory, cpu] = options.has('w') ? [4, 12, 3] : [2, 6, 2];
  const widths = [tasks, tasks, memory, memory, memory, memory, 4, 4, 5, 5, 4, 4, cpu, cpu, cpu, cpu, cpu];
  const row = (cells: readonly unknown[]) => `${cells.map((one, at) => `${one}`.padStart(widths[at]!)).join(' ')}\n`;
  process.stdout(
    options.has('w')
      ? '--procs-- -----------------------memory---------------------- ---swap-- -----io---- -system-- --------cpu--------\n'
      : 'procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----\n',
  );
  process.stdout(row('r b swpd free buff cache si so bi bo in cs us sy id wa st'.split(' ')));
  const line: Program = (own) => {
    const [, , free = 0, , cached = 0] = memoryLines((own.machine ?? usualMachine).memory);
    const busy = Math.round(busyPercent(own, own.processes.list()));
    const numbers = [1, 0, 0, free / unit, 0, cached / unit, 0, 0, 0, 0, 0, 0, busy, 0, 100 - busy, 0, 0];
    own.stdout(row(numbers.map(Math.floor)));
    return 0;
  };
  for (let turn = 0; turn < count; turn++) {
    if (turn > 0) yield sleep(process.sim, delay * second);
    yield* finish(withDockerProcesses(withHardware(line)), process);
  }
  return 0;
};

const modulesFile = '/run/modprobe.loaded';

/** Returns a machine's loaded kernel modules. Initially these are the ones that a swarm needs. */
const modulesOf = ({ fs }: Process): readonly string[] =>
  (fs.read(modulesFile) ?? 'ip_vs_rr ip_vs vxlan veth nf_nat nf_conntrack br_netfilter bridge overlay').split(' ');

const isOfIpvs = (module: string): boolean => module.startsWith('ip_vs');

/**
 * Imitates `modprobe`, which accepts any name and changes the `lsmod` list. Loading IPVS removes a missing-IPVS fault.
 */
const modprobe: Program = function* (process): Run {
  const long = { all: 'a', 'dry-run': 'n', remove: 'r' };
  const { has, operands } = readOptions(process.argv.slice(1), { flags: 'anr', long });
  const names = operands.slice(0, has('a') || has('r') ? undefined : 1).map((name) => name.replaceAll('-', '_'));
  const others = modulesOf(process).filter((name) => !names.includes(name));
  if (has('n') || !(yield* ownMachine(process))) return 0;
  process.fs.write(modulesFile, [...(has('r') ? [] : names), ...others].join(' '));
  if (!has('r') && names.some(isOfIpvs))
    for (const id of yield* ipvsFaults(process)) yield* waitFor(labOf(process).removeFault(id));
  return 0;
};

const lsmod: Program = function* (process): Run {
  const lacksIpvs = (yield* ipvsFaults(process)).length > 0;
  const lines = modulesOf(process)
    .filter((name) => !(lacksIpvs && isOfIpvs(name)))
    .map((name) => `${name.padEnd(19)}    16384  0\n`);
  process.stdout(`Module                  Size  Used by\n${lines.join('')}`);
  return 0;
};

export const machineReports = { last, lsblk, lsmod, modprobe, vmstat, w: withDockerProcesses(w) };
