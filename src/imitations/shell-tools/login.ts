import { bashrcHeader } from '../../client/user-files/machine-disk';
import { second } from '../../simulation/runtime';
import type { Process, Program } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { passedDescriptors } from '../../simulation/unix/file-locks';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { usualMask } from '../../simulation/unix/files/masked';
import { optionValue } from '../../simulation/unix/option-value';
import type { Neighbour } from '../../simulation/unix/outside';
import { onTerminal } from '../../simulation/unix/process';
import type { Side } from '../../simulation/unix/programs/files/copy-sides';
import { copyBetweenSides, isSameCopySide } from '../../simulation/unix/programs/files/copy-sides';
import { rsyncBetween } from '../../simulation/unix/programs/files/rsync';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive } from '../../simulation/unix/run-command';
import { glob } from '../../simulation/unix/shell/expansion/glob';
import { fitsPattern } from '../../simulation/unix/shell/expansion/pattern';
import { startJob } from '../../simulation/unix/shell/jobs';
import { toolName } from '../../simulation/unix/table';
import { withMachineFiles } from '../../terminal/shell/descriptors';
import { diskOf, loginFolders, writtenOn } from '../../terminal/shell/login-disks';
import type { ShellOutside } from '../../terminal/shell/outside';
import { controlMasterPid, openTunnels, startBackgroundSsh, tunnelEndOf } from '../../terminal/shell/tunnels';
import { isShowingPast, nameMachines, runWhileMachineIsOn, withoutCtrlC } from './own-login';
import { asSshClient, awaitBoot } from './reboot';

/** Matches the ssh options that take a value. */
const valued = /^-[46ACfMNnqTtv]*[BbcDEeFIiJLlmOopQRSWw]$/;

/** Matches the ssh options that stop it from reading stdin: `-n` and `-f`, alone or combined with other flags. */
const withoutInput = /^-[ACGKMNTVXYagkqstvxy1246]*[fn]/;

/** Matches ssh's `-t`, which gives the remote command a terminal. */
const withTerminal = /^-[46ACfnqv]*t/;

/** Returns the arguments that follow the leading options. `withValue` matches the options that take a value. */
export function argsAfterOptions(given: readonly string[], withValue: RegExp): string[] {
  const words = [...given];
  while (words[0]?.startsWith('-')) {
    const option = words.shift()!;
    if (option === '--') break;
    if (withValue.test(option)) words.shift();
  }
  return words;
}

/** Returns the remote command in the arguments of `ssh`, or undefined if they name no host. */
export function sshRemoteCommand(words: readonly string[]): string[] | undefined {
  const [host, ...rest] = argsAfterOptions(words, valued);
  return host === undefined ? undefined : argsAfterOptions(rest, valued);
}

/** Matches the variables that a login inherits from the shell. Others that a script exports aren't passed on. */
const ofEachLogin = /^(?:PATH|HOME|USERPROFILE|SHELL|TERM|COLORTERM|NO_COLOR|LANG|LC_\w+|DOCKER_CONFIG)$/i;

/** The target of a login: a simulated machine, the user, and the address of the machine's engine. */
interface Place {
  readonly name: string;
  readonly user: string;
  readonly url: string;
}

/** Runs docker-machine with some arguments and returns its output, or undefined if it fails. */
export function* dockerMachineOutput(process: Process, words: readonly string[]): Run<string | undefined> {
  let text = '';
  const inner = derive(process, {
    argv: ['docker-machine', ...words],
    stdout: (more: string) => {
      text += more;
    },
    stderr: () => {},
    signals: {},
  });
  return (yield* call(inner)) === 0 ? text.trim() : undefined;
}

/** Returns the SSH options of an `ssh`, `rsync` or `scp` command, without the remote command's arguments. */
function loginOptions({ argv }: Process): readonly string[] {
  const name = toolName(argv[0] ?? '');
  if (name === 'ssh') return argv.slice(0, argv.length - (sshRemoteCommand(argv.slice(1))?.length ?? 0));
  if (name === 'rsync') return argv.find((word) => /^(?:--rsh=)?(?:\S*\/)?ssh /.test(word))?.split(/\s+/) ?? [];
  // Drop scp's `-l` (a bandwidth limit) and `-p` (a flag without a value), which ssh would read as user and port.
  return name === 'scp' ? argv.filter((word) => !/^-l|^-[qrvC]*p[qrvC]*$/.test(word)) : [];
}

