import { isGnu } from '../../gnu';
import { readOptions } from '../../options';
import type { Process, Program } from '../../process';
import type { Terminal } from '../../terminal';

const capabilities: Readonly<Record<string, string>> = {
  clear: '\x1b[H\x1b[2J',
  reset: '\x1bc',
  bold: '\x1b[1m',
  dim: '\x1b[2m',
  rev: '\x1b[7m',
  smul: '\x1b[4m',
  rmul: '\x1b[24m',
  sgr0: '\x1b(B\x1b[m',
  civis: '\x1b[?25l',
  cnorm: '\x1b[?25h',
  smcup: '\x1b[?1049h',
  rmcup: '\x1b[?1049l',
  el: '\x1b[K',
  ed: '\x1b[J',
  home: '\x1b[H',
  ...{ blink: '\x1b[5m', sitm: '\x1b[3m', ritm: '\x1b[23m', smso: '\x1b[7m', rmso: '\x1b[27m', op: '\x1b[39;49m' },
  ...{ sc: '\x1b7', rc: '\x1b8', cuu1: '\x1b[A', cud1: '\n', cr: '\r', el1: '\x1b[1K', bel: '\x07', init: '' },
};

/** Matches the terminfo capabilities that a dumb terminal has. */
const ofDumb = /^(?:bel|colors|cols|cr|cud1|init|lines|reset)$/;

/** The terminfo capabilities that take a count, each with the final letter of its escape sequence. */
const counted = { cuu: 'A', cud: 'B', cuf: 'C', cub: 'D', dl: 'M', ech: 'X' };

function sizeOf({ terminal }: Process): readonly [rows: number, columns: number] {
  const [rows = 0, columns = 0] = terminal?.size ?? [];
  return [rows || 24, columns || 80];
}

/** The bits of the terminal's local flags, which are the fourth number in the output of `stty -g`. */
const [isig, icanon, echo] = [1, 2, 8];
const savedKeys = `3:1c:7f:15:4:0:1:0:11:13:1a:0:12:f:17:16${':0'.repeat(16)}`;

/** Matches the `stty` settings that take a value and have no effect in the simulation. */
const withValue = /^(?:-F|--file|[io]speed|line|intr|quit|w?erase|kill|eof|eol2?|start|stop|susp|rprnt|lnext|discard)$/;

const localFlags = ({ raw, byKeys, echo: echoes }: Terminal): number =>
  0x8a30 | (raw ? 0 : isig) | (raw || byKeys ? 0 : icanon) | (echoes ? echo : 0);

function setLocalFlags(terminal: Terminal, flags: number): void {
  terminal.raw = !(flags & (isig | icanon));
  terminal.byKeys = !terminal.raw && !(flags & icanon);
  terminal.echo = (flags & echo) !== 0;
}

/** The local terminal flags that each `stty` argument sets and clears. */
const modes: Readonly<Record<string, readonly [set: number, cleared: number]>> = {
  ...{ echo: [echo, 0], '-echo': [0, echo], sane: [isig | icanon | echo, 0] },
  ...{ icanon: [icanon, 0], '-icanon': [0, icanon], cbreak: [0, icanon], '-cbreak': [icanon, 0] },
  ...{ raw: [0, isig | icanon], '-raw': [isig | icanon, 0], cooked: [isig | icanon, 0] },
};

