// Imitates GlusterFS with the output of version 10.3. A volume's files are stored in its first brick; replicas and
// mounts show that folder as a share.

import type { Share } from '../../../formats/mount-table';
import { mountTable, readShares, replicaDevice, sharesText } from '../../../formats/mount-table';
import { pathsOverlap } from '../../../formats/paths';
import { digestFromName } from '../../../simulation/daemon/images/registry';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { readAnswer } from '../../../simulation/unix/input';
import type { Neighbour } from '../../../simulation/unix/outside';
import type { Run } from '../../../simulation/unix/run-command';
import { diskOf, syncLoginFiles } from '../../../terminal/shell/login-disks';
import { machineOf, storeWrittenFiles } from '../../shell-tools/login';
import type { MachinePackage } from '../packages/package';

interface Brick {
  /** The brick's `HOST:PATH`, as the user wrote it. */
  readonly name: string;
  readonly machine: Pick<Neighbour, 'name' | 'address'>;
  readonly path: string;
}

interface Volume {
  readonly bricks: readonly Brick[];
  readonly replica: number;
  readonly hasArbiter: boolean;
  readonly options: Map<string, string>;
  status: 'Created' | 'Started' | 'Stopped';
}

interface Pool {
  /** The host name by which the other peers know each machine. */
  readonly peers: Map<string, string>;
  readonly volumes: Map<string, Volume>;
}

/** Each peer stores its pool in this JSON file, with maps written as arrays of pairs. */
const poolFile = '/var/lib/glusterd/pool.json';

const textOf = (pool: Pool): string => JSON.stringify(pool, (_, value) => (value instanceof Map ? [...value] : value));

function* poolOf(process: Process, machine: string): Run<Pool> {
  const text = (yield* diskOf(process, machine)).files.read(poolFile);
  if (!text) return { peers: new Map([[machine, machine]]), volumes: new Map() };
  try {
    const pool = JSON.parse(text, (key, value) => (/^(?:options|peers|volumes)$/.test(key) ? new Map(value) : value));
    if (isPool(pool)) return pool;
  } catch {
    // Falls through to the error below, which reports the file as damaged.
  }
  throw new Failure(`${poolFile} on ${machine} is damaged: remove it, and probe the peers again`);
}

const isBrick = ({ name, machine, path }: Brick): boolean =>
  [name, machine.name, machine.address, path].every((text) => typeof text === 'string');

/** Returns true if parsed JSON is a valid pool. May throw if a part is missing. */
const isPool = ({ peers, volumes }: Pool): boolean =>
  [...peers].flat().every((name) => typeof name === 'string') &&
  [...volumes.values()].every(
    ({ bricks, replica, options }) =>
      bricks.length > 0 && bricks.every(isBrick) && replica >= 1 && options instanceof Map,
  );

/** Saves the pool on every peer that still exists. */
function* keepPool(process: Process, pool: Pool): Run<void> {
  for (const name of pool.peers.keys()) {
    if (!(yield* process.outside!.machine(process, name, true))) continue;
    (yield* diskOf(process, name)).files.write(poolFile, textOf(pool));
    yield* storeWrittenFiles(process, name);
  }
}

const uuidOf = (name: string): string =>
  digestFromName('gluster', name).replace(/^sha256:(.{8})(.{4}).(...).(...)(.{12}).*/, '$1-$2-4$3-8$4-$5');

/** An error that `gluster` prints before it exits with code 1. */
class Failure extends Error {}

function* confirm(process: Process, question: string): Run<boolean> {
  if (process.argv.some((word) => /^--mode=script$/.test(word))) return true;
  const answer = yield* readAnswer(process, `${question} (y/n) `);
  if (answer === undefined) process.stdout('gluster cli read error\nInvalid input, please enter y/n\n');
  return /^y(?:es)?$/i.test(answer?.trim() ?? '');
}

