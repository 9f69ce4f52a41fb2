import headless from '@xterm/headless';
import { describe, expect, it } from 'vitest';
import type { Choices } from '../../simulation/unix/line-editor/choices';
import { History } from '../../simulation/unix/line-editor/history';
import type { HostProgram } from '../host-process';
import { passTurns, testMachine } from '../shell/testing/testbed';
import { Session } from './session';

const endless: HostProgram = async ({ signal, stdout }) => {
  stdout.write('waiting\n');
  await new Promise((resolve) => signal.addEventListener('abort', resolve));
  stdout.write('stopped\n');
  return 130;
};
const keys: HostProgram = async ({ stdin, stdout }) => {
  const restore = stdin.raw();
  const bytes = await stdin.read();
  restore();
  stdout.write(`${JSON.stringify(new TextDecoder().decode(bytes))}\n`);
  return 0;
};

/** The aliases in the editor's settings. */
let settings: Record<string, string> = {};

/** Opens a session on a headless xterm.js terminal. */
function open(
  options: {
    columns?: number;
    history?: string[];
    choices?: Record<string, string[]>;
    syncAtPrompt?: () => Promise<void>;
  } = {},
) {
  const size = { columns: options.columns ?? 40, rows: 12 };
  const xterm = new headless.Terminal({ cols: size.columns, rows: size.rows, allowProposedApi: true });
  let saved: readonly string[] = options.history ?? [];
  let ended: number | undefined;
  const session = new Session(
    { ...testMachine({ programs: { endless, keys } }), syncAtPrompt: options.syncAtPrompt },
    {
      env: { HOME: '/home/me', PS1: '$ ' },
      cwd: '/home/me',
      size,
      place: () => 'swarm-1',
      aliases: () => settings,
      suggestedAliases: { drls: 'echo suggested' },
      history: new History({ load: () => saved, save: (entries) => (saved = entries) }),
      write: (text) => xterm.write(text),
      complete: async (text, at): Promise<Choices> => {
        const from = text.slice(0, at).lastIndexOf(' ') + 1;
        const choices = options.choices?.[text.slice(from, at)] ?? [];
        return { from, choices: choices.map((choice) => ({ text: choice })) };
      },
      ended: (code) => (ended = code),
    },
  );
  const settled = () => passTurns(15).then(() => new Promise<void>((resolve) => xterm.write('', resolve)));
  const lines = (): string[] => {
    const { active } = xterm.buffer;
    const all = Array.from({ length: active.length }, (_, row) =>
      (active.getLine(row)?.translateToString(true) ?? '').trimEnd(),
    );
    return all.slice(0, Math.max(active.baseY + active.cursorY + 1, all.findLastIndex((line) => line !== '') + 1));
  };
  return {
    session,
    saved: () => saved,
    ended: () => ended,
    cursor: () => ({ row: xterm.buffer.active.cursorY, column: xterm.buffer.active.cursorX }),
    lines,
    async type(text: string): Promise<string[]> {
      session.type(text);
      await settled();
      return lines();
    },
    async resize(columns: number): Promise<string[]> {
      xterm.resize(columns, size.rows);
      session.resize({ columns, rows: size.rows });
      await settled();
      return lines();
    },
  };
}

const paste = (text: string): string => `\x1b[200~${text}\x1b[201~`;
const [left, up, home, wordLeft] = ['\x1b[D', '\x1b[A', '\x1b[H', '\x1b[1;5D'];

