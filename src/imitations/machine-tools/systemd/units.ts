import { startMark } from '../../../formats/paths';
import type { Micros } from '../../../simulation/runtime';
import { sha256 } from '../../../simulation/swarm/ca/sha256';
import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { addToLog, journalOf, logHead } from '../../../simulation/unix/log-file';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import { startJob } from '../../../simulation/unix/shell/jobs';
import { bootTime } from '../../../terminal/shell/descriptors';
import { isInLogin, storeWrittenFiles } from '../../shell-tools/login';

/** Runs the systemd services that a script has written. */

/** Returns the path of the marker file that holds a service's PID while it is active. */
export const activeMark = (unit: string): string => `/run/systemd/${unit}.active`;

const invocationOf = (unit: string): string => `/run/systemd/${unit}.invocation`;

export function lastStartOf({ fs }: Process, unit: string): Micros | undefined {
  const text = fs.read(startMark(unit));
  return text === undefined ? undefined : Number(text);
}

/** Returns the time at which a unit became active. */
export const activeSince = (process: Process, unit: string): Micros =>
  Math.max(bootTime(process), lastStartOf(process, unit) ?? 0);

/** Returns the path of the marker file that exists from a service's failure until its next start or `reset-failed`. */
export const failedMark = (unit: string): string => `/run/systemd/${unit}.failed`;

const units = '/etc/systemd/system';

/** The folder for the drop-in files of `systemctl set-property`. */
export const controlFolder = `${units}.control`;

/**
 * Lists the units of one kind, such as `.service`, that a script wrote, plus their active or failed template instances.
 */
export function scriptWrittenUnits({ fs }: Process, kind: string): readonly string[] {
  const list = (folder: string) => (fs.isFolder(folder) ? fs.list(folder) : []);
  const instances = list('/run/systemd').flatMap((name) => /^(.+@.+)\.(?:active|failed)$/.exec(name)?.[1] ?? []);
  const files = list(units).filter((name) => !fs.readLink(`${units}/${name}`));
  return [...new Set([...files, ...instances.map(unitFileName)])].filter((name) => name.endsWith(kind));
}

/** Returns a unit's file name, adding `.service` if it has no known suffix. */
export const unitFileName = (unit: string): string =>
  /\.(?:mount|path|socket|target|timer)$/.test(unit) ? unit : `${unit}.service`;

/** Returns the template's file name for an instance such as `a@b.timer`. Other units keep their own file name. */
const templateOf = (unit: string): string => unitFileName(unit).replace(/@.*\./, '@.');

/** Returns the path of the file that a script wrote for a unit, or for its template. */
export const writtenUnitPath = ({ fs }: Process, unit: string): string =>
  `${units}/${fs.exists(`${units}/${unitFileName(unit)}`) ? unitFileName(unit) : templateOf(unit)}`;

export const dropInsOf = ({ fs }: Process, unit: string): readonly string[] =>
  [...new Set([templateOf(unit), unitFileName(unit)])]
    .flatMap((name) => [`${controlFolder}/${name}.d`, `${units}/${name}.d`])
    .flatMap((folder) => (fs.isFolder(folder) ? fs.list(folder).map((one) => `${folder}/${one}`) : []));

/** Replaces the specifiers `%i`, `%I`, `%n`, `%N` and `%p` with the parts of a unit's name. */
function withName(text: string, unit: string): string {
  const [n, N] = [unitFileName(unit), unitFileName(unit).replace(/\.\w+$/, '')];
  const [p = '', i = ''] = N.split(/@(.*)/);
  const I = i.replaceAll('-', '/').replace(/\\x(\w\w)/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  const parts: Readonly<Record<string, string>> = { i, I, n, N, p };
  return text.replace(/%(.)/g, (whole, letter) => parts[letter] ?? whole);
}

/** Returns a setting's values from a unit's file and drop-ins. An empty value discards the earlier ones. */
export function unitSettingValues(
  process: Process,
  unit: string,
  name: string,
  file = writtenUnitPath(process, unit),
): readonly string[] {
  const text = [file, ...dropInsOf(process, unit)].map((path) => process.fs.read(path) ?? '').join('\n');
  const lines = text.replace(/\\\n/g, ' ').matchAll(new RegExp(`^[ \\t]*${name} *=(.*)`, 'gm'));
  const values = [...lines].map(([, value = '']) => withName(value.trim(), unit));
  return values.slice(values.lastIndexOf('') + 1);
}

/** Returns the path of a unit's file: the one that a script wrote, or else the packaged one. */
export const effectiveUnitPath = (process: Process, unit: string): string =>
  process.fs.exists(writtenUnitPath(process, unit))
    ? writtenUnitPath(process, unit)
    : `/lib/systemd/system/${unitFileName(unit)}`;

/** Returns a unit's file and its drop-ins, as `systemctl cat` prints them. */
export function unitText(process: Process, unit: string): string {
  const { fs } = process;
  const files = [effectiveUnitPath(process, unit), ...dropInsOf(process, unit)];
  return files.map((path) => `# ${path}\n${fs.read(path) ?? ''}`).join('\n');
}

export const splitUnitArguments = (line: string): readonly string[] =>
  (line.match(/(?:"(?:[^"\\]|\\.)*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/"((?:[^"\\]|\\.)*)"|'([^']*)'/g, (_, double, single) => single ?? double.replace(/\\(["\\])/g, '$1')),
  );

