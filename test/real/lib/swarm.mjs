// A swarm of three real engines. A hub in its own network namespace connects them, and has no link to the host's
// network.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { root } from '../../../scripts/lib.mjs';
import { until } from '../../ui/until.mjs';
import { addBusybox, outsideCommand, shellWords } from './engine.mjs';
import { Machine, run, tryRun } from './machine.mjs';
import { RealNode } from './node.mjs';

const PREFIX = 'swarmscope-real-';

const swarmscope = [process.execPath, path.join(root, 'dist/swarmscope.js')];

/** Each image is BusyBox with a default command that serves port 80 and exits immediately when stopped. */
export const images = ['busybox:latest', 'alpine:latest', 'acme/web:1', 'acme/web:2', 'acme/db:1'];

const serve = `#!/bin/sh
trap 'exit 0' TERM INT
mkdir -p /www; hostname > /www/index.html; httpd -p 80 -h /www
echo "serving on $(hostname)"
while :; do sleep 3600 & wait $!; done
`;

/** The tests read the text reports with whole log lines, as a terminal shows them. */
const asOnTerminal = (command, args) =>
  ['doctor', 'connections'].includes(command) && !args.includes('--format') ? ['--show-values', ...args] : args;

export class RealSwarm {
  /** Starts a swarm with the manager swarm-1 and the workers swarm-2 and swarm-3. */
  static async start() {
    removeAbandoned();
    const swarm = new RealSwarm();
    try {
      await swarm.#start();
      return swarm;
    } catch (error) {
      swarm.remove();
      throw error;
    }
  }

