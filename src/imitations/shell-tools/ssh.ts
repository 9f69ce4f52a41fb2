import { messageOf } from '../../api/errors';
import { freshMark } from '../../formats/paths';
import { second } from '../../simulation/runtime';
import type { Process, Program } from '../../simulation/unix';
import { sleep } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { readAll } from '../../simulation/unix/input';
import { optionValue } from '../../simulation/unix/option-value';
import { noInput } from '../../simulation/unix/process';
import { formattedTime } from '../../simulation/unix/programs/system/date';
import { shellQuoted } from '../../simulation/unix/programs/text/printf';
import type { Run } from '../../simulation/unix/run-command';
import { call, derive, finish } from '../../simulation/unix/run-command';
import { diskOf, forgetRemoved } from '../../terminal/shell/login-disks';
import { withoutGlobals } from '../docker-machine/commands';
import { notesOf } from '../docker-machine/machines';
import { releaseOf } from '../docker-machine/multipass';
import { filesOfUbuntu } from '../docker-machine/ubuntu';
import { cloudLog, cloudScript } from './cloud-init';
import { engineLog } from './engine-log';
import { argsAfterOptions, dockerMachineOutput, runLoginShell, scp, storeWrittenFiles } from './login';
import { isShowingPast } from './own-login';
import { asSshClient, awaitBoot, dropLogins, endReboots } from './reboot';

const profileFile = '/var/lib/boot2docker/profile';
/** The engine's settings file on a VirtualBox machine of docker-machine, to which users add their own flags. */
const profile = `
EXTRA_ARGS='
--label provider=virtualbox

'
CACERT=/var/lib/boot2docker/ca.pem
DOCKER_HOST='-H tcp://0.0.0.0:2376'
DOCKER_STORAGE=overlay2
DOCKER_TLS=auto
SERVERKEY=/var/lib/boot2docker/server-key.pem
SERVERCERT=/var/lib/boot2docker/server.pem
`;

/** Returns the SSH user of a docker-machine machine. */
function* userOn(process: Process, name: string): Run<string> {
  return notesOf((yield* process.outside!.machine(process, name, true)) ?? {}).user ?? 'docker';
}

/** The default user on multipass machines. */
const ubuntu = 'ubuntu';

/** Wraps `docker-machine` with the subcommands that need the shell: `ssh` and `scp`. */
export function withSsh(dockerMachine: Program): Program {
  return function* (process): Run {
    const given = withoutGlobals(process.argv.slice(1));
    const [command, name = 'default', ...words] = given;
    // These commands take a second in a script. The real ones log in to the machine, and scripts rely on that delay.
    const logsIn =
      /^(?:active|config|env|ip|ls|scp|ssh)$/.test(command ?? '') && !/^(?:-u|--unset|-q|--quiet)$/.test(name);
    if (logsIn && process.ctrlCAfter !== undefined) yield sleep(process.sim, second);
    const copies = command === 'scp' && words.length > 0;
    if (copies) {
      // Check that the machines exist first, because plain `scp` would create one for any unknown name.
      for (const [, host = ''] of given.join('\n').matchAll(/^(?:\w+@)?([\w.-]+):/gm))
        if (yield* finish(dockerMachine, derive(process, { argv: [process.argv[0]!, 'url', host], stdout: () => {} })))
          return 1;
      const sides: string[] = [];
      for (const word of given) {
        const host = /^([^/:@]+):/.exec(word)?.[1];
        sides.push(host === undefined ? word : `${yield* userOn(process, host)}@${word}`);
      }
      return yield* finish(scp, derive(process, { argv: sides }));
    }
    if (/^(?:kill|restart|stop)$/.test(command ?? '')) yield* endReboots(process, [name, ...words]);
    if (command === 'create') yield* forgetRemoved(process);
    if (/^(?:kill|restart|stop)$/.test(command ?? '')) for (const one of [name, ...words]) dropLogins(process, one);
    if (command !== 'ssh') return yield* finish(dockerMachine, process);
    yield* awaitBoot(process, name);
    let url = '';
    const asked = derive(process, {
      argv: [process.argv[0]!, 'url', name],
      stdout: (text: string) => {
        url += text;
      },
      signals: {},
    });
    const status = yield* finish(dockerMachine, asked);
    if (status !== 0) return status;
    // A renamed machine's disk is still stored under its original name.
    const { name: own = name } = (yield* process.outside!.machine(process, name)) ?? {};
    // boot2docker keeps its settings and data in these two folders, so create them.
    const { files } = yield* diskOf(process, own);
    if (!(yield* isShowingPast(process)))
      for (const folder of ['/var/lib/boot2docker', '/mnt/sda1']) files.makeFolder(folder);
    // Create the profile only when a command mentions it, since machines of other drivers have no such file.
    if (words.some((word) => word.includes('boot2docker')) && !files.exists(profileFile))
      files.write(profileFile, profile);
    for (const log of ['/var/log/docker.log', '/var/lib/boot2docker/docker.log'])
      if (words.some((word) => word.includes('docker.log')) && !files.exists(log)) files.write(log, engineLog(process));
    const user = yield* userOn(process, own);
    const ended = yield* runLoginShell(asSshClient(process), { name: own, user, url: url.trim() }, words);
    if (ended === 0) return 0;
    process.stderr(`exit status ${ended}\n`);
    return 1;
  };
}

