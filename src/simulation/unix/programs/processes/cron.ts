import { second } from '../../../runtime';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readAll } from '../../input';
import { Expression } from '../../library/expression';
import { addToLog, journalOf, logHead } from '../../log-file';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import { call, derive } from '../../run-command';
import { startJob } from '../../shell/jobs';
import { zoneOf } from '../system/time-zone';

/** The folders of users' crontabs. Alpine has its own, and the usual folder is a link to it. */
const folders = ['/etc/crontabs', '/var/spool/cron/crontabs'];

/** `crontab` installs (`FILE`), lists (`-l`) or removes (`-r`) a user's cron jobs. */
export const crontab: Program = function* (process) {
  const { cwd, fs, stdout, stderr } = process;
  const options = readOptions(process.argv.slice(1), { flags: 'elri', values: 'u' });
  const user = options.value('u') ?? (process.user || 'root');
  const place = `${folders.find((one) => fs.isFolder(one)) ?? folders[1]}/${user}`;
  const [file] = options.operands;
  if (file !== undefined) {
    const text = file === '-' ? yield* readAll(process) : fs.read(normalizePath(file, cwd));
    if (text === undefined) stderr(`${file}: No such file or directory\n`);
    else fs.write(place, text);
    return text === undefined ? 1 : 0;
  }
  const known = fs.read(place);
  if (options.has('e')) return 0;
  if (known === undefined) {
    stderr(`no crontab for ${user}\n`);
    return 1;
  }
  if (options.has('r')) fs.remove(place);
  else stdout(known);
  return 0;
};

export const cronShorthands: Readonly<Record<string, string>> = {
  '@hourly': '0 * * * *',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
  '@yearly': '0 0 1 1 *',
};
const names = ['sun mon tue wed thu fri sat', '- jan feb mar apr may jun jul aug sep oct nov dec'];

/**
 * Returns true if a cron field such as `1-5,30` or `0-59/5` includes a number. `least` is the number at which `*`
 * starts.
 */
const has = (field: string, number: number, least = 0): boolean =>
  field
    .toLowerCase()
    .replace(/[a-z]{3}/g, (name) => `${Math.max(...names.map((all) => all.split(' ').indexOf(name)))}`)
    .split(',')
    .some((part) => {
      const [range = '', step = 1] = part.split('/');
      const [first = 0, last = first] = range === '*' ? [least, 59] : range.split('-').map(Number);
      return number >= first && number <= last && (number - first) % Number(step) === 0;
    });

/**
 * Returns true if a cron job's five schedule fields match a time. An optional sixth field at the front holds the
 * seconds.
 */
export function isDue(fields: readonly string[], time: Date): boolean {
  if (fields.length === 6 && !has(fields[0]!, time.getUTCSeconds())) return false;
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields.slice(-5);
  const days = [has(day, time.getUTCDate(), 1), has(weekday, time.getUTCDay()) || has(weekday, time.getUTCDay() || 7)];
  // If a line restricts both the day of the month and the weekday, either may match.
  const isDay = day.startsWith('*') || weekday.startsWith('*') ? days.every(Boolean) : days.some(Boolean);
  return (
    isDay && has(minute, time.getUTCMinutes()) && has(hour, time.getUTCHours()) && has(month, time.getUTCMonth() + 1, 1)
  );
}

