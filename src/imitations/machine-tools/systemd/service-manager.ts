import { isInVolume } from '../../../formats/paths';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { hasPerson } from '../../../simulation/unix/input';
import { hostnameOf } from '../../../simulation/unix/machine';
import { optionValue } from '../../../simulation/unix/option-value';
import { changePassword, setsPassword } from '../../../simulation/unix/programs/accounts/account-questions';
import { changeUser } from '../../../simulation/unix/programs/accounts/new-accounts';
import { chown } from '../../../simulation/unix/programs/files/chown';
import { hostname as tellHostname } from '../../../simulation/unix/programs/network/hostname';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { signalOf } from '../../../simulation/unix/signal-names';
import { dockerMachineOutput, storeWrittenFiles } from '../../shell-tools/login';
import { outsideOf, ownMachine, switchEngine } from '../../shell-tools/own-machine';
import { dropLogins, rebootsInBackground, schedulePowerOn } from '../../shell-tools/reboot';
import { signalEngine } from '../docker-processes';
import { changeServices, reloadServices } from './service-changes';
import { activeStateOf, listedServices, listUnits, showUnit, showUnitStatus } from './service-reports';
import type { ServiceCommand } from './service-state';
import { hasService, hasSystemd, serviceNameOf, serviceStateOf } from './service-state';
import { setProperties } from './unit-properties';
import { failedMark, unitFileName, unitText } from './units';
import { systemctlVerbs } from './verbs';

/** Each verb's error message and exit code for a service that doesn't exist. */
const missing: Readonly<Record<string, readonly [text: string, status: number]>> = {
  disable: ['Failed to disable unit: Unit file NAME does not exist.', 1],
  enable: ['Failed to enable unit: Unit file NAME does not exist.', 1],
  'is-enabled': ['Failed to get unit file state for NAME: No such file or directory', 1],
  'set-property': ['Failed to set unit properties on NAME: Unit NAME not found.', 1],
  status: ['Unit NAME could not be found.', 4],
  stop: ['Failed to stop NAME: Unit NAME not loaded.', 5],
};

/** systemctl options that take the next argument as their value. */
const valued = /^(?:-[HMnoPpst]|--(?:host|lines|machine|output|property|signal|state|type))$/;

function parseCommand({ argv: [name, ...args], stdout }: Process): ServiceCommand {
  const isQuiet = args.some((word) => /^(?:-[a-z]*q[a-z]*|--quiet)$/.test(word));
  const words = args.filter((word, index) => !word.startsWith('-') && !valued.test(args[index - 1] ?? ''));
  const [first = '', ...operands] = words;
  const [verb, units] =
    name === 'service'
      ? [operands[0] ?? 'status', [first]]
      : [first, [...new Set(first === 'set-property' ? operands.slice(0, 1) : operands)]];
  return { verb, units, args, operands, isQuiet, stdout: isQuiet ? () => {} : stdout };
}

/** Runs `status`, `show` or an `is-` query once for each of several units, and combines the exit codes. */
function* queryEach(process: Process, { verb, units, stdout }: ServiceCommand): Run {
  const statuses: number[] = [];
  for (const unit of units) {
    if (verb === 'show' && statuses.length > 0) stdout('\n');
    const argv = process.argv.filter((word) => word === unit || !units.includes(word));
    statuses.push(yield* finish(serviceManager, derive(process, { argv })));
  }
  // An `is-` query succeeds if it succeeds for any unit.
  return (verb.startsWith('is-') ? Math.min : Math.max)(...statuses);
}

/** Prints systemctl's message for a unit that doesn't exist, and returns the exit code. */
function reportMissing({ stderr }: Process, { verb, stdout }: ServiceCommand, unit: string): number {
  if (verb === 'is-active') {
    stdout('inactive\n');
    return 3;
  }
  const [text, status] = missing[verb] ?? [`Failed to ${verb} NAME: Unit NAME not found.`, 5];
  stderr(`${text.replaceAll('NAME', unitFileName(unit))}\n`);
  return status;
}

/** Runs a verb that applies to the command's units. */
function* runUnitVerb(process: Process, command: ServiceCommand): Run {
  const { verb, units, args, operands, stdout } = command;
  const state = yield* serviceStateOf(process, units);
  switch (verb) {
    case 'is-active':
      stdout(`${state.isListening ? 'active' : activeStateOf(state)}\n`);
      return state.isOn || state.isListening ? 0 : 3;
    case 'is-enabled':
      stdout(`${state.enabled}\n`);
      return state.enabled === 'enabled' ? 0 : 1;
    case 'is-failed':
      stdout(`${activeStateOf(state)}\n`);
      return state.isFailed ? 0 : 1;
    case 'show':
      return showUnit(process, command, state);
    case 'status':
      return showUnitStatus(process, command, state);
    case 'cat':
      for (const unit of state.marked) stdout(unitText(process, unit));
      return 0;
    case 'set-property':
      setProperties(process, state.names[0]!, operands);
      return 0;
    case 'reload':
      return yield* reloadServices(process, state);
    case 'kill':
      if (state.namesEngine) yield* signalEngine(process, signalOf(optionValue(args, '-s', '--signal') ?? '') ?? 15);
      return 0;
    default:
      return yield* changeServices(process, command, state);
  }
}