describe('editing a command at the prompt', () => {
  it('the terminal runs a typed command and shows the next prompt', async () => {
    const { type } = open();
    expect(await type('echo hello\r')).toEqual(['$ echo hello', 'hello', '$']);
  });

  it("the line editor supports bash's keys for moving by word, cutting, yanking and undo", async () => {
    const { type } = open();
    expect(await type(`echo two one${wordLeft}\x17\x05 \x19\r`)).toContain('one two');
    expect(await type(`abc${home}echo \x05d${left}\x7fx\r`)).toContain('abxd');
    expect(await type('echo a b\x15echo c\x1f\x1f\x1f\x1f\x1f\x1f\x1f\r')).toContain('a b');
  });

  it('the line editor wraps long lines with wide characters and keeps the cursor in place', async () => {
    const { type, cursor } = open({ columns: 10 });
    expect(await type('echo 中文字中')).toEqual(['$ echo 中', '文字中']);
    expect(cursor()).toEqual({ row: 1, column: 6 });
    expect(await type(`${left}${left}x`)).toEqual(['$ echo 中', '文x字中']);
    expect(cursor()).toEqual({ row: 1, column: 3 });
    expect(await type('\r')).toEqual(['$ echo 中', '文x字中', '中文x字中', '$']);
  });

  it("a command that exactly fills the terminal's row adds no blank line when it runs", async () => {
    const { type } = open({ columns: 10 });
    expect(await type('echo 123')).toEqual(['$ echo 123', '']);
    expect(await type('\r')).toEqual(['$ echo 123', '123', '$']);
  });

  it('Backspace deletes a multi-part emoji as one character', async () => {
    const { type } = open();
    expect(await type('echo 👩‍👩‍👧é\x7f\x7fx\r')).toContain('x');
  });

  it('the line editor rewraps the line when the terminal is resized', async () => {
    const { type, resize } = open({ columns: 40 });
    await type('echo 1 2 3 4 5 6 7 8 9 10 11 12');
    expect(await resize(20)).toEqual(['$ echo 1 2 3 4 5 6 7', ' 8 9 10 11 12']);
    expect((await type(`${home}\x1b[C\x1b[C`)).slice(-2)).toEqual(['$ echo 1 2 3 4 5 6 7', ' 8 9 10 11 12']);
    expect(await resize(40)).toEqual(['$ echo 1 2 3 4 5 6 7 8 9 10 11 12']);
  });
});

describe('multi-line commands at the prompt', () => {
  it('a command continues after a backslash, in quotes and in loops, and is one history entry', async () => {
    const { type, saved } = open();
    expect(await type('echo a \\\rb\r')).toEqual(['$ echo a \\', '> b', 'a b', '$']);
    expect(await type("echo 'x\ry'\r")).toContain('y');
    await type('for i in 1 2\rdo echo n$i\rdone\r');
    expect(saved().at(-1)).toBe('for i in 1 2\ndo echo n$i\ndone');
    expect((await type(`${up}`)).slice(-3)).toEqual(['$ for i in 1 2', '> do echo n$i', '> done']);
    expect((await type(`${up}${up}\x05 3\r`)).slice(-4)).toEqual(['n1', 'n2', 'n3', '$']);
  });

  it('pasted lines wait for Enter, and control characters in them are ignored', async () => {
    const { type } = open();
    expect(await type('\x1b[200~echo one\recho two\x03\r\x1b[201~')).toEqual(['$ echo one', '> echo two']);
    expect(await type('\r')).toEqual(['$ echo one', '> echo two', 'one', 'two', '$']);
  });

  it('pasted lines keep their tabs', async () => {
    const { type, cursor } = open();
    expect(await type(paste('cat <<-E\r\ta\tb'))).toEqual(['$ cat <<-E', '>       a       b']);
    await type(`${left}${left}`);
    expect(cursor()).toEqual({ row: 1, column: 9 });
    expect((await type(`\x05${paste('\r\tE')}\r`)).slice(-2)).toEqual(['a       b', '$']);
  });

  it('pasted commands lose their $ prompts and fail independently, and Ctrl-C drops the rest', async () => {
    const { type } = open({ columns: 80 });
    const shown = await type(`${paste('$ echo a\r$ ls <name>\r$ A=$? eval \'echo "$A\r$ b"\'')}\r`);
    expect(shown.slice(4)).toEqual(['a', "bash: syntax error near unexpected token `newline'", '2', '$ b', '$']);
    await type(`${paste('endless\recho dropped')}\r`);
    expect(await type('\x03')).not.toContain('dropped');
    expect(await type(`${paste('# next\recho kept')}\r`)).toContain('kept');
  });
});

it('read -s hides the input, -n 1 takes a single key, and -ei prefills the text', async () => {
  const { type } = open({ columns: 80 });
  await type('read -sp P: a; read -n 1 b; read -ei web c; echo $a $b $c\r');
  await type('secret\r');
  expect((await type('y')).at(-1)).toBe('P:yweb');
  expect((await type('\x7ft\r')).at(-2)).toBe('secret y wet');
  await type('read -sn 1\r\x03');
  expect((await type('read a\rab\x7fc')).at(-1)).toBe('ac');
});

