// Imitates `whiptail` and `dialog` with line-by-line prompts. Their output and exit codes match the real programs.

import type { Process, Program } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { Source } from '../../simulation/unix/pipe';
import type { Run } from '../../simulation/unix/run-command';
import { screenOf, terminalOf } from '../../simulation/unix/shell/redirect';
import { shellPid } from '../../terminal/shell/processes';

const boxes = /^(?:(?:info|input|msg|password|text)box|(?:check|radio)list|gauge|menu|yesno)$/;
const ofBoth = {
  valued: /^(?:(?:back)?title|(?:cancel|no|ok|yes)-button|default-item|output-fd)$/,
  plain: /^(?:clear|defaultno|fb|fullbuttons|no(?:cancel|item|tags)|scrolltext|separate-output|topleft|version)$/,
};
const ofDialog = {
  valued: /^(?:(?:cancel|exit|no|ok|yes)-label|aspect|begin|hline|sleep)$/,
  plain:
    /^(?:(?:no-)?shadow|no-(?:cancel|collapse|items|lines|mouse|tags)|ascii-lines|colors|cr-wrap|erase-on-exit|insecure|item-help|keep-tite|std(?:err|out)|trim)$/,
};

/** The exit codes for Cancel or No (1), and for Esc or an error (255). */
const [cancelled, escaped] = [1, 255];

/** The number of unanswered prompts per shell. At `mostUnanswered`, the script is assumed to be stuck in a loop. */
const unanswered = new WeakMap<Process['processes'], number>();
const mostUnanswered = 10;

/** Parses the arguments, storing options under whiptail's names. `wrong` is the first unknown option. */
function readWords(words: string[], isDialog: boolean) {
  const options = new Map<string, string>();
  const operands: string[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, name = '', value] = /^--([^=]+)(?:=(.*))?/s.exec(word === '-v' ? '--version' : word) ?? [];
    const is = (kind: keyof typeof ofBoth) => ofBoth[kind].test(name) || (isDialog && ofDialog[kind].test(name));
    const key = name.replace('-label', '-button').replace(/^no-(cancel|item|tags)s?$/, 'no$1');
    if (word === '--') operands.push(...words.splice(0, isDialog ? 1 : words.length));
    else if (!(isDialog ? /^--[a-z]/ : /^-./).test(word)) operands.push(word);
    else if (boxes.test(name) && !options.has('box')) options.set('box', name);
    else if (is('valued')) options.set(key, value ?? words.splice(0, name === 'begin' ? 2 : 1).join());
    else if (is('plain')) options.set(key, '');
    else return { options, operands, wrong: word };
  }
  return { options, operands };
}

const showOf = (process: Process) => screenOf(process)?.write ?? process.stderr;

function* lineOf(source: Source): Run<string> {
  for (let line = source.line(); ; line = source.line()) {
    if (line !== undefined) return line;
    yield source.more();
  }
}

/** Reads a line from the terminal. Returns undefined for Esc, at the end of input, or without a terminal. */
function* ask(process: Process, prompt: string, isSecret: boolean): Run<string | undefined> {
  const { argv, processes, terminal } = process;
  const [source, show] = [terminalOf(process)?.source, showOf(process)];
  let line = '';
  if (source) show(prompt);
  const reveal = isSecret ? terminal?.hide() : undefined;
  try {
    if (source) line = yield* lineOf(source);
  } finally {
    reveal?.();
  }
  if (source && (isSecret || !line.endsWith('\n'))) show('\n');
  if (line !== '') return line.startsWith('\x1b') ? undefined : line.replace(/\r?\n$/, '');
  const why = source ? 'the input has ended' : 'it has no terminal. With --tty, a script reads answers from its input';
  show(`# ${argv[0]} gets no answer, as ${why}\n`);
  if (terminal?.forgetEnd()) return undefined;
  const count = (unanswered.get(processes) ?? 0) + 1;
  unanswered.set(processes, count);
  if (count < mostUnanswered) return undefined;
  show('# The script goes on asking, so the shell hangs up\n');
  // Sends SIGHUP first and SIGKILL after that, because a script may ignore SIGHUP.
  processes.get(shellPid)?.signal(count === mostUnanswered ? 1 : 9);
  return undefined;
}

/** Runs a gauge, which reads percentages, and new texts between `XXX` lines. */
function* gauge(process: Process): Run {
  const source = process.stdin instanceof Source ? process.stdin : new Source(process.stdin);
  let isText = false;
  for (let line = yield* lineOf(source); line !== ''; line = yield* lineOf(source)) {
    if (line.startsWith('XXX')) isText = !isText;
    else if (/^\d+\s*$/.test(line)) showOf(process)(`${line.trim()}%\n`);
    else if (isText) showOf(process)(line.replaceAll('\\n', '\n'));
  }
  return 0;
}

