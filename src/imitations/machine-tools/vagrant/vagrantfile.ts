// Parses a Vagrantfile into the machines that it defines.

import { noteUnchecked } from '../../../simulation/runtime/unchecked';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { noInput } from '../../../simulation/unix/process';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import type { Block, Hash, RubyObject, Value } from '../../guests/languages/ruby/values';
import { isTrue, rubyObjectOf, rubyToArray, rubyToString } from '../../guests/languages/ruby/values';
import type { CommandResult, ProjectWorld } from './ruby-world';
import { NeedsCommand, runFile } from './ruby-world';

export const version = '2.4.9';

/** A call such as `network "private_network", ip: "10.0.0.2"`. Its options and the settings of its block are in `settings`. */
export interface Call {
  readonly name: string;
  readonly values: readonly Value[];
  readonly settings: Settings;
  /** The block of a `define` or `provider` call, which runs after the rest of the file. */
  readonly block: Block | undefined;
}

/**
 * A part of the Vagrant configuration, such as `config.vm`. It accepts any setting or call, because plugins add their
 * own.
 */
export class Settings implements RubyObject {
  readonly calls: Call[] = [];

  constructor(readonly values: Hash = new Map()) {}

  send(name: string, given: Value[], block?: Block): Value {
    if (name.endsWith('=')) this.values.set(name.slice(0, -1), given[0] ?? null);
    else if (given.length === 0 && !block) return this.values.get(name) ?? this.part(name);
    else {
      const options = given.at(-1);
      const hasOptions = options instanceof Map;
      const settings = new Settings(new Map(hasOptions ? options : []));
      this.calls.push({ name, values: hasOptions ? given.slice(0, -1) : given, settings, block });
      if (name !== 'define' && name !== 'provider') block?.(settings);
    }
    return null;
  }

  part(name: string): Settings {
    const known = this.values.get(name);
    const part = known instanceof Settings ? known : new Settings();
    this.values.set(name, part);
    return part;
  }

  /** Returns a setting as a string, or undefined if it isn't set. */
  text(name: string): string | undefined {
    const value = this.values.get(name) ?? null;
    return value === null || value instanceof Settings ? undefined : rubyToString(value);
  }
}

export interface Machine {
  readonly name: string;
  readonly isPrimary: boolean;
  readonly startsAlone: boolean;
  readonly box: string | undefined;
  readonly hostname: string | undefined;
  /** One entry per network other than the NAT network: its address, if the Vagrantfile gives one. */
  readonly addresses: readonly (string | undefined)[];
  /** The forwarded ports, from host port to guest port. */
  readonly ports: ReadonlyMap<string, string>;
  /** The synced folders, from guest path to host path. */
  readonly folders: ReadonlyMap<string, string>;
  readonly cpus: string | undefined;
  readonly megabytes: string | undefined;
  readonly provisioners: readonly Call[];
  readonly managesHosts: boolean;
  readonly triggers: readonly Call[];
}

export interface Project {
  readonly folder: string;
  readonly machines: readonly Machine[];
}

/** Returns the CPUs and memory from the VirtualBox provider blocks, or else from the first provider's. */
function hardwareOf(providers: readonly Call[]): Pick<Machine, 'cpus' | 'megabytes'> {
  const kinds = providers.map(({ values }) => values[0]);
  const kind = kinds.includes('virtualbox') ? 'virtualbox' : kinds[0];
  const all = new Settings();
  for (const { values, block } of providers) if (values[0] === kind) block?.(all, new Settings());
  const words = all.calls
    .filter(({ name }) => name === 'customize')
    .flatMap(({ values }) => rubyToArray(values.at(-1)));
  const of = (name: string) =>
    words.includes(`--${name}`) ? rubyToString(words[words.lastIndexOf(`--${name}`) + 1]) : all.text(name);
  return { cpus: of('cpus'), megabytes: of('memory') };
}

/**
 * Maps host ports to a machine's ports, including SSH. With `auto_correct`, a port that an earlier machine has `taken`
 * moves to 2200 or above.
 */
function portsOf(forwarded: readonly Call[], taken: Set<string>): Map<string, string> {
  const ports = new Map<string, string>();
  const add = (wanted: string, guest: string, moves: boolean): void => {
    let port = wanted;
    for (let next = 2_200; moves && taken.has(port); next++) port = String(next);
    taken.add(port);
    ports.set(port, guest);
  };
  for (const { settings } of forwarded) {
    const [host = '', guest = ''] = [settings.text('host'), settings.text('guest')];
    if (settings.text('protocol') === 'udp') ports.set(host, guest);
    else add(host, guest, settings.text('auto_correct') === 'true');
  }
  if (![...ports.values()].includes('22')) add('2222', '22', true);
  return ports;
}

/**
 * Builds a machine's configuration. Its own settings override the common ones, and its own calls come after the common
 * calls.
 */
