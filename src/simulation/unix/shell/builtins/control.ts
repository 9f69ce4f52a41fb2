import { whyUnread } from '../../files';
import { normalizePath } from '../../files/file-system';
import { hasWindow } from '../../input';
import { substitutionAt } from '../../piped-files';
import { changedMode, validMode } from '../../programs/files/chmod';
import { evaluateTest, fileTest } from '../../programs/files/test-program';
import { readFileText } from '../../programs/given';
import { dashEchoOutput, echoOutput } from '../../programs/text/printf';
import type { Run } from '../../run-command';
import { derive } from '../../run-command';
import { onPath } from '../../search-path';
import { toolName } from '../../table';
import { functionText, inCallFrame, isDash } from '../bash';
import { filesWith, isOpenAs, isSet } from '../conditional';
import { Exit, FunctionReturn, LoopControl } from '../control';
import { startCoprocess } from '../coprocess';
import { glob } from '../expansion/glob';
import type { Shell } from '../shell';
import { ShellSyntaxError } from '../syntax';
import { legible } from '../trace';
import { exitTrap, signalName, signalOf, signalTable } from '../traps';
import { readWhole } from './read';
import { ulimit } from './ulimit';

const binary = /^(?:=|==|!=|<|>|-(?:eq|ne|lt|le|gt|ge|nt|ot|ef|a|o))$/;

