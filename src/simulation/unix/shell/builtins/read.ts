import { second } from '../../../runtime';
import { isGnu } from '../../gnu';
import type { Source } from '../../pipe';
import { formattedTime } from '../../programs/system/date';
import { zoneOf } from '../../programs/system/time-zone';
import { formatPrintf } from '../../programs/text/printf';
import type { Run } from '../../run-command';
import { fillList } from '../lists';
import type { Shell } from '../shell';
import { pendingTraps } from '../traps';

/**
 * Reads a line, or returns undefined if none arrives by the time `until`. Once `enough` characters have arrived, no
 * terminator is needed.
 */
export function* nextLine(
  source: Source,
  shell: Shell,
  until: number,
  end = '\n',
  enough?: number,
): Run<string | undefined> {
  const { sim } = shell.process;
  for (;;) {
    const line = source.line(end);
    if (line !== undefined) return line;
    if (enough !== undefined && source.peek().length >= enough) return source.take();
    if (sim.now >= until) return undefined;
    yield (resume) => {
      const stop = source.more()(resume);
      shell.wake = resume;
      const timer = until === Number.POSITIVE_INFINITY ? undefined : sim.after(until - sim.now, resume);
      return () => {
        stop();
        timer?.cancel();
      };
    };
    shell.wake = undefined;
    if (shell.interrupted) return undefined;
    yield* pendingTraps(shell);
  }
}

/** Reads the rest of an input. */
export function* readWhole(source: Source | undefined, shell: Shell): Run<string> {
  let text = '';
  for (;;) {
    const line = source && (yield* nextLine(source, shell, Number.POSITIVE_INFINITY));
    if (!line) return text;
    text += line;
  }
}

/** Splits a line into fields for the variables of `read`. The last field gets the remainder. */
function split(line: string, count: number, separators: string): string[] {
  const blanks = [...separators].filter((one) => /[ \t\n]/.test(one));
  const isBlank = (one: string | undefined) => one !== undefined && blanks.includes(one);
  const result: string[] = [];
  let rest = line;
  while (isBlank(rest[0])) rest = rest.slice(1);
  while (result.length < count - 1 && rest !== '') {
    let end = 0;
    while (end < rest.length && !separators.includes(rest[end]!)) end++;
    result.push(rest.slice(0, end));
    rest = rest.slice(end);
    while (isBlank(rest[0])) rest = rest.slice(1);
    if (rest !== '' && separators.includes(rest[0]!) && !isBlank(rest[0])) rest = rest.slice(1);
    while (isBlank(rest[0])) rest = rest.slice(1);
  }
  while (isBlank(rest.at(-1))) rest = rest.slice(0, -1);
  // If the remainder is a single field, drop its trailing separator.
  const isSingle = rest !== '' && rest.split('').findIndex((one) => separators.includes(one)) === rest.length - 1;
  result.push(isSingle ? rest.slice(0, -1) : rest);
  return result;
}

/**
 * Splits a line for `read` without `-r`. An escaped separator must not split, so it is temporarily replaced with an
 * unused code point.
 */
function splitEscaped(line: string, count: number, separators: string): string[] {
  const held = (_: string, one: string) =>
    separators.includes(one) ? `\ufdd0${String.fromCharCode(0xfdd1 + separators.indexOf(one))}` : one;
  return split(line.replace(/\\(.)/gs, held), count, separators).map((field) =>
    field.replace(/\ufdd0(.)/g, (all, one: string) => separators[one.charCodeAt(0) - 0xfdd1] ?? all),
  );
}

/** Assigns to a variable `NAME` or an array element `NAME[KEY]`. */
function* store(into: string, text: string, shell: Shell): Run<void> {
  const [, name = into, key] = /^([A-Za-z_]\w*)\[([\s\S]*)\]$/.exec(into) ?? [];
  if (key === undefined) shell.assign(name, shell.valueFor(name, text));
  else shell.variables.setElement(name, yield* shell.subscript(name, key), shell.valueFor(name, text));
}