function* probe(process: Process, pool: Pool, host: string): Run<string> {
  const machine = yield* machineOf(process, host, false);
  if (!machine?.isOn) throw new Failure('peer probe: failed: Probe returned with Transport endpoint is not connected');
  if (machine.name === process.hostname) return 'peer probe: Probe on localhost not needed\n';
  if (pool.peers.has(machine.name)) return `peer probe: Host ${host} port 24007 already in peer list\n`;
  const other = yield* poolOf(process, machine.name);
  if (other.peers.size > 1 || other.volumes.size > 0)
    throw new Failure(
      `peer probe: failed: ${host} is either already part of another cluster or having volumes configured`,
    );
  pool.peers.set(machine.name, host);
  return 'peer probe: success\n';
}

/** Returns the name, UUID and connection state of each of the other peers. */
function* peersOf(process: Process, { peers }: Pool): Run<(readonly [string, string, string])[]> {
  const found: [string, string, string][] = [];
  for (const [name, host] of peers) {
    const machine = name === process.hostname ? undefined : yield* machineOf(process, name);
    if (machine)
      found.push([host === name ? machine.hostname : host, uuidOf(name), machine.isOn ? 'Connected' : 'Disconnected']);
  }
  return found;
}

function* create(process: Process, pool: Pool, name: string, words: readonly string[]): Run<string> {
  const fail = (why: string) => new Failure(`volume create: ${name}: failed: ${why}`);
  const replica = words.includes('replica') ? Number(words[words.indexOf('replica') + 1]) : 1;
  const names = words.filter((word) => word.includes(':/'));
  if (words.some((word) => /^(?:disperse|redundancy|thin-arbiter)/.test(word)))
    throw new Failure("gluster: dispersed volumes and thin arbiters aren't simulated: use replica");
  if (names.length === 0 || names.length % replica !== 0)
    throw new Failure('number of bricks is not a multiple of replica count');
  const warning = 'Replica 2 volumes are prone to split-brain. Use Arbiter or Replica 3 to avoid this.';
  if (
    replica === 2 &&
    !words.includes('force') &&
    !(yield* confirm(process, `${warning}\nDo you still want to continue?\n`))
  )
    throw new Failure('');
  if (pool.volumes.has(name)) throw fail(`Volume ${name} already exists`);
  const bricks: Brick[] = [];
  for (const one of names) {
    const [host = '', path = ''] = one.split(/:(.*)/);
    const machine = yield* machineOf(process, host);
    if (!machine || !pool.peers.has(machine.name)) throw fail(`Host ${host} is not in 'Peer in Cluster' state`);
    const brick = { name: one, machine: { name: machine.name, address: machine.address }, path: normalizePath(path) };
    const others = [...pool.volumes.values()].flatMap((volume) => volume.bricks);
    if (
      [...others, ...bricks].some(
        (other) => other.machine.name === machine.name && pathsOverlap(other.path, brick.path),
      )
    )
      throw fail(`Brick: ${one} not available. Brick may be containing or be contained by an existing brick.`);
    bricks.push(brick);
  }
  const hasArbiter = words.includes('arbiter');
  const { machine: first, path: source } = bricks[0]!;
  for (const [at, { machine, path }] of bricks.entries()) {
    const { files } = yield* diskOf(process, machine.name);
    files.makeFolder(path);
    const share = { device: replicaDevice, target: path, address: first.address, source };
    if (at > 0 && at < replica - Number(hasArbiter))
      files.write(mountTable, sharesText([...readShares(files.read(mountTable)), share]));
    yield* storeWrittenFiles(process, machine.name);
  }
  yield* syncLoginFiles(process);
  const usual = ['storage.fips-mode-rchecksum on', 'transport.address-family inet', 'nfs.disable on'];
  const options =
    replica > 1 ? ['cluster.granular-entry-heal on', ...usual, 'performance.client-io-threads off'] : usual;
  const pairs = options.map((one) => one.split(' ') as [string, string]).reverse();
  pool.volumes.set(name, { bricks, replica, hasArbiter, options: new Map(pairs), status: 'Created' });
  return `volume create: ${name}: success: please start the volume to access data\n`;
}