function machineOf(
  name: string,
  defines: readonly Call[],
  common: Settings,
  folder: string,
  taken: Set<string>,
): Machine {
  const own = new Settings();
  for (const { block } of defines) block?.(own);
  const both = [common, own];
  const text = (part: string, setting: string) => own.part(part).text(setting) ?? common.part(part).text(setting);
  const calls = (kind: string) => both.flatMap((one) => one.part('vm').calls).filter((one) => one.name === kind);
  const used = (one: Call) => !isTrue(one.settings.values.get('disabled'));
  const networks = calls('network').filter(used);
  const forwarded = networks.filter(({ values }) => values[0] === 'forwarded_port');
  const folders = new Map([['/vagrant', folder]]);
  for (const one of calls('synced_folder')) {
    const target = normalizePath(rubyToString(one.values[1]));
    if (used(one)) folders.set(target, normalizePath(rubyToString(one.values[0]), folder));
    else folders.delete(target);
  }
  const options = new Map(defines.flatMap(({ settings }) => [...settings.values]));
  return {
    name,
    isPrimary: isTrue(options.get('primary')),
    startsAlone: options.get('autostart') !== false,
    box: text('vm', 'box'),
    hostname: text('vm', 'hostname') ?? text('vm', 'host_name'),
    addresses: networks.filter((one) => !forwarded.includes(one)).map(({ settings }) => settings.text('ip')),
    ports: portsOf(forwarded, taken),
    folders,
    ...hardwareOf(calls('provider')),
    provisioners: calls('provision'),
    managesHosts: text('hostmanager', 'enabled') === 'true',
    triggers: both.flatMap((one) => one.part('trigger').calls),
  };
}

function machinesIn(file: string, project: ProjectWorld): Machine[] {
  const blocks: (Block | undefined)[] = [];
  const taken = new Set<string>();
  const platform = { 'linux?': () => true, 'windows?': () => false, 'darwin?': () => false, 'wsl?': () => false };
  runFile(file, project, {
    Vagrant: rubyObjectOf({
      configure: (_, block) => blocks.push(block),
      require_version: () => null,
      // Every plugin counts as installed, because the simulation accepts all their settings.
      'has_plugin?': () => true,
    }),
    'Vagrant::VERSION': version,
    'Vagrant::Util::Platform': rubyObjectOf(platform),
  });
  const common = new Settings();
  for (const block of blocks) block?.(common);
  const defines = common.part('vm').calls.filter(({ name }) => name === 'define');
  const nameOf = ({ values }: Call) => rubyToString(values[0]);
  const names = defines.length > 0 ? new Set(defines.map(nameOf)) : ['default'];
  const asked = project.words.filter((word) => [...names].includes(word));
  return [...names].map((name) => {
    const own = defines.filter((one) => nameOf(one) === name);
    try {
      return machineOf(name, own, common, project.folder, taken);
    } catch (thrown) {
      // Ignores errors in machines that the command doesn't name. Vagrant doesn't evaluate their blocks, which may need
      // a file that doesn't exist yet.
      if (thrown instanceof NeedsCommand || asked.length === 0 || asked.includes(name)) throw thrown;
      return machineOf(name, [], common, project.folder, taken);
    }
  });
}

/** Finds the Vagrantfile in the current folder or one of its parents. */
function fileFor({ fs, env, cwd }: Process): string | undefined {
  const names = env.get('VAGRANT_VAGRANTFILE')?.split('\n') ?? ['Vagrantfile', 'vagrantfile'];
  for (let at = normalizePath(env.get('VAGRANT_CWD') ?? '.', cwd); ; at = normalizePath('..', at)) {
    const file = names.map((name) => normalizePath(name, at)).find((path) => fs.exists(path));
    if (file !== undefined || at === '/') return file;
  }
}

/** The maximum number of shell commands that one Vagrantfile may run. */
const mostCommands = 50;

/**
 * Loads the Vagrant project that contains the current folder, or returns undefined if there is none. Throws for an
 * invalid Vagrantfile.
 */
export function* projectOf(process: Process): Run<Project | undefined> {
  const file = fileFor(process);
  if (file === undefined) return undefined;
  const folder = normalizePath('..', file);
  noteUnchecked(process.sim, 'language', 'Ruby');
  const results = new Map<string, CommandResult>();
  while (results.size <= mostCommands) {
    const printed: string[] = [];
    try {
      const machines = machinesIn(file, { process, folder, words: process.argv.slice(1), results, printed });
      process.stdout(printed.join(''));
      return { folder, machines };
    } catch (thrown) {
      if (!(thrown instanceof NeedsCommand)) {
        process.stdout(printed.join(''));
        throw thrown;
      }
      let output = '';
      const stdout = (text: string) => {
        output += text;
      };
      const status = yield* call(
        derive(process, { argv: ['sh', '-c', thrown.command], cwd: folder, stdin: noInput, stdout }),
      );
      results.set(thrown.command, { status, output });
    }
  }
  throw new Error(`the Vagrantfile runs more than ${mostCommands} commands`);
}
