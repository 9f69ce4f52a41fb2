import { singleQuoted } from '../../../../formats/words';
import type { Run } from '../../run-command';
import { exportedFunction, functionText } from '../bash';
import { ShellFailure } from '../control';
import type { Shell } from '../shell';
import { ansiQuoted, trace, traceQuoted } from '../trace';
import { entriesOf, ReadOnlyError } from '../variables';

/** The long names of the options of `set`, by letter. */
export const flags: Readonly<Record<string, string>> = {
  e: 'errexit',
  u: 'nounset',
  x: 'xtrace',
  f: 'noglob',
  C: 'noclobber',
  a: 'allexport',
  n: 'noexec',
  v: 'verbose',
  m: 'monitor',
  b: 'notify',
  h: 'hashall',
  E: 'errtrace',
  T: 'functrace',
  B: 'braceexpand',
  P: 'physical',
  k: 'keyword',
};
const alwaysOn = new Set(['braceexpand', 'hashall', 'interactive-comments']);
const longOptions = new Set([
  ...alwaysOn,
  ...Object.values(flags),
  ...[
    'pipefail',
    'vi',
    'emacs',
    'ignoreeof',
    'nolog',
    'debug',
    'posix',
    'history',
    'histexpand',
    'onecmd',
    'privileged',
  ],
]);

/** Applies options such as `-eu` and `-o pipefail`. Returns the remaining arguments, or an error message. */
export function setOptions(words: readonly string[], shell: Shell): readonly string[] | string {
  const rest = [...words];
  while (rest[0] !== undefined && /^[-+]./.test(rest[0])) {
    const word = rest.shift()!;
    if (word === '--') break;
    const wrong = [...word.slice(1)].find((letter) => !flags[letter] && !'ocilspH'.includes(letter));
    if (wrong !== undefined) return `${word[0]}${wrong}: invalid option`;
    const change = (name: string) => (word.startsWith('-') ? shell.options.add(name) : shell.options.delete(name));
    for (const letter of word.slice(1)) {
      if (letter === 'o') {
        const name = rest.shift();
        if (name === undefined) {
          for (const one of [...longOptions].sort()) {
            const state = shell.options.has(one) || (shell.isBash && alwaysOn.has(one)) ? 'on' : 'off';
            if (shell.isBash && one === 'debug') continue;
            if (word.startsWith('+')) shell.out(`set ${state === 'on' ? '-' : '+'}o ${one}\n`);
            else if (!shell.isBash) shell.out(`${one.padEnd(16)}${state}\n`);
            else shell.out(`${one.padEnd(15)}\t${state}\n`);
          }
          continue;
        }
        if (!longOptions.has(name)) return `${name}: invalid option name`;
        change(name);
      } else if (flags[letter] !== undefined) change(flags[letter]);
    }
  }
  return rest;
}

function set(words: readonly string[], shell: Shell): number {
  if (words.length === 0) {
    for (const name of shell.variables.names()) {
      const value = shell.variables.text(name);
      const plain = shell.isBash && /^[\w./:@%+,-]*$/.test(value ?? '');
      if (value !== undefined && !name.endsWith('%%')) shell.out(`${name}=${plain ? value : singleQuoted(value)}\n`);
    }
    return 0;
  }
  const rest = setOptions(words, shell);
  if (typeof rest === 'string') {
    if (!shell.isBash) shell.fail(`set: illegal option ${words.join(' ')}`);
    shell.complain(`set: ${rest}`);
    if (rest.endsWith('option'))
      shell.err('set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]\n');
    return 2;
  }
  if (rest.length > 0 || words.includes('--')) shell.parameters = rest;
  return 0;
}

interface Declaration {
  readonly exported?: boolean;
  readonly readonly?: boolean;
  readonly table?: boolean;
  readonly list?: boolean;
  readonly integer?: boolean;
  readonly letters?: 'lower' | 'upper';
}

