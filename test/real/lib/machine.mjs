// One machine of the real swarm: a process with its own network, mount, host name and PID namespaces.
import { execFile, spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { until } from '../../ui/until.mjs';
import { engineRoot } from './engine.mjs';

/** Runs a program to completion, and returns its exit code and output. The exit code is -1 after a timeout. */
export function tryRun([program, ...args], { input = '', timeout = 300_000, ...options } = {}) {
  return new Promise((resolve) => {
    const child = execFile(program, args, { maxBuffer: 1e8, timeout, ...options }, (error, out, err) =>
      resolve({ status: error ? (Number.isInteger(error.code) ? error.code : -1) : 0, out, err }),
    );
    child.stdin.on('error', () => {}).end(input);
  });
}

/** Runs a program and returns its output without trailing whitespace. Throws if the program fails. */
export async function run(words, options) {
  const { status, out, err } = await tryRun(words, options);
  if (status !== 0) throw new Error(`${words.join(' ')} ended with ${status}: ${err.trim() || out.trim()}`);
  return out.trimEnd();
}

/** The boot script. Its final `cat` reads the runner's pipe, so the machine also ends if the runner is killed. */
const boot = `set -e
engine=$1 folder=$2 name=$3
mount -t overlay overlay -o "lowerdir=$engine,upperdir=$folder/upper,workdir=$folder/work" "$folder/root"
cd "$folder/root"
mkdir -p old sockets var/lib/docker
echo "$name" | tee etc/hostname > /proc/sys/kernel/hostname
echo "127.0.0.1 localhost $name" > etc/hosts
echo "nameserver 192.168.99.1" > etc/resolv.conf
mount --rbind /dev dev
mount -t proc proc proc
mount -t sysfs sysfs sys
mount --rbind /sys/fs/cgroup sys/fs/cgroup
mount -t tmpfs tmpfs run
mount --bind "$folder/data" var/lib/docker
mount --bind "$folder/sockets" sockets
pivot_root . old
cd /
/usr/bin/umount -l /old
/usr/bin/ip link set lo up
echo booted
exec /usr/bin/tini-static -- /usr/bin/cat`;

const insideEnv = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root' };

export class Machine {
  #unshare;
  /** The host's PID of the machine's first process. Undefined while the machine is off. */
  pid;

  constructor(name, folder) {
    this.name = name;
    this.folder = folder;
    for (const part of ['upper', 'work', 'root', 'data', 'sockets'])
      fs.mkdirSync(path.join(folder, part), { recursive: true });
  }

  async boot() {
    const namespaces = ['--net', '--mount', '--uts', '--ipc', '--pid', '--kill-child', '--mount-proc'];
    const args = [...namespaces, 'sh', '-c', boot, 'boot', engineRoot, this.folder, this.name];
    // A separate session shields the machine from Ctrl-C, so that the runner can shut it down cleanly.
    const child = spawn('unshare', args, { detached: true });
    this.#unshare = child;
    let errors = '';
    child.stderr.on('data', (chunk) => {
      errors += chunk;
    });
    await new Promise((resolve, reject) => {
      child.stdout.once('data', resolve);
      child.once('close', () => reject(new Error(`${this.name} didn't boot: ${errors}`)));
    });
    this.pid = childOf(child.pid);
  }

  /** Returns the command line that runs a command inside the machine. */
  inside(words) {
    if (!this.pid) throw new Error(`${this.name} is powered off`);
    const env = Object.entries(insideEnv).map((entry) => entry.join('='));
    const namespaces = ['--net', '--mount', '--uts', '--ipc', '--pid'];
    return ['nsenter', `--target=${this.pid}`, ...namespaces, '/usr/bin/env', '-i', ...env, ...words];
  }

  /** Runs a shell command as root inside the machine. */
  shell(command) {
    return run(this.inside(['sh', '-ec', command]));
  }

  /** Kills every process of the machine, without waiting for them to exit. */
  kill() {
    if (this.#unshare?.exitCode === null) this.#unshare.kill('SIGKILL');
  }

  /** True while any process of the machine is alive. Checks only the first process, which the kernel ends last. */
  get isOn() {
    try {
      return !/\) Z /.test(fs.readFileSync(`/proc/${this.pid}/stat`, 'utf8'));
    } catch {
      return false;
    }
  }

  async powerOff() {
    this.kill();
    await until(() => !this.isOn, `${this.name} to power off`);
    this.pid = undefined;
  }
}

function childOf(parent) {
  for (const name of fs.readdirSync('/proc').filter((entry) => /^\d+$/.test(entry))) {
    try {
      if (/\) \w (\d+) /.exec(fs.readFileSync(`/proc/${name}/stat`, 'utf8'))[1] === String(parent)) return Number(name);
    } catch {
      // The process has exited in the meantime.
    }
  }
  throw new Error(`the process ${parent} has no child`);
}
