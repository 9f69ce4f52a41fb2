// The commands and packages of nginx and HAProxy on a machine. The machine itself serves their requests.

import type { MachineServer, StartedServer } from '../../../formats/machine-servers';
import { formatStartedServer, serverMark, serverVersions } from '../../../formats/machine-servers';
import { Haproxy } from '../../../proxies/haproxy/haproxy';
import { nginxCommand, readTexts } from '../../../proxies/nginx/command';
import type { Process, Program } from '../../../simulation/unix';
import type { Files } from '../../../simulation/unix/files';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { optionValue } from '../../../simulation/unix/option-value';
import { isAddress, resolveHostAddresses } from '../../../simulation/unix/programs/dns/dns-client';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { serverProcess } from '../../guests/servers/on-machine';
import { storeWrittenFiles } from '../../shell-tools/login';
import { outsideOf, ownMachine } from '../../shell-tools/own-machine';
import { activeMark } from '../systemd/units';
import type { MachinePackage } from './package';

const usualFiles = { haproxy: '/etc/haproxy/haproxy.cfg', nginx: '/etc/nginx/nginx.conf' } as const;

/** Finds the ports and upstream hosts that a configuration names, and resolves the hosts. */
function* startOf(process: Process, file: string, whole: string): Run<StartedServer> {
  const text = whole.replace(/#.*/g, '');
  const places = [...text.matchAll(/(?:^|[{;])\s*(?:listen(?=[^\n]*;)|bind)[ \t]+([^\s;]+)/gm)];
  const ports = places.flatMap(([, list]) =>
    list!.split(',').map((one) => Number(/(?:^|:)(\d+)$/.exec(one)?.[1] ?? 80)),
  );
  if (/\bserver\s*\{(?:(?!\blisten\s)[\s\S])*?(?:\bserver\s*\{|$)/.test(text)) ports.push(80);
  const upstreams =
    /\b(?:server[ \t]+(?=[^\n]*;)|server[ \t]+[^\s{]+[ \t]+|proxy_pass\s+(?:\w+:\/\/)?)([\w.-]+)(?=[:/;\s])/g;
  const own = [...text.matchAll(/\bupstream\s+([\w.-]+)/g)].map(([, name]) => name);
  const { upstreamFor } = outsideOf(process).guesses;
  const hosts = new Map<string, string>();
  for (const host of new Set([...text.matchAll(upstreams)].map(([, one]) => one!))) {
    if (own.includes(host)) continue;
    const [address] = isAddress(host)
      ? [upstreamFor && (yield* upstreamFor(process, host))]
      : yield* resolveHostAddresses(process, host);
    if (address !== undefined) hosts.set(host, address);
  }
  return { file, ports: [...new Set(ports)], hosts };
}

/** Returns a port that the server needs but another program on the machine already uses. */
function* takenPort(process: Process, name: MachineServer, { ports }: StartedServer): Run<number | undefined> {
  // If the engine is stopped, it occupies no ports and can't be asked for its published ones.
  if ((yield* ownMachine(process))?.power !== 'on') return undefined;
  const others = (yield* process.outside!.listeners(process)).filter(
    ({ protocol, by }) => protocol === 'tcp' && by?.name !== name,
  );
  return ports.find((port) => others.some((one) => one.port === port));
}

function* run(process: Process, name: MachineServer, started: StartedServer): Run {
  for (const [host, address] of started.hosts)
    if (isAddress(host))
      outsideOf(process).guesses.say?.(`# ${host} isn't a machine of this simulation: ${address} answers instead\n`);
  process.fs.write(serverMark(name), formatStartedServer(started, process.sim.now));
  yield* storeWrittenFiles(process, process.hostname);
  return 0;
}

const fileOf = ({ argv, cwd }: Process, name: MachineServer, option: string): string =>
  normalizePath(optionValue(argv, option) ?? usualFiles[name], cwd);

/** Imitates `nginx` on a machine. It starts in the background, and supports `-t`, `-T`, `-v`, `-c` and `-s`. */
export const nginx: Program = function* (process) {
  const { argv, fs, stderr } = process;
  const file = fileOf(process, 'nginx', '-c');
  const command = nginxCommand(
    undefined,
    () => {},
    () => {},
  );
  const ask = (started: StartedServer, words: readonly string[], own: Partial<Process> = {}): Run => {
    const server = serverProcess('nginx', started, derive(process, own));
    return finish(command, { ...server, argv: [...server.argv, ...words] });
  };
  const unstarted = { file, ports: [], hosts: new Map() };
  if (argv.some((word) => /^-[vV]$/.test(word))) return yield* ask(unstarted, ['-v']);
  const started = yield* startOf(process, file, textsFrom(fs, file));
  const test = argv.find((word) => /^-q?[tT]q?$/.test(word))?.replace('q', '');
  const lines: string[] = [];
  const status = yield* ask(started, [test ?? '-t'], { stderr: (more) => lines.push(more) });
  const said = lines.join('');
  if (test && (status !== 0 || !argv.some((word) => /^-[tT]?q/.test(word)))) stderr(said);
  if (test) return status;
  if (status !== 0) return fails(process, said.replace(/.* test failed\n$/, ''));
  const [signal, runs] = [optionValue(argv, '-s'), fs.exists(serverMark('nginx'))];
  if (signal && !runs)
    return fails(process, 'nginx: [error] open() "/run/nginx.pid" failed (2: No such file or directory)\n');
  if (signal === 'stop' || signal === 'quit') {
    for (const mark of [serverMark('nginx'), activeMark('nginx')]) fs.remove(mark);
    yield* storeWrittenFiles(process, process.hostname);
    return 0;
  }
  const taken = runs && !signal ? started.ports[0] : yield* takenPort(process, 'nginx', started);
  if (taken === undefined) return yield* run(process, 'nginx', started);
  const why = `nginx: [emerg] bind() to 0.0.0.0:${taken} failed (98: Address already in use)\n`;
  // If a reload can't bind the new ports, nginx keeps the old ones.
  return signal ? 0 : fails(process, `${why}nginx: [emerg] still could not bind()\n`);
};

function fails({ stderr }: Process, why: string): number {
  stderr(why);
  return 1;
}

/** Returns the text of nginx's main file and of all included files, as far as they can be read. */
function textsFrom(fs: Files, file: string): string {
  const texts = new Map<string, string>();
  try {
    readTexts(fs, file, texts);
  } catch {
    // Ignores an invalid file here, because the configuration test reports the error later.
  }
  return [...texts.values()].join('\n');
}

/** Imitates `haproxy -f FILE` on a machine. It starts in the background, and supports `-c` and `-v`. */
export const haproxy: Program = function* (process) {
  const { argv, fs, stdout } = process;
  if (argv.some((word) => /^-vv?$/.test(word))) {
    stdout(`HAProxy version ${serverVersions.haproxy} - https://haproxy.org/\n`);
    return 0;
  }
  const file = fileOf(process, 'haproxy', '-f');
  const started = yield* startOf(process, file, fs.read(file) ?? '');
  const { trouble } = new Haproxy(serverProcess('haproxy', started, process), undefined, serverVersions.haproxy);
  if (trouble) return fails(process, trouble);
  if (argv.includes('-c')) {
    if (!argv.includes('-q')) stdout('Configuration file is valid\n');
    return 0;
  }
  const taken = yield* takenPort(process, 'haproxy', started);
  if (taken === undefined) return yield* run(process, 'haproxy', started);
  return fails(process, `[ALERT]    (1) : cannot bind socket (Address already in use) for [0.0.0.0:${taken}]\n`);
};

const titles = {
  haproxy: 'HAProxy Load Balancer',
  nginx: 'A high performance web server and a reverse proxy server',
} as const;

export const serverPackage = (name: MachineServer): MachinePackage => ({
  names: name === 'nginx' ? /^nginx(?:-(?:core|extras|full|light))?$/ : /^haproxy$/,
  version: serverVersions[name],
  units: {
    [name]: [
      `Description=${titles[name]}`,
      'Type=forking',
      `ExecStart=${name}`,
      `ExecReload=${name === 'nginx' ? 'nginx -s reload' : name}`,
      `ExecStop=rm -f ${serverMark(name)}\n`,
    ].join('\n'),
  },
});
