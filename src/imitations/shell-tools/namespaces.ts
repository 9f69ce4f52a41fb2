import { ipvsFile, readIpvsTimeouts } from '../../api';
import type { Process, Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { ofMachineMark } from '../../simulation/unix/gnu';
import { readOptions } from '../../simulation/unix/options';
import type { ContainerNamespace, Namespace } from '../../simulation/unix/outside';
import { onTerminal } from '../../simulation/unix/process';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { namespaceFolder } from '../../terminal/shell/descriptors';
import { isInLogin, storeWrittenFiles } from './login';
import { sandboxOf } from './namespace-links';
import { ipvsFaults, ownMachine } from './own-machine';

/** The network namespaces that commands have entered, keyed by each command's `outside` object. */
const entered = new WeakMap<object, Namespace>();

/** Returns the network namespace that a command runs in, as it was when the command entered it. */
export const enteredNamespace = ({ outside }: Process): Namespace | undefined => outside && entered.get(outside);

/** Returns the current state of the network namespace that a command runs in. */
export function* namespaceOf(process: Process): Run<Namespace | undefined> {
  const { name } = enteredNamespace(process) ?? {};
  return name ? (yield* process.outside!.kernel(process)).namespaces.find((one) => one.name === name) : undefined;
}

/** Matches the programs that inspect or use the network. In a container's namespace, they run inside that container. */
const ofNetwork =
  /^(?:\/(?:usr\/)?s?bin\/)?(ab|arp|curl|dig|drill|ethtool|host|ifconfig|ip|nc|ncat|netcat|netstat|ngrep|nmap|nslookup|ping|route|ss|tcpdump|telnet|traceroute|wget)$/;

/** Runs a command as root in the container that owns a network namespace. */
export function inContainer(
  process: Process,
  { id }: ContainerNamespace,
  options: string[],
  argv: readonly string[],
): Run {
  const streams =
    onTerminal(process, 0) && onTerminal(process, 1)
      ? ['-it']
      : /^(?:.*sh|nc|ncat|netcat|telnet)$/.test(argv[0]!)
        ? ['-i']
        : [];
  return call(derive(process, { argv: ['docker', 'exec', '-u', 'root', ...streams, ...options, id, ...argv] }));
}

function unsimulated(): never {
  throw new Error('in this namespace, the simulation has only ip, bridge, brctl, iptables and ipvsadm');
}

/** The `net.ipv4.vs` settings that the engine applies in each load balancer's namespace (DISC-113). */
const ipvsSettings = new Map(
  Object.entries({ conn_reuse_mode: 0, conntrack: 1, expire_nodest_conn: 1, expire_quiescent_template: 1 }).map(
    ([name, value]) => [`/proc/sys/net/ipv4/vs/${name}`, `${value}\n`],
  ),
);

const filesIn = ({ fs }: Process, { kind }: Namespace): Process['fs'] =>
  kind === 'balancer' ? { ...fs, read: (path) => ipvsSettings.get(path) ?? fs.read(path) } : fs;

/** Runs one of the machine's commands in a network namespace. */
function enter(process: Process, namespace: Namespace, argv: readonly string[]): Run {
  if (namespace.name === 'default') return call(derive(process, { argv }), 'nsenter');
  const outside = {
    ...process.outside!,
    resolve: unsimulated,
    echo: unsimulated,
    http: unsimulated,
    listeners: unsimulated,
  };
  entered.set(outside, namespace);
  if (namespace.kind !== 'container')
    return call(
      derive(process, { argv, outside, sandbox: sandboxOf(namespace), fs: filesIn(process, namespace) }),
      'nsenter',
    );
  const ownProgram: Process['ownProgram'] = (command, asking) => {
    const [, name] = ofNetwork.exec(command) ?? [];
    if (name === undefined) return process.ownProgram?.(command, asking);
    return (inner) => inContainer(inner, namespace, ['-e', ofMachineMark], [name, ...inner.argv.slice(1)]);
  };
  return call(derive(process, { argv, outside, ownProgram }), 'nsenter');
}

/** Returns the network namespace that a file refers to, following symbolic links. */
function namespaceAt({ cwd, fs }: Process, file: string, all: readonly Namespace[]): Namespace | undefined {
  const path = fs.resolve(normalizePath(file, cwd));
  return all.find((one) =>
    one.kind === 'container' && path === `/proc/${one.pid}/ns/net`
      ? true
      : one.name !== '' && namespaceFolder.test(path.replace(`/${one.name}`, '')) && path.endsWith(`/${one.name}`),
  );
}

const long = { all: 'a', cgroup: 'C', ipc: 'i', mount: 'm', net: 'n', pid: 'p', target: 't', uts: 'u' };

/**
 * Implements `nsenter --net=FILE`, and `nsenter -t PID -n` for a container's main process. With `-m`, the command sees
 * the container's files.
 */
export const nsenter: Program = function* (process) {
  const fail = (text: string): number => {
    process.stderr(`nsenter: ${text}\n`);
    return 1;
  };
  // Find `-nFILE` or `--net=FILE`. The file is optional, so it must be in the same argument as the option.
  const at = process.argv.findIndex(
    (word, place) => /^(?:--net=|-n[./])/.test(word) && process.argv.slice(1, place).every((one) => /^[-\d]/.test(one)),
  );
  const words = process.argv.map((word, place) => (place === at ? '-n' : word)).slice(1);
  const options = readOptions(words, { long, flags: 'aCFimnpu', values: 't', inOrder: true });
  if (options.wrong !== undefined) return fail(options.wrong);
  const target = options.value('t');
  const argv = options.operands.length > 0 ? options.operands : [options.has('m') || options.has('a') ? 'sh' : 'bash'];
  if (options.flags.size === 0 || (at < 0 && target === '1')) return yield* call(derive(process, { argv }), 'nsenter');
  if (at < 0 && target === undefined) return fail('neither filename nor target pid supplied for ns/net');
  const file = process.argv[at]?.replace(/^(?:--net=|-n)/, '') ?? `/proc/${target}/ns/net`;
  const { namespaces } = yield* process.outside!.kernel(process);
  const namespace = namespaceAt(process, file, namespaces);
  if (!namespace) return fail(`cannot open ${file}: No such file or directory`);
  if (namespace.kind === 'container' && (options.has('m') || options.has('a')))
    return yield* inContainer(process, namespace, [], argv);
  if (!options.has('n')) return fail('the simulation enters a network with -n, or a whole container with -m');
  return yield* enter(process, namespace, argv);
};

/**
 * Intercepts `docker run --privileged -v /var/run/docker/netns:FOLDER IMAGE nsenter ...`, which tutorials use to
 * inspect a machine's namespaces with an image's tools. A simulated machine has those tools, so it runs the command
 * itself.
 */
export const withBorrowedTools = (docker: Program): Program =>
  function* (process) {
    const { argv, env } = process;
    const at = argv.indexOf('nsenter');
    const options = at < 0 || (env.get('DOCKER_HOST') && !isInLogin(process)) ? '' : argv.slice(1, at).join(' ');
    const folder = /^(?:container )?run (?=.*--privileged(?:=true)? ).*\/run\/docker\/netns\/?:([^\s:]*[^\s:/])/.exec(
      options,
    )?.[1];
    if (folder === undefined || !(yield* ownMachine(process))) return yield* finish(docker, process);
    const words = argv.slice(at).map((word) => word.replace(folder, '/var/run/docker/netns'));
    return yield* call(derive(process, { argv: words }));
  };

/** The folder in which `ip netns` looks for namespaces. Users link Docker's namespaces into it. */
const linked = '/var/run/netns';

/** Wraps `ip` to add `ip netns [list]`, `ip netns exec NAME COMMAND` and `ip -n NAME ...`. */
export const withNetns = (ip: Program): Program =>
  function* (process) {
    const [, object = '', ...rest] = process.argv;
    const [verb = 'list', name = '', ...argv] = /^--?n(?:etns)?$/.test(object)
      ? ['exec', rest[0], 'ip', ...rest.slice(1)]
      : rest;
    if (!/^(?:netns|--?n|--?netns)$/.test(object) || !/^(?:exec|list|ls|show)$/.test(verb))
      return yield* finish(ip, process);
    const { fs } = process;
    const { namespaces } = yield* process.outside!.kernel(process);
    const found = (one: string) => namespaceAt(process, `${linked}/${one}`, namespaces);
    if (verb !== 'exec') {
      const names = new Set([...namespaces.map((one) => one.name), ...(fs.isFolder(linked) ? fs.list(linked) : [])]);
      for (const one of names) if (found(one)) process.stdout(`${one}\n`);
      return 0;
    }
    const namespace = found(name);
    if (namespace) return yield* enter(process, namespace, argv as string[]);
    process.stderr(`Cannot open network namespace "${name}": No such file or directory\n`);
    return 255;
  };

/**
 * Returns a machine's files, adding one file per network namespace to the engine's netns folder if `text` mentions that
 * folder.
 */
export function* namespaceFiles(text: string, process: Process): Run<Process['fs']> {
  const { fs } = process;
  if (!/\/run\/(?:docker\/)?netns/.test(text) || (yield* ownMachine(process))?.power !== 'on') return fs;
  const { namespaces } = yield* process.outside!.kernel(process);
  const names = [...new Set(namespaces.map(({ name }) => name))].filter(Boolean).sort();
  const isListed = (path: string) => namespaceFolder.test(fs.resolve(path));
  const isOne = (path: string) => !path.startsWith('/proc/') && namespaceAt(process, path, namespaces) !== undefined;
  const stat = { kind: 'file', size: 0, mode: 0o444, uid: 0, gid: 0, modified: process.sim.now } as const;
  return {
    ...fs,
    list: (path) => (isListed(path) ? names : fs.list(path)),
    isFolder: (path) => fs.isFolder(path) || fs.isFolder(`${path}/netns`),
    exists: (path) => fs.exists(path) || isOne(path),
    stat: (path, link) => fs.stat(path, link) ?? (isOne(path) ? stat : undefined),
  };
}

/** Wraps a program so that it sees one file per network namespace in the engine's netns folder. */
export const withNamespaceFiles = (program: Program): Program =>
  function* (process) {
    const fs = yield* namespaceFiles([process.cwd, ...process.argv].join(' '), process);
    return yield* finish(program, fs === process.fs ? process : derive(process, { fs }));
  };

const ipvsHead = 'IP Virtual Server version 1.2.1 (size=4096)\nProt LocalAddress:Port Scheduler Flags\n';

/** Returns the text of `/proc/net/ip_vs`, which is the table of `ipvsadm` in hexadecimal. */
export function* ipvsTable(process: Process): Run<string> {
  const hex = (number: number | string, digits: number) =>
    Number(number).toString(16).toUpperCase().padStart(digits, '0');
  const namespace = yield* namespaceOf(process);
  let text = `${ipvsHead}  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n`;
  for (const { mark, tasks } of namespace?.kind === 'balancer' ? namespace.services : []) {
    text += `FWM  ${hex(mark, 8)} rr \n`;
    for (const task of tasks)
      text += `  -> ${task.replace(/(\d+)\.?/g, (_, part) => hex(part, 2))}:0000      Masq    1      0          0         \n`;
  }
  return text;
}

/**
 * Implements `ipvsadm`: lists one virtual server per service (none in the machine's own namespace), and shows or sets
 * the timeouts.
 */
export const ipvsadm: Program = function* (process) {
  const words = process.argv.slice(1);
  const isSetting = /^--set \d+ \d+ \d+$/.test(words.join(' '));
  if (!isSetting && !words.every((word) => /^(?:-[Lln]+|--list|--numeric|--timeout)$/.test(word))) {
    process.stderr('ipvsadm: the simulation only lists virtual servers (-L -n), and has --timeout and --set\n');
    return 2;
  }
  if ((yield* ipvsFaults(process)).length > 0) {
    process.stderr("Can't initialize ipvs: Protocol not available\n");
    return 2;
  }
  const { name = 'default' } = enteredNamespace(process) ?? {};
  const timeouts = readIpvsTimeouts(process.fs, name);
  if (isSetting) {
    // A timeout of 0 keeps the current value.
    const line = [name, ...timeouts.map((old, at) => Number(words[at + 1]) || old)].join(' ');
    process.fs.write(ipvsFile, `${process.fs.read(ipvsFile) ?? ''}${line}\n`);
    yield* storeWrittenFiles(process, process.hostname);
    return 0;
  }
  if (words.includes('--timeout')) {
    process.stdout(`Timeout (tcp tcpfin udp): ${timeouts.join(' ')}\n`);
    return 0;
  }
  process.stdout(`${ipvsHead}  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n`);
  const namespace = yield* namespaceOf(process);
  for (const { mark, tasks } of namespace?.kind === 'balancer' ? namespace.services : []) {
    process.stdout(`FWM  ${mark} rr\n`);
    for (const task of tasks) process.stdout(`  -> ${`${task}:0`.padEnd(28)} Masq    1      0          0         \n`);
  }
  return 0;
};