it('htpasswd asks for the password twice without echoing it', async () => {
  const { type } = open({ columns: 80 });
  await type('htpasswd -c users bob\r');
  await type('pw\r');
  expect((await type('pw\r')).slice(1, 4)).toEqual([
    'New password:',
    'Re-type new password:',
    'Adding password for user bob',
  ]);
  await type('htpasswd users bob\r');
  expect(await type('a\rb\r')).toContain('htpasswd: password verification error');
});

it("the shell reports when background jobs start and end, and their job numbers don't change", async () => {
  const { type } = open({ columns: 80 });
  expect((await type('endless >a & endless >b &\r')).slice(1, 3).join()).toMatch(/^\[1\] \d+,\[2\] \d+$/);
  await type('kill -9 %1\r');
  expect((await type('jobs\r')).filter((line) => /^\[\d\][+-]/.test(line))).toEqual([
    '[1]-  Killed                  endless >a',
    '[2]+  Running                 endless >b &',
  ]);
  expect(await type('kill -9 %2\r')).toContain('[2]+  Killed                  endless >b');
});

it('Ctrl-D ends a here-document, Ctrl-Z prints a hint, and Ctrl-C ends a job after fg', async () => {
  const { type } = open({ columns: 120 });
  expect((await type('cat <<E\ra\r\x04')).slice(3)).toEqual([
    "bash: warning: here-document at line 1 delimited by end-of-file (wanted `E')",
    'a',
    '$',
  ]);
  await type('endless &\r');
  await type('fg\r');
  expect((await type('\x1a')).at(-2)).toMatch(/^# Jobs can't be stopped/);
  expect((await type('\x03')).join()).toContain('stopped,$');
  expect((await type('jobs\r')).slice(-2)).toEqual(['$ jobs', '$']);
});

it('the prompt of a root shell ends with #', async () => {
  const { type } = open();
  expect((await type('unset PS1; sudo -s\r')).at(-1)).toMatch(/ #$/);
  expect((await type('exit\r')).at(-1)).toBe('swarm-1 ~ $');
});

describe("the terminal's command history", () => {
  it('the command history persists across sessions, and Ctrl-R searches it', async () => {
    const { type, saved } = open({ history: ['echo first', 'ls', 'echo second'] });
    expect(await type('\x12fir')).toEqual(["(reverse-i-search)'fir': echo first"]);
    expect(await type('\r')).toEqual(['$ echo first', 'first', '$']);
    expect((await type('\x12echo\x12\x12\x07')).at(-1)).toBe('$');
    expect((await type('\x12nothing')).at(-1)).toBe("(failed reverse-i-search)'nothing':");
    await type('\x03 echo secret\r');
    expect(saved()).toEqual(['echo first', 'ls', 'echo second', 'echo first']);
    expect(await type('history 2\r')).toContain('    5  history 2');
  });

  it('history expansion replaces !! and !$ only as separate, unquoted words', async () => {
    const { type, saved } = open({ columns: 80, history: ['echo a "b c"'] });
    expect(await type('echo !$\r')).toEqual(['$ echo !$', 'echo "b c"', 'b c', '$']);
    await type('command !!\r');
    expect(saved().at(-1)).toBe('command echo "b c"');
    expect((await type(`[ ! a != a ] && echo 'a !! b' "c !! d" e!! $((!!2))\r`)).at(-2)).toBe('a !! b c !! d e!! 1');
  });

  it('history expansion recalls a command by number or prefix, and ^old^new replaces a word', async () => {
    const { type, saved } = open({ columns: 80, history: ['echo one', 'true'] });
    for (const line of ['!1 a', '!-2', '!ec !1', '^one^two']) await type(`${line}\r`);
    expect((await type('!no\r')).at(-2)).toBe('bash: !no: event not found');
    expect(saved().slice(2)).toEqual(['echo one a', 'true', 'echo one a !1', 'echo two a !1']);
  });

  it('Alt-. inserts the last argument of earlier commands', async () => {
    const { type } = open({ history: ['cat a.txt', 'ls b'] });
    expect(await type('echo \x1b.')).toEqual(['$ echo b']);
    expect(await type('\x1b.')).toEqual(['$ echo a.txt']);
  });
});

describe('TALK-19: Tab completion at the prompt', () => {
  const choices = { my: ['mysql', 'mycat'], mys: ['mysql'], '--a': ['--add', '--all'] };

  it('Tab completes the common prefix and lists the choices once', async () => {
    const { type } = open({ choices });
    expect(await type('docker rmi my\t\t')).toEqual(['$ docker rmi my', 'mysql  mycat', '$ docker rmi my']);
    expect((await type('s\t')).at(-1)).toBe('$ docker rmi mysql');
  });
});

it('TALK-23: aliases follow the settings at each command, and typed aliases are kept', async () => {
  settings = { hi: 'echo hello' };
  const { type } = open({ columns: 100 });
  await type("alias own='echo mine'\r");
  expect(await type('hi you\r')).toContain('hello you');
  settings = {};
  expect((await type('hi; own\r')).slice(-3)).toEqual([expect.stringContaining('hi: command not found'), 'mine', '$']);
});

it("a new alias works at the current prompt, and the user's definitions override suggested aliases", async () => {
  const { type } = open({ columns: 100 });
  expect((await type('drls\r')).at(-2)).toBe('suggested');
  settings = { drls: 'echo own' };
  expect((await type('drls\r')).at(-2)).toBe('own');
  settings = {};
  expect((await type('drls\r')).at(-2)).toBe('suggested');
  await type('drls() { echo function; }\r');
  expect((await type('drls\r')).at(-2)).toBe('function');
});

it('an alias from the settings that uses $1 or $@ works as a function', async () => {
  settings = { pair: 'echo "$2=$1"', hi: 'echo hello "$@"' };
  const { type } = open({ columns: 100 });
  expect((await type('pair a b | tr = +; hi you\r')).slice(-3)).toEqual(['b+a', 'hello you', '$']);
  settings = {};
});

it('TALK-23: the terminal suggests -q for an alias that passes a whole table to docker rmi', async () => {
  const { type } = open({ columns: 100 });
  const lines = await type("alias drmai='docker rmi $(docker images -a)'\r");
  expect(lines.slice(1, 3)).toEqual([
    '# docker images -a prints a table, and docker rmi would get all its words. Better, with -q:',
    "# alias drmai='docker rmi $(docker images -aq)'",
  ]);
});

describe('Ctrl-C and Ctrl-D in the terminal', () => {
  it('Ctrl-C discards the line or stops a program, and Ctrl-D exits the shell', async () => {
    const { type, ended } = open();
    expect(await type('echo no\x03')).toEqual(['$ echo no^C', '$']);
    await type('endless\r');
    expect((await type('\x03')).slice(-3)).toEqual(['waiting', '^Cstopped', '$']);
    expect((await type('sleep 10\r\x03')).slice(-2)).toEqual(['^C', '$']);
    expect((await type('echo $?\r')).at(-2)).toBe('130');
    expect((await type('printf abc\r')).slice(-2)).toEqual(['abc', '$']);
    await type('\x04');
    expect(ended()).toBe(0);
  });

  it('a program in raw mode receives Ctrl-C and Enter as plain keys', async () => {
    const { type } = open();
    await type('keys\r');
    expect((await type('\x03')).at(-2)).toBe('"\\u0003"');
    await type('keys\r');
    expect((await type('\r')).at(-2)).toBe('"\\r"');
  });
});

it('Ctrl-C during the file sync drops the waiting command, but not the next one', async () => {
  let arrive = () => {};
  const terminal = open({ syncAtPrompt: () => new Promise((resolve) => (arrive = resolve)) });
  /** Types keys while the shell waits for the file sync, then lets the sync finish. */
  const meanwhile = (keys: string) =>
    terminal
      .type(keys)
      .then(() => arrive())
      .then(() => terminal.type(''));
  await terminal.type('echo dropped$?\r');
  await meanwhile('\x03');
  await meanwhile('\x03');
  await terminal.type('echo ran$?\r');
  expect((await meanwhile('')).filter((line) => /[a-z]\d/.test(line))).toEqual(['ran130']);
});

it('Session.run types a command at the prompt and returns its exit code', async () => {
  const { session, type } = open();
  expect(await session.run('false')).toBe(1);
  expect(await session.run('echo a\necho b')).toBe(0);
  expect(await type('')).toEqual(['$ false', '$ echo a', '> echo b', 'a', 'b', '$']);
});