function* read(words: readonly string[], shell: Shell): Run {
  const rest = [...words];
  let [raw, prompt, until, array, end] = [false, '', Number.POSITIVE_INFINITY, '', '\n'];
  let [descriptor, isSilent, edits, offered] = [0, false, false, ''];
  let characters: number | undefined;
  while (rest[0] !== undefined && /^-./.test(rest[0])) {
    const word = rest.shift()!;
    if (word === '--') break;
    for (let index = 1; index < word.length; index++) {
      const letter = word[index]!;
      if (letter === 'r') raw = true;
      if (letter === 's') isSilent = true;
      if (letter === 'e') edits = true;
      if (!'ptnNuadi'.includes(letter)) continue;
      const value = word.slice(index + 1) || (rest.shift() ?? '');
      if (letter === 'p') prompt = value;
      else if (letter === 't') until = shell.process.sim.now + Number(value) * second;
      else if (letter === 'n' || letter === 'N') {
        characters = Number(value);
        if (!Number.isInteger(characters)) {
          shell.complain(`read: ${value}: invalid number`);
          return 1;
        }
        // `-N` treats newlines as ordinary characters.
        if (letter === 'N') end = '\0';
      } else if (letter === 'u') descriptor = Number(value);
      else if (letter === 'a') array = value;
      else if (letter === 'i') offered = value;
      else end = value[0] ?? '\0';
      break;
    }
  }
  const source = shell.fds.get(descriptor)?.source;
  if (!source) return 1;
  // `-t 0` only checks whether input is available.
  if (until === shell.process.sim.now) return source.peek() !== '' || source.ended ? 0 : 1;
  const isTyped = shell.fds.get(descriptor)?.terminal;
  if (prompt !== '' && isTyped) shell.err(prompt);
  const terminal = isTyped ? shell.process.terminal : undefined;
  const byKeys = terminal?.byKeys ?? false;
  const show = isSilent ? terminal?.hide() : undefined;
  if (terminal) {
    if (edits) terminal.offer(offered);
    terminal.byKeys = byKeys || characters !== undefined || end !== '\n';
  }
  let text = '';
  let [complete, isLate] = [false, false];
  try {
    for (;;) {
      const line = yield* nextLine(source, shell, until, end, characters);
      if (shell.interrupted) return shell.status;
      isLate = line === undefined;
      if (isLate && !shell.isBash) return 1;
      // On a timeout, bash keeps the partial line.
      text += line ?? source.take();
      complete = !!line?.endsWith(end);
      if (complete) text = text.slice(0, -1);
      if (raw || !complete || !/(?:^|[^\\])(?:\\\\)*\\$/.test(text)) break;
      text = text.slice(0, -1);
    }
  } finally {
    show?.();
    if (terminal) terminal.byKeys = byKeys;
  }
  // The newline stays for the next `read`, unless a user had to press Enter.
  if (characters !== undefined && text.length >= characters + (complete && isTyped ? 1 : 0)) {
    source.putBack(text.slice(characters) + (complete ? end : ''));
    text = text.slice(0, characters);
    complete = true;
  }
  const separators = shell.variables.text('IFS') ?? ' \t\n';
  const fields = (count: number) => (raw ? split(text, count, separators) : splitEscaped(text, count, separators));
  if (array !== '') {
    const all = fields(Number.POSITIVE_INFINITY);
    if (all.at(-1) === '') all.pop();
    fillList(
      array,
      all.map((text) => ({ text })),
      false,
      shell,
    );
  } else {
    const names = rest.length > 0 ? rest : ['REPLY'];
    const values = rest.length > 0 ? fields(names.length) : [raw ? text : text.replace(/\\(.)/gs, '$1')];
    for (const [index, name] of names.entries()) {
      if (!/^[A-Za-z_]\w*(?:\[.+\])?$/.test(name)) {
        shell.complain(`read: '${name}': bad variable name`);
        return shell.isBash ? 1 : 2;
      }
      yield* store(name, values[index] ?? '', shell);
    }
  }
  return complete ? 0 : isLate ? 142 : 1;
}

