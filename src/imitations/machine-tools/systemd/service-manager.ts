import { emptyBackupNote, isInVolume, restoredMark, socketMark, startMark, unitMark } from '../../../formats/paths';
import { second } from '../../../simulation/runtime';
import type { Process, Program } from '../../../simulation/unix';
import { sleep } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { hasPerson } from '../../../simulation/unix/input';
import { journalOf, logHead } from '../../../simulation/unix/log-file';
import { hostnameOf } from '../../../simulation/unix/machine';
import { optionValue } from '../../../simulation/unix/option-value';
import { changePassword, setsPassword } from '../../../simulation/unix/programs/accounts/account-questions';
import { changeUser } from '../../../simulation/unix/programs/accounts/new-accounts';
import { chown } from '../../../simulation/unix/programs/files/chown';
import { hostname as tellHostname } from '../../../simulation/unix/programs/network/hostname';
import { enginePid } from '../../../simulation/unix/programs/network/listeners';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { signalOf } from '../../../simulation/unix/signal-names';
import { bringOver } from '../../../terminal/tools/disks';
import { engineCommand, whyNoStart } from '../../../terminal/tools/engine-start';
import { asked, keep } from '../../../terminal/tools/login';
import { outsideOf, ownMachine, setLink, switchEngine } from '../../../terminal/tools/own-machine';
import { dropLogins, rebootsAside, startLater } from '../../../terminal/tools/reboot';
import { dockerd, signalEngine } from '../docker-processes';
import { applyFilter } from '../firewall/packet-filter';
import { isLeftOut } from '../packages/installed';
import { mount } from '../storage/nfs';
import { shownProperties } from '../system-facts';
import { engineJournal } from './journal';
import { listTimers, moment, startTimer, triggerLines } from './timers';
import { serviceProperties, setProperties } from './unit-properties';
import {
  activeSince,
  dropInsOf,
  failedMark,
  fileOf,
  isActive,
  linkLine,
  linksOf,
  linkUnit,
  pathOf,
  reloadUnit,
  shownFile,
  startUnit,
  stopUnit,
  subStateOf,
  titleOf,
  unitText,
  written,
} from './units';

/** Maps the verbs that start or stop a service to their basic action. */
const changes: Readonly<Record<string, string>> = {
  start: 'start',
  stop: 'stop',
  restart: 'restart',
  'try-restart': 'restart',
  'reload-or-restart': 'restart',
};

/** System services that don't affect a swarm. A machine only records whether they are on. */
const others =
  /^(?:apparmor|apt-daily.*|chronyd?|containerd|cron|dbus|fail2ban|firewalld|getty@.*|network(?:ing)?|NetworkManager|nfs(?:-(?:kernel-)?server|-common)?|ntp(?:sec)?|rpcbind|rsyslog|sshd?|systemd-.*|ufw|unattended-upgrades|(?:local-fs|multi-user|network(?:-online)?|nfs-client|remote-fs)\.target)$/;

const isEngine = (unit: string): boolean => unit === 'docker';

export const isAlpine = (fs: Process['fs']): boolean => fs.exists('/etc/alpine-release');

/** Returns true if the machine has systemd. Alpine and docker-machine's machines don't. */
const hasSystemd = ({ env, fs, user }: Process): boolean =>
  user !== 'docker' && env.get('SUDO_USER') !== 'docker' && !isAlpine(fs);

const hasUnit = (process: Process, unit: string): boolean =>
  [`/etc/systemd/system/${unit}`, pathOf(process, unit), pathOf(process, `${unit}.socket`)].some((path) =>
    process.fs.exists(path),
  );

export const hasService = (process: Process, unit: string): boolean =>
  isEngine(unit) || others.test(unit) || hasUnit(process, unit) || isLeftOut(process.fs, unit);

/** Returns true if a service other than the engine is running. */
const runs = (process: Process, unit: string): boolean =>
  isActive(process, unit) ?? !process.fs.exists(unitMark(unit, 'stopped'));

/**
 * Returns true if a service starts at boot. A unit that a script wrote needs `systemctl enable`; packaged units are
 * enabled by default.
 */