function info(name: string, { bricks, replica, hasArbiter, options, status }: Volume): string {
  const sets = bricks.length / replica;
  const count = replica > 1 ? `${sets} x ${hasArbiter ? `(${replica - 1} + 1)` : replica} = ` : '';
  const lines = [
    ' ',
    `Volume Name: ${name}`,
    `Type: ${replica === 1 ? 'Distribute' : sets === 1 ? 'Replicate' : 'Distributed-Replicate'}`,
    `Volume ID: ${uuidOf(`volume ${name}`)}`,
    `Status: ${status}`,
    'Snapshot Count: 0',
    `Number of Bricks: ${count}${bricks.length}`,
    'Transport-type: tcp',
    'Bricks:',
    ...bricks.map(
      (one, at) => `Brick${at + 1}: ${one.name}${hasArbiter && (at + 1) % replica === 0 ? ' (arbiter)' : ''}`,
    ),
    'Options Reconfigured:',
    ...[...options].reverse().map(([key, value]) => `${key}: ${value}`),
  ];
  return `${lines.join('\n')}\n`;
}

function* status(process: Process, pool: Pool, name: string, { bricks, replica }: Volume): Run<string> {
  const row = (title: string, port: string, rdma: string, online: string, pid: string) =>
    `${title.padEnd(43)} ${port.padEnd(10)}${rdma.padEnd(11)}${online.padEnd(8)}${pid}\n`;
  const rule = `${'-'.repeat(78)}\n`;
  let text = `Status of volume: ${name}\n${row('Gluster process', 'TCP Port', 'RDMA Port', 'Online', 'Pid')}${rule}`;
  for (const [at, brick] of bricks.entries())
    if ((yield* machineOf(process, brick.machine.name))?.isOn)
      text += row(`Brick ${brick.name}`, `${49_152 + at}`, '0', 'Y', `${1_400 + at} `);
  const others = (yield* peersOf(process, pool)).flatMap(([host, , state]) => (state === 'Connected' ? host : []));
  for (const host of replica > 1 ? ['localhost', ...others] : [])
    text += row(`Self-heal Daemon on ${host}`, 'N/A', 'N/A', 'Y', '1420 ');
  return `${text} \nTask Status of Volume ${name}\n${rule}There are no active volume tasks\n \n`;
}

/** Runs `gluster volume info`, `list` or `status`, for one volume or all. */
function* show(process: Process, pool: Pool, verb: string, asked = 'all'): Run<string> {
  const names = asked === 'all' ? [...pool.volumes.keys()].sort() : [asked];
  if (names.length === 0) process.stderr(`No volumes present${verb === 'list' ? ' in cluster' : ''}\n`);
  let text = '';
  for (const name of names) {
    const volume = pool.volumes.get(name);
    if (!volume) throw new Failure(`Volume ${name} does not exist`);
    if (verb !== 'status') text += verb === 'list' ? `${name}\n` : info(name, volume);
    else if (volume.status === 'Started') text += yield* status(process, pool, name, volume);
    else if (asked === 'all') process.stderr(`Volume ${name} is not started\n`);
    else throw new Failure(`Volume ${name} is not started`);
  }
  return text;
}

