// Starts a real or a simulated swarm of three nodes. Both have `sockets`, `wait`, `lab` and `remove`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from '../lib/machine.mjs';
import { RealSwarm } from '../lib/swarm.mjs';

/** The nodes' name server. It answers NXDOMAIN, as a public one does for the names of a swarm. */
const nameServer = `const socket = require('dgram').createSocket('udp4', (message, from) => {
  message[2] |= 0x80;
  message[3] = 0x83;
  socket.send(message, from.port, from.address);
});
socket.bind(53, '192.168.99.1', () => console.log('ready'));
process.stdin.resume().on('end', process.exit);`;

const dropGossip = `for chain in INPUT OUTPUT; do for protocol in tcp udp; do for end in dport sport; do
  iptables -A $chain -p $protocol --$end 7946 -j DROP
done; done; done`;

/** Sends a request to an engine, and returns the body of its answer. Throws unless the engine accepts it. */
export async function request(socketPath, method, url, body) {
  const headers = { 'content-type': 'application/json' };
  const sent = http.request({ socketPath, method, path: url, headers, signal: AbortSignal.timeout(120_000) });
  const [answer] = await once(sent.end(body && JSON.stringify(body)), 'response');
  const bytes = Buffer.concat(await answer.toArray());
  if (answer.statusCode >= 400) throw new Error(`${method} ${url}: ${bytes.toString().trim()}`);
  return bytes;
}

/** Starts a program, waits for its first output, and returns a function that ends it. */
async function startServer([program, ...args], cwd) {
  const child = spawn(program, args, { cwd, stdio: ['pipe', 'pipe', 'inherit'] });
  const stop = () => {
    process.off('exit', stop);
    child.kill('SIGKILL');
  };
  process.on('exit', stop);

  await new Promise((resolve, reject) => {
    child.stdout.on('data', resolve);
    child.once('error', reject).once('exit', () => reject(new Error(`${program} ended before it was ready`)));
  });
  return stop;
}

export async function startReal() {
  const swarm = await RealSwarm.start();
  const inHub = ['nsenter', `--target=${swarm.hub.pid}`, '--net'];
  const stopNameServer = await startServer([...inHub, process.execPath, '-e', nameServer]);
  const faults = {
    stop: (name) => swarm.node(name).stopEngine(),
    start: (name) => swarm.node(name).startEngine(),
    block: (name) => swarm.node(name).shell(dropGossip),
    heal: () => Promise.all(swarm.nodes.map((node) => node.shell('iptables -F INPUT; iptables -F OUTPUT'))),
  };

  return {
    folder: swarm.folder,
    sockets: swarm.nodes.map(({ socket }) => socket),
    wait: sleep,
    lab: (verb, node) => faults[verb](node),
    remove() {
      stopNameServer();
      swarm.remove();
    },
  };
}

export async function startSimulated(program, seed) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'compare-commands-'));
  const removeFolder = () => fs.rmSync(folder, { recursive: true, force: true });
  process.on('exit', removeFolder);
  fs.writeFileSync(path.join(folder, 'images.yml'), 'images: [{ name: acme/web, base: busybox, ports: [80] }]\n');

  const sockets = [1, 2, 3].map((number) => path.join(folder, `${number}.sock`));
  const hosts = sockets.flatMap((socket) => ['--host', `unix://${socket}`]);
  const options = `--engine 28 --registry strict --images images.yml --log-level error --seed ${seed}`.split(' ');
  const stopServer = await startServer([process.execPath, program, 'serve', ...options, ...hosts], folder);
  for (const socket of sockets)
    await Promise.all([1, 2].map((tag) => request(socket, 'POST', `/images/create?fromImage=acme/web&tag=${tag}`)));

  return {
    folder,
    sockets,
    async wait(milliseconds) {
      await request(sockets[0], 'POST', '/lab/clock/step', { milliseconds });
      await request(sockets[0], 'PATCH', '/lab/clock', { paused: false });
    },
    lab: (...words) => run([process.execPath, program, 'lab', '--host', `unix://${sockets[0]}`, ...words]),
    remove() {
      stopServer();
      process.off('exit', removeFolder);
      removeFolder();
    },
  };
}