export const stty: Program = (process) => {
  const { terminal, stdout, stderr } = process;
  if (!terminal) {
    stderr(
      isGnu(process) ? "stty: 'standard input': Inappropriate ioctl for device\n" : 'stty: standard input: Not a tty\n',
    );
    return 1;
  }
  const [rows, columns] = terminal.size;
  const words = process.argv.slice(1);
  const flags = Object.entries({ isig, icanon, echo }).map(
    ([name, bit]) => `${localFlags(terminal) & bit ? '' : '-'}${name}`,
  );
  const changed = flags.filter((flag) => flag.startsWith('-')).join(' ');
  if (words.length === 0) stdout(`speed 38400 baud; line = 0;\n${changed && `${changed}\n`}`);
  for (let index = 0; index < words.length; index++) {
    const word = words[index]!;
    const value = Number(words[index + 1]);
    if (word === 'size') stdout(`${rows} ${columns}\n`);
    else if (word === '-a' || word === '--all') {
      stdout(
        `speed 38400 baud; rows ${rows}; columns ${columns}; line = 0;\nintr = ^C; quit = ^\\; erase = ^?; kill = ^U; eof = ^D; susp = ^Z;\n${flags.join(' ')}\n`,
      );
    } else if (word === '-g' || word === '--save')
      stdout(`500:5:bf:${localFlags(terminal).toString(16)}:${savedKeys}\n`);
    else if (/^[\da-f]+(?::[\da-f]+){35}$/.test(word))
      setLocalFlags(terminal, Number.parseInt(word.split(':')[3]!, 16));
    else if (Object.hasOwn(modes, word)) {
      const [set, cleared] = modes[word]!;
      setLocalFlags(terminal, (localFlags(terminal) | set) & ~cleared);
    } else if (withValue.test(word)) index++;
    else if (['rows', 'cols', 'columns', 'min', 'time'].includes(word)) {
      if (!Number.isInteger(value)) {
        stderr(`stty: ${words[index + 1] === undefined ? 'missing argument to' : 'invalid argument'} '${word}'\n`);
        return 1;
      }
      index++;
      if (word === 'rows') terminal.resize(value, terminal.size[1]);
      else if (word.startsWith('col')) terminal.resize(terminal.size[0], value);
    } else if (!/^-?[a-z]+\d?$/.test(word)) {
      stderr(`stty: invalid argument '${word}'\n`);
      return 1;
    }
  }
  return 0;
};

/** `tput [-T TYPE] NAME [NUMBER...]` prints a terminal capability. Every type except `dumb` is treated as xterm. */
export const tput: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'x', values: 'T', inOrder: true });
  const [name = '', ...rest] = options.operands;
  // The user's own system may not set TERM at all. Windows doesn't.
  const type = options.value('T') ?? process.env.get('TERM') ?? (process.outside ? 'xterm' : '');
  if (type === '') {
    process.stderr('tput: No value for $TERM and no -T specified\n');
    return 2;
  }
  const [one = 0, other = 0] = rest.map((word) => Number(word) || 0);
  const [rows, columns] = sizeOf(process);
  const colour = (base: number): string =>
    `\x1b[${one < 8 ? base + one : one < 16 ? base + 52 + one : `${base + 8};5;${one}`}m`;
  const known: Readonly<Record<string, string>> = {
    ...capabilities,
    ...Object.fromEntries(Object.entries(counted).map(([own, letter]) => [own, `\x1b[${one}${letter}`])),
    cols: `${columns}\n`,
    lines: `${rows}\n`,
    colors: `${type === 'dumb' ? -1 : type.endsWith('256color') ? 256 : 8}\n`,
    cup: `\x1b[${one + 1};${other + 1}H`,
    hpa: `\x1b[${one + 1}G`,
    setaf: colour(30),
    setab: colour(40),
    sgr: `\x1b(B\x1b[0${other ? ';4' : ''}${one ? ';7' : ''}m`,
  };
  if (Object.hasOwn(known, name)) {
    if (type === 'dumb' && !ofDumb.test(name)) return name === 'clear' ? 2 : 1;
    process.stdout(known[name]!);
    return 0;
  }
  process.stderr(
    name === '' ? 'usage: tput [-V] [-S] [-T term] capname\n' : `tput: unknown terminfo capability '${name}'\n`,
  );
  return name === '' ? 2 : 4;
};

export const resize: Program = (process) => {
  const [rows, columns] = sizeOf(process);
  process.stdout(`COLUMNS=${columns};LINES=${rows};export COLUMNS LINES;\n`);
  return 0;
};