/**
 * Builds a service's environment, which doesn't inherit the script's variables. In a login, DOCKER_HOST stays, because
 * it points to the machine's engine.
 */
export function unitEnvironment(process: Process, unit: string): Map<string, string> {
  const { env } = process;
  const kept = ['HOME', 'DOCKER_CONFIG', ...(isInLogin(process) ? ['DOCKER_HOST'] : [])].filter((name) =>
    env.has(name),
  );
  const files = unitSettingValues(process, unit, 'EnvironmentFile').map(
    (path) => process.fs.read(path.replace(/^-/, '')) ?? '',
  );
  const pairs = [
    'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    `INVOCATION_ID=${process.fs.read(invocationOf(unit)) ?? ''}`,
    ...kept.map((name) => `${name}=${env.get(name)}`),
    ...unitSettingValues(process, unit, 'Environment').flatMap(splitUnitArguments),
    ...files.flatMap((text) => text.match(/^\w+=.*/gm) ?? []).map((line) => splitUnitArguments(line).join(' ')),
  ];
  return new Map(pairs.map((pair) => pair.split(/=(.*)/s, 2) as [string, string]));
}

/** Returns a unit's name and description, as systemd's log lines show them. */
export const nameInLog = (process: Process, unit: string): string =>
  [unitFileName(unit), descriptionOf(process, unit) ?? []].flat().join(' - ');

/** Writes a systemd message to a unit's journal. With `isStart`, also records the unit's start time. */
export function logUnitMessage({ fs, hostname, sim }: Process, unit: string, text: string, isStart = false): void {
  const end = /[^\n]$/.test(fs.read(journalOf(unit)) ?? '') ? '\n' : '';
  addToLog(fs, journalOf(unit), `${end}${logHead(sim.now, hostname)} systemd[1]: ${text}\n`);
  if (isStart) fs.write(startMark(unit), `${sim.now}`);
}

/** Runs the commands of a setting such as `ExecStart` until one fails. Their output goes to the journal. */
function* commands(process: Process, unit: string, name: string): Run {
  const { fs, sim, hostname } = process;
  const env = unitEnvironment(process, unit);
  const cwd = unitSettingValues(process, unit, 'WorkingDirectory').at(-1)?.replace(/^-/, '') ?? '/';
  for (const line of unitSettingValues(process, unit, name)) {
    const argv = splitUnitArguments(line.replace(/^[-+!]+/, '').replaceAll('%%', '%')).flatMap((word) =>
      /^\$\w+$/.test(word)
        ? splitUnitArguments(env.get(word.slice(1)) ?? '')
        : word.replace(/\$\$|\$\{(\w+)\}/g, (_, variable) => (variable ? (env.get(variable) ?? '') : '$')),
    );
    const stdout = (text: string): void => {
      const known = fs.read(journalOf(unit)) ?? '';
      const head = `${logHead(sim.now, hostname)} ${argv[0]?.replace(/.*\//, '')}[${process.pid}]: `;
      const lines = text.replace(/^(?=.)/gm, (_, at) => (at > 0 || !/[^\n]$/.test(known) ? head : ''));
      addToLog(fs, journalOf(unit), lines);
    };
    // The simulation's own `#` notes go to the user, not to the journal.
    const stderr = (text: string) => (text.startsWith('# ') ? process.stderr : stdout)(text);
    const status = yield* call(derive(process, { argv, env, cwd, stdout, stderr, isTerminal: () => false }));
    if (status !== 0 && !line.startsWith('-')) return status;
  }
  return 0;
}

/**
 * Returns true if a timer or service that a script wrote is active. Undefined for other units, and for services without
 * a command.
 */