/** Launches a multipass machine and writes the files that identify it as Ubuntu. */
function* withUbuntu(multipass: Program, process: Process): Run {
  const status = yield* finish(multipass, process);
  if (status !== 0) return status;
  const name = optionValue(process.argv, '-n', '--name') ?? 'primary';
  const { files } = yield* diskOf(process, name);
  files.write(freshMark, '');
  for (const [path, text] of Object.entries(filesOfUbuntu(releaseOf(process.argv.slice(2))))) files.write(path, text);
  yield* storeWrittenFiles(process, name);
  return 0;
}

/** Implements `multipass launch --cloud-init FILE`, which runs the file's commands as root on the new machine. */
function* launched(multipass: Program, process: Process, file: string): Run {
  const text = file === '-' ? yield* readAll(process) : process.fs.read(normalizePath(file, process.cwd));
  let script: string;
  try {
    if (text === undefined) throw new Error(`bad file: ${file}`);
    script = cloudScript(text);
  } catch (error) {
    process.stderr(`error loading cloud-init config: ${messageOf(error)}\n`);
    return 1;
  }
  const status = yield* withUbuntu(multipass, process);
  const name = optionValue(process.argv, '-n', '--name') ?? 'primary';
  const url = status === 0 ? yield* dockerMachineOutput(process, ['url', name]) : undefined;
  if (url === undefined) return status;
  yield* runLoginShell(derive(process, { stdin: noInput }), { name, user: 'root', url }, [script]);
  // Print the simulation's own notes from the log: they explain later failures, and few users read this log.
  const log = (yield* diskOf(process, name)).files.read(cloudLog) ?? '';
  for (const remark of new Set(log.match(/# .*\bsimulat.*\n|^.*this shell runs its own commands.*\n/gm)))
    process.stderr(remark);
  return status;
}

/** Copies files between the local machine and multipass machines. `-` means stdin or stdout. */
function* transfer(process: Process, given: readonly string[], options: readonly string[] = ['-r']): Run {
  const sides = given.map((side) => side.replace(/^(?=[\w-]+:)/, `${ubuntu}@`));
  if (!sides.includes('-')) return yield* call(derive(process, { argv: ['scp', ...options, ...sides] }));
  const [host = '', path = ''] = sides.find((side) => side !== '-')?.split(':') ?? [];
  return yield* call(derive(process, { argv: ['ssh', host, sides[0] === '-' ? 'cat >' : 'cat', shellQuoted(path)] }));
}

/** Implements `multipass launch`. The folders of `--mount FOLDER[:PATH]` are copied instead of mounted. */
function* launch(multipass: Program, process: Process): Run {
  const { argv } = process;
  yield* forgetRemoved(process);
  const config = optionValue(argv, '--cloud-init');
  const status = yield* config === undefined ? withUbuntu(multipass, process) : launched(multipass, process, config);
  const name = optionValue(argv, '-n', '--name') ?? 'primary';
  for (const [, folder = '', path = ''] of argv.join('\n').matchAll(/^--mount[=\n]([^:\n]+):?(.*)/gm))
    if (status === 0 && (yield* transfer(process, [folder, `${name}:${path}`])) === 0)
      process.stdout(`Mounted '${folder}' into '${name}:${path}'\n`);
  return status;
}

/** Wraps `multipass` with the subcommands that need the shell: `exec`, `launch`, `shell`, `transfer` and `mount`. */
export function withMultipassShellCommands(multipass: Program): Program {
  return function* (process): Run {
    const [, command = '', ...given] = process.argv;
    const valued = /^(?:-[dgut]|--type|--[gu]id-map|--working-directory)$/;
    const sides = given.filter((word, at) => !/^-./.test(word) && !valued.test(given[at - 1] ?? ''));
    if (command === 'transfer' || command === 'copy-files') {
      const [, host, folder] = /^(?:([\w-]+):)?(.+)\//.exec(sides.at(-1) ?? '') ?? [];
      if (folder && given.some((word) => /^-r?p|^--parents$/.test(word))) {
        const argv = host ? ['ssh', `${ubuntu}@${host}`, 'mkdir -p', shellQuoted(folder)] : ['mkdir', '-p', folder];
        yield* call(derive(process, { argv, stdin: noInput }));
      }
      const isMissing = (side: string) =>
        !/^-$|^[\w-]+:/.test(side) && !process.fs.exists(normalizePath(side, process.cwd));
      const missing = sides.slice(0, -1).filter(isMissing);
      const time = formattedTime(process.sim.now, '%FT%T.%3N');
      for (const file of missing)
        process.stderr(`[${time}] [error] [sftp] cannot access ${file}: No such file or directory\n`);
      const others = sides.filter((side, at) => at === sides.length - 1 || !missing.includes(side));
      if (missing.length > 0 && others.length === 1) return 2;
      const status = yield* transfer(
        process,
        others,
        given.some((word) => /^-p?r|^--recursive$/.test(word)) ? ['-r'] : [],
      );
      return missing.length > 0 ? 2 : status;
    }
    if (command === 'stop' || command === 'restart') for (const one of sides) dropLogins(process, one);
    if (/^(?:delete|restart|stop|suspend)$/.test(command))
      yield* endReboots(process, given.includes('--all') ? undefined : sides);
    if (command === 'launch') return yield* launch(multipass, process);
    if (command === 'mount') {
      let status = 0;
      for (const target of sides.slice(1))
        status ||= yield* transfer(process, [sides[0]!, target.includes(':') ? target : `${target}:`]);
      return status;
    }
    if (command !== 'exec' && command !== 'shell') return yield* finish(multipass, process);
    const [name = 'primary', ...rest] = argsAfterOptions(given, valued);
    const words = argsAfterOptions(rest, valued);
    const folder = optionValue(given.slice(0, given.length - words.length), '-d', '--working-directory');
    const first = folder === undefined ? [] : ['cd', shellQuoted(folder), '&&'];
    const option = given.includes('--') ? undefined : words.find((word) => /^-./.test(word));
    if (command === 'exec' && option !== undefined) {
      const advice =
        'Options to the inner command should come after "--", like this:\nmultipass exec <instance> -- <command> <arguments>';
      process.stderr(`Unknown option '${option.replace(/^--?|=.*/gs, '')}'.\n\n${advice}\n`);
      return 1;
    }
    // `multipass exec` and `shell` first start a machine that is stopped.
    const isOff = (yield* dockerMachineOutput(process, ['status', name])) === 'Stopped';
    if (isOff && (yield* finish(multipass, derive(process, { argv: ['multipass', 'start', name] }))) !== 0) return 2;
    const url = yield* dockerMachineOutput(process, ['url', name]);
    if (url !== undefined)
      return yield* runLoginShell(process, { name, user: ubuntu, url }, [...first, ...words.map(shellQuoted)]);
    process.stderr(`${command} failed: instance "${name}" does not exist\n`);
    return 2;
  };
}