/** Imitates `systemctl VERB UNIT...` and `service UNIT VERB`, for a machine's Docker engine and other services. */
export const serviceManager: Program = function* (process): Run {
  const { argv, stderr } = process;
  const isService = argv[0] === 'service';
  const command = parseCommand(process);
  const { verb, units, args, stdout } = command;
  if (args[0] === '--version') {
    stdout('systemd 252 (252.39-1~deb12u1)\n');
    return 0;
  }
  if (verb === 'is-system-running') stdout('running\n');
  if (/^(?:reboot|poweroff|halt)$/.test(verb)) return yield* switched(process, verb === 'reboot');
  if (/^(?:suspend|hibernate|hybrid-sleep|rescue|emergency)$/.test(verb))
    throw new Error(`${verb} isn't simulated: use poweroff or reboot`);
  if (!isService && verb !== '' && !systemctlVerbs.has(verb)) {
    stderr(`Unknown command verb ${verb}.\n`);
    return 1;
  }
  if (/^(?:list-timers|list-units|list-unit-files|)$/.test(verb))
    return yield* listUnits(process, verb || 'list-units', units);
  if (isService && units[0] === '')
    throw new Error(`${args[0]} isn't simulated: use systemctl list-units and systemctl status`);
  if (verb === 'reset-failed')
    for (const unit of units.length > 0 ? units : listedServices(process))
      process.fs.remove(failedMark(unit.replace(/^.*\/|\.service$/g, '')));
  if (units.length === 0) return 0;
  if (units.length > 1 && /^(?:is-|status$|show$)/.test(verb)) return yield* queryEach(process, command);
  const unknown = units.map(serviceNameOf).find((name) => !hasService(process, name));
  if (unknown !== undefined && isService) {
    stderr(`${unknown}: unrecognized service\n`);
    return 1;
  }
  if (unknown !== undefined && verb !== 'show') return reportMissing(process, command, unknown);
  return yield* runUnitVerb(process, command);
};

/** Imitates `/etc/init.d/docker VERB`, which works like `service docker VERB`. */
export const initScript: Program = function* (process) {
  const status = yield* finish(
    serviceManager,
    derive(process, { argv: ['service', 'docker', ...process.argv.slice(1)] }),
  );
  const doing = { start: 'Starting', stop: 'Stopping', restart: 'Restarting' }[process.argv[1] ?? ''];
  if (doing && status === 0 && hasSystemd(process))
    process.stdout(`${doing} docker (via systemctl): docker.service.\n`);
  return status;
};

/** Powers this machine off, and on again if `again` is set. */
function* switchPower(process: Process, again: boolean): Run {
  // Unless the shutdown is forced, systemd stops the engine first (ORCH-109).
  const isForced = process.argv.some((word) => /^(?:-[a-z]*f[a-z]*|--force)$/.test(word));
  if (!isForced && (yield* ownMachine(process))?.power === 'on') yield* switchEngine(process, ['stopped']);
  dropLogins(process, process.hostname);
  // Saves the disk, so that the machine boots with the changes of earlier commands.
  yield* storeWrittenFiles(process, process.hostname);
  // Waits until the machine is up again, unless the reboot runs in the background. A reboot that is scheduled for later
  // also waits, so that the machine still accepts the next login.
  const waits =
    again &&
    (!rebootsInBackground(process) ||
      process.argv.some((word) => /^\+?[1-9]|^\d+:/.test(word) && process.argv[0] === 'shutdown'));
  for (const verb of isForced ? ['kill', ...(waits ? ['start'] : [])] : [waits ? 'restart' : 'stop'])
    if ((yield* dockerMachineOutput(process, [verb, process.hostname])) === undefined) return 1;
  if (again && !waits) schedulePowerOn(process);
  return 0;
}

/** Powers the machine off or reboots it, and ends the user's login to it. */
function* switched(process: Process, again: boolean): Run {
  const hangUp = outsideOf(process).switching?.(process.hostname);
  try {
    return yield* switchPower(process, again);
  } finally {
    hangUp?.();
  }
}

/**
 * Imitates `reboot`, `poweroff`, `halt`, `shutdown`, `init 0` and `init 6`. A scheduled shutdown happens immediately.
 */
export const powerSwitch: Program = function* (process): Run {
  const [name, ...words] = process.argv;
  if (words.some((word) => /^(?:-c|--help)$/.test(word)) || (name === 'init' && !/^[06]$/.test(`${words}`))) return 0;
  if (words.some((word) => /^(?:\+[1-9]\d*|\d+:\d+)$/.test(word)))
    process.stderr("# The simulation doesn't wait for that time: use sleep before shutdown now\n");
  const again =
    name === 'reboot' ||
    words.some((word) => /^(?:-[a-zA-Z]*r[a-zA-Z]*|--reboot)$/.test(word)) ||
    `${process.argv}` === 'init,6';
  return yield* switched(process, again);
};