function isEnabled(process: Process, unit: string): boolean {
  const links = isEngine(unit) ? [] : linksOf(process, unit);
  return links.length > 0
    ? links.some((link) => process.fs.exists(link))
    : !process.fs.exists(unitMark(unit, 'disabled'));
}

/** Each verb's error message and exit code for a service that doesn't exist. */
const missing: Readonly<Record<string, readonly [text: string, status: number]>> = {
  disable: ['Failed to disable unit: Unit file NAME does not exist.', 1],
  enable: ['Failed to enable unit: Unit file NAME does not exist.', 1],
  'is-enabled': ['Failed to get unit file state for NAME: No such file or directory', 1],
  'set-property': ['Failed to set unit properties on NAME: Unit NAME not found.', 1],
  status: ['Unit NAME could not be found.', 4],
  stop: ['Failed to stop NAME: Unit NAME not loaded.', 5],
};

const failedJob = (unit: string): string =>
  `Job for ${unit}.service failed because the control process exited with error code.\n` +
  `See "systemctl status ${unit}.service" and "journalctl -xeu ${unit}.service" for details.\n`;

/** Returns the services that systemctl lists: the standard ones and those that a script wrote. */
function listed(process: Process): readonly string[] {
  const own = written(process, '.service');
  return [...new Set(['containerd.service', 'cron.service', 'docker.service', 'ssh.service', ...own])].sort();
}

/** Runs `systemctl list-units`, `list-unit-files` or `list-timers`, optionally filtered by patterns. */
function* list(process: Process, verb: string, patterns: readonly string[]): Run {
  const { argv, stdout } = process;
  const isEngineOn = (yield* ownMachine(process))?.power === 'on';
  const fits = (unit: string) =>
    patterns.length === 0 || patterns.some((one) => unit.startsWith(one.replace(/\*.*/, '')));
  if (verb === 'list-timers') {
    listTimers(process, fits);
    return 0;
  }
  const wantsFailed = argv.some((word) => /failed$/.test(word));
  const rows = listed(process)
    .filter(fits)
    .flatMap((unit) => {
      const name = unit.replace(/\.service$/, '');
      if (verb === 'list-unit-files')
        return `${unit.padEnd(28)} ${isEnabled(process, name) ? 'enabled ' : 'disabled'} enabled\n`;
      if (process.fs.exists(failedMark(name)))
        return `● ${unit.padEnd(26)} loaded failed failed  ${titleOf(process, name)}\n`;
      const isOn = isEngine(name) ? isEngineOn : runs(process, name);
      return isOn && !wantsFailed
        ? `  ${unit.padEnd(26)} loaded active ${subStateOf(process, name).padEnd(7)} ${titleOf(process, name)}\n`
        : [];
    });
  const [head, kind] =
    verb === 'list-units'
      ? [`${'  UNIT'.padEnd(28)} LOAD   ACTIVE SUB     DESCRIPTION`, 'loaded units']
      : [`${'UNIT FILE'.padEnd(28)} STATE    PRESET`, 'unit files'];
  stdout(argv.includes('--no-legend') ? rows.join('') : `${head}\n${rows.join('')}\n${rows.length} ${kind} listed.\n`);
  return verb === 'list-unit-files' && rows.length === 0 ? 1 : 0;
}

/** systemctl options that take the next argument as their value. */
const valued = /^(?:-[HMnoPpst]|--(?:host|lines|machine|output|property|signal|state|type))$/;

/**
 * Imitates `systemctl VERB UNIT...` and `service UNIT VERB`, for the machine's Docker engine and its other services.
 */