export const isActive = (process: Process, unit: string): boolean | undefined =>
  unitSettingValues(process, unit, 'ExecStart').length + unitSettingValues(process, unit, 'ExecStop').length > 0 ||
  (unit.endsWith('.timer') && process.fs.exists(writtenUnitPath(process, unit)))
    ? process.fs.exists(activeMark(unit))
    : undefined;

/** Maps a unit's path conditions to the equivalent `test` options. */
const pathTests = {
  PathExists: '-e',
  PathIsDirectory: '-d',
  PathIsSymbolicLink: '-L',
  FileNotEmpty: '-s',
  FileIsExecutable: '-x',
};
const conditions = [
  ...Object.entries(pathTests).map(([name, option]) => [name, 'test', option]),
  ['PathIsMountPoint', 'mountpoint', '-q'],
];

/**
 * Returns the reason why a unit's path conditions aren't met, if any. Of the conditions marked with `|`, one is enough.
 */
function* unmetCondition(process: Process, unit: string): Run<string | undefined> {
  const triggers: boolean[] = [];
  for (const [name, ...command] of conditions)
    for (const value of unitSettingValues(process, unit, `Condition${name}`)) {
      const [, isTrigger, not, path = ''] = /^(\|?)(!?)(.*)/.exec(value)!;
      const holds = ((yield* call(derive(process, { argv: [...command, path], stderr: () => {} }))) === 0) === !not;
      if (isTrigger) triggers.push(holds);
      else if (!holds) return `of an unmet condition check (Condition${name}=${value})`;
    }
  return triggers.length === 0 || triggers.includes(true) ? undefined : 'no trigger condition checks were met';
}

/** Starts a service, and returns false if it fails. A service whose program the shell lacks is treated as running. */
export function* startUnit(process: Process, unit: string): Run<boolean> {
  const { fs } = process;
  if (unit.endsWith('.mount')) {
    const [type, what, where] = ['Type', 'What', 'Where'].map(
      (name) => unitSettingValues(process, unit, name).at(-1) ?? '',
    );
    if (!fs.isFolder(where!)) fs.makeFolder(where!);
    return (yield* call(derive(process, { argv: ['mount', '-t', type!, what!, where!] }))) === 0;
  }
  if (isActive(process, unit) !== false) return true;
  const [file, title] = [unitFileName(unit), nameInLog(process, unit)];
  const unmet = yield* unmetCondition(process, unit);
  if (unmet) {
    logUnitMessage(process, unit, `${title} was skipped because ${unmet}.`);
    return true;
  }
  fs.remove(failedMark(unit));
  fs.write(invocationOf(unit), sha256(`${process.hostname} ${unit} ${process.sim.now}`).slice(0, 32));
  const remains = /^(?:yes|true|on|1)$/.test(unitSettingValues(process, unit, 'RemainAfterExit').at(-1) ?? '');
  const type = unitSettingValues(process, unit, 'Type').at(-1);
  let isLacking = false;
  const passes = (status: number): boolean => {
    isLacking ||= status === 127;
    return status === 0 || status === 127;
  };
  const isAwaited = type === 'oneshot' || type === 'forking';
  const fail = (status: number, role: string): false => {
    const cause = ['', 'FAILURE', 'INVALIDARGUMENT'][status] ?? 'n/a';
    logUnitMessage(process, unit, `${file}: ${role} process exited, code=exited, status=${status}/${cause}`);
    logUnitMessage(process, unit, `${file}: Failed with result 'exit-code'.`);
    if (isAwaited || role !== 'Main') logUnitMessage(process, unit, `Failed to start ${title}.`);
    fs.write(failedMark(unit), '');
    return false;
  };
  if (isAwaited || unitSettingValues(process, unit, 'ExecStartPre').length > 0)
    logUnitMessage(process, unit, `Starting ${title}...`, true);
  if (!passes(yield* commands(process, unit, 'ExecCondition'))) return true;
  const prepared = yield* commands(process, unit, 'ExecStartPre');
  if (!passes(prepared)) return fail(prepared, 'Control');
  fs.write(activeMark(unit), '');
  const main: Program = function* (child) {
    const status = yield* commands(child, unit, 'ExecStart');
    if (!passes(status)) fail(status, type === 'forking' ? 'Control' : 'Main');
    else if (remains || isLacking || type === 'forking') return status;
    else logUnitMessage(process, unit, `${file}: Deactivated successfully.`);
    fs.remove(activeMark(unit));
    return status;
  };
  if (isAwaited) {
    if (!passes(yield* main(process) as Run)) return false;
    logUnitMessage(process, unit, `${type === 'oneshot' ? 'Finished' : 'Started'} ${title}.`);
  } else {
    logUnitMessage(process, unit, `Started ${title}.`, true);
    const { pid, code } = startJob(main, derive(process, { descriptors: new Map(), joinGroup: undefined }), {
      argv: [unit],
    });
    if (code === undefined) fs.write(activeMark(unit), `${pid}`);
  }
  const isStarted = passes(yield* commands(process, unit, 'ExecStartPost'));
  if (isLacking) process.stderr(`# This shell lacks a program of ${unit}.service, and takes the service as running\n`);
  return isStarted;
}