  constructor() {
    this.folder = fs.mkdtempSync(path.join(os.tmpdir(), `${PREFIX}${process.pid}-`));
    this.id = path.basename(this.folder);
    this.hub = new Machine('hub', path.join(this.folder, 'hub'));
    this.nodes = [1, 2, 3].map((number) => new RealNode(this, number));
    this.host = this.nodes[0].host;
    process.on('exit', this.remove);

    const docker = shellWords(outsideCommand('usr/bin/docker'));
    this.bin = path.dirname(this.write('bin/docker', `#!/bin/sh\nexec ${docker} "$@"\n`, 0o755));
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('DOCKER_'));
    const env = {
      PATH: `${this.bin}:${process.env.PATH}`,
      DOCKER_HOST: this.host,
      TEST_SWARM: this.host,
      DOCKER_CONFIG: `${this.folder}/config`,
    };
    /** Spawn options that give a process this swarm and its `docker`, and hide the user's Docker settings. */
    this.processOptions = { cwd: this.folder, env: { ...Object.fromEntries(inherited), ...env } };
  }

  async #start() {
    await this.hub.boot();
    // The hub has the nodes' name server address but runs no name server, so every pull fails immediately.
    await this.hub.shell('ip link add br0 up type bridge; ip address add 192.168.99.1/24 dev br0');
    await Promise.all(this.nodes.map((node) => node.powerOn()));
    await this.#buildImages();
    const [first, ...others] = this.nodes;
    await first.docker('swarm', 'init', '--advertise-addr', first.address);
    const token = await first.docker('swarm', 'join-token', '--quiet', 'worker');
    await Promise.all(others.map((node) => node.docker('swarm', 'join', '--token', token, first.address)));
    const ready = async () => (await this.docker('node', 'ls', '--format', '{{.Status}}')).match(/Ready/g);
    await until(async () => (await ready()).length === this.nodes.length, 'all nodes to be ready');
    for (const node of this.nodes)
      await until(() => node.docker('network', 'inspect', 'docker_gwbridge'), `the gateway of ${node.name}`);
  }

  async #buildImages() {
    const top = path.join(this.folder, 'image');
    this.write('image/bin/serve', serve, 0o755);
    this.write('image/etc/passwd', 'root:x:0:0:root:/root:/bin/sh\n');
    this.write('image/etc/group', 'root:x:0:\n');
    addBusybox(top);
    await run(['tar', '-C', top, '-cf', `${top}.tar`, '.']);
    for (const image of images) await this.docker('import', '--change', 'CMD ["serve"]', `${top}.tar`, image);
    // The other nodes load copies of the images, so that image IDs are the same on all nodes.
    await this.docker('save', '--output', 'images.tar', ...images);
    await Promise.all(this.nodes.slice(1).map((node) => node.docker('load', '--input', 'images.tar')));
  }

  node(name) {
    return this.nodes.find((node) => node.name === name);
  }

  docker(...args) {
    return this.nodes[0].docker(...args);
  }

  tryDocker(...args) {
    return this.nodes[0].tryDocker(...args);
  }

  /** Runs one of the built program's commands on this swarm, and returns `{ status, out, err }`. */
  swarmscope(command, ...args) {
    return tryRun([...swarmscope, command, '--host', this.host, ...asOnTerminal(command, args)], this.processOptions);
  }

  /** Runs such a command in a terminal, and gives its questions these answers. Returns `{ status, out }`. */
  async swarmscopeInTerminal(answers, command, ...args) {
    const line = shellWords([...swarmscope, command, '--host', this.host, ...args]);
    const child = spawn('script', ['--quiet', '--return', '--command', line, '/dev/null'], this.processOptions);
    const open = [...answers];
    let out = '';
    child.stdout.on('data', (chunk) => {
      out += chunk;
      if (/\[y\/N\S*\] $/.test(out)) child.stdin.write(`${open.shift() ?? 'n'}\n`);
    });

    const [status] = await once(child, 'close');
    return { status, out };
  }

  /** Runs such a command in the hub's network, the only one that has the nodes' addresses. */
  swarmscopeOutside(command, ...args) {
    return this.swarmscopeOutsideWith({}, command, ...args);
  }

  /** Does the same with these variables in the environment. */
  swarmscopeOutsideWith(variables, command, ...args) {
    const inHub = ['nsenter', `--target=${this.hub.pid}`, '--net'];
    const options = { ...this.processOptions, env: { ...this.processOptions.env, ...variables } };
    return tryRun([...inHub, ...swarmscope, command, '--host', this.host, ...asOnTerminal(command, args)], options);
  }

  /** Writes a file into the folder in which the commands run, and returns its path. */
  write(name, text, mode) {
    const file = path.join(this.folder, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text, { mode });
    return file;
  }

  /** Deploys a stack file's text with the real `docker`, without waiting for the tasks. */
  deploy(stack, text) {
    return this.docker('stack', 'deploy', '--detach', '--compose-file', this.write(`${stack}.yml`, text), stack);
  }

  /** Waits until `docker service ls` shows these replicas, such as `2/2`. */
  replicas(service, expected) {
    const list = () => this.docker('service', 'ls', '--format', '{{.Name}} {{.Replicas}}');
    return until(
      async () => (await list()).split('\n').includes(`${service} ${expected}`),
      `${service} at ${expected}`,
      120_000,
    );
  }

  /** Kills all machines, and removes their files and cgroups. Synchronous, because it also runs in the exit handler. */
  remove = () => {
    process.off('exit', this.remove);
    const machines = [...this.nodes, this.hub];
    for (const machine of machines) machine.kill();
    for (let tries = 0; tries < 600 && machines.some(({ isOn }) => isOn); tries++) spawnSync('sleep', ['0.05']);
    removeTraces(this.folder);
  };
}

function removeTraces(folder) {
  const id = path.basename(folder);
  // cgroup v2 has a single tree, and v1 has one tree for each controller.
  for (const tree of ['', ...fs.readdirSync('/sys/fs/cgroup')]) {
    const group = path.join('/sys/fs/cgroup', tree, id);
    if (fs.existsSync(group)) spawnSync('find', [group, '-type', 'd', '-delete']);
  }
  fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}

/** Removes the files left by test runners that were killed. Their machines ended with them. */
function removeAbandoned() {
  for (const name of fs.readdirSync(os.tmpdir())) {
    const pid = new RegExp(`^${PREFIX}(\\d+)-`).exec(name)?.[1];
    if (pid && !fs.existsSync(`/proc/${pid}`)) removeTraces(path.join(os.tmpdir(), name));
  }
}