/** Returns true if the patterns of a `Host` line in an SSH config match a host. */
function isMeant(patterns: readonly string[], host: string): boolean {
  const fitting = patterns.filter((pattern) => fitsPattern(pattern.replace(/^!/, ''), host));
  return fitting.length > 0 && !fitting.some((pattern) => pattern.startsWith('!'));
}

/**
 * Returns the first value of an SSH setting for a host, from the command's options or else from the `-F` file or
 * `~/.ssh/config`.
 */
export function sshSetting(
  process: Process,
  host: string,
  setting: 'ConnectTimeout' | 'ControlPath' | 'HostName' | 'Port' | 'User',
): string | undefined {
  const { cwd, env, fs } = process;
  const options = loginOptions(process).flatMap((word) => {
    const [, name, value] = /^-[46ACfNnqrTtv]*([FloPp])(.*)/.exec(word) ?? [];
    return name ? [`-${name}`, value!].filter(Boolean) : word;
  });
  const file = normalizePath(optionValue(options, '-F') ?? `${env.get('HOME')}/.ssh/config`, cwd);
  const [common = '', ...blocks] = (fs.read(file) ?? '').split(/^[ \t]*(?:Host[\s=]+|(?=Match\s))/im);
  const own = blocks.filter((block) => isMeant(block.split('\n', 1)[0]!.trim().split(/\s+/), host));
  const given = options.map(
    (word, at) => ({ '-l': `User ${word}`, '-o': word, '-p': `Port ${word}`, '-P': `Port ${word}` })[options[at - 1]!],
  );
  return new RegExp(`^[ \\t]*${setting}[\\s="]+([^\\s"]+)`, 'im').exec([...given, common, ...own].join('\n'))?.[1];
}

/** Reads a configuration file as rows of whitespace-separated fields, without comments and empty lines. */
export const readConfigRows = (fs: Process['fs'], path: string): string[][] =>
  (fs.read(path) ?? '')
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
    .filter(([first]) => first);

/** Returns true if a process runs inside an SSH login, where DOCKER_HOST points at that machine's own engine. */
export const isInLogin = ({ env, hostname }: Process): boolean =>
  env.has('HOSTNAME') && [env.get('HOSTNAME'), hostname].includes(env.get('DOCKER_MACHINE_NAME'));

/**
 * Finds a simulated machine by address or name, also through `/etc/hosts`. In a script, a missing one is created unless
 * `isAsking` is true.
 */
export function* machineOf(process: Process, host: string, isAsking = true): Run<Neighbour | undefined> {
  const named = readConfigRows(process.fs, '/etc/hosts').find(([, ...names]) => names.includes(host))?.[0] ?? host;
  return yield* process.outside!.machine(process, named.startsWith('127.') ? process.hostname : named, isAsking);
}

/**
 * Resolves `[USER@]NODE` to a running machine, by name or address. Otherwise prints ssh's error and returns undefined.
 */
