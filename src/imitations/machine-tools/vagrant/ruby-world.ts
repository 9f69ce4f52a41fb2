// Gives a Vagrantfile's Ruby code access to the shell's files, environment variables and commands.
import { parse } from 'yaml';
import type { Address } from '../../../simulation/network/ipam/prefix';
import { formatAddress, parseAddress } from '../../../simulation/network/ipam/prefix';
import type { Process } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { Expression } from '../../../simulation/unix/library/expression';
import type { Hash, RubyObject, RubyWorld, Value } from '../../guests/languages/ruby/values';
import { rubyObjectOf, rubyToArray, rubyToString, rubyValueOf } from '../../guests/languages/ruby/values';
import { compiledOnce } from '../../guests/languages/runtime/interpreter';
import { interpreterLibrary } from '../../guests/languages/runtime/library';

/**
 * Thrown when a Vagrantfile needs a command's result. The Ruby interpreter can't wait, so the shell runs the command
 * and the file is evaluated again.
 */
export class NeedsCommand {
  constructor(readonly command: string) {}
}

export interface CommandResult {
  readonly status: number;
  readonly output: string;
}

/** The context in which a project's Ruby files run. */
export interface ProjectWorld {
  readonly process: Process;
  readonly folder: string;
  /** The arguments of the `vagrant` command. */
  readonly words: readonly string[];
  /** The results of the commands that have run so far, by command line. */
  readonly results: ReadonlyMap<string, CommandResult>;
  /** The text that the files print. */
  readonly printed: string[];
}

/** Returns a Ruby `IPAddr` object. Vagrantfiles use it to number their machines' addresses. */
function addressObject({ family, value }: Address): RubyObject {
  const after = (count: Value = 1) => addressObject({ family, value: value + BigInt(Number(count)) });
  return {
    ...rubyObjectOf({ succ: () => after(), '+': ([count]) => after(count) }),
    asText: formatAddress(family, value),
  };
}