/** Runs `gluster volume set`, `start`, `stop` or `delete` on an existing volume. */
function* change(process: Process, pool: Pool, [verb, name = '', ...more]: readonly string[]): Run<string> {
  const fail = (why: string) => new Failure(`volume ${verb}:${verb === 'set' ? '' : ` ${name}:`} failed: ${why}`);
  const loss = {
    delete: 'Deleting volume will erase all information about the volume',
    stop: 'Stopping volume will make its data inaccessible',
  };
  if ((verb === 'delete' || verb === 'stop') && !(yield* confirm(process, `${loss[verb]}. Do you want to continue?`)))
    return '';
  const volume = pool.volumes.get(name);
  if (!volume) throw fail(`Volume ${name} does not exist`);
  const isStarted = volume.status === 'Started';
  if (verb === 'set') {
    volume.options.set(more[0] ?? '', more[1] ?? '');
    return 'volume set: success\n';
  }
  if (verb === 'start' && isStarted && more[0] !== 'force') throw fail(`Volume ${name} already started`);
  if (verb === 'stop' && !isStarted) throw fail(`Volume ${name} is not in the started state`);
  if (verb === 'delete' && isStarted)
    throw fail(`Volume ${name} has been started.Volume needs to be stopped before deletion.`);
  if (verb === 'delete') pool.volumes.delete(name);
  else volume.status = verb === 'start' ? 'Started' : 'Stopped';
  return `volume ${verb}: ${name}: success\n`;
}

function* answer(process: Process, pool: Pool): Run<string> {
  if (process.argv[1] === '--version') return `glusterfs ${glusterPackage.version}\n`;
  const [noun = '', ...words] = process.argv.slice(1).filter((word) => !word.startsWith('--'));
  const [verb = '', name, ...more] = words;
  const command = `${noun.replace(/^v(?:ol)?$/, 'volume')} ${verb}`;
  if (command === 'peer probe' && name) return yield* probe(process, pool, name);
  if (command === 'volume create' && name) return yield* create(process, pool, name, more);
  if (/^volume (?:info|list|status)$/.test(command) && more.length === 0) return yield* show(process, pool, verb, name);
  if (/^volume (?:delete|set|start|stop)$/.test(command)) return yield* change(process, pool, words);
  const peers = yield* peersOf(process, pool);
  if (command === 'peer status') {
    const blocks = peers.map(
      ([host, id, state]) => `\nHostname: ${host}\nUuid: ${id}\nState: Peer in Cluster (${state})\n`,
    );
    return `Number of Peers: ${peers.length}\n${blocks.join('')}`;
  }
  if (command !== 'pool list') throw new Failure(`gluster: ${[noun, ...words].join(' ')} isn't simulated`);
  const all = [...peers, ['localhost', uuidOf(process.hostname), 'Connected'] as const];
  const width = Math.max(...all.map(([host]) => host.length));
  const rows = all.map(([host, id, state]) => `${id}\t${host.padEnd(width)}\t${state} \n`);
  return `UUID\t\t\t\t\t${'Hostname'.padEnd(width)}\tState\n${rows.join('')}`;
}

/** Imitates the `gluster peer`, `pool` and `volume` commands. */
export const gluster: Program = function* (process) {
  try {
    const pool = yield* poolOf(process, process.hostname);
    const before = textOf(pool);
    const text = yield* answer(process, pool);
    if (textOf(pool) !== before) yield* keepPool(process, pool);
    process.stdout(text);
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    if (error.message) process.stderr(`${error.message}\n`);
    return 1;
  }
};

export function* hasVolumes(process: Process, machine: string): Run<boolean> {
  return (yield* poolOf(process, machine)).volumes.size > 0;
}

/**
 * Returns the machine address and folder that hold `VOLUME` or `VOLUME/FOLDER`. Undefined unless the volume is started.
 */
export function* placeOfVolume(
  process: Process,
  machine: string,
  path: string,
): Run<Pick<Share, 'address' | 'source'> | undefined> {
  const [, name = '', folder = ''] = /^\/*([^/]*)(.*)/.exec(path)!;
  const volume = (yield* poolOf(process, machine)).volumes.get(name);
  const first = volume?.status === 'Started' ? volume.bricks[0] : undefined;
  return first && { address: first.machine.address, source: normalizePath(first.path + folder) };
}

export const glusterPackage: MachinePackage = {
  names: /^(?:glusterfs(?:-\w+)?|centos-release-gluster\d*)$/,
  version: '10.3',
  // Older packages call the service `glusterfs-server`.
  units: { glusterd: 'Description=GlusterFS, a clustered file-system server\n', 'glusterfs-server': '' },
};