export function* resolveLoginTarget(process: Process, given: string): Run<Place | undefined> {
  const [, named, host = ''] = /^(?:ssh:\/\/)?(?:([^@]*)@)?(.*?)(?::\d+)?$/.exec(given) ?? [];
  const user = named ?? sshSetting(process, host, 'User') ?? (process.user || 'root');
  // If an SSH alias points at a machine that isn't simulated, the alias itself is treated as the host name.
  const meant = sshSetting(process, host, 'HostName');
  // Vagrant forwards a local port to another machine's SSH server.
  const port = /^(?:localhost|127\.0\.0\.1)$/.test(meant ?? host) && sshSetting(process, host, 'Port');
  const [far, farPort] = port ? tunnelEndOf(process, 'localhost', Number(port)) : [];
  const machine =
    (farPort === 22 && (yield* machineOf(process, far!))) ||
    (meant && (yield* machineOf(process, meant))) ||
    (yield* machineOf(process, host)) ||
    (yield* process.outside!.machine(process, host));
  const timeout = Number(sshSetting(process, host, 'ConnectTimeout')) || undefined;
  const isOn = machine && (machine.isOn || (yield* awaitBoot(process, machine.name, timeout)));
  if (!machine) process.stderr(`ssh: Could not resolve hostname ${host}: it isn't a machine of the simulated swarm\n`);
  else if (!isOn) process.stderr(`ssh: connect to host ${host} port 22: No route to host\n`);
  if (!machine) yield* nameMachines(process);
  return isOn ? { name: machine.name, user, url: `tcp://${machine.address}:2376` } : undefined;
}

/**
 * Runs a shell on a simulated machine, whose docker uses that machine's engine. The local working directory appears as
 * the home folder there, but writes stay on that machine.
 */
export function* runLoginShell(process: Process, { name, user, url }: Place, given: readonly string[]): Run {
  // ssh also accepts options after the host name.
  const words = argsAfterOptions(given, valued);
  const { hostname = name } = (yield* process.outside!.machine(process, name)) ?? {};
  const disk = yield* diskOf(process, name);
  const { folder: cwd, home } = loginFolders(process, disk, user);
  const env = new Map([
    ...[...process.env].filter(([variable]) => ofEachLogin.test(variable)),
    ['DOCKER_HOST', url] as const,
    ['DOCKER_MACHINE_NAME', hostname] as const,
    ['HOSTNAME', hostname] as const,
    ['USER', user] as const,
    ['LOGNAME', user] as const,
    ['PS1', '\\u@\\h:\\w\\$ '] as const,
  ]);
  env.set('HOME', home);
  // `~/.ssh` must exist, since a real machine keeps the login's key there.
  if (disk.disk && !disk.files.isFolder(`${cwd}/.ssh`) && !(yield* isShowingPast(process)))
    disk.files.makeFolder(`${cwd}/.ssh`);
  const hasOwnBashrc = disk.disk?.hasOwnBashrc ?? false;
  for (const path of hasOwnBashrc ? [`${cwd}/.bashrc`, '/root/.bashrc'] : [])
    if (!disk.files.exists(path) && !(yield* isShowingPast(process))) disk.files.write(path, bashrcHeader);
  const fs = withMachineFiles(disk.files, process, hostname, user);
  const { pid, processes } = process;
  const before = processes.get(pid)?.far;
  // An interactive login shell runs as a separate process.
  const isPerson = process.terminal && words.length === 0 && onTerminal(process, 0);
  const argv = words.length > 0 ? ['bash', '-c', words.join(' ')] : ['bash', ...(isPerson ? ['-l'] : [])];
  if (!isPerson) processes.lead(pid, { machine: name, argv: ['bash'] });
  const options = process.argv.slice(1, process.argv.length - words.length);
  const isPlain =
    /^(?:ssh|docker-machine)$/.test(toolName(process.argv[0]!)) && !options.some((one) => withTerminal.test(one));
  const signals = process.terminal && words.length > 0 && isPlain ? withoutCtrlC(process) : process.signals;
  const own = { hostname: name, mask: usualMask, descriptors: passedDescriptors(process) };
  const far = derive(process, { argv, env, cwd, user, fs, signals, hasOwnBashrc, ...own });
  process.signals.isLoggedIn = true;
  const status = yield* isPerson ? runWhileMachineIsOn(far) : call(far);
  process.signals.isLoggedIn = false;
  processes.lead(pid, before);
  yield* storeWrittenFiles(process, name);
  // ssh consumes all stdin, even what the remote command doesn't read, so a `while read` loop around it runs only once.
  if (!onTerminal(process, 0) && !options.some((option) => withoutInput.test(option))) process.stdin.take();
  return status;
}