export const serviceManager: Program = function* (process): Run {
  const { argv, stderr } = process;
  const [name, ...given] = argv;
  const isQuiet = given.some((word) => /^(?:-[a-z]*q[a-z]*|--quiet)$/.test(word));
  const stdout = isQuiet ? () => {} : process.stdout;
  if (given[0] === '--version') {
    stdout('systemd 252 (252.39-1~deb12u1)\n');
    return 0;
  }
  const words = given.filter((word, index) => !word.startsWith('-') && !valued.test(given[index - 1] ?? ''));
  const [first = '', ...rest] = words;
  const [verb, units] =
    name === 'service'
      ? [rest[0] ?? 'status', [first]]
      : [first, [...new Set(first === 'set-property' ? rest.slice(0, 1) : rest)]];
  if (verb === 'is-system-running') stdout('running\n');
  if (/^(?:reboot|poweroff|halt)$/.test(verb)) return yield* switched(process, verb === 'reboot');
  if (/^(?:suspend|hibernate|hybrid-sleep|rescue|emergency)$/.test(verb))
    throw new Error(`${verb} isn't simulated: use poweroff or reboot`);
  if (name !== 'service' && /^(?:docker|containerd)\b/.test(verb)) {
    stderr(`Unknown command verb ${verb}.\n`);
    return 1;
  }
  if (/^(?:list-timers|list-units|list-unit-files|)$/.test(verb))
    return yield* list(process, verb || 'list-units', units);
  if (name === 'service' && first === '')
    throw new Error(`${given[0]} isn't simulated: use systemctl list-units and systemctl status`);
  if (verb === 'reset-failed')
    for (const unit of units.length > 0 ? units : listed(process))
      process.fs.remove(failedMark(unit.replace(/^.*\/|\.service$/g, '')));
  if (units.length === 0) return 0;
  if (units.length > 1 && /^(?:is-|status$|show$)/.test(verb)) {
    const statuses: number[] = [];
    for (const unit of units) {
      if (verb === 'show' && statuses.length > 0) stdout('\n');
      const own = argv.filter((word) => word === unit || !units.includes(word));
      statuses.push(yield* finish(serviceManager, derive(process, { argv: own })));
    }
    // An `is-` query succeeds if it succeeds for any unit.
    return (verb.startsWith('is-') ? Math.min : Math.max)(...statuses);
  }
  const known = units.map((one) => one.replace(/^.*\/|\.(?:service|socket)$/g, ''));
  const unknown = known.find((one) => !hasService(process, one));
  if (unknown !== undefined && name === 'service') {
    stderr(`${unknown}: unrecognized service\n`);
    return 1;
  }
  if (unknown !== undefined && verb !== 'show') {
    if (verb === 'is-active') stdout('inactive\n');
    const [text, status] = missing[verb] ?? [`Failed to ${verb} NAME: Unit NAME not found.`, 5];
    if (verb !== 'is-active') stderr(`${text.replaceAll('NAME', fileOf(unknown))}\n`);
    return verb === 'is-active' ? 3 : status;
  }
  const isOwn = known.some(isEngine);
  const { fs } = process;
  const own = isOwn ? yield* ownMachine(process) : undefined;
  const isOn = isOwn ? own?.power === 'on' : unknown === undefined && runs(process, known[0]!);
  const namesSocket = units.includes('docker.socket');
  const isListening = namesSocket && fs.exists(socketMark);
  // `docker.socket` has its own marker files, separate from the service's.
  const marked = known.map((unit, at) => (units[at] === 'docker.socket' ? 'docker.socket' : unit));
  const isMasked = (unit: string) => fs.exists(unitMark(unit, 'masked'));
  const enabled = isMasked(marked[0]!) ? 'masked' : isEnabled(process, marked[0]!) ? 'enabled' : 'disabled';
  const isFailed = !isOn && fs.exists(failedMark(known[0]!));
  const idle = isFailed ? 'failed' : 'inactive';
  switch (verb) {
    case 'is-active':
      stdout(isOn || isListening ? 'active\n' : `${idle}\n`);
      return isOn || isListening ? 0 : 3;
    case 'is-enabled':
      stdout(`${enabled}\n`);
      return enabled === 'enabled' ? 0 : 1;
    case 'show':
      stdout(
        shownProperties(
          given.flatMap((word) => (word === '-P' ? ['--value', '-p'] : word)),
          {
            ...serviceProperties(process, marked[0]!),
            ...(!isOn && { MemoryCurrent: '[not set]' }),
            ...(isFailed && { Result: 'exit-code', ExecMainStatus: '' }),
            // Only the engine has a known PID.
            ...(isOn && { MainPID: isOwn ? `${dockerd.pid}` : '' }),
            Id: fileOf(marked[0]!),
            Description: titleOf(process, known[0]!),
            LoadState: unknown !== undefined ? 'not-found' : enabled === 'masked' ? enabled : 'loaded',
            ActiveState: isOn ? 'active' : idle,
            SubState: isOn ? subStateOf(process, known[0]!) : isFailed ? 'failed' : 'dead',
            FragmentPath: unknown === undefined ? shownFile(process, marked[0]!) : '',
            DropInPaths: dropInsOf(process, marked[0]!).join(' '),
            UnitFileState: unknown === undefined ? enabled : '',
            ...(unknown !== undefined && { Type: '' }),
          },
        ),
      );
      return 0;
    case 'set-property':
      setProperties(process, known[0]!, rest);
      return 0;
    case 'cat':
      for (const unit of marked) stdout(unitText(process, unit));
      return 0;
    case 'reload':
      for (const unit of known.filter((one) => !isEngine(one))) {
        const isStopped = !runs(process, unit);
        if (!isStopped && (yield* reloadUnit(process, unit))) continue;
        stderr(
          isStopped ? `${unit}.service is not active, cannot reload.\n` : failedJob(unit).replace(/ because.*/, '.'),
        );
        return 1;
      }
      if (isOwn) yield* signalEngine(process, 1);
      return 0;
    case 'kill':
      if (known.includes('docker'))
        yield* signalEngine(process, signalOf(optionValue(given, '-s', '--signal') ?? '') ?? 15);
      return 0;
    case 'is-failed':
      stdout(isOn ? 'active\n' : `${idle}\n`);
      return isFailed ? 0 : 1;
    case 'status': {
      const unit = known[0]!;
      const [sign, state] = isFailed ? ['×', 'failed (Result: exit-code)'] : ['○', 'inactive (dead)'];
      stdout(
        `${isOn ? '●' : sign} ${fileOf(unit)} - ${titleOf(process, unit)}\n` +
          `     Loaded: loaded (${hasUnit(process, unit) ? pathOf(process, unit) : `/lib/systemd/system/${fileOf(unit)}`}; ${enabled}; preset: enabled)\n     Active: ${isOn ? `active (${subStateOf(process, unit)}) since ${moment(activeSince(process, unit), process.sim.now)}` : state}\n`,
      );
      if (unit.endsWith('.timer')) stdout(triggerLines(process, unit));
      if (unit === 'docker') stdout('TriggeredBy: ● docker.socket\n       Docs: https://docs.docker.com\n');
      if (unit === 'docker' && isOn)
        stdout(
          `   Main PID: ${dockerd.pid} (dockerd)\n     CGroup: /system.slice/docker.service\n             └─${dockerd.pid} ${engineCommand(process).join(' ')}\n`,
        );
      const lines = fs.read(journalOf(unit))?.match(/.+/g) ?? (isOwn && isOn ? engineJournal(process) : []);
      const count = Number(optionValue(given, '-n', '--lines') ?? 10);
      if (count > 0 && lines.length > 0) stdout(`\n${lines.slice(-count).join('\n')}\n`);
      return isOn ? 0 : 3;
    }
  }
  const change =
    changes[verb] ?? (given.includes('--now') ? { enable: 'start', disable: 'stop', mask: 'stop' }[verb] : undefined);
  const masked = /^(?:re)?start$/.test(change ?? '') ? marked.find(isMasked) : undefined;
  if (masked !== undefined) {
    stderr(`Failed to ${change} ${fileOf(masked)}: Unit ${fileOf(masked)} is masked.\n`);
    return 1;
  }
  for (const unit of marked) {
    const mark = unitMark(unit, verb.endsWith('mask') ? 'masked' : 'disabled');
    const target = { docker: 'multi-user', 'docker.socket': 'sockets' }[unit];
    const link = `/etc/systemd/system/${target}.target.wants/${fileOf(unit)}`;
    // If a script wrote the engine's unit, `linkUnit` creates a real link and prints this line.
    const isOfPackage = target && hasSystemd(process) && linksOf(process, unit).length === 0;
    if (isOfPackage && !isQuiet && verb === (fs.exists(mark) ? 'enable' : 'disable'))
      stderr(linkLine(link, shownFile(process, unit), verb === 'enable'));
    if (/^(?:disable|mask)$/.test(verb)) fs.write(mark, '');
    if (/^(?:(?:re)?enable|preset|unmask)$/.test(verb)) fs.remove(mark);
  }
  let hasFailed = false;
  for (const unit of known) {
    const lines = /^(?:re)?enable$|^disable$/.test(verb)
      ? linkUnit(process, units.includes(`${unit}.socket`) ? `${unit}.socket` : unit, verb !== 'disable')
      : '';
    if (!isQuiet) stderr(lines);
    // Units that a script wrote record their own start times.
    const isOfPackage = !isEngine(unit) && isActive(process, unit) === undefined;
    if (isOfPackage && (change === 'restart' || (change === 'start' && !runs(process, unit))))
      fs.write(startMark(unit), `${process.sim.now}`);
    if (change === 'stop' && !isEngine(unit)) fs.write(unitMark(unit, 'stopped'), '');
    else if (change !== undefined) fs.remove(unitMark(unit, 'stopped'));
    if (unit === 'ufw') yield* applyFilter(process);
    if (change === undefined || isEngine(unit)) continue;
    if (change !== 'stop' && !others.test(unit) && !hasUnit(process, unit))
      stderr(`# The simulation doesn't have ${unit}, and takes the service as running\n`);
    if (change !== 'start') yield* stopUnit(process, unit);
    if (change !== 'stop' && unit.endsWith('.timer')) startTimer(process, unit);
    if (change === 'stop' || (yield* startUnit(process, unit))) continue;
    stderr(failedJob(unit));
    hasFailed = true;
  }
  if (hasFailed) return 1;
  if (change !== undefined && change !== 'stop' && known.includes('remote-fs.target'))
    yield* finish(mount, derive(process, { argv: ['mount', '-a'] }));
  if (change !== undefined && known.some((unit) => /^network(?:ing)?$/.test(unit)))
    yield* setLink(process, change !== 'stop');
  if (isOwn && change !== undefined && (isOn || namesSocket || change !== 'stop')) fs.remove(socketMark);
  if (isOwn && change === 'stop' && isOn && !namesSocket && hasSystemd(process)) {
    fs.write(socketMark, '');
    if (!isQuiet) stderr('Warning: Stopping docker.service, but it can still be activated by:\n  docker.socket\n');
  }
  if (!isOwn || change === undefined || (change === 'start' && isOn) || (change === 'stop' && !isOn)) return 0;
  if (!own) return 1;
  const why = change === 'stop' ? undefined : yield* whyNoStart(process);
  if (isOn) yield* switchEngine(process, ['stopped']);
  if (change !== 'stop' && why === undefined) {
    yield* switchEngine(process, ['on']);
    // The command returns once the engine is ready, which is after its node has rejoined the swarm.
    yield sleep(process.sim, 3.5 * second);
  }
  if (change !== 'stop') yield* bringOver(process);
  if (change !== 'stop' && fs.remove(restoredMark)) stderr(emptyBackupNote);
  if (change !== 'stop') for (const file of [journalOf('docker'), failedMark('docker')]) fs.remove(file);
  if (why === undefined) return 0;
  fs.write(failedMark('docker'), '');
  const at = logHead(process.sim.now, process.hostname);
  const last = 'systemd[1]: Failed to start docker.service - Docker Application Container Engine.';
  fs.write(journalOf('docker'), `${at} dockerd[${enginePid}]: failed to start daemon: ${why}\n${at} ${last}\n`);
  stderr(`${failedJob('docker')}# The engine doesn't start: ${why}\n`);
  return 1;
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
  yield* keep(process, process.hostname);
  // A machine whose reboot is scheduled for later still accepts the next login.
  const waits =
    again &&
    (!rebootsAside(process) ||
      process.argv.some((word) => /^\+?[1-9]|^\d+:/.test(word) && process.argv[0] === 'shutdown'));
  for (const verb of isForced ? ['kill', ...(waits ? ['start'] : [])] : [waits ? 'restart' : 'stop'])
    if ((yield* asked(process, [verb, process.hostname])) === undefined) return 1;
  if (again && !waits) startLater(process);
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
export const setting: Program = () => 0;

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
  yield* keep(process, process.hostname);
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
