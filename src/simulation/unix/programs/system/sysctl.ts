import { normalizePath } from '../../files/file-system';
import { readOptions } from '../../options';
import type { Process, Program } from '../../process';

/** The default values of the kernel settings that programs commonly read. */
const usual: Readonly<Record<string, string>> = {
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_user_watches': '65536',
  'net.bridge.bridge-nf-call-ip6tables': '1',
  'net.bridge.bridge-nf-call-iptables': '1',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_unprivileged_port_start': '1024',
  'net.ipv4.tcp_keepalive_intvl': '75',
  'net.ipv4.tcp_keepalive_probes': '9',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv6.conf.all.disable_ipv6': '0',
  'vm.max_map_count': '65530',
  'vm.overcommit_memory': '0',
  'vm.swappiness': '60',
};

const fileOf = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`;

/** Returns the default content of a file in `/proc/sys`, or undefined for other files. */
export const defaultSysctlText = (path: string): string | undefined =>
  Object.entries(usual)
    .find(([name]) => fileOf(name) === path)?.[1]
    .concat('\n');

/** Writes a kernel setting to its file, where scripts can read it. The setting has no effect on the simulation. */
function set({ fs, stderr }: Process, name: string, value: string): string {
  if (name === 'net.ipv4.ip_forward' && value === '0') stderr('# The simulation forwards packets all the same\n');
  fs.spare?.(fileOf(name));
  fs.write(fileOf(name), `${value}\n`);
  return value;
}

/** Returns the files that `sysctl --system` applies, in order. */
function systemFiles({ fs }: Process): string[] {
  const names = fs.isFolder('/etc/sysctl.d') ? fs.list('/etc/sysctl.d').filter((name) => name.endsWith('.conf')) : [];
  return [...names.sort().map((name) => `/etc/sysctl.d/${name}`), '/etc/sysctl.conf'].filter((path) => fs.exists(path));
}

/** `sysctl` prints (`NAME`, `-a`), sets (`[-w] NAME=VALUE`) or loads (`-p FILE`, `--system`) kernel settings. */
export const sysctl: Program = (process) => {
  const { cwd, fs, stdout, stderr } = process;
  const options = readOptions(process.argv.slice(1), {
    flags: 'wnqpeabs',
    long: { all: 'a', load: 'p', quiet: 'q', system: 's' },
  });
  const named = options.has('p') ? (options.operands.length > 0 ? options.operands : ['/etc/sysctl.conf']) : [];
  const files = options.has('s') ? systemFiles(process) : named;
  if (options.has('s') && !options.has('q')) for (const path of files) stdout(`* Applying ${path} ...\n`);
  const lines = files.flatMap((path) =>
    (fs.read(normalizePath(path, cwd)) ?? '').split('\n').filter((line) => /^\s*[^#;\s].*=/.test(line)),
  );
  let status = 0;
  for (const word of files.length > 0 ? lines : options.has('a') ? Object.keys(usual) : options.operands) {
    const [, name = '', value] = /^\s*-?([^\s=]+)\s*(?:=\s*(.*?)\s*)?$/.exec(word) ?? [];
    const shown = value === undefined ? (fs.read(fileOf(name))?.trimEnd() ?? usual[name]) : set(process, name, value);
    if (shown === undefined) {
      stderr(`sysctl: cannot stat ${fileOf(name)}: No such file or directory\n`);
      status = 1;
    } else if (!options.has('q')) stdout(options.has('n') ? `${shown}\n` : `${name} = ${shown}\n`);
  }
  return status;
};
