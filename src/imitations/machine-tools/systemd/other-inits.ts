// The OpenRC and System V service commands, implemented on top of the machine's systemd.
import type { Process, Program } from '../../../simulation/unix';
import { readOptions } from '../../../simulation/unix/options';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { noteUnsimulatedPackage } from '../packages/installed';
import { serviceManager } from './service-manager';
import { hasService, isAlpine } from './service-state';

const unitNames: Readonly<Record<string, string>> = {
  crond: 'cron',
  netmount: 'remote-fs.target',
  nfsmount: 'remote-fs.target',
};
const unitOf = (name: string): string => (Object.hasOwn(unitNames, name) ? unitNames[name]! : name);

/** Runs systemctl and discards its output, except for the simulation's own `#` notes. */
function systemctl(process: Process, ...words: readonly string[]): Run {
  const stderr = (text: string) => process.stderr(text.match(/^# .*\n/gm)?.join('') ?? '');
  return finish(serviceManager, derive(process, { argv: ['systemctl', ...words], stdout: () => {}, stderr }));
}

/**
 * Starts, stops, enables or disables an OpenRC service. OpenRC has no socket activation, and unknown Alpine services
 * are accepted.
 */
function* change(process: Process, verb: string, name: string): Run {
  if (!hasService(process, unitOf(name))) noteUnsimulatedPackage(process, name);
  return yield* systemctl(process, verb, unitOf(name), ...(name === 'docker' ? ['docker.socket'] : []));
}

function* runs(process: Process, name: string): Run<boolean> {
  return (yield* systemctl(process, 'is-active', unitOf(name))) === 0;
}

/** Imitates `rc-service NAME VERB`, which controls an OpenRC service. */
const rcService: Program = function* (process): Run {
  const long = { exists: 'e', ifexists: 'i', ifnotstarted: 'N', ifstarted: 's', nodeps: 'D', quiet: 'q', verbose: 'v' };
  const options = readOptions(process.argv.slice(1), { flags: 'eiNsDqv', long });
  const [name = '', verb = ''] = options.operands;
  const say = (text: string) => (options.has('q') ? undefined : process.stdout(` * ${text}\n`));
  const exists = hasService(process, unitOf(name));
  if (options.has('e')) return exists ? 0 : 1;
  if (options.wrong !== undefined || !/^(?:(?:re)?start|stop|status|reload)$/.test(verb))
    throw new Error('only NAME with start, stop, restart, reload or status is simulated');
  const isOn = yield* runs(process, name);
  if ((options.has('i') && !exists) || options.has(isOn ? 'N' : 's')) return 0;
  if (verb === 'status') {
    say(`status: ${isOn ? 'started' : 'stopped'}`);
    return isOn ? 0 : 3;
  }
  if (verb === (isOn ? 'start' : 'stop')) {
    process.stderr(` * WARNING: ${name} ${isOn ? 'has already been started' : 'is already stopped'}\n`);
    return 0;
  }
  const title = name === 'docker' ? 'Docker Daemon' : name;
  const status = yield* change(process, verb, name);
  if (isOn && verb !== 'reload') say(`Stopping ${title} ... [ ok ]`);
  if (status !== 0) process.stderr(` * ERROR: ${name} failed to ${verb.replace('restart', 'start')}\n`);
  else if (verb !== 'stop') say(`${verb === 'reload' ? 'Reloading' : 'Starting'} ${title} ... [ ok ]`);
  return Math.min(status, 1);
};

const runlevels = ['boot', 'default', 'nonetwork', 'shutdown', 'sysinit'];

/** Returns the services that a script has added to a runlevel. */
const addedTo = ({ fs }: Process, level: string): readonly string[] =>
  fs.isFolder(`/etc/runlevels/${level}`) ? fs.list(`/etc/runlevels/${level}`) : [];

/** Imitates `rc-update add`, `del` and `show`, which manage the services of runlevels. */
const rcUpdate: Program = function* (process): Run {
  const { argv, fs, stdout } = process;
  const [verb = 'show', ...words] = argv.slice(1).filter((word) => !word.startsWith('-'));
  const [name = '', ...levels] = verb === 'show' ? ['', ...words] : words;
  const wrong = levels.find((level) => !runlevels.includes(level));
  if (!/^(?:add|del|delete|show)$/.test(verb)) throw new Error(`invalid command \`${verb}'`);
  if (wrong !== undefined) throw new Error(`\`${wrong}' is not a valid runlevel`);
  if (verb === 'show') {
    for (const level of levels.length > 0 ? levels : runlevels)
      for (const one of addedTo(process, level)) stdout(` ${one.padStart(20)} | ${level}\n`);
    return 0;
  }
  if (!/^\w[\w.+-]*$/.test(name)) throw new Error('no service specified');
  for (const level of levels.length > 0 ? levels : ['default']) {
    if (verb === 'add') fs.write(`/etc/runlevels/${level}/${name}`, '');
    else fs.remove(`/etc/runlevels/${level}/${name}`);
    stdout(` * service ${name} ${verb === 'add' ? 'added to' : 'removed from'} runlevel ${level}\n`);
  }
  const isWanted = runlevels.some((level) => addedTo(process, level).includes(name));
  return yield* change(process, isWanted ? 'enable' : 'disable', name);
};

/** Imitates `rc-status [RUNLEVEL]`, which lists a runlevel's services. `-a` lists all runlevels. */
const rcStatus: Program = function* (process): Run {
  const options = readOptions(process.argv.slice(1), { flags: 'a', long: { all: 'a' } });
  if (options.wrong !== undefined) throw new Error('only -a and a runlevel are simulated');
  for (const level of options.has('a') ? runlevels : [options.operands[0] ?? 'default']) {
    process.stdout(`Runlevel: ${level}\n`);
    for (const name of addedTo(process, level))
      process.stdout(` ${name.padEnd(65)} [  ${(yield* runs(process, name)) ? 'started' : 'stopped'}  ]\n`);
  }
  return 0;
};

/** Imitates `chkconfig NAME on|off` and `update-rc.d NAME enable|disable`. Their other commands have no effect. */
const switchAtBoot: Program = function* (process): Run {
  const [, name, how] = / (\S+) (on|off|enable|disable)(?: |$)/.exec(process.argv.join(' ')) ?? [];
  if (name) yield* systemctl(process, how === 'on' || how === 'enable' ? 'enable' : 'disable', name);
  return 0;
};

const service: Program = (process) => (isAlpine(process.fs) ? rcService : serviceManager)(process);

export const otherInits: Readonly<Record<string, Program>> = {
  chkconfig: switchAtBoot,
  'rc-service': rcService,
  'rc-status': rcStatus,
  'rc-update': rcUpdate,
  service,
  'update-rc.d': switchAtBoot,
};