/** Quotes a checklist tag. whiptail quotes every tag, and dialog only those with spaces or shell characters. */
function quoted(tag: string, isDialog: boolean): string {
  const safe = isDialog ? tag.replace(/["\\[\]{}?*;`~#$^&()|<>]/g, '\\$&') : tag;
  return isDialog && safe === tag && /^\S+$/.test(tag) ? tag : `"${safe}"`;
}

export const whiptail: Program = function* (process) {
  const { argv, cwd, descriptors, fs, stderr, stdout } = process;
  const isDialog = argv[0]!.endsWith('dialog');
  const { options, operands, wrong } = readWords(argv.slice(1), isDialog);
  const show = showOf(process);
  const fail = (message: string, status = escaped, write = stderr) => {
    write(`${message}\n`);
    return status;
  };
  if (wrong && (isDialog || /^(?:-h|--help)$/.test(wrong)))
    return fail(`${argv[0]}: ${wrong} isn't simulated`, escaped, show);
  if (wrong) return fail(`${wrong}: unknown option`, 1);
  if (options.has('version')) return fail(isDialog ? 'Version: 1.3-20230209' : 'whiptail (newt): 0.52.23', 0, stdout);
  const box = options.get('box') ?? '';
  if (isDialog && box === '' && operands.length === 0) return 0;

  // The operands are the text, then the sizes, then a list's rows or the initial value.
  const isList = /list|menu/.test(box);
  const count = isList || (box === 'gauge' && !isDialog) ? 3 : 2;
  const [given = '', sizes, rest] = [operands[0], operands.slice(1, count + 1), operands.slice(count + 1)];
  const hasItems = !options.has('noitem') || (box === 'menu' && !isDialog);
  const width = 1 + Number(hasItems) + Number(box !== 'menu') + Number(options.has('item-help'));
  const hasSizes = sizes.length === count && sizes.every((size) => /^\s*-?\d*$/.test(size));
  if (box === '' || !hasSizes || (isList && (rest.length === 0 || rest.length % width !== 0)))
    return fail(`Usage: ${argv[0]} --${box || 'BOX'} <text> <height> <width>${isList ? ' <listheight> <rows>' : ''}`);
  const text = box === 'textbox' ? fs.read(normalizePath(given, cwd)) : given.replaceAll('\\n', '\n');
  if (text === undefined)
    return fail(isDialog ? `\nCan't open input file ${given}` : `${given}: No such file or directory`);
  const title = options.get('title') ? `== ${options.get('title')!.trim()} ==\n` : '';
  show(`${title}${text.trimEnd()}\n`.replace(options.has('colors') ? /\\Z./g : /^\n+/, ''));
  if (box === 'infobox') return 0;
  if (box === 'gauge') return yield* gauge(process);
  if (/^(?:msg|text)/.test(box)) return (yield* ask(process, 'Press Enter: ', false)) === undefined ? escaped : 0;

  const rows = Array.from({ length: isList ? rest.length / width : 0 }, (_, at) => {
    const [tag = '', ...others] = rest.slice(at * width, (at + 1) * width);
    const item = hasItems ? others.shift()! : '';
    const isOn = box !== 'menu' && (isDialog ? /^on$/i : /^(?:1|on|yes)$/i).test(others[0]!);
    return { tag, isOn, key: `${at + 1}`, text: options.has('notags') ? item : `${tag}  ${item}` };
  });
  // If all tags are numbers or single letters, the user types the tag instead of a row number, so that a typed number
  // is never ambiguous.
  const keys = rows.map(({ tag }) => /^(\d+|[a-z])[.)]?$/i.exec(tag.trim())?.[1]);
  if (!keys.includes(undefined) && new Set(keys).size === keys.length && !options.has('notags'))
    for (const [at, row] of rows.entries()) [row.key, row.text] = [keys[at]!, row.text.slice(row.tag.length + 2)];
  for (const { key, text } of rows) show(`${`  ${key}) ${text}`.trimEnd()}\n`);
  let usual = rows.filter(({ isOn }) => isOn);
  if (box === 'radiolist') usual = isDialog ? usual.slice(0, 1) : usual.slice(-1);
  if (box === 'menu') usual = [rows.find(({ tag }) => tag === options.get('default-item')) ?? rows[0]!];

  const [yes, no, cancel] = ['Yes', 'No', 'Cancel'].map((name) => options.get(`${name.toLowerCase()}-button`) ?? name);
  const [start, isSecret] = [isList ? '' : (rest[0] ?? ''), box === 'passwordbox'];
  const mayEmpty = box === 'checklist' || start !== '';
  const hints = [
    ...(box === 'checklist' ? ['several with blanks between'] : []),
    ...(mayEmpty ? ['- for none'] : []),
    ...(options.has('nocancel') ? [] : [`< for ${cancel}`]),
  ].join(', ');
  const offered = isList ? usual.map(({ key }) => key).join(' ') : isSecret ? '' : start;
  const prompt =
    box === 'yesno'
      ? `y for ${yes}, n for ${no} [${options.has('defaultno') ? 'n' : 'y'}]: `
      : `${isList ? 'Choice' : 'Answer'}${hints && ` (${hints})`}${offered && ` [${offered}]`}: `;
  const output = options.has('stdout') ? stdout : descriptors?.get(Number(options.get('output-fd') ?? 2))?.write;
  const answer = (chosen: string) => {
    output?.(chosen);
    return 0;
  };
  for (;;) {
    const line = yield* ask(process, prompt, isSecret);
    if (line === undefined) return escaped;
    const typed = line.trim();
    if (box === 'yesno') {
      if (typed === '') return options.has('defaultno') ? cancelled : 0;
      if (/^(?:y(?:es)?|no?)$/i.test(typed)) return /^y/i.test(typed) ? 0 : cancelled;
      continue;
    }
    if (line === '<' && !options.has('nocancel')) return cancelled;
    if (!isList) return answer(line === '' ? start : line === '-' && mayEmpty ? '' : line);
    const rowOf = (word: string) => rows.find(({ key }) => key === word) ?? rows.find(({ tag }) => tag === word);
    const words = box === 'checklist' && !rowOf(typed) ? typed.split(/[\s,]+/) : [typed];
    const chosen = typed === '' ? usual : typed === '-' && mayEmpty ? [] : words.map(rowOf);
    if (chosen.includes(undefined)) continue;
    const tags = rows.filter((row) => chosen.includes(row)).map(({ tag }) => tag);
    if (box !== 'checklist') return answer(tags[0] ?? '');
    if (options.has('separate-output')) return answer(tags.map((tag) => `${tag}\n`).join(''));
    return answer(tags.map((tag) => quoted(tag, isDialog)).join(' '));
  }
};
