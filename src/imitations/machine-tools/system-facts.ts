import { defaultProfile, kernelName, profileFor, profiles } from '../../api';
import type { Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { usualMachine } from '../../simulation/unix/machine';
import { readOptions } from '../../simulation/unix/options';
import { clockUnchangedNotice, formattedTime } from '../../simulation/unix/programs/system/date';
import { free } from '../../simulation/unix/programs/system/free';
import { zoneOf } from '../../simulation/unix/programs/system/time-zone';
import type { Run } from '../../simulation/unix/run-command';
import { derive, finish } from '../../simulation/unix/run-command';
import { waitFor } from '../../terminal/shell/wait-for';
import { outsideOf, ownMachine } from '../shell-tools/own-machine';
import { dpkg, dpkgQuery } from './packages/package-manager';

/** Formats the properties requested with systemd's `show -p NAME [--value]`, in the order of `known`. */
export function shownProperties(words: readonly string[], known: Readonly<Record<string, string>>): string {
  const asked = readOptions(words, { values: 'p', long: { property: 'p' } }).values.get('p');
  const wanted = asked?.flatMap((list) => list.split(',')) ?? Object.keys(known).filter((name) => known[name]);
  const names = [...new Set([...Object.keys(known), ...wanted])].filter((name) => wanted.includes(name));
  return names.map((name) => `${words.includes('--value') ? '' : `${name}=`}${known[name] ?? ''}\n`).join('');
}

/**
 * Imitates `timedatectl`. Simulated clocks are always correct and can't be set. No other program uses the time zone
 * that it sets.
 */
const timedatectl: Program = function* (process) {
  const { argv, fs, sim, stdout, stderr } = process;
  const [verb = 'status', wanted] = argv.slice(1).filter((word) => word !== '--no-pager');
  if (verb === 'set-timezone' && wanted && (yield* ownMachine(process))) fs.write('/etc/timezone', `${wanted}\n`);
  const name = fs.read('/etc/timezone')?.trim() || 'Etc/UTC';
  const local = (format: string) => formattedTime(sim.now, format, zoneOf(process, sim.now, name));
  if (verb === 'set-time') stderr(clockUnchangedNotice);
  const time = formattedTime(sim.now, '%a %F %T');
  if (verb === 'show') stdout(shownProperties(argv, { Timezone: name, NTP: 'yes', NTPSynchronized: 'yes' }));
  if (verb !== 'status') return 0;
  const rows = {
    'Local time': local('%a %F %T %Z'),
    'Universal time': `${time} UTC`,
    'RTC time': time,
    'Time zone': `${name} (${local('%Z, %z')})`,
    'System clock synchronized': 'yes',
    'NTP service': 'active',
    'RTC in local TZ': 'no',
  };
  for (const [title, value] of Object.entries(rows)) stdout(`${title.padStart(25)}: ${value}\n`);
  return 0;
};

const lscpu: Program = ({ machine = usualMachine, stdout }) => {
  const rows = {
    Architecture: kernelName(machine.architecture),
    'CPU(s)': machine.cpus,
    'Model name': 'Swarmscope Virtual CPU',
    'Thread(s) per core': 1,
    'Core(s) per socket': machine.cpus,
    'Socket(s)': 1,
  };
  for (const [title, value] of Object.entries(rows)) stdout(`${`${title}:`.padEnd(34)}${value}\n`);
  return 0;
};

/** The PCI devices of a plain QEMU machine: slot, class name, class code, device name, and vendor and device IDs. */
const pciDevices = [
  ['00:00.0', 'Host bridge', '0600', 'Intel Corporation 440FX - 82441FX PMC [Natoma]', '8086:1237'],
  ['00:01.0', 'ISA bridge', '0601', 'Intel Corporation 82371SB PIIX3 ISA [Natoma/Triton II]', '8086:7000'],
  ['00:02.0', 'VGA compatible controller', '0300', 'Cirrus Logic GD 5446', '1013:00b8'],
  ['00:03.0', 'Ethernet controller', '0200', 'Red Hat, Inc. Virtio network device', '1af4:1000'],
  ['00:04.0', 'SCSI storage controller', '0100', 'Red Hat, Inc. Virtio block device', '1af4:1001'],
] as const;

/** Imitates `lspci [-n | -nn] [-s SLOT] [-d VENDOR:DEVICE:CLASS]`. `-v` and `-k` add no details. */
const lspci: Program = ({ argv, stdout }) => {
  const options = readOptions(argv.slice(1), { flags: 'Dknv', values: 'ds' });
  if (options.wrong !== undefined) throw new Error('only -n, -nn, -D, -d, -s, -k and -v are simulated');
  const numeric =
    argv
      .filter((word) => word.startsWith('-'))
      .join('')
      .split('n').length - 1;
  const wanted = options.value('d')?.toLowerCase().split(':') ?? [];
  for (const [slot, kind, code, name, id] of pciDevices) {
    const numbers = [...id.split(':'), code];
    if (wanted.some((one, at) => !['', '*', numbers[at]].includes(one))) continue;
    if (!`0000:${slot}`.includes(options.value('s') ?? '')) continue;
    const text = [`${kind}: ${name}`, `${code}: ${id}`][numeric] ?? `${kind} [${code}]: ${name} [${id}]`;
    stdout(`${options.has('D') ? '0000:' : ''}${slot} ${text}\n`);
  }
  return 0;
};

/** Wraps a program so that it sees its simulated machine's CPUs and memory, which the engine reports while it runs. */
export const withHardware = (program: Program): Program =>
  function* (process): Run {
    const node = yield* ownMachine(process);
    if (node?.power !== 'on') return yield* finish(program, process);
    const env = new Map([['DOCKER_HOST', `tcp://${node.Hostname}:2375`]]);
    const { system } = outsideOf(process).client(derive(process, { env }));
    const usual = { NCPU: usualMachine.cpus, MemTotal: usualMachine.memory };
    const { NCPU, MemTotal } = yield* waitFor(system.info().catch(() => usual));
    return yield* finish(program, derive(process, { machine: { ...usualMachine, cpus: NCPU, memory: MemTotal } }));
  };

/** Returns a program that prints one line. */
const says =
  (line: string): Program =>
  ({ stdout }) => {
    stdout(`${line}\n`);
    return 0;
  };

/** Imitates `VBoxManage`. Changes to a machine's hardware, ports and shared folders have no effect. */
const virtualBox: Program = ({ argv: [name, verb = '', , action = ''], stdout, stderr }) => {
  if (/^(?:-v|--version)$/.test(verb)) stdout('7.0.26r168464\n');
  else if (!/^(?:modifyvm|setextradata|sharedfolder)$/.test(verb) && !action.startsWith('natpf')) {
    stderr(`${name}: ${verb} isn't simulated: docker-machine starts, stops and lists the machines\n`);
    return 1;
  }
  if (verb === 'sharedfolder')
    stderr("# Shared folders of VirtualBox aren't simulated: copy the files with docker-machine scp -r\n");
  return 0;
};

/** The part of containerd's default configuration that scripts change. */
const containerdSettings = `version = 2
root = "/var/lib/containerd"
state = "/run/containerd"

[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.6"

  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"

    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      SystemdCgroup = false`;

/** Imitates `containerd` and `runc`, which print the versions that belong to the machine's engine. */
const runtime = (name: 'containerd' | 'runc'): Program =>
  function* (process) {
    const line = process.argv.slice(1).join(' ');
    if (name === 'containerd' && line === 'config default') return yield* finish(says(containerdSettings), process);
    if (!/^(?:-v|--version)$/.test(line)) throw new Error('only --version and containerd config default are simulated');
    const info = yield* waitFor(
      outsideOf(process)
        .client(process)
        .system.info()
        .catch(() => undefined),
    );
    const [version, commit] = profiles[info ? profileFor(info.ServerVersion) : defaultProfile].build[name];
    const text =
      name === 'runc' ? `runc version ${version}\ncommit: ${commit}` : `containerd containerd.io ${version} ${commit}`;
    return yield* finish(says(text), process);
  };

/** Imitates `sshd -t`, which always succeeds. */
const sshd: Program = ({ argv }) => {
  if (!argv.includes('-t')) throw new Error('only -t is simulated: the server of the machine runs already');
  return 0;
};

/** Imitates `visudo -c`, which accepts any file that exists. */
const visudo: Program = ({ argv, cwd, fs, stdout }) => {
  const options = readOptions(argv.slice(1), {
    flags: 'cqs',
    values: 'f',
    long: { check: 'c', file: 'f', quiet: 'q' },
  });
  const file = options.value('f') ?? options.operands[0] ?? '/etc/sudoers';
  if (!options.has('c')) throw new Error('only -c is simulated: write a file into /etc/sudoers.d');
  if (file !== '-' && !fs.exists(normalizePath(file, cwd)))
    throw new Error(`unable to open ${file}: No such file or directory`);
  if (!options.has('q')) stdout(`${file}: parsed OK\n`);
  return 0;
};

/** Programs that print facts about a simulated machine. */
export const systemFacts: Readonly<Record<string, Program>> = {
  'cloud-init': says('status: done'),
  containerd: runtime('containerd'),
  dpkg,
  'dpkg-query': dpkgQuery,
  free: withHardware(free),
  getenforce: says('Disabled'),
  logname: (process) => says(process.env.get('SUDO_USER') ?? process.user)(process),
  lscpu: withHardware(lscpu),
  lspci,
  nproc: withHardware((process) => says(`${(process.machine ?? usualMachine).cpus}`)(process)),
  runc: runtime('runc'),
  sshd,
  visudo,
  sestatus: says('SELinux status:                 disabled'),
  'systemd-detect-virt': says('kvm'),
  timedatectl,
  VBoxManage: virtualBox,
  vboxmanage: virtualBox,
  virtualbox: virtualBox,
};