/** Runs a Ruby file with the extra constants in `more`. Throws an error that names the line, or a `NeedsCommand`. */
export function runFile(file: string, project: ProjectWorld, more: Readonly<Record<string, Value>>): void {
  const { process, folder, results, printed } = project;
  const { fs, env } = process;
  const at = (path: Value = '', from = folder) =>
    normalizePath(rubyToString(path).replace(/^~(?=\/|$)/, env.get('HOME') ?? '~'), from);
  const read = ([path]: Value[]): string => {
    const text = fs.read(at(path));
    if (text === undefined) throw new Error(`No such file or directory - ${rubyToString(path)}`);
    return text.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');
  };
  const dirname = ([path]: Value[]) =>
    rubyToString(path).replace(/\/?[^/]*$/, '') || (rubyToString(path)[0] === '/' ? '/' : '.');
  const lines = (values: Value[]) =>
    (values.length > 0 ? values.flatMap(rubyToArray) : ['']).map((one) => rubyToString(one).replace(/\n?$/, '\n'));
  const write = ([path, text]: Value[]): number => {
    fs.write(at(path), rubyToString(text));
    return rubyToString(text).length;
  };
  const opened = (path: Value, mode: string): RubyObject => {
    if (/^w/.test(mode)) fs.write(at(path), '');
    const add = (texts: Value[]) => write([path, (fs.read(at(path)) ?? '') + texts.map(rubyToString).join('')]);
    return rubyObjectOf({
      read: () => read([path]),
      write: add,
      print: add,
      puts: (all) => add(lines(all)),
      close: () => null,
    });
  };
  const exists = ([path]: Value[]) => fs.exists(at(path));
  const isFolder = ([path]: Value[]) => fs.isFolder(at(path));
  const makeFolder = ([path]: Value[]) => {
    fs.makeFolder(at(path));
    return 0;
  };
  const yaml = ([text]: Value[]) => rubyValueOf(parse(rubyToString(text), { version: '1.1' }));
  const yamlFile = (values: Value[]) => yaml([read(values)]);
  const result = (values: Value[]): CommandResult => {
    const command = values.map(rubyToString).join(' ');
    const known = results.get(command);
    if (!known) throw new NeedsCommand(command);
    return known;
  };
  const print = (texts: Value[]) => {
    printed.push(...texts.map(rubyToString));
    return null;
  };
  const fail = (values: Value[]) => {
    throw new Error(rubyToString(values.at(-1) ?? 'the file ends here'));
  };
  const loaded = new Set<string>();
  const run = (path: string) => {
    if (loaded.has(path)) return false;
    loaded.add(path);
    ruby.run(compiledOnce(ruby.program), path, read([path]), world);
    return true;
  };
  const load = ([path]: Value[]) => run(fs.exists(at(path)) ? at(path) : `${at(path)}.rb`);
  const readlines = (values: Value[]) => read(values).match(/.*\n|.+/g) ?? [];
  const files = rubyObjectOf({
    'exist?': exists,
    'exists?': exists,
    'file?': (values) => exists(values) && !isFolder(values),
    'directory?': isFolder,
    read,
    readlines,
    foreach: (values, block) => readlines(values).map((line) => (block ? block(line) : line)),
    write,
    open: ([path = '', mode = 'r'], block) => (block ?? ((file) => file))(opened(path, rubyToString(mode))),
    join: (parts) => parts.map(rubyToString).join('/').replace(/\/+/g, '/'),
    dirname,
    basename: ([path]) => rubyToString(path).replace(/^.*\//, ''),
    expand_path: ([path, from]) => at(path, at(from)),
    absolute_path: ([path]) => at(path),
  });
  const constants: Record<string, Value> = {
    ARGV: [...project.words],
    ENV: new Map(env) as Hash,
    RUBY_PLATFORM: 'x86_64-linux',
    'RbConfig::CONFIG': new Map([
      ['host_os', 'linux-gnu'],
      ['host_cpu', 'x86_64'],
    ]),
    // `is_a?` calls a class's `has?` to check whether a value is an instance.
    Array: rubyObjectOf({
      new: (values) => (values.length === 0 ? [] : fail(["Array.new with a size isn't simulated"])),
      'has?': ([value]) => Array.isArray(value),
    }),
    Hash: rubyObjectOf({ new: () => new Map(), 'has?': ([value]) => value instanceof Map }),
    Integer: rubyObjectOf({ 'has?': ([value]) => Number.isInteger(value) }),
    String: rubyObjectOf({ 'has?': ([value]) => typeof value === 'string' }),
    IPAddr: rubyObjectOf({
      new: ([text]) => {
        const address = parseAddress(rubyToString(text));
        return address ? addressObject(address) : fail([`IPAddr of ${rubyToString(text)} isn't simulated`]);
      },
    }),
    File: files,
    IO: files,
    Dir: rubyObjectOf({ pwd: () => folder, home: () => at('~'), 'exist?': isFolder, mkdir: makeFolder }),
    FileUtils: rubyObjectOf({ mkdir_p: makeFolder }),
    JSON: rubyObjectOf({ parse: ([text]) => rubyValueOf(JSON.parse(rubyToString(text))) }),
    YAML: rubyObjectOf({ load: yaml, safe_load: yaml, load_file: yamlFile, safe_load_file: yamlFile }),
  };
  const world: RubyWorld = {
    names: new Map(Object.entries({ ...constants, ...more })),
    kernel: rubyObjectOf({
      // Requiring a library always succeeds, since the simulated parts are built in. Only paths are loaded.
      require: (values) => (/^\.{0,2}\//.test(rubyToString(values[0])) ? load(values) : true),
      require_relative: load,
      load,
      __dir__: () => folder,
      puts: (values) => print(lines(values)),
      warn: (values) => print(lines(values)),
      print,
      raise: fail,
      abort: fail,
      exit: () => fail([]),
      lambda: (_, block) => block ?? null,
      proc: (_, block) => block ?? null,
      Array: ([value]) => rubyToArray(value),
      Integer: ([value]) =>
        /^\s*-?\d+\s*$/.test(rubyToString(value)) ? Number(value) : fail([`invalid value for Integer(): ${value}`]),
      '`': (values) => result(values).output,
      system(values) {
        const { status, output } = result(values);
        print([output]);
        return status === 0;
      },
    }),
    regexp(source, ignoreCase) {
      const expression = Expression.of(`(?m)${source}`, { first: true, ignoreCase });
      return { send: () => undefined, find: (text, from) => expression.find(text, from) };
    },
  };
  const { ruby } = interpreterLibrary();
  run(file);
}
