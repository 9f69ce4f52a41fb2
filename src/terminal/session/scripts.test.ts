import { expect, it, vi } from 'vitest';
import { History } from '../../simulation/unix/line-editor/history';
import type { HostProgram } from '../host-process';
import { testMachine } from '../shell/testing/testbed';
import { Session } from './session';

/** A program that catches Ctrl-C and exits with 130, as `docker logs -f` does. */
const follow: HostProgram = async ({ signal, stdout }) => {
  stdout.write('ready\n');
  await new Promise((resolve) => signal.addEventListener('abort', resolve));
  return 130;
};

/** Opens a terminal whose folder contains the given scripts. */
function open(files: Readonly<Record<string, string>> = {}) {
  const machine = testMachine({ programs: { 'docker-compose': follow, other: follow } });
  for (const [name, text] of Object.entries(files)) machine.files.write(`/home/me/${name}`, text);
  let [screen, passed] = ['', 0];
  const session = new Session(
    // Freeze the wall clock, so that the shell doesn't yield between `ready` and the next command.
    { ...machine, timers: { ...machine.timers, now: () => passed } },
    {
      env: { HOME: '/home/me', PS1: '$ ' },
      cwd: '/home/me',
      size: { columns: 100, rows: 30 },
      place: () => 'swarm-1',
      history: new History({ load: () => [], save: () => {} }),
      write: (text) => (screen += text),
      complete: async () => ({ from: 0, choices: [] }),
      ended: () => {},
    },
  );
  /** Runs a command and calls the next of `acts` after each `ready` line. Returns the output and the exit code. */
  const run = async (command: string, ...acts: (() => void)[]): Promise<string> => {
    screen = '';
    const status = session.run(command);
    for (const [at, act] of acts.entries()) {
      await vi.waitFor(() => expect(screen.split('ready\r\n').length).toBe(at + 2), { interval: 2 });
      act();
    }
    const code = await status;
    const lines = screen.replace(/\p{Cc}\].*?\p{Cc}|\p{Cc}\[[\d;?]*[@-~]|\^C|\r/gu, '').split('\n');
    return [...lines.filter((line) => !/^(?:\$.*|ready|)$/.test(line) && !line.endsWith(`\x07${command}`)), code].join(
      '|',
    );
  };
  const atOnce = () => session.type('\x03');
  const ctrlC = () => {
    passed += 1_000_000;
    atOnce();
  };
  return { session, run, ctrlC, atOnce };
}

const waits = 'echo ready; sleep infinity';
const cleans = 'trap "echo a | cat; env echo b" EXIT';

it.each([
  [`${cleans}; ${waits}; echo no`, 'a|b|130'],
  [`${cleans}; trap "exit 1" INT; ${waits}`, 'a|b|next 1|0'],
  [`${cleans}; echo ready; read x || echo no`, 'a|b|130'],
  [`${cleans}; echo $(echo ready >&2; sleep infinity) no`, 'a|b|130'],
  [`trap "echo int" INT; (${waits}; echo no) || echo $?`, 'int|130|next 0|0'],
  [`set -e; trap "echo int" INT; ${waits} | cat`, 'int|next 130|0'],
  [`(trap "exit 5" INT; ${waits}); echo $?`, '5|next 0|0'],
  ['docker-compose; echo menu $?', 'menu 130|next 0|0'],
  ['other; echo no', '130'],
  ['docker-compose 1>&2 | cat; echo menu', 'menu|next 0|0'],
])('the shell handles Ctrl-C in a script as bash does: %s', async (script, outcome) => {
  const { run, ctrlC } = open({ script });
  expect(await run('bash script; echo next $?', ctrlC)).toBe(outcome);
});

it('Ctrl-C ends an sh script at once, and make reports the interrupted or failed line', async () => {
  const { run, ctrlC } = open({
    script: `${cleans}; docker-compose; echo no`,
    Makefile: `all:\n\t@${waits}\nb:\n\t@nosuch a`,
  });
  expect(await run('sh script', ctrlC)).toBe('130');
  expect(await run('make; echo no', ctrlC)).toBe('make: *** [Makefile:2: all] Interrupt|130');
  expect(await run('make b')).toBe('make: nosuch: No such file or directory|make: *** [Makefile:4: b] Error 127|2');
});

it('a second Ctrl-C or endCommands ends a loop that catches or ignores SIGINT', async () => {
  const { session, run, ctrlC, atOnce } = open({ script: `trap "" INT; ${waits}; echo no` });
  const end = () => session.endCommands();
  expect(await run('while true; do docker-compose; done', ctrlC, atOnce)).toBe('130');
  expect(await run('bash script', () => [ctrlC(), end()])).toBe('130');
  expect(await run('trap : INT; while true; do docker-compose; done', ctrlC, end)).toBe('130');
});

it("stty and tput report the terminal's size and modes, and Ctrl-C restores the modes", async () => {
  const { session, run, ctrlC } = open();
  expect(await run('stty size')).toBe('30 100|0');
  session.resize({ columns: 120, rows: 20 });
  expect(await run('tput cols; tput lines')).toBe('120|20|0');
  const usual = 'speed 38400 baud; line = 0;';
  expect(await run('old=$(stty -g); stty -echo -icanon min 1 time 0; stty; stty $old; stty')).toBe(
    `${usual}|-icanon -echo|${usual}|0`,
  );
  expect(await run(`stty -echo -icanon; ${waits}`, ctrlC)).toBe('130');
  expect(await run('stty')).toBe(`${usual}|0`);
});

it("bash and sh report the script's line number for a missing command or file", async () => {
  const { run } = open({ script: '#!/bin/sh\ngerp\n. vars\necho $a', vars: 'a=1' });
  expect(await run('gerp')).toBe('bash: gerp: command not found. Did you mean grep?|127');
  expect(await run('bash script')).toBe('script: line 2: gerp: command not found|1|0');
  expect(await run('sh script')).toBe('script: 2: gerp: not found|script: 3: .: vars: not found|2');
  expect(await run('PATH=$PATH:. sh script 2>&-')).toBe('1|0');
});

it("the shell parses a here-string in $(...), and quickly finds a long script's syntax error", async () => {
  const { run } = open({ script: `x=$(\n  cat <<<"hi"\n)\necho $x\nif true; then\n${'echo no\n'.repeat(6_000)}` });
  expect(await run('bash script')).toBe('hi|script: line 6006: syntax error: unexpected end of file|2');
});

it('only Ctrl-C drops the rest of a pasted block, and each command gets its own history entry', async () => {
  const { run, ctrlC } = open({ script: `trap 'exit 0' INT; ${waits}` });
  expect(await run('bash script\necho no', ctrlC)).not.toMatch(/\|no\|/);
  await run('echo a > f\n(exit 130)\necho b >> f\necho c >> g');
  await run('!echo');
  expect(await run('cat f g')).toBe('a|b|c|c|0');
  expect(await run('history | grep -c "echo [abc] >"')).toBe('3|0');
});
