// Imitates etcd. It serves the simulated `etcdctl`, which sends its commands as JSON, and simple requests of the v2
// API.

import { jsonScalarText } from '../../../../formats/json';
import { bytesOf } from '../../../../formats/octets';
import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { goError, json, parsePath, unknownReply } from '../../../../simulation/daemon/guests/http';
import type { Fields } from '../../../../simulation/daemon/guests/json-file';
import { parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import { failedStartWith } from '../../../../simulation/daemon/guests/start';
import { outsideBuilds } from '../../../../simulation/daemon/guests/tools';
import { second } from '../../../../simulation/runtime';
import type { Process, Program } from '../../../../simulation/unix';
import { hostAddresses, httpRequest, parseUrl, sleep } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { reportGap } from '../../../../simulation/unix/gap';
import { optionValue } from '../../../../simulation/unix/option-value';
import { readOptions } from '../../../../simulation/unix/options';
import { hashes } from '../../../../simulation/unix/programs/text/digests';
import { replicatedData } from '../../common/replicated-data';

type Node = { key: string; value?: string; dir?: true; modifiedIndex?: number; createdIndex?: number };
/** The cluster's state. The v2 and v3 APIs have separate keys. `urls` holds the members' advertised client URLs. */
type Data = Record<'index' | 'writes' | 'term', number> & {
  keys: string[][];
  nodes: Node[];
  leader: string;
  urls: string[];
};

const isBefore = ({ env }: Process, version: number) => Number.parseFloat(env.get('ETCD_VERSION') ?? '') < version;

/** Handles a request to `/v2/keys`. */
function oldKeys(data: Data, method: string, key: string, form: ReadonlyMap<string, string>): HttpReply {
  const refuse = (status: number, errorCode: number, message: string, cause = key) =>
    json(status, { errorCode, message, cause, index: data.index });
  const at = (path: string) => data.nodes.find((node) => node.key === path);
  const shown = ({ key, value, dir, ...indexes }: Node, isOpen = form.get('recursive') === 'true'): object => {
    const nodes = data.nodes
      .filter((one) => isOpen && one.key.replace(/\/[^/]*$/, '') === key)
      .map((one) => shown(one));
    return { key: key || undefined, value, dir, nodes: nodes.length > 0 ? nodes : undefined, ...indexes };
  };
  const prevNode: Node | undefined = key ? at(key) : { key, dir: true };
  const parents = [...key.matchAll(/(?<=.)\//g)].map(({ index }) => key.slice(0, index));
  const [file, missing] = [parents.find((path) => at(path) && !at(path)?.dir), parents.filter((path) => !at(path))];
  if (file) return refuse(400, 104, 'Not a directory', file);
  if (!prevNode && method !== 'PUT') return refuse(404, 100, 'Key not found', missing[0]);
  if (method === 'GET') return json(200, { action: 'get', node: shown(prevNode!, true) });
  if (prevNode?.dir) return form.has('recursive') || !key ? unknownReply : refuse(403, 102, 'Not a file');
  const indexes = {
    modifiedIndex: ++data.index,
    createdIndex: method === 'PUT' ? data.index : prevNode!.createdIndex!,
  };
  data.nodes = data.nodes.filter((node) => node !== prevNode);
  if (method !== 'PUT') return json(200, { action: 'delete', node: { key, ...indexes }, prevNode });
  const node = { key, value: form.get('value') ?? '', ...indexes };
  data.nodes.push(...missing.map((key): Node => ({ key, dir: true, ...indexes })), node);
  return json(prevNode ? 200 : 201, { action: 'set', node, prevNode });
}

/** Runs `put`, `get` or `del`, and returns the output lines. */
function keys(data: Data, { command, key, value, flags }: Fields): string[] {
  const has = (letter: string) => jsonScalarText(flags).includes(letter);
  const [from, to] = [jsonScalarText(key), has('F') ? '\uffff' : command !== 'put' && jsonScalarText(value)];
  const found = data.keys.filter(([one = '']) =>
    has('P') ? one.startsWith(from) : to ? one >= from && one < to : one === key,
  );
  if (command === 'get')
    return found.flatMap(([one = '', text = '']) => (has('V') ? text : [one, has('K') ? '' : text]));
  data.writes++;
  data.keys = data.keys.filter((pair) => !found.includes(pair));
  if (command !== 'put') return [String(found.length)];
  data.keys = [...data.keys, [jsonScalarText(key), jsonScalarText(value)]].sort(([a = ''], [b = '']) =>
    a < b ? -1 : 1,
  );
  return ['OK'];
}

const settingsOf =
  ({ env }: Process, argv: readonly string[]) =>
  (name: string) =>
    optionValue(argv, `--${name}`, `-${name}`) || env.get(`ETCD_${name.toUpperCase().replaceAll('-', '_')}`);

/** Returns the error with which etcd exits if its flags conflict. Skips Bitnami's image, which has its own defaults. */
function etcdTrouble(process: Process): string | undefined {
  const setting = settingsOf(process, process.argv);
  const [name = 'default', cluster, clients] = ['name', 'initial-cluster', 'listen-client-urls'].map(setting);
  const folder = normalizePath(setting('data-dir') || `${name}.etcd`, process.cwd);
  const isBitnami = process.env.has('BITNAMI_APP_NAME') || folder.startsWith('/bitnami');
  if (isBefore(process, 3.2) || isBitnami || ['config-file', 'proxy'].some(setting)) return;
  const named = `${clients},${setting('listen-peer-urls')}`.match(/https?:\/\/(?!localhost:)[a-z][^,]*/i)?.[0];
  if (named) return `etcdmain: error verifying flags, expected IP in URL for binding (${named}). See 'etcd --help'.\n`;
  if (clients && !setting('advertise-client-urls'))
    return "etcdmain: error verifying flags, --advertise-client-urls is required when --listen-client-urls is set explicitly. See 'etcd --help'.\n";
  const isMissing = cluster && !cluster.includes(`${name}=`) && !process.fs.exists(`${folder}/member`);
  return isMissing ? `etcdmain: couldn't find local name "${name}" in the initial cluster configuration\n` : undefined;
}

/** Returns true if too few members of `--initial-cluster` respond to elect a leader. */
function lacksMajority(process: Process, argv = process.argv): boolean {
  const setting = settingsOf(process, argv);
  const pairs = (setting('initial-cluster') ?? '').matchAll(/([^,\s]+)=([^,\s]+)/g);
  const members = new Map(Array.from(pairs, ([, name, url = '']) => [name, url]));
  if (members.size < 2 || setting('config-file')) return false;
  const up = [...members].filter(([name, url]) => {
    if (name === (setting('name') || 'default')) return true;
    const { host = '', port = 0 } = parseUrl(url) ?? {};
    const [address] = hostAddresses(process, host);
    return address && process.http(address, port, httpRequest('/version', { isProbe: true })).kind === 'answer';
  });
  return 2 * up.length <= members.size;
}

const heads: Readonly<Record<string, string>> = {
  'member list': 'ID, STATUS, NAME, PEER ADDRS, CLIENT ADDRS, IS LEARNER',
  'endpoint status':
    'ENDPOINT, ID, VERSION, DB SIZE, IS LEADER, IS LEARNER, RAFT TERM, RAFT INDEX, RAFT APPLIED INDEX, ERRORS',
  'endpoint health': 'ENDPOINT, HEALTH, TOOK, ERROR',
};

/** Formats comma-separated lines as `--write-out table` does. The first line is the header. */
function tableOf(lines: readonly string[]): string {
  const [head = [], ...rows] = lines.map((line) => line.split(', '));
  const widths = head.map((name, at) => Math.max(name.length, ...rows.map((row) => row[at]?.length ?? 0)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const line = (row: string[]) => `| ${widths.map((width, at) => (row[at] ?? '').padStart(width)).join(' | ')} |\n`;
  const centred = head.map((name, at) => name.padEnd(Math.ceil((widths[at]! + name.length) / 2)));
  return rule + line(centred) + rule + rows.map(line).join('') + rule;
}

function open(process: Process, argv = process.argv, image = ''): Server {
  const setting = settingsOf(process, argv);
  const [name, token] = [setting('name') || 'default', setting('initial-cluster-token') || 'etcd-cluster'];
  const alone = `${name}=${setting('initial-advertise-peer-urls') || 'http://localhost:2380'}`;
  const pairs = (setting('initial-cluster') || alone).split(',').map((pair) => pair.trim().split('='));
  const members = [...new Set(pairs.flatMap(([name, url]) => (url ? name! : [])))].map((name) => {
    const urls = pairs.flatMap(([one, url]) => (one === name && url ? url : [])).sort();
    return { id: new DataView(hashes.sha1sum(bytesOf(urls.join('') + token)).buffer).getBigUint64(0), name, urls };
  });
  members.sort((a, b) => (a.id < b.id ? -1 : 1));
  const [own, version] = [setting('advertise-client-urls') || 'http://localhost:2379', setting('version') ?? ''];
  const file = normalizePath(`${setting('data-dir') || `${name}.etcd`}/member/simulated`, process.cwd);
  const first = (): Data => ({
    keys: [],
    nodes: [],
    index: 2 * members.length + 1,
    writes: 1,
    term: 1,
    leader: '',
    urls: [],
  });
  const store = replicatedData(process, file, token, own, first);
  // The members' peer URLs. This member's own is empty, so that it doesn't query itself.
  const peers = members.map((one) => (one.name === name ? '' : one.urls[0]!));
  const linesOf = (data: Data, asked: Fields, isLed: boolean): string[] | null => {
    const rows = members.map((one, at) => [one.id.toString(16), 'started', one.name, one.urls, data.urls[at], false]);
    const [id, index, error] = [
      rows[peers.indexOf('')]?.[0],
      data.index + data.writes,
      isLed ? '' : 'etcdserver: no leader',
    ];
    const status = [id, version, '20 kB', isLed && data.leader === name, false, data.term, index, index, error];
    if (asked.command === 'endpoint status') return [`${jsonScalarText(asked.endpoint)}, ${status.join(', ')}`];
    if (asked.command === 'member list' && (isLed || isBefore(process, 3.5))) return rows.map((row) => row.join(', '));
    const healthy = `${jsonScalarText(asked.endpoint)} is healthy: successfully committed proposal: took = 2.104719ms`;
    return !isLed ? null : asked.command === 'endpoint health' ? [healthy] : keys(data, asked);
  };
  return {
    listens: (port) =>
      `${setting('listen-client-urls')},${setting('listen-peer-urls')},`.includes(`:${port},`) || undefined,
    answer(_port, { method, body, ...request }) {
      if (method === 'PEER') return store.answerPeer(body);
      const { path, query: form } = parsePath(`${request.path}${request.path.includes('?') ? '&' : '?'}${body}`);
      if (path === '/version') return json(200, { etcdserver: version, etcdcluster: version.replace(/\d+$/, '0') });
      const key = /^\/v2\/keys(\/.*|)$/.exec(path)?.[1];
      const hasOld = isBefore(process, 3.4) || !/:v?\d\./.test(image) || argv.includes('--enable-v2');
      if (key !== undefined && !hasOld && setting('enable-v2') !== 'true') return goError(404, '404 page not found');
      const isPlain = /^(?:GET|PUT|DELETE)(?:,value|,recursive)*$/.test([method, ...form.keys()].join());
      const isKnown = key === undefined ? /^\/(?:health|simulated)$/.test(path) : isPlain;
      if (!isKnown || ['config-file', 'discovery', 'discovery-srv'].some(setting)) return unknownReply;
      return store.use(peers, (data, labels) => {
        const up = members.filter((one, at) => one.name === name || labels[at]).map((one) => one.name);
        const isLed = 2 * up.length > members.length;
        if (isLed) data.urls = peers.map((url, at) => (url ? (labels[at] ?? data.urls[at] ?? '') : own));
        if (isLed && !up.includes(data.leader)) Object.assign(data, { leader: name, term: data.term + 1 });
        if (path === '/health') return isLed ? unknownReply : json(503, { health: 'false' });
        if (key === undefined) return json(200, { lines: linesOf(data, parseObjectOrEmpty(body), isLed) });
        if (isLed || method === 'GET') return oldKeys(data, method, normalizePath(key).replace(/\/$/, ''), form);
        const cause = 'etcdserver: request timed out';
        return json(500, { errorCode: 300, message: 'Raft Internal Error', cause, index: 0 });
      });
    },
  };
}

/**
 * Returns the program for an `etcdctl` command of the v3 API, or undefined if the command or an option isn't simulated.
 */
function etcdctl(argv: readonly string[]): Program | undefined {
  const ofKeys = { prefix: 'P', 'from-key': 'F', 'keys-only': 'K', 'print-value-only': 'V' };
  const long = {
    ...ofKeys,
    endpoints: 'E',
    cluster: 'C',
    'write-out': 'w',
    'command-timeout': 'T',
    'dial-timeout': 'T',
  };
  const { operands, wrong, flags, value } = readOptions(argv.slice(1), { flags: 'PFKVC', values: 'EwT', long });
  const known = /^(?:(member list|endpoint (?:health|status))|(put) . .|(get|del) .(?: .)?)$/;
  const shape = operands.map((word, at) => (at > 0 && operands[0]!.length === 3 ? '.' : word)).join(' ');
  const command = known.exec(shape)?.slice(1).find(Boolean);
  const head = value('w') === 'table' ? heads[command ?? ''] : undefined;
  if (!command || wrong || (!head && (value('w') ?? 'simple') !== 'simple')) return undefined;
  return function* (process) {
    const { env, sim, stdout, stderr } = process;
    const api = env.get('ETCDCTL_API') ?? (isBefore(process, 3.4) ? '2' : '3');
    const [isEach, late] = [command.startsWith('endpoint'), 'context deadline exceeded'];
    /** Returns the output lines, null if no member responds, or undefined if the response isn't simulated. */
    const ask = (endpoint: string, command: string): string[] | null | undefined => {
      const { host = '', port = 0, authority = '' } = parseUrl(endpoint.replace(/^:/, 'localhost:')) ?? {};
      const [address] = hostAddresses(process, host);
      const asked = { command, endpoint, key: operands[1], value: operands[2], flags: [...flags.keys()].join() };
      const sent = { method: 'POST', headers: { host: authority }, body: api === '3' ? JSON.stringify(asked) : '' };
      const outcome = address
        ? process.http(address, port, httpRequest(api === '3' ? '/simulated' : '/', sent))
        : undefined;
      const { lines } =
        outcome?.kind === 'answer' && outcome.status < 500 ? parseObjectOrEmpty(outcome.body) : { lines: null };
      return Array.isArray(lines) ? lines.map(jsonScalarText) : lines === null ? null : undefined;
    };
    const given = (value('E') ?? env.get('ETCDCTL_ENDPOINTS') ?? '127.0.0.1:2379').split(',');
    const members = flags.has('C') ? given.map((one) => ask(one, 'member list')).find(Boolean) : undefined;
    const rows: string[] = [];
    let status = 0;
    for (const endpoint of members?.flatMap((line) => line.split(', ')[4]?.match(/[^,]+/g) ?? []) ?? given) {
      const lacksKey = operands[1] === '' && !flags.has('P') && !flags.has('F');
      const lines = ask(endpoint, lacksKey ? 'get' : command);
      if (lines && lacksKey) {
        stderr('Error: etcdserver: key is not provided\n');
        return 1;
      }
      const print = command === 'endpoint health' && isBefore(process, 3.5) ? stderr : stdout;
      if (lines === undefined) reportGap(process, 'etcdctl: is in the image, but what it does is not simulated\n');
      else if (head && command === 'endpoint health')
        rows.push(`${endpoint}, ${lines ? 'true, 2.104719ms' : `false, 5.001297s, ${late}`}`);
      else if (lines) head ? rows.push(...lines) : print(lines.map((line) => `${line}\n`).join(''));
      else if (command === 'endpoint health') stderr(`${endpoint} is unhealthy: failed to commit proposal: ${late}\n`);
      else if (isEach) stderr(`Failed to get the status of endpoint ${endpoint} (${late})\n`);
      if (lines === null || !isEach) status = Number(lines === null);
      if (lines !== null && !isEach) break;
    }
    if (head && rows.length > 0) stdout(tableOf([head, ...rows]));
    if (status > 0) yield sleep(sim, 5 * second);
    if (status > 0 && command !== 'endpoint status') stderr(`Error: ${isEach ? 'unhealthy cluster' : late}\n`);
    return status;
  };
}

export const etcd: Guest = {
  servers: {
    etcd: {
      open: ({ process, argv, image }) => open(process, argv, image),
      check: ({ process }) => failedStartWith(etcdTrouble(process)),
      awaitsPeers: ({ process, argv }) => lacksMajority(process, argv),
    },
  },
  command: outsideBuilds(
    ({ argv, name }, { env }) =>
      name === 'etcdctl' && env?.some((pair) => pair.startsWith('ETCD_VERSION=')) && etcdctl(argv),
  ),
};
