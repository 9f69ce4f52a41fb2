// A machine with a real Docker engine, and methods that inject faults into it.
import path from 'node:path';
import { until } from '../../ui/until.mjs';
import { outsideCommand } from './engine.mjs';
import { Machine, run, tryRun } from './machine.mjs';

let cables = 0;

export class RealNode extends Machine {
  #swarm;
  #number;

  constructor(swarm, number) {
    super(`swarm-${number}`, path.join(swarm.folder, `swarm-${number}`));
    this.#swarm = swarm;
    this.#number = number;
    this.address = `192.168.99.${100 + number}`;
    this.socket = path.join(this.folder, 'sockets/docker.sock');
    this.host = `unix://${this.socket}`;
  }

  /**
   * Runs the real `docker` on this node's engine, and returns its output. It runs the command once more if the manager
   * changed an object between the command's read and its write, as the end of an earlier update does.
   */
  docker(...args) {
    const attempt = () => run(['docker', '--host', this.host, ...args], this.#swarm.processOptions);
    return attempt().catch((error) => {
      if (!error.message.includes('update out of sequence')) throw error;
      return attempt();
    });
  }

  /**
   * Runs the real `docker`, and returns `{ status, out, err }`. The last argument may be an object with `timeout` or
   * `input`.
   */
  tryDocker(...args) {
    const options = typeof args.at(-1) === 'object' ? args.pop() : {};
    return tryRun(['docker', '--host', this.host, ...args], { ...this.#swarm.processOptions, ...options });
  }

  async powerOn() {
    await this.boot();
    // The veth pair of the previous boot may linger, so each pair gets a new name. The MAC address stays the same,
    // because other nodes cache it.
    const cable = `cable${++cables}`;
    const card = ['eth0', 'address', `02:00:00:00:00:0${this.#number}`, 'netns', String(this.pid)];
    const peer = ['peer', 'name', cable, 'netns', String(this.#swarm.hub.pid)];
    await run([...outsideCommand('usr/bin/ip'), 'link', 'add', ...card, 'type', 'veth', ...peer]);
    await this.#swarm.hub.shell(`ip link set ${cable} master br0 up`);
    await this.shell(`ip address add ${this.address}/24 dev eth0; ip link set eth0 up`);
    await this.startEngine();
  }

  async startEngine() {
    const options = `--host unix:///sockets/docker.sock --host unix:///run/docker.sock --cgroup-parent /${this.#swarm.id}/${this.name}`;
    await this.shell(`setsid --fork dockerd ${options} </dev/null >>/sockets/dockerd.log 2>&1`);
    await until(() => this.docker('version'), `the engine of ${this.name}`, 120_000);
  }

  async stopEngine() {
    await this.shell('pkill -TERM -x dockerd; while pgrep -x dockerd; do sleep 0.1; done');
  }

  async restartEngine() {
    await this.stopEngine();
    await this.startEngine();
  }

  /** Suspends the engine. Its socket still accepts connections, and its containers keep running. */
  async freeze() {
    await this.shell('pkill -STOP -x dockerd');
  }

  async thaw() {
    await this.shell('pkill -CONT -x dockerd');
  }

  /** Promotes the node, and waits until it responds as a manager. */
  async promote() {
    await this.#swarm.docker('node', 'promote', this.name);
    const isManager = async () =>
      (await this.docker('node', 'ls', '--format', '{{.Self}} {{.ManagerStatus}}')).includes('true Reachable');
    await until(isManager, `${this.name} to be a manager`);
  }
}