function declare(word: string, kind: Declaration, shell: Shell): void {
  const match = /^([A-Za-z_]\w*)(\+?=([\s\S]*))?$/.exec(word);
  if (!match) shell.fail(`${word}: bad variable name`);
  const [, name = '', assignment, value = ''] = match!;
  const { list, ...changes } = kind;
  if (name === 'SECONDS' && assignment !== undefined) shell.countFrom(value);
  if (kind.table || list) {
    const isBare = assignment === undefined && !shell.variables.has(name);
    if (typeof shell.variables.get(name)?.value !== 'object')
      shell.variables.declare(name, { ...changes, isBare, value: listOf(value, kind.table ?? false) });
    else shell.variables.declare(name, { ...changes, table: shell.variables.get(name)?.table ?? false });
    return;
  }
  if (changes.letters) shell.variables.declare(name, { letters: changes.letters });
  if (changes.integer !== undefined) shell.variables.declare(name, { integer: changes.integer });
  if (assignment !== undefined)
    shell.assign(name, shell.valueFor(name, value, assignment.startsWith('+') ? shell.variables.text(name) : ''));
  if (Object.keys(changes).length > 0 && (assignment !== undefined || shell.variables.get(name)))
    shell.variables.declare(name, changes);
}

/** Parses an array literal in an argument of `declare`, such as `([a]=1 [b]=2)` or `(1 2)`. */
function listOf(text: string, table: boolean): Map<string, string> {
  const result = new Map<string, string>();
  const inner = /^\(([\s\S]*)\)$/.exec(text.trim())?.[1] ?? text;
  const item = /(?:\[("[^"]*"|'[^']*'|[^\]]*)\]=)?("[^"]*"|'[^']*'|\S+)/g;
  let next = 0;
  for (const [, key, value = ''] of inner.matchAll(item)) {
    const bare = (one: string) => one.replace(/^(["'])([\s\S]*)\1$/, '$2');
    result.set(key === undefined || (!table && !/^\d+$/.test(key)) ? String(next++) : bare(key), bare(value));
  }
  return result;
}

function* exported(words: readonly string[], shell: Shell): Run {
  const names = words.filter((word) => !/^-[npf]+$/.test(word));
  if (words.includes('-f')) return exportFunctions(names, shell);
  if (words.includes('-n')) {
    for (const name of names) if (shell.variables.get(name)) shell.variables.declare(name, { exported: false });
    return 0;
  }
  if (names.length === 0) {
    for (const [name, value] of [...shell.variables.environment()].sort(([a], [b]) => (a < b ? -1 : 1)))
      shell.out(shell.isBash ? `${declaration(name, shell)}\n` : `export ${name}=${singleQuoted(value)}\n`);
    return 0;
  }
  for (const word of names) {
    declare(word, { exported: true }, shell);
    if (word === 'UID' && shell.isBash) shell.variables.declare(word, { value: shell.parameter(word)! });
    shell.variables.export(word.replace(/\+?=.*/s, ''));
    if (word.includes('=')) yield* assignedTrace(word, shell);
  }
  return 0;
}

/** Traces an assignment made by `export` or `readonly`, which `set -x` prints after the command. */
function* assignedTrace(word: string, shell: Shell): Run<void> {
  const name = word.slice(0, word.indexOf('=')).replace(/\+$/, '');
  yield* trace(() => `${name}=${traceQuoted(shell.variables.text(name) ?? '')}`, shell);
}

function exportFunctions(names: readonly string[], shell: Shell): number {
  let status = 0;
  for (const name of names) {
    const found = shell.functions.get(name);
    if (found) {
      const value = functionText(found).replace(/^\S+ /, '').replace(/\n$/, '');
      shell.variables.declare(exportedFunction(name), { value, exported: true });
    } else {
      shell.complain(`export: ${name}: not a function`);
      status = 1;
    }
  }
  return status;
}

function* local(words: readonly string[], shell: Shell): Run {
  if (shell.inFunction === 0) shell.fail('local: not in a function');
  // After `local -`, the previous options are restored when the function returns.
  if (words.includes('-')) shell.options = new Set(shell.options);
  return yield* declared(words, shell);
}

/** Formats a variable's declaration as `declare -p` prints it. */
export function declaration(name: string, shell: Shell): string | undefined {
  const variable = shell.variables.get(name);
  if (!variable) return undefined;
  const quotes = (text: string) =>
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these need `$'...'`
    /[\x00-\x1f\x7f]/.test(text) ? ansiQuoted(text) : `"${text.replace(/["\\$`]/g, '\\$&')}"`;
  const { value, table, integer, readonly, exported } = variable;
  const letters = `${typeof value === 'string' ? '' : table ? 'A' : 'a'}${integer ? 'i' : ''}${readonly ? 'r' : ''}${exported ? 'x' : ''}${variable.letters?.[0] ?? ''}`;
  const key = (text: string) => (table && !/^\w+$/.test(text) ? `"${text}"` : text);
  const text =
    typeof value === 'string'
      ? quotes(value)
      : `(${entriesOf(variable)
          .map(([name, one]) => `[${key(name)}]=${quotes(one)}`)
          .join(' ')}${table && value.size > 0 ? ' ' : ''})`;
  return `declare -${letters || '-'} ${name}${variable.isBare ? '' : `=${text}`}`;
}

/** Prints variables or functions for `declare -p`, `declare -f` and `declare -F`. */
function told(letters: string, names: readonly string[], shell: Shell): number {
  let status = 0;
  if (/f/i.test(letters)) {
    for (const name of names.length > 0 ? names : [...shell.functions.keys()].sort()) {
      const found = shell.functions.get(name);
      if (!found) status = 1;
      else if (letters.includes('r')) continue;
      else if (letters.includes('f')) shell.out(functionText(found));
      else shell.out(names.length > 0 ? `${name}\n` : `declare -f ${name}\n`);
    }
    return status;
  }
  for (const name of names.length > 0 ? names : shell.variables.names()) {
    const text = declaration(name, shell);
    if (text !== undefined) shell.out(`${text}\n`);
    else {
      shell.complain(`declare: ${name}: not found`);
      status = 1;
    }
  }
  return status;
}

function* declared(words: readonly string[], shell: Shell): Run {
  const letters = words
    .filter((word) => /^[-+][a-zA-Z]+$/.test(word))
    .map((word) => word.slice(1))
    .join('');
  const operands = words.filter((word) => !/^[-+][a-zA-Z]*$/.test(word));
  if (shell.isBash && /f/i.test(letters) && words.some((word) => /^-\w*x/.test(word)) && operands.length > 0)
    return operands.every((name) => shell.functions.has(name)) ? exportFunctions(operands, shell) : 1;
  if (shell.isBash && (/[pfF]/.test(letters) || (operands.length === 0 && letters !== '')))
    return told(letters, operands, shell);
  const declareOne = (word: string, name: string): void => {
    if (letters.includes('n') && !words.includes('+n')) {
      const own = shell.variables.referenceOf(name) ?? shell.variables.text(name) ?? '';
      const reference = word === name ? own : word.slice(name.length + 1);
      if (reference.includes('[')) shell.lack(`${reference}: a reference to an element`);
      if (/\W/.test(reference)) throw new ShellFailure(`\`${reference}': invalid variable name for name reference`, 1);
      shell.variables.forget(name);
      shell.variables.declare(name, { reference });
      return;
    }
    declare(
      word,
      {
        ...(letters.includes('x') ? { exported: !words.includes('+x') } : {}),
        ...(letters.includes('r') ? { readonly: true } : {}),
        ...(letters.includes('A') ? { table: true } : {}),
        ...(letters.includes('a') ? { list: true } : {}),
        ...(letters.includes('i') ? { integer: !words.some((one) => /^\+\w*i/.test(one)) } : {}),
        ...(/[lu]/.test(letters) ? { letters: letters.includes('l') ? 'lower' : 'upper' } : {}),
      },
      shell,
    );
  };
  for (const word of operands) {
    const name = /^\w+/.exec(word)?.[0] ?? '';
    // A nameref to its own name refers to the caller's variable.
    if (letters.includes('n') && word === `${name}=${name}` && shell.inFunction > 0) continue;
    if (letters.includes('g')) shell.variables.globally(name, () => declareOne(word, name));
    else {
      shell.variables.local(name, word.includes('=') && !letters.includes('n'));
      declareOne(word, name);
    }
  }
  return 0;
}

function* readonly(words: readonly string[], shell: Shell): Run {
  if (words[0] === '-f' && shell.isBash) return told('fr', words.slice(1), shell);
  for (const word of words) {
    if (/^-[paA]+$/.test(word)) continue;
    declare(word, { readonly: true, ...(words.includes('-A') && { table: true }) }, shell);
    if (word.includes('=')) yield* assignedTrace(word, shell);
  }
  return 0;
}

type Builtin = (words: readonly string[], shell: Shell) => Run | number;

/** Wraps a builtin that declares variables. In bash, it reports invalid names and continues with the valid ones. */
function declaring(command: string, run: (words: readonly string[], shell: Shell) => Run): Builtin {
  return function* (words, shell) {
    const isAboutFunctions = words.some((word) => /^-\w*[fFp]/.test(word));
    const wrong = words.filter((word) => !/^(?:[-+]|[A-Za-z_]\w*(?:\[.*\])?(?:\+?=|$))/s.test(word));
    if (!shell.isBash || isAboutFunctions || wrong.length === 0) return yield* run(words, shell);
    for (const word of wrong) shell.complain(`${command}: \`${word}': not a valid identifier`);
    const right = words.filter((word) => !wrong.includes(word));
    if (right.some((word) => !/^[-+]/.test(word))) yield* run(right, shell);
    return 1;
  };
}

/** The builtins for variables, positional parameters and options. */
export const variableBuiltins: Readonly<Record<string, Builtin>> = {
  set,
  export: declaring('export', exported),
  local: declaring('local', local),
  declare: declaring('declare', declared),
  typeset: declaring('typeset', declared),
  readonly: declaring('readonly', readonly),
  *unset(words, shell) {
    const functions = words.includes('-f');
    for (const word of words) {
      if (/^-[fvn]$/.test(word)) continue;
      const element = /^(\w+)\[([\s\S]*)\]$/.exec(word);
      if (functions) shell.functions.delete(word);
      else if (words.includes('-n')) {
        shell.variables.forget(word);
      } else if (element) {
        const { value, readonly } = shell.variables.get(element[1]!) ?? {};
        if (readonly) throw new ReadOnlyError(element[1]!);
        if (typeof value === 'object') {
          const key = yield* shell.subscript(element[1]!, element[2]!);
          value.delete(shell.placeOf(element[1]!, key));
        }
      } else if (shell.variables.get(word)) shell.variables.unset(word);
      else shell.functions.delete(word);
    }
    return 0;
  },
  shift([word = '1'], shell) {
    const count = Number(word);
    if (!Number.isInteger(count) || count < 0) shell.fail(`shift: Illegal number: ${word}`);
    if (count > shell.parameters.length) return 1;
    shell.parameters = shell.parameters.slice(count);
    return 0;
  },
  *let(words, shell) {
    let value = 0n;
    for (const word of words) value = yield* shell.calculator.word(word);
    return value === 0n ? 1 : 0;
  },
  shopt(words, shell) {
    const names = words.filter((word) => !word.startsWith('-'));
    const letters = words.filter((word) => word.startsWith('-')).join('');
    const options = letters.includes('o') ? shell.options : shell.shopts;
    for (const name of names) {
      if (letters.includes('s')) options.add(name);
      else if (letters.includes('u')) options.delete(name);
      else if (letters.includes('q')) continue;
      else if (!letters.includes('p')) shell.out(`${name.padEnd(15)}\t${options.has(name) ? 'on' : 'off'}\n`);
      else if (letters.includes('o')) shell.out(`set ${options.has(name) ? '-' : '+'}o ${name}\n`);
      else shell.out(`shopt ${options.has(name) ? '-s' : '-u'} ${name}\n`);
    }
    return /[su]/.test(letters) || names.every((name) => options.has(name)) ? 0 : 1;
  },
  alias(words, shell) {
    const shown = shell.isBash ? 'alias ' : '';
    if (words.length === 0)
      for (const [name, text] of [...shell.aliases].sort()) shell.out(`${shown}${name}=${singleQuoted(text)}\n`);
    let status = 0;
    for (const word of words) {
      const equals = word.indexOf('=');
      const name = equals < 0 ? word : word.slice(0, equals);
      const known = shell.aliases.get(name);
      if (equals >= 0) shell.aliases.set(name, word.slice(equals + 1));
      else if (known !== undefined) shell.out(`${shown}${name}=${singleQuoted(known)}\n`);
      else {
        shell.complain(`alias: ${name} not found`);
        status = 1;
      }
    }
    return status;
  },
  unalias(words, shell) {
    for (const word of words) {
      if (word === '-a') shell.aliases.clear();
      else shell.aliases.delete(word);
    }
    return 0;
  },
};