/** Prints ssh's warning about a new host key, which appears on every login if the known hosts file is /dev/null. */
function greet({ argv, stderr }: Process, given: string): void {
  const options = argv.slice(1, argv.indexOf(given)).join(' ');
  const isSilent = /(?:^| )-[a-zA-Z]*q|LogLevel=(?:quiet|fatal|error)/i.test(options);
  if (isSilent || !/UserKnownHostsFile[= ]\/dev\/null/.test(options)) return;
  stderr(`Warning: Permanently added '${given.replace(/^.*@|:.*$/g, '')}' (ED25519) to the list of known hosts.\r\n`);
}

/** Implements `ssh`, which logs in to a machine of the simulated swarm by name or address. */
export const ssh: Program = function* (process): Run {
  const [given, ...words] = argsAfterOptions(process.argv.slice(1), valued);
  if (given === undefined) {
    process.stderr('usage: ssh [USER@]NODE [COMMAND]\n');
    return 255;
  }
  const options = process.argv.slice(1, process.argv.length - argsAfterOptions(words, valued).length);
  const has = (letter: string) => options.some((word) => new RegExp(`^-[46ACMNTfgnqtv]*${letter}`).test(word));
  const isPiped = argsAfterOptions(words, valued).length === 0 && !onTerminal(process, 0);
  if (isPiped && !['N', 'O', 'T', 'q', 'tt'].some(has))
    process.stderr('Pseudo-terminal will not be allocated because stdin is not a terminal.\r\n');
  const place = yield* resolveLoginTarget(process, given);
  if (place === undefined) return 255;
  greet(process, given);
  const port = Number(optionValue(options, '-p') ?? 22);
  if (port !== 22 && (yield* process.outside!.listeners(process)).some((one) => one.port === port)) {
    process.stderr(`ssh: port ${port} leads to a container, whose SSH server isn't simulated: use docker exec\n`);
    return 255;
  }
  const behind = (letter: string) =>
    new RegExp(`(?:^| )-[46ACMNTfgnqtv]*${letter} ?(\\S+)`).exec(options.join(' '))?.[1];
  const path = behind('S') ?? sshSetting(process, given.replace(/.*@/, ''), 'ControlPath');
  const socket = path && normalizePath(path.replace(/%[Chn]/, place.name), process.cwd);
  // `-N` holds the connection open, with `-f` in the background. `-O` sends a control command to such a connection.
  const order = behind('O');
  const holder = has('N') && !order ? (has('f') ? startBackgroundSsh(process) : process.pid) : undefined;
  const master = socket ? controlMasterPid(process, socket, order ? undefined : (holder ?? 0)) : undefined;
  if (order && master === undefined && has('S')) {
    process.stderr(`Control socket connect(${path}): No such file or directory\r\n`);
    return 255;
  }
  openTunnels(process, options, place.url, order ? master || undefined : holder);
  if (master && order === 'check') process.stderr(`Master running (pid=${master})\r\n`);
  if (master && order === 'exit') process.stderr('Exit request sent.\r\n');
  if (master && order === 'exit') process.processes.get(master)?.signal(15);
  if (order || (has('N') && has('f'))) return 0;
  if (has('N')) return yield* call(derive(process, { argv: ['sleep', 'infinity'] }));
  // With `-tt`, the remote command's input is a terminal even if ssh has none.
  const isForced = has('tt') || options.filter((word) => word === '-t').length > 1;
  const terminal = isForced && !isPiped && { isTerminal: (at: number) => at === 0 || onTerminal(process, at) };
  const login = (own: Process) => runLoginShell(derive(asSshClient(own), { ...terminal }), place, words);
  if (!has('f')) {
    const status = yield* login(process);
    if (
      (isForced || (has('t') && onTerminal(process, 0))) &&
      !has('q') &&
      !/LogLevel=(?:quiet|error|fatal)/i.test(`${options}`)
    )
      process.stderr(`Connection to ${given.replace(/.*@/, '')} closed.\r\n`);
    return status;
  }
  const job = startJob(login, derive(process, { backgroundSince: process.sim.now, ctrlCAfter: undefined }), {
    argv: process.argv,
  });
  // Wait up to a second, so that a pipe or command substitution gets the output of a short command.
  for (let turn = 0; turn < 10 && job.code === undefined; turn++) yield sleep(process.sim, second / 10);
  return 0;
};