/**
 * A no-op for commands that print nothing on a real machine and change nothing on a simulated one: those that manage
 * keys, package sources or kernel parameters, or open a browser.
 */
export const noOpProgram: Program = () => 0;

/** Imitates `chattr`. Simulated files have no attributes, so it warns if an attribute would protect a file. */
export const chattr: Program = ({ argv, cwd, fs, stderr }) => {
  const files = argv.filter((word, at) => at > 0 && !/^[-+=]/.test(word) && !/^-[vp]$/.test(argv[at - 1]!));
  const absent = files.filter((file) => !fs.exists(normalizePath(file, cwd)));
  for (const file of absent) stderr(`chattr: No such file or directory while trying to stat ${file}\n`);
  if (absent.length < files.length && argv.some((word) => /^[+=]\w*[ai]/.test(word)))
    stderr('# The simulation keeps no attributes: commands can still change and remove these files\n');
  return absent.length > 0 ? 1 : 0;
};

/** Imitates `passwd`. It stores no password, because logins to simulated machines don't ask for one. */
export const passwd: Program = (process) => {
  const { argv, stdout, stderr } = process;
  if (hasPerson(process) && setsPassword(process)) return changePassword(process);
  if (argv.some((word) => /^-[deluwx]$|^--(?:delete|expire|lock|unlock)$/.test(word)))
    stdout('passwd: password changed.\n');
  else stderr('New password: Retype new password: passwd: password updated successfully\n');
  return 0;
};

/**
 * Imitates `chown` and `chgrp`. Outside volumes it ignores errors, because the owner or file may exist only on a real
 * machine.
 */
export const changeOwner: Program = (process) => {
  if (process.argv.some((word, at) => at > 1 && isInVolume(normalizePath(word, process.cwd)))) return chown(process);
  chown(derive(process, { stderr: () => {} }));
  return 0;
};

/** Imitates `usermod -aG docker USER`. It ignores errors, because the user may exist only on a real machine. */
export const usermod: Program = (process) => {
  changeUser(derive(process, { stderr: () => {} }));
  return 0;
};

/** Imitates `gpasswd -a USER GROUP`, the other common way to add a user to the docker group. */
export const gpasswd: Program = (process) => {
  const [, option = '', user, group] = process.argv;
  if (!/^(?:-a|--add)$/.test(option) || user === undefined || group === undefined) {
    process.stderr('gpasswd: the simulation knows only gpasswd -a USER GROUP\n');
    return 2;
  }
  process.stdout(`Adding user ${user} to group ${group}\n`);
  return usermod(derive(process, { argv: ['usermod', '-aG', group, user] }));
};

/** Changes the machine's host name. */
function* named(process: Process, name: string): Run {
  if (!/^\w(?:[\w.-]{0,62}\w)?$/.test(name)) {
    process.stderr(`${process.argv[0]}: Invalid hostname '${name}'\n`);
    return 1;
  }
  if (!(yield* process.outside!.machine(process, process.hostname))) return 1;
  process.fs.write('/etc/hostname', `${name}\n`);
  yield* storeWrittenFiles(process, process.hostname);
  return 0;
}

/** Imitates `hostnamectl`, which prints or changes the machine's host name. */
export const hostnamectl: Program = function* (process): Run {
  const [verb = 'status', name] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (name !== undefined) return yield* named(process, name);
  if (verb === 'hostname' || process.argv.includes('--static')) process.stdout(`${hostnameOf(process)}\n`);
  else if (verb === 'status') {
    const rows = {
      'Static hostname': hostnameOf(process),
      'Machine ID': process.fs.read('/etc/machine-id')?.trim(),
      Virtualization: 'kvm',
      'Operating System': /^PRETTY_NAME="(.*)"/m.exec(process.fs.read('/etc/os-release') ?? '')?.[1],
      Architecture: 'x86-64',
    };
    for (const [title, value] of Object.entries(rows)) if (value) process.stdout(`${title.padStart(16)}: ${value}\n`);
  }
  return 0;
};

/** Imitates `hostname`, which prints the machine's host name or sets it to the given one. */
export const hostname: Program = function* (process): Run {
  const file = optionValue(process.argv, '-F', '--file');
  const text = file === undefined ? undefined : process.fs.read(normalizePath(file, process.cwd));
  if (file !== undefined && text === undefined) throw new Error(`can't open ${file}: No such file or directory`);
  const name = text === undefined ? process.argv[1] : /^[^#\s]\S*/m.exec(text)?.[0];
  if (name === undefined || name.startsWith('-')) return yield* finish(tellHostname, process);
  // docker-machine's machines have BusyBox's `hostname`, which accepts any name.
  if (process.user === 'docker' || /^[a-z\d]+(?:(?:-+|\.)[a-z\d]+)*$/i.test(name)) return yield* named(process, name);
  process.stderr('hostname: the specified hostname is invalid\n');
  return 1;
};