function* getopts([options = '', name = '', ...given]: readonly string[], shell: Shell): Run {
  const words = given.length > 0 ? given : shell.parameters;
  let index = Number(shell.variables.text('OPTIND') ?? 1);
  // Start at the first letter if the script has reset OPTIND.
  let offset = shell.option?.index === index ? shell.option.offset : 1;
  const finish = (letter: string, code: number): number => {
    shell.variables.set(name, letter);
    shell.variables.set('OPTIND', String(index));
    shell.option = { index, offset };
    return code;
  };
  shell.variables.unset('OPTARG');
  const word = words[index - 1];
  if (word === '--') {
    index++;
    return finish('?', 1);
  }
  if (word === undefined || !/^-./.test(word)) return finish('?', 1);
  const letter = word[offset++]!;
  const more = offset < word.length;
  const at = options.replace(/^:/, '').indexOf(letter);
  const known = at >= 0 && letter !== ':';
  const wants = known && options.replace(/^:/, '')[at + 1] === ':';
  const next = (): void => {
    index++;
    offset = 1;
  };
  if (!known) {
    if (options.startsWith(':')) shell.variables.set('OPTARG', letter);
    else shell.complain(`illegal option -${letter}`);
    if (!more) next();
    return finish('?', 0);
  }
  if (!wants) {
    if (!more) next();
    return finish(letter, 0);
  }
  const value = more ? word.slice(offset) : words[index];
  if (!more && value !== undefined) index++;
  next();
  if (value === undefined) {
    if (!options.startsWith(':')) shell.complain(`no arg for -${letter} option`);
    if (options.startsWith(':')) shell.variables.set('OPTARG', letter);
    return finish(options.startsWith(':') ? ':' : '?', 0);
  }
  shell.variables.set('OPTARG', value);
  return finish(letter, 0);
}

function* printf(words: readonly string[], shell: Shell): Run {
  const into = words[0] === '-v' ? words[1] : undefined;
  const [format, ...values] = into === undefined ? (words[0] === '--' ? words.slice(1) : words) : words.slice(2);
  // Bash treats the format in `printf "--- title\n"` as an option.
  const option = /^-(?!-$|v$)./s.exec(words[0] ?? '')?.[0];
  if ((format === undefined || option !== undefined) && shell.isBash) {
    if (option !== undefined) shell.complain(`printf: ${option}: invalid option`);
    shell.err('printf: usage: printf [-v var] format [arguments]\n');
    return 2;
  }
  if (format === undefined) {
    shell.err('BusyBox multi-call binary.\n\nUsage: printf FORMAT [ARG]...\n');
    return 1;
  }
  // For `%(%F)T`, -1 means now and -2 means the shell's start time.
  const timeText = (seconds: number, wanted: string): string => {
    const { sim, processes, pid } = shell.first.process;
    const time =
      seconds === -1 ? sim.now : seconds === -2 ? (processes.get(pid)?.started ?? sim.now) : seconds * second;
    return formattedTime(time, wanted || '%T', zoneOf(shell.process, time, shell.variables.environment().get('TZ')));
  };
  const { text, bad, wrong } = formatPrintf(
    format,
    values,
    shell.isBash,
    shell.isBash || isGnu(shell.process),
    timeText,
  );
  for (const word of bad) shell.complain(`invalid number '${word}'`);
  if (shell.isBash && wrong !== undefined)
    shell.complain(`printf: \`${wrong < ' ' ? '\\' : wrong}': invalid format character`);
  if (into === undefined) shell.out(text);
  else yield* store(into, text, shell);
  return bad.length > 0 || (shell.isBash && wrong !== undefined) ? 1 : 0;
}

/** The builtins `read`, `getopts` and `printf`. */
export const readBuiltins: Readonly<Record<string, (words: readonly string[], shell: Shell) => Run | number>> = {
  read,
  getopts,
  printf,
};