export function* stopUnit(process: Process, unit: string): Run<void> {
  const pid = process.fs.read(activeMark(unit));
  if (pid === undefined) return;
  const title = nameInLog(process, unit);
  if (!unit.endsWith('.timer')) logUnitMessage(process, unit, `Stopping ${title}...`);
  yield* commands(process, unit, 'ExecStop');
  const running = process.processes.get(Number(pid));
  if (running?.argv[0] === unit) running.signal(15);
  process.fs.remove(activeMark(unit));
  logUnitMessage(process, unit, `${unitFileName(unit)}: Deactivated successfully.`);
  logUnitMessage(process, unit, `Stopped ${title}.`);
  yield* storeWrittenFiles(process, process.hostname);
}

/** Runs an active service's `ExecReload`. Returns false if that fails. */
export function* reloadUnit(process: Process, unit: string): Run<boolean> {
  return [0, 127].includes(yield* commands(process, unit, 'ExecReload'));
}

/** The descriptions of common packaged services. */
const titles = new Map(
  Object.entries({
    apparmor: 'Load AppArmor profiles',
    containerd: 'containerd container runtime',
    cron: 'Regular background program processing daemon',
    docker: 'Docker Application Container Engine',
    fail2ban: 'Fail2Ban Service',
    firewalld: 'firewalld - dynamic firewall daemon',
    networking: 'Raise network interfaces',
    'nfs-kernel-server': 'NFS server and services',
    'nfs-server': 'NFS server and services',
    rsyslog: 'System Logging Service',
    ssh: 'OpenBSD Secure Shell server',
    ufw: 'Uncomplicated firewall',
  }),
);

export const unitDescription = (process: Process, unit: string): string =>
  descriptionOf(process, unit) ?? titles.get(unit) ?? unitFileName(unit);

/** Returns systemd's sub-state for an active unit, such as `running` or `exited`. */
export function subStateOf(process: Process, unit: string): string {
  if (/\.(?:path|timer)$/.test(unit)) return 'waiting';
  if (unit.endsWith('.mount')) return 'mounted';
  const usual = /^(?:apparmor|networking|nfs-(?:kernel-)?server|ufw)$/.test(unit) ? 'oneshot' : 'simple';
  return (unitSettingValues(process, unit, 'Type').at(-1) ?? usual) === 'oneshot' ? 'exited' : 'running';
}

const descriptionOf = (process: Process, unit: string): string | undefined =>
  unitSettingValues(process, unit, 'Description').at(-1);

/** Returns the links that `systemctl enable` creates for a unit's `[Install]` section. */
export const unitInstallLinks = (process: Process, unit: string): readonly string[] =>
  Object.entries({ WantedBy: 'wants', RequiredBy: 'requires' }).flatMap(([name, folder]) =>
    unitSettingValues(process, unit, name)
      .flatMap(splitUnitArguments)
      .map((target) => `/etc/systemd/system/${target}.${folder}/${unitFileName(unit)}`),
  );

/** Returns the line that systemctl prints when it creates or removes a link to a unit's file. */
export const linkLine = (link: string, file: string, isMade: boolean): string =>
  isMade ? `Created symlink ${link} → ${file}.\n` : `Removed "${link}".\n`;

/** Creates or removes a unit's `[Install]` links, and returns systemctl's output. */
export function linkUnit(process: Process, unit: string, isWanted: boolean): string {
  const { fs } = process;
  const file = writtenUnitPath(process, unit);
  let lines = '';
  for (const link of unitInstallLinks(process, unit).filter((one) => fs.exists(one) !== isWanted)) {
    if (isWanted) {
      fs.makeFolder(normalizePath('..', link));
      fs.link(link, file);
    } else fs.remove(link);
    lines += linkLine(link, file, isWanted);
  }
  return lines;
}