/** Matches the scp options that take a value. */
const valuedOfCopy = /^-[cDFiJloPSX]$/;

export function* resolveCopySide(process: Process, given: string): Run<Side | undefined> {
  const [, host, path = ''] = /^((?:[^/:@]+@)?[^/:]+):(.*)$/s.exec(given) ?? [];
  if (host === undefined) return { fs: process.fs, path: normalizePath(given, process.cwd) };
  const place = yield* resolveLoginTarget(process, host);
  if (!place) return undefined;
  const disk = yield* diskOf(process, place.name);
  const { folder, home } = loginFolders(process, disk, place.user);
  const inHome = normalizePath(path.replace(/^~\/?/, ''), path.startsWith('~') ? home : folder);
  return { fs: disk.files, local: disk.local, path: inHome, machine: place.name };
}

/**
 * Resolves a source argument, expanding wildcards on a remote machine. Returns undefined if the machine can't be
 * reached.
 */
export function* resolveCopySources(process: Process, given: string): Run<readonly Side[] | undefined> {
  const side = yield* resolveCopySide(process, given);
  const paths = side?.machine === undefined ? undefined : glob(side.fs, side.path, '/');
  return side && (paths?.map((path) => ({ ...side, path })) ?? [side]);
}

/** Saves to the simulation the files that commands have written on a machine. */
export const storeWrittenFiles = (process: Process, machine: string): Run<void> =>
  process.outside!.store(process, machine, writtenOn(process, machine));

/** Returns true if a copy's target folder doesn't exist on the remote machine. */
function lacksFolder(process: Process, folder: Side): boolean {
  if (folder.machine === undefined || folder.fs.exists(folder.path)) return false;
  (process.outside as ShellOutside).guesses.missingFolder?.(folder);
  return !folder.fs.exists(folder.path);
}

export const rsync = rsyncBetween({
  lacksFolder,
  sideOf: resolveCopySide,
  sourcesOf: resolveCopySources,
  keep: storeWrittenFiles,
});

/** Implements `scp`. The sources and the target may be local paths or `[USER@]NODE:PATH`. */
export const scp: Program = function* (process): Run {
  const isWhole = process.argv.slice(1).some((word) => /^-[a-zA-Z]*r/.test(word));
  const keepsTimes = process.argv.slice(1).some((word) => /^-[qrvC]*p/.test(word));
  const words = argsAfterOptions(process.argv.slice(1), valuedOfCopy);
  const target = words.pop();
  if (target === undefined || words.length === 0 || words.includes('')) {
    process.stderr('usage: scp [-r] [[USER@]NODE:]FILE ... [[USER@]NODE:]TARGET\n');
    return 1;
  }
  const to = yield* resolveCopySide(process, target);
  if (!to) return 1;
  const far = [...words, target].find((word) => /^[^/]+:/.test(word));
  if (far !== undefined) greet(process, far);
  let status = 0;
  for (const word of words) {
    const sources = yield* resolveCopySources(process, word);
    if (!sources) status = 1;
    for (const from of sources ?? []) {
      const isFolder = from.fs.isFolder(from.path);
      if (!from.fs.exists(from.path) || (isFolder && !isWhole)) {
        process.stderr(`scp: ${word}: ${isFolder ? 'not a regular file' : 'No such file or directory'}\n`);
        status = 1;
        continue;
      }
      const folder = !isFolder && target.endsWith('/') ? to.path : normalizePath('..', to.path);
      if (lacksFolder(process, { ...to, path: folder })) {
        process.stderr(`scp: dest open "${target.replace(/^[^:]*:/, '')}": No such file or directory\n`);
        status = 1;
        continue;
      }
      // A source such as `site/.` means the folder's contents.
      const name = /(?:^|[/:])\.$/.test(word) ? '.' : from.path.slice(from.path.lastIndexOf('/') + 1);
      // The remote home folder mirrors the local folder, so a copied folder may seem to exist there already. It only
      // counts as existing after the first copy.
      const isShown =
        isFolder &&
        to.machine !== undefined &&
        to.path.endsWith(`/${name}`) &&
        (isSameCopySide(from, to) || to.fs.keepFolder?.(to.path));
      copyBetweenSides(
        from,
        to.fs.isFolder(to.path) && !isShown ? { ...to, path: normalizePath(name, to.path) } : to,
        keepsTimes,
      );
    }
  }
  if (to.machine !== undefined) yield* storeWrittenFiles(process, to.machine);
  return status;
};