/** Returns the variables that `/etc/environment` sets for each login. */
const loginVariables = (fs: Process['fs']): [string, string][] =>
  [...(fs.read('/etc/environment') ?? '').matchAll(/^(?:export )?(\w+)=["']?(.*?)["']?$/gm)].map(([, name, value]) => [
    name!,
    value!,
  ]);

/**
 * Yields the cron jobs that are due at `time`, or the `@reboot` jobs if `time` is omitted. Debian's cron doesn't pass
 * them the container's environment.
 */
function* jobsOf(process: Process, own: string | undefined, time?: Date) {
  const { fs } = process;
  const isDebian = isGnu(process);
  const filesIn = (folder: string) => (fs.isFolder(folder) ? fs.list(folder).map((name) => `${folder}/${name}`) : []);
  // Skip the system's cron jobs on a simulated machine: it shows the user's real /etc, whose jobs must not run.
  const isOwn = !process.outside;
  const ofSystem =
    isDebian && isOwn ? ['/etc/crontab', ...filesIn('/etc/cron.d').filter((path) => /\/[\w-]+$/.test(path))] : [];
  for (const path of [...(own ? [own] : folders).flatMap(filesIn), ...ofSystem]) {
    const text = fs.read(path) ?? '';
    const env = new Map(isDebian && isOwn ? [...loginVariables(fs), ['PATH', '/usr/bin:/bin']] : process.env);
    for (const line of isDebian && !text.endsWith('\n') ? [] : text.split('\n')) {
      const [, name, value = ''] = /^(\w+) *= *["']?(.*?)["']?$/.exec(line) ?? [];
      if (name) env.set(name, value);
      const whole = line.trim().replace(/^@\w+/, (word) => cronShorthands[word] ?? word);
      const [, when, rest = ''] = /^(@reboot|[\d*]\S*(?:\s+\S+){4})\s+(.+)/.exec(whole) ?? [];
      if (!when || !(time ? when !== '@reboot' && isDue(when.split(/\s+/), time) : when === '@reboot')) continue;
      const [user = '', command = ''] = ofSystem.includes(path)
        ? rest.split(/\s+(.*)/)
        : [path.replace(/.*\//, ''), rest];
      const accounts = fs.read('/etc/passwd')?.split('\n') ?? [];
      const home = isOwn ? accounts.find((one) => one.startsWith(`${user}:`))?.split(':')[5] : (env.get('HOME') ?? '/');
      // Debian's cron ends a command at an unescaped percent sign.
      const typed = isDebian ? command.replace(/(?<!\\)%.*/, '').replaceAll('\\%', '%') : command;
      if (home) yield { user, typed, cwd: home, env: new Map([['HOME', home], ...env]) };
    }
  }
}

/** Writes a line about a cron job to a machine's syslog and journal. */
function logJob({ fs, hostname, pid, sim }: Process, text: string): void {
  const line = `${logHead(sim.now, hostname)} CRON[${pid}]: ${text}\n`;
  for (const file of ['/var/log/syslog', journalOf('cron'), journalOf('CRON')]) addToLog(fs, file, line);
}

/**
 * Returns a daemon that starts the due cron jobs every minute. `folder` holds the users' crontabs, and `tells` logs
 * each job. It pauses while the file `stopped` exists.
 */
export const cronDaemon = (folder?: string, tells = false, stopped?: string): Program =>
  function* (daemon) {
    const { sim, processes } = daemon;
    const minute = 60 * second;
    const quiet = isGnu(daemon) && { stdout: () => {}, stderr: () => {} };
    for (let time: Date | undefined; ; time = new Date(sim.now / 1_000 + zoneOf(daemon, sim.now).minutes * 60_000)) {
      // A machine has already booted when it gets its jobs, so `@reboot` jobs don't run there.
      for (const { user, typed, cwd, env } of time || !daemon.outside ? jobsOf(daemon, folder, time) : []) {
        if (processes.full || (stopped && daemon.fs.exists(stopped))) break;
        const argv = [env.get('SHELL') ?? '/bin/sh', '-c', typed];
        const job: Program = (child) => {
          if (tells) child.stderr(`crond: USER ${user} pid ${String(child.pid).padStart(3)} cmd ${typed}\n`);
          if (child.outside) logJob(child, `(${user}) CMD (${typed})`);
          return call(child);
        };
        startJob(job, derive(daemon, { user, descriptors: new Map() }), { argv, cwd, env, ...quiet });
      }
      yield sleep(sim, minute - (sim.now % minute));
    }
  };

/**
 * Simulates BusyBox's `crond` and Debian's `cron`, which run in the background unless `-f` is given. Debian's discards
 * the output of jobs.
 */
export const cron: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'fnbS', values: 'cdlL' });
  const tells = options.value('d') !== undefined || /^\/(?:dev|proc)\//.test(options.value('L') ?? '');
  const work = cronDaemon(options.value('c'), tells);
  if (process.outside) return 0;
  if (options.has('f') || options.has('n')) return work(process);
  startJob(work, process, { argv: process.argv });
  return 0;
};

/**
 * `run-parts FOLDER` runs the folder's executables whose names have no dot, or match `--regex`. `--test` only prints
 * their names, and `--list` includes non-executable files.
 */
export const runParts: Program = function* (process) {
  const long = { arg: 'a', 'exit-on-error': 'e', list: 'l', regex: 'R', reverse: 'r', test: 't', umask: 'u' };
  const { given, has, operands, value } = readOptions(process.argv.slice(1), { flags: 'lt', values: 'aRu', long });
  const [folder] = operands;
  if (folder === undefined) return usage(process, 'run-parts [-a ARG]... [--test] [--list] DIRECTORY');
  const pattern = Expression.of(value('R') ?? '^[A-Za-z0-9_-]+$');
  const words = given.flatMap(([letter, word]) => (letter === 'a' ? word : []));
  const place = normalizePath(folder, process.cwd);
  const names = process.fs.isFolder(place) ? process.fs.list(place).filter((name) => pattern.test(name)) : [];
  let status = 0;
  for (const name of has('r') ? names.toReversed() : names) {
    const stat = process.fs.stat(`${place}/${name}`);
    if (stat?.kind !== 'file' || (!has('l') && (stat.mode & 0o111) === 0)) continue;
    const argv = [`${folder}/${name}`, ...words];
    if (has('l') || has('t')) process.stdout(`${argv[0]}\n`);
    else if ((yield* call(derive(process, { argv, takesPlace: false }))) !== 0) status = 1;
    if (status !== 0 && has('e')) break;
  }
  return status;
};