/** Returns bash's error message for malformed `test` arguments, which an empty variable usually causes. */
function misfit(words: readonly string[]): string | undefined {
  const [first = '', second = ''] = words;
  if (words.length === 2 && !/^(?:!|-[a-zA-Z])$/.test(first)) return `${first}: unary operator expected`;
  if (words.length === 3 && !binary.test(second) && !/^[!(]$/.test(first)) return `${second}: binary operator expected`;
  const counted = words.length === 3 && /^-(?:eq|ne|[lg][te])$/.test(second) ? words : [];
  // Spaces may follow a number, but the carriage return of a Windows line ending may not.
  const returned = counted.find((word) => word.endsWith('\r'));
  if (returned !== undefined) return `${returned}: integer expression expected`;
  if (words.length > 4 && !words.some((word) => /^(?:-a|-o|!|\()$/.test(word))) return 'too many arguments';
  return undefined;
}

function* tested(name: 'test' | '[', words: readonly string[], shell: Shell): Run {
  const wrong =
    shell.isBash && (name === 'test' || words.at(-1) === ']')
      ? misfit(name === '[' ? words.slice(0, -1) : words)
      : undefined;
  if (wrong !== undefined) {
    shell.complain(`${name}: ${wrong}`);
    return 2;
  }
  const equals = words.indexOf('==');
  if (equals > 0 && isDash(shell)) {
    shell.complain(`${name}: ${words[equals - 1]}: unexpected operator`);
    return 2;
  }
  const isTerminal = (descriptor: number) => shell.fds.get(descriptor)?.terminal ?? false;
  // Only the shell can answer tests such as `-v NAME`, so they are rewritten to `-n` with a non-empty or empty string.
  const isOption = shell.isBash && words[0] === '-o' && /^[a-z]+$/.test(words[1] ?? '');
  const asked = isOption ? ['-n', shell.options.has(words[1]!) ? 'on' : '', ...words.slice(2)] : [...words];
  for (const [at, word] of words.entries()) {
    if (!/^-[vpf]$/.test(word) || !/^(?:!|\(|-[ao]|)$/.test(words[at - 1] ?? '')) continue;
    const operand = words[at + 1] ?? '';
    if (isOpenAs(word, operand, shell)) asked[at] = '-n';
    if (word === '-v' && shell.isBash && /^\w/.test(operand))
      asked.splice(at, 2, '-n', (yield* isSet(operand, shell)) ? 'set' : '');
  }
  const named = words.filter((_, at) => /^-[efrs]$/.test(words[at - 1] ?? ''));
  for (const [at, word] of words.entries())
    if (fileTest.test(words[at - 1] ?? '')) shell.process.dependsOn?.(normalizePath(word, shell.cwd));
  return evaluateTest(name, asked, yield* filesWith(named, shell), shell.cwd, isTerminal, (text) => {
    if (shell.isBash || isDash(shell)) shell.complain(`${name}: ${text.replace(/^sh: |\n$/g, '')}`);
    else shell.err(text);
  });
}

function number(shell: Shell, word: string | undefined, fallback: number): number {
  if (word === undefined) return fallback;
  if (!/^[+-]?\d+$/.test(word)) shell.fail(`Illegal number: ${word}`);
  return Number(word);
}

/**
 * A no-op for builtins that configure bash's prompt, such as `complete` and `bind`, so that sourced scripts that use
 * them continue.
 */
const forPrompt = (_: readonly string[], shell: Shell): number => (shell.isBash ? 0 : 127);

/** Runs the text of `eval` or a sourced file. In bash, a syntax error ends only that text. */
function* inner(text: string, shell: Shell, from?: string): Run {
  shell.substitutions++;
  try {
    return yield* shell.script(text);
  } catch (error) {
    if (!shell.isBash || !(error instanceof ShellSyntaxError)) throw error;
    if (from !== undefined) shell.within = `${from}: `;
    try {
      return shell.told(error);
    } finally {
      shell.within = '';
    }
  } finally {
    shell.substitutions--;
  }
}

function* source(words: readonly string[], shell: Shell): Run {
  const [file, ...parameters] = words;
  if (file === undefined) return 2;
  shell.process.dependsOn?.(normalizePath(file, shell.cwd));
  const open = file === '/dev/stdin' ? shell.fds.get(0) : substitutionAt(file, shell.fds);
  const content =
    open || file === '/dev/stdin'
      ? yield* readWhole(open?.source, shell)
      : readFileText(shell.process.fs, normalizePath(file, shell.cwd));
  if (content === undefined) {
    if (shell.process.anyFile) return 0;
    const why = `.: line 0: can't open '${file}': ${whyUnread(shell.process.fs, normalizePath(file, shell.cwd))}`;
    if (!shell.isBash) shell.fail(why);
    shell.complain(why);
    return 1;
  }
  const before = shell.parameters;
  if (parameters.length > 0) shell.parameters = parameters;
  try {
    return yield* inCallFrame('source', file, shell, () => inner(content, shell));
  } catch (error) {
    if (error instanceof FunctionReturn) return error.code;
    throw error;
  } finally {
    if (parameters.length > 0) shell.parameters = before;
  }
}

/** Implements `. FILE`. Dash looks up a name without a slash only in PATH. */
function dot(words: readonly string[], shell: Shell): Run {
  const [file, ...parameters] = words;
  if (file === undefined || file.includes('/') || !shell.shopts.has('dash_dot')) return source(words, shell);
  const paths = (shell.variables.text('PATH')?.split(':') ?? []).map((folder) => `${folder || '.'}/${file}`);
  const found = paths.find((path) => shell.process.fs.stat(normalizePath(path, shell.cwd))?.kind === 'file');
  return source([found ?? shell.fail(`.: ${file}: not found`, 2), ...parameters], shell);
}

/** Implements `eval`: joins the arguments and runs them as a script. */
export function* evaluate(words: readonly string[], shell: Shell): Run {
  const text = words.join(' ');
  if (text.split('\n').every((line) => /^\s*(?:#|$)/.test(line))) return 0;
  const { linesBefore } = shell;
  shell.linesBefore = shell.line - 1;
  try {
    return yield* inner(text, shell, 'eval');
  } finally {
    shell.linesBefore = linesBefore;
  }
}

function place(shell: Shell, name: string): string | undefined {
  if (name.includes('/'))
    return shell.process.fs.exists(normalizePath(name, shell.cwd)) || shell.process.hasTool(toolName(name))
      ? name
      : undefined;
  const process = derive(shell.process, { env: shell.variables.environment() });
  return onPath(process, name) ?? (shell.process.hasTool(name) ? shell.process.placeOf(name) : undefined);
}

const keywords = new Set(
  '! [[ ]] { } case coproc do done elif else esac fi for function if in select then time until while'.split(' '),
);

/** Classifies a name as `type -t` does. Returns undefined for an unknown name. */
function kindOf(name: string, shell: Shell): 'alias' | 'keyword' | 'function' | 'builtin' | 'file' | undefined {
  if (shell.aliases.has(name)) return 'alias';
  if (shell.isBash && keywords.has(name)) return 'keyword';
  if (shell.functions.has(name)) return 'function';
  if (shell.builtinNames.includes(name)) return 'builtin';
  return place(shell, name) === undefined ? undefined : 'file';
}

/** Prints what each name refers to, for `type` and `command -v`. */
function about(words: readonly string[], shell: Shell, short: boolean): number {
  let status = 0;
  for (const name of words) {
    const kind = kindOf(name, shell);
    const alias = shell.aliases.get(name);
    const path = place(shell, name);
    const long = {
      alias: shell.isBash ? `${name} is aliased to \`${alias}'` : `${name} is an alias for ${alias}`,
      keyword: `${name} is a shell keyword`,
      function: `${name} is a function`,
      builtin: `${name} is a shell builtin`,
      file: `${name} is ${path}`,
    };
    if (kind === undefined) {
      if (!short && shell.isBash) shell.complain(`type: ${name}: not found`);
      else if (!short) shell.err(`${name}: not found\n`);
      status = shell.isBash ? 1 : 127;
    } else if (!short)
      shell.out(
        `${long[kind]}\n${kind === 'function' && shell.isBash ? functionText(shell.functions.get(name)!) : ''}`,
      );
    else if (kind === 'alias') shell.out(`alias ${name}='${alias}'\n`);
    else shell.out(`${kind === 'file' ? path : name}\n`);
  }
  // In bash, `command -v` succeeds if it finds at least one of the names.
  return short && shell.isBash && words.some((name) => kindOf(name, shell)) ? 0 : status;
}

/** Implements `type [-tpPa] NAME...`, which shows what each name refers to. */
function type(words: readonly string[], shell: Shell): number {
  const letters = shell.isBash ? words.filter((word) => /^-[atpPf]+$/.test(word)).join('') : '';
  if (letters === '') return about(words, shell, false);
  let status = 0;
  for (const name of words.filter((word) => !/^-[atpPf]+$/.test(word))) {
    const kind = kindOf(name, shell);
    const path = place(shell, name);
    if (letters.includes('t')) {
      if (kind !== undefined) shell.out(`${kind}\n`);
    } else if (letters.includes('P') || kind === 'file') {
      if (path !== undefined) shell.out(letters.includes('a') ? `${name} is ${path}\n` : `${path}\n`);
    } else if (letters.includes('a')) about([name], shell, false);
    if (kind === undefined) status = 1;
  }
  return status;
}

function* command(words: readonly string[], shell: Shell): Run {
  const [option, ...rest] = words;
  if (option === '-v') return about(rest, shell, true);
  if (option === '-V') return about(rest, shell, false);
  const plain = option === '-p' || option === '--' ? rest : words;
  return plain.length === 0 ? 0 : yield* shell.dispatch(plain, true);
}

function trap(words: readonly string[], shell: Shell): number {
  const [action, ...conditions] = words[0] === '--' ? words.slice(1) : words;
  if (action === undefined || (shell.isBash && action === '-p')) {
    const wanted = conditions.map((word) => word.toUpperCase().replace(/^SIG/, ''));
    for (const [name, text] of new Map([...shell.outerTraps, ...shell.traps])) {
      const isSignal = !/^(?:EXIT|ERR|DEBUG|RETURN)$/.test(name);
      if (wanted.length > 0 && !wanted.includes(name)) continue;
      shell.out(`trap -- '${text.replaceAll("'", "'\\''")}' ${isSignal && shell.isBash ? 'SIG' : ''}${name}\n`);
    }
    return 0;
  }
  if (action === '-l') {
    if (shell.isBash) shell.out(signalTable());
    return 0;
  }
  shell.outerTraps = new Map();
  const names = conditions.length === 0 ? [action] : conditions;
  let status = 0;
  for (const word of names) {
    const moment = word.toUpperCase();
    if (shell.isBash ? /^(ERR|DEBUG|RETURN)$/.test(moment) : moment === 'ERR' && !isDash(shell)) {
      if (conditions.length === 0 || action === '-') shell.traps.delete(moment);
      else shell.traps.set(moment, action);
      if (moment === 'ERR') shell.errorTrapDepth = shell.inFunction;
      continue;
    }
    const signal = signalOf(word);
    if (signal === undefined) {
      shell.complain(`trap: ${word}: invalid signal specification`);
      status = 1;
    } else if (conditions.length === 0 || action === '-') shell.traps.delete(signalName(signal));
    else shell.traps.set(signalName(signal), action);
  }
  return status;
}

/** Changes the directory for `pushd` and `popd`, and prints the directory stack. */
function entered(target: string, shell: Shell): number {
  shell.variables.set('OLDPWD', shell.cwd);
  shell.variables.set('PWD', target);
  shell.cwd = target;
  shell.out(`${foldersText(shell)}\n`);
  return 0;
}

function foldersText(shell: Shell): string {
  const home = shell.variables.text('HOME');
  return [shell.cwd, ...shell.folders.toReversed()]
    .map((path) => (home && (path === home || path.startsWith(`${home}/`)) ? `~${path.slice(home.length)}` : path))
    .join(' ');
}

/** Formats a umask as the permissions that it allows, such as `u=rwx,g=rx,o=rx`. */
const symbolic = (mask: number): string =>
  [...'ugo']
    .map((who, at) => `${who}=${[...'rwx'].filter((_, bit) => !((mask >> (6 - 3 * at)) & (4 >> bit))).join('')}`)
    .join(',');

/** Handles `break` or `continue` outside a loop. */
function outside(name: string, shell: Shell): number {
  if (shell.isBash) shell.complain(`${name}: only meaningful in a \`for', \`while', or \`until' loop`);
  return 0;
}

/** The builtins for control flow, command lookup and the working directory. */
export const controlBuiltins: Readonly<Record<string, (words: readonly string[], shell: Shell) => Run | number>> = {
  ':'() {
    return 0;
  },
  true() {
    return 0;
  },
  false() {
    return 1;
  },
  *exit([word], shell) {
    if (shell.interactive && /^bash$|\/bash$/.test(shell.name) && !shell.process.outside) shell.err('exit\n');
    const code = number(shell, word, shell.leavingWith ?? shell.status) & 255;
    // Inside a function, bash runs the EXIT trap immediately, so the call's redirections still apply.
    throw new Exit((shell.isBash && shell.inFunction > 0 ? yield* exitTrap(shell, code) : undefined) ?? code, true);
  },
  logout(words, shell) {
    if (!shell.isBash || !hasWindow(shell.process)) return shell.external(['logout', ...words], false);
    if (shell.shopts.has('login_shell') && shell.depth === 0)
      throw new Exit(number(shell, words[0], shell.status) & 255, true);
    shell.complain("logout: not login shell: use `exit'");
    return 1;
  },
  return([word], shell) {
    if (shell.isBash && shell.frames.length < 2 && shell.inFunction === 0) {
      shell.complain("return: can only `return' from a function or sourced script");
      return 2;
    }
    throw new FunctionReturn(number(shell, word, shell.status) & 255);
  },
  break([word], shell) {
    if (shell.loops === 0) return outside('break', shell);
    throw new LoopControl('break', number(shell, word, 1));
  },
  continue([word], shell) {
    if (shell.loops === 0) return outside('continue', shell);
    throw new LoopControl('continue', number(shell, word, 1));
  },
  *exec(words, shell) {
    // The program replaces the shell, so the EXIT trap doesn't run.
    if (!shell.interactive) shell.traps.delete('EXIT');
    throw new Exit(yield* shell.external(words.slice(words[0] === '-a' ? 2 : Number(words[0] === '--')), true));
  },
  eval: evaluate,
  '.': dot,
  source,
  command,
  *builtin(words, shell) {
    return words.length === 0 ? 0 : yield* shell.dispatch(words, true);
  },
  type,
  hash(words, shell) {
    const missing = words.filter((word) => !word.startsWith('-') && kindOf(word, shell) === undefined);
    for (const name of missing) shell.complain(`hash: ${name}: not found`);
    return missing.length > 0 ? 1 : 0;
  },
  trap,
  compgen(all, shell) {
    if (!shell.isBash) return 127;
    const words = all.filter((word) => word !== '--');
    const [kind = '', given = '', prefix = ''] = /^-[AGW]$/.test(words[0] ?? '') ? words : [words[0], '', words[1]];
    const names =
      kind === '-W'
        ? given.split(/\s+/)
        : kind === '-G'
          ? (glob(shell.process.fs, given, shell.cwd) ?? (shell.stat(given) ? [given] : []))
          : given === 'function'
            ? [...shell.functions.keys()].sort()
            : kind === '-e'
              ? [...shell.variables.environment().keys()].sort()
              : kind === '-v' || given === 'variable'
                ? shell.variables.names()
                : [...shell.functions.keys(), ...shell.aliases.keys(), ...shell.builtinNames].sort();
    const fitting = names.filter((name) => name !== '' && name.startsWith(prefix));
    shell.out(fitting.map((name) => `${name}\n`).join(''));
    return fitting.length > 0 ? 0 : 1;
  },
  complete: forPrompt,
  compopt: forPrompt,
  bind: forPrompt,
  enable: forPrompt,
  caller([word], shell) {
    const frame = shell.frames.at(-1 - Number(word ?? 0));
    const outer = shell.frames.at(-2 - Number(word ?? 0));
    if (!shell.isBash || !frame || !outer) return 1;
    shell.out(word === undefined ? `${frame.line} ${outer.source}\n` : `${frame.line} ${outer.name} ${outer.source}\n`);
    return 0;
  },
  // The parser doesn't support `coproc`, so that keyword is rewritten to a call of this builtin.
  __coproc(words, shell) {
    return startCoprocess('COPROC', words.join(' '), shell, (child) => child.dispatch(words));
  },
  *cd(words, shell) {
    const [word, ...more] = words.filter((one) => !/^-(?:[LPe]+|-)$/.test(one));
    if (shell.isBash && more.length > 0) {
      shell.complain('cd: too many arguments');
      return 1;
    }
    const named = word === '-' ? shell.variables.text('OLDPWD') : (word ?? shell.variables.text('HOME') ?? '/');
    const { fs, anyFile } = shell.process;
    const logical = normalizePath(named ?? '', shell.cwd);
    const target = words.includes('-P') ? fs.resolve(logical) : logical;
    const isDenied = !anyFile && fs.isFolder(target) && fs.denies?.(target, 1);
    if (named === undefined || isDenied || !(fs.isFolder(target) || (anyFile && !fs.exists(target)))) {
      const shownName = shell.isBash && word !== undefined ? legible(word) : (word ?? named);
      const why = named !== undefined && fs.exists(target) ? 'Not a directory' : 'No such file or directory';
      shell.complain(`cd: line 0: can't cd to ${shownName}: ${isDenied ? 'Permission denied' : why}`);
      return shell.isBash ? 1 : 2;
    }
    if (word === '-') shell.out(`${target}\n`);
    shell.variables.set('OLDPWD', shell.cwd);
    shell.variables.set('PWD', target);
    shell.cwd = target;
    return 0;
  },
  pushd([word], shell) {
    if (!shell.isBash) return 127;
    const target = normalizePath(word ?? shell.folders.pop() ?? '', shell.cwd);
    if (!shell.process.fs.isFolder(target)) {
      shell.complain(`pushd: ${word}: No such file or directory`);
      return 1;
    }
    shell.folders.push(shell.cwd);
    return entered(target, shell);
  },
  popd(_, shell) {
    const target = shell.folders.pop();
    if (target !== undefined) return entered(target, shell);
    shell.complain('popd: directory stack empty');
    return 1;
  },
  dirs(words, shell) {
    const lines = [shell.cwd, ...shell.folders.toReversed()];
    if (words.includes('-c')) shell.folders = [];
    else if (words.includes('-v'))
      shell.out(lines.map((line, index) => `${String(index).padStart(2)}  ${line}\n`).join(''));
    else if (words.includes('-p')) shell.out(lines.map((line) => `${line}\n`).join(''));
    if (words.length > 0) return 0;
    shell.out(`${foldersText(shell)}\n`);
    return 0;
  },
  pwd(words, shell) {
    shell.out(`${words.includes('-P') ? shell.process.fs.resolve(shell.cwd) : shell.cwd}\n`);
    return 0;
  },
  echo(words, shell) {
    const asDash = isDash(shell) || (shell.shopts.has('xpg_echo') && !/^-n?[eE]/.test(words[0] ?? ''));
    shell.out(asDash ? dashEchoOutput(words) : echoOutput(words));
    return 0;
  },
  test(words, shell) {
    return tested('test', words, shell);
  },
  '['(words, shell) {
    return tested('[', words, shell);
  },
  umask([word], shell) {
    if (word === '-S') shell.out(`${symbolic(shell.mask)}\n`);
    else if (word === undefined) shell.out(`${shell.mask.toString(8).padStart(4, '0')}\n`);
    else if (/^[0-7]+$/.test(word)) shell.mask = Number.parseInt(word, 8) & 0o777;
    else if (validMode.test(word)) shell.mask = ~changedMode(word, ~shell.mask & 0o777, false, 0) & 0o777;
    return 0;
  },
  ulimit,
  times(_, shell) {
    shell.out('0m0.00s 0m0.00s\n0m0.00s 0m0.00s\n');
    return 0;
  },
};
