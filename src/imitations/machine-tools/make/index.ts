import type { Process, Program } from '../../../simulation/unix';
import { findProgram } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { readOptions } from '../../../simulation/unix/options';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import { builtins } from '../../../simulation/unix/shell/builtins/builtins';
import { hasOutlived } from '../../../simulation/unix/shell/interruption';
import { inFront, startJob } from '../../../simulation/unix/shell/jobs';
import type { Command, Rule } from './makefile';
import { Makefile } from './makefile';
import { MakeError, stemOf } from './variables';
import { splitMakeWords } from './words';

interface Wanted {
  /** True for `make -n`, which prints the commands without running them. */
  readonly isDry: boolean;
  readonly isSilent: boolean;
  readonly ignoresErrors: boolean;
  readonly makesAll: boolean;
}

/** The error that ends `make` after Ctrl-C. */
class Interrupt extends MakeError {}

/** Returns the program of a recipe line that is simple enough for `make` to run without a shell. */
function plainProgram(argv: readonly string[]): string | undefined {
  const [shell, flags, line = ''] = argv;
  if (shell !== '/bin/sh' || flags !== '-c' || /[#;"*?[\]&|<>(){}$`^~!\n]/.test(line)) return undefined;
  const name = /^[^\s='\\]+(?=\s|$)/.exec(line)?.[0];
  return name === undefined || builtins.has(name) || /^(?:case|for|if|while)$/.test(name) ? undefined : name;
}

/** Builds targets according to a Makefile's rules. */
class Maker {
  readonly #made = new Map<string, boolean>();
  /** True once a recipe command has run. */
  worked = false;

  constructor(
    private readonly makefile: Makefile,
    private readonly process: Process,
    private readonly wanted: Wanted,
    /** The prefix of messages: `make`, or `make[1]` in a sub-make. */
    private readonly name: string,
  ) {}

  #modified(target: string): number | undefined {
    return this.process.fs.stat(normalizePath(target, this.process.cwd))?.modified;
  }

  /** Returns true if a target is `.PHONY`, so that its recipe always runs. */
  #isPhony(target: string): boolean {
    return this.makefile.rules.get('.PHONY')?.needs.includes(target) ?? false;
  }

  /** Finds a target's own rule or a matching pattern rule, and returns it with the stem that `%` matched. */
  #ruleFor(target: string): readonly [Rule, string] | undefined {
    const own = this.makefile.rules.get(target);
    if (own && own.recipe.length > 0) return [own, own.stem ?? ''];
    for (const [pattern, rule] of this.makefile.rules) {
      const stem = pattern.includes('%') && rule.recipe.length > 0 ? stemOf(pattern, target) : undefined;
      if (stem === undefined) continue;
      const needs = [...(own?.needs ?? []), ...rule.needs.map((need) => need.replace('%', stem))];
      return [{ ...rule, needs }, stem];
    }
    return own ? [own, ''] : this.#isPhony(target) ? [{ needs: [], before: [], recipe: [], own: [] }, ''] : undefined;
  }

  /** Builds a target if it is out of date. Returns true if it was. */
  *make(target: string, above?: string): Run<boolean> {
    const before = this.#made.get(target);
    if (before !== undefined) return before;
    this.#made.set(target, false);
    const [rule, stem] = this.#ruleFor(target) ?? [];
    if (!rule) {
      if (this.#modified(target) !== undefined) return false;
      throw new MakeError(
        `*** No rule to make target '${target}'${above === undefined ? '' : `, needed by '${above}'`}.  Stop.`,
      );
    }
    const { variables } = this.makefile;
    const restores = [variables.within({ '@': target, '*': stem ?? '' })];
    // Pattern-specific variables apply to every target that matches the pattern.
    const own = [...this.makefile.rules].flatMap(([pattern, one]) =>
      stemOf(pattern, target) === undefined ? [] : one.own,
    );
    for (const { name, operator, text, isExported } of own) {
      if (isExported && !variables.exported.has(name)) {
        variables.exported.add(name);
        restores.push(() => variables.exported.delete(name));
      }
      const origin = variables.get(name)?.origin;
      if (origin === 'command line' || (origin && operator === '?=')) continue;
      restores.push(variables.within({ [name]: yield* variables.value(name) }));
      const value = yield* variables.expand(text);
      const former = operator === '+=' ? `${yield* variables.value(name)} ` : '';
      restores.push(variables.within({ [name]: former + value }));
    }
    const time = this.#modified(target);
    let isOld = time === undefined || this.wanted.makesAll || this.#isPhony(target);
    const newer: string[] = [];
    for (const need of rule.needs)
      if ((yield* this.make(need, target)) || (this.#modified(need) ?? 0) > (time ?? 0)) newer.push(need);
    for (const need of rule.before) yield* this.make(need, target);
    isOld ||= newer.length > 0;
    if (isOld) {
      const needs = [...new Set(rule.needs)];
      const names = {
        '<': needs[0] ?? '',
        '^': needs.join(' '),
        '+': rule.needs.join(' '),
        '?': newer.join(' '),
      };
      restores.push(
        variables.within({ ...names, '@D': target.replace(/\/?[^/]*$/, '') || '.', '@F': target.replace(/^.*\//, '') }),
      );
      yield* this.#recipe(target, rule.recipe);
    }
    for (const restore of restores.reverse()) restore();
    this.#made.set(target, isOld);
    return isOld;
  }

  *#recipe(target: string, recipe: readonly Command[]): Run<void> {
    const { variables, rules } = this.makefile;
    const silent = rules.get('.SILENT')?.needs;
    const isSilent = this.wanted.isSilent || silent?.length === 0 || silent?.includes(target);
    const asOne = rules.has('.ONESHELL') && recipe.length > 0;
    const commands = asOne
      ? [
          {
            ...recipe[0]!,
            text: recipe.map(({ text }, at) => (at > 0 ? text.replace(/^\s*[@+-]*/, '') : text)).join('\n'),
          },
        ]
      : recipe;
    // All recipe lines are expanded before the first one runs.
    const lines: { readonly command: Command; readonly text: string }[] = [];
    for (const command of commands) {
      variables.place = `${command.file}:${command.line}`;
      const text = yield* variables.expand(command.text);
      // A variable may expand to several lines, each with its own `@`, `+` or `-` prefix.
      for (const one of asOne ? [text] : text.split(/(?<!\\)\n/)) lines.push({ command, text: one });
    }
    for (const { command, text } of lines) {
      const [, signs = '', line = ''] = /^([\s@+-]*)(.*)$/s.exec(text) ?? [];
      if (line.trim() === '') continue;
      this.worked = true;
      if (this.wanted.isDry || !(isSilent || signs.includes('@'))) this.process.stdout(`${line}\n`);
      if (this.wanted.isDry && !signs.includes('+') && !/\$[({]MAKE[)}]/.test(command.text)) continue;
      const argv = yield* variables.commandLine(line);
      if (rules.has('.EXPORT_ALL_VARIABLES')) variables.exported.add('*');
      const env = yield* variables.environment();
      const place = `[${command.file}:${command.line}: ${target}]`;
      const status = yield* this.#run(argv, env, place);
      if (status === 0) continue;
      const message = `${place} Error ${status}`;
      if (!signs.includes('-') && !this.wanted.ignoresErrors) throw new MakeError(`*** ${message}`);
      this.process.stderr(`${this.name}: ${message} (ignored)\n`);
    }
  }

  /** Runs one recipe line. After Ctrl-C, waits for the line to finish and then throws. */
  *#run(argv: readonly string[], env: Map<string, string>, place: string): Run {
    const { process, name } = this;
    const program = plainProgram(argv);
    const found = program && findProgram(derive(process, { env, argv: splitMakeWords(argv[2]!) }), program);
    if (typeof found === 'string') {
      process.stderr(
        `${name}: ${program}: ${found === 'denied' ? 'Permission denied' : 'No such file or directory'}\n`,
      );
      return 127;
    }
    const { signals, stdin } = process;
    const { handler } = signals;
    let isInterrupted = false;
    signals.handler = (number, press) => {
      if (number !== 2 || !press || signals.ignoresCtrlC) return false;
      isInterrupted = true;
      return true;
    };
    const job = startJob((own) => call(own, name), process, { argv, env, stdin });
    yield* inFront([job], process);
    if (handler) signals.handler = handler;
    else delete signals.handler;
    if (!isInterrupted) return job.code!;
    const how = job.code === 130 && !hasOutlived(job) ? 'Interrupt' : `Error ${job.code}`;
    throw new Interrupt(job.code === 0 ? '' : `*** ${place} ${how}`);
  }
}

const longOptions: Readonly<Record<string, string>> = {
  'always-make': 'B',
  directory: 'C',
  'dry-run': 'n',
  'environment-overrides': 'e',
  file: 'f',
  'ignore-errors': 'i',
  jobs: 'j',
  'just-print': 'n',
  'keep-going': 'k',
  makefile: 'f',
  'no-print-directory': 'N',
  quiet: 's',
  recon: 'n',
  silent: 's',
  version: 'v',
};

const optionSpec = { flags: 'BeikNnsvw', values: 'CfjIo', long: longOptions };

function* run(process: Process, words: readonly string[], name: string, level: number): Run {
  const { fs, stdout } = process;
  const options = readOptions(
    words.map((word, at) => (word === '-j' && !/^\d+$/.test(words[at + 1] ?? '') ? '-j0' : word)),
    optionSpec,
  );
  if (options.wrong !== undefined) throw new MakeError(options.wrong);
  if (options.has('v')) {
    stdout('GNU Make 4.4.1\n');
    return 0;
  }
  const makefile = new Makefile(process);
  const { variables } = makefile;
  for (const [variable, value] of process.env) variables.put(variable, value, 'environment');
  // Recipes use `/bin/sh`, not the user's `SHELL`.
  const own = {
    MAKE: 'make',
    SHELL: '/bin/sh',
    '.SHELLFLAGS': '-c',
    CURDIR: process.cwd,
    MAKELEVEL: String(level),
    RM: 'rm -f',
    '.DEFAULT_GOAL': '',
  };
  for (const [variable, value] of Object.entries(own)) variables.put(variable, value, 'file');
  process.env.set('MAKELEVEL', String(level + 1));
  const goals: string[] = [];
  for (const word of options.operands) {
    const [, variable, value = ''] = /^([^\s:=]+):?=(.*)$/s.exec(word) ?? [];
    if (variable === undefined) goals.push(word);
    else variables.put(variable, value, 'command line', true);
  }
  const given = options.operands.filter((word) => !goals.includes(word)).map((word) => word.replace(/[\s\\]/g, '\\$&'));
  variables.put('MAKEFLAGS', '', 'file');
  variables.put('MAKECMDGOALS', goals.join(' '), 'file');
  const files =
    options.values.get('f') ??
    ['GNUmakefile', 'makefile', 'Makefile'].filter((file) => fs.exists(normalizePath(file, process.cwd))).slice(0, 1);
  for (const file of files) yield* makefile.read(file);
  const added = readOptions(splitMakeWords(yield* variables.value('MAKEFLAGS')), optionSpec);
  const has = (letter: string): boolean => options.has(letter) || added.has(letter);
  process.env.set(
    'MAKEFLAGS',
    [[...'BikNns'].filter(has).join(''), ...(given.length > 0 ? ['--', ...given] : [])].join(' '),
  );
  const usual = (yield* variables.value('.DEFAULT_GOAL')) || makefile.first;
  if (goals.length === 0 && usual === undefined)
    throw new MakeError(
      files.length > 0 ? '*** No targets.  Stop.' : '*** No targets specified and no makefile found.  Stop.',
    );
  const maker = new Maker(
    makefile,
    process,
    {
      isDry: options.has('n'),
      isSilent: has('s'),
      ignoresErrors: options.has('i'),
      makesAll: options.has('B'),
    },
    name,
  );
  for (const goal of goals.length > 0 ? goals : [usual!]) {
    maker.worked = false;
    yield* maker.make(goal);
    if (maker.worked || has('s')) continue;
    const isFile = fs.exists(normalizePath(goal, process.cwd)) && (makefile.rules.get(goal)?.recipe.length ?? 0) > 0;
    stdout(isFile ? `${name}: '${goal}' is up to date.\n` : `${name}: Nothing to be done for '${goal}'.\n`);
  }
  return 0;
}

/** Returns the options and variables that a parent `make` passed in MAKEFLAGS, such as `s -- TAG=1\\ 2`. */
function inherited(process: Process): string[] {
  const [letters = '', variables = ''] = (process.env.get('MAKEFLAGS') ?? '').split(/ ?-- (.*)/s);
  const words = variables.match(/(?:\\.|\S)+/gs) ?? [];
  return [...(letters === '' ? [] : [`-${letters}`]), ...words.map((word) => word.replace(/\\(.)/gs, '$1'))];
}

/** Imitates GNU `make`, for Makefiles whose recipes the simulated shell can run. */
export const make: Program = function* (process): Run {
  const level = Number(process.env.get('MAKELEVEL') ?? 0);
  const name = level === 0 ? 'make' : `make[${level}]`;
  const words = [...inherited(process), ...process.argv.slice(1)];
  const at = words.findIndex((word) => /^(?:-C|--directory)/.test(word));
  const given = at < 0 ? undefined : words[at]!.replace(/^(?:-C|--directory=?)/, '') || words[at + 1];
  const cwd = normalizePath(given ?? '.', process.cwd);
  const tells =
    (given !== undefined || level > 0) &&
    !words.some((word) => /^(?:-[a-zA-Z]*[sN]n?|--silent|--quiet|--no-print-directory)$/.test(word));
  if (!process.fs.isFolder(cwd)) {
    process.stderr(`${name}: *** ${given}: No such file or directory.  Stop.\n`);
    return 2;
  }
  if (tells) process.stdout(`${name}: Entering directory '${cwd}'\n`);
  try {
    return yield* run(derive(process, { cwd, env: new Map(process.env) }), words, name, level);
  } catch (error) {
    if (!(error instanceof MakeError)) throw error;
    if (error.message !== '') process.stderr(`${error.place ?? name}: ${error.message}\n`);
    return error instanceof Interrupt ? 130 : 2;
  } finally {
    if (tells) process.stdout(`${name}: Leaving directory '${cwd}'\n`);
  }
};