/** Implements `sshpass` by just running its command, since simulated machines ask for no password. */
export const sshpass: Program = function* (process): Run {
  const words = argsAfterOptions(process.argv.slice(1), /^-[pfdP]$/);
  return words.length === 0 ? 0 : yield* call(derive(process, { argv: words }), 'sshpass');
};

/**
 * Implements `eval $(ssh-agent)` and `ssh-agent -k`. No process is started, since simulated machines ask for no key.
 */
export const sshAgent: Program = ({ argv, env, pid, stdout }) => {
  const agent = env.get('SSH_AGENT_PID') ?? pid;
  stdout(
    argv[1] === '-k'
      ? `unset SSH_AUTH_SOCK;\nunset SSH_AGENT_PID;\necho Agent pid ${agent} killed;\n`
      : `SSH_AUTH_SOCK=/tmp/ssh-agent.${pid}; export SSH_AUTH_SOCK;\nSSH_AGENT_PID=${pid}; export SSH_AGENT_PID;\necho Agent pid ${pid};\n`,
  );
  return 0;
};

/** Implements `ssh-copy-id`, although simulated machines accept every login anyway. */
export const sshCopyId: Program = function* (process): Run {
  const words = process.argv.slice(1);
  const [host] = argsAfterOptions(words, /^-[ipoFt]$/);
  if (host === undefined) {
    process.stderr(`Usage: ${process.argv[0]} [-h|-?|-f|-n|-s|-x] [-i [identity_file]] [-p port] [user@]hostname\n`);
    return 1;
  }
  const at = words.indexOf('-i');
  const named =
    at < 0
      ? ['id_ed25519', 'id_ecdsa', 'id_rsa'].map((name) => `${process.env.get('HOME')}/.ssh/${name}`)
      : [words[at + 1]!];
  const files = named.map((name) => name.replace(/(?:\.pub)?$/, '.pub'));
  const file = files.find((name) => process.fs.exists(normalizePath(name, process.cwd)));
  const tell = (text: string): void => process.stderr(`/usr/bin/ssh-copy-id: ${text}\n`);
  if (file === undefined) {
    tell(at < 0 ? 'ERROR: No identities found' : `ERROR: failed to open ID file '${files[0]}': No such file`);
    return 1;
  }
  const to = yield* resolveCopySide(process, `${host}:~/.ssh`);
  if (!to) return 1;
  // Don't write to the shell's own machine, which may hold the user's real keys.
  if ((yield* diskOf(process, to.machine!)).disk) {
    const keys = `${to.path}/authorized_keys`;
    if (!to.fs.isFolder(to.path)) to.fs.makeFolder(to.path);
    to.fs.write(keys, (to.fs.read(keys) ?? '') + process.fs.read(normalizePath(file, process.cwd)));
    to.fs.change(to.path, { mode: 0o700 });
    to.fs.change(keys, { mode: 0o600 });
    yield* storeWrittenFiles(process, to.machine!);
  }
  tell(`INFO: Source of key(s) to be installed: "${file}"`);
  tell('INFO: attempting to log in with the new key(s), to filter out any that are already installed');
  tell('INFO: 1 key(s) remain to be installed -- if you are prompted now it is to install the new keys');
  process.stdout(
    `\nNumber of key(s) added: 1\n\nNow try logging into the machine, with:   "ssh '${host}'"\nand check to make sure that only the key(s) you wanted were added.\n\n`,
  );
  return 0;
};
