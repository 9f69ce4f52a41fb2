import headless from '@xterm/headless';
import { describe, expect, it } from 'vitest';
import { second } from '../../../runtime';
import { TypedInput } from '../../containers/processes/stdin';
import { run, testNode } from '../../testing/node';

/** Opens a shell on a container's terminal. `type` returns the screen after the input. */
function terminal(image = 'alpine', shell = 'sh') {
  const { daemon, sim } = testNode();
  const container = run(daemon, image, ['sleep', '100000'], { Hostname: 'box' });
  const exec = daemon.execs.create(container, { Cmd: [shell], Tty: true, AttachStdin: true });
  const input = new TypedInput();
  let screen = '';
  daemon.execs.start(exec, {
    input,
    stdout: (text) => {
      screen += text;
    },
    stderr: () => {},
    ended: () => {
      screen += '<end>';
    },
  });
  sim.runFor(second);
  return {
    exec,
    type: (text: string) => {
      screen = '';
      for (const key of text) input.write(key);
      sim.runFor(second);
      return screen;
    },
    screen: () => screen,
  };
}

describe("an interactive shell behaves like BusyBox's", () => {
  it('an interactive shell prompts, echoes input, and keeps its state between lines', () => {
    const { type, screen } = terminal();
    expect(screen()).toBe('/ # ');
    expect(type('x=5\r')).toBe('x=5\r\n/ # ');
    expect(type('echo $x\r')).toBe('echo $x\r\n5\r\n/ # ');
    expect(type('cd /etc\r')).toBe('cd /etc\r\n/etc # ');
    expect(type('if true\rthen echo yes\rfi\r')).toBe('if true\r\n> then echo yes\r\n> fi\r\nyes\r\n/etc # ');
  });

  it('an interactive shell edits its line with backspace, Ctrl-U, Ctrl-W and the arrow keys', () => {
    const { type } = terminal();
    expect(type('ehco\x7f\x7f\x7fcho bs\r')).toBe('ehco\b\x1b[J\b\x1b[J\b\x1b[Jcho bs\r\nbs\r\n/ # ');
    expect(type('abc\x15echo u\r')).toContain('echo u\r\nu\r\n');
    expect(type('echo one two\x17three\r')).toContain('\r\none three\r\n');
    expect(type('echo ab\x1b[D\x1b[Dx\r')).toContain('\r\nxab\r\n');
    expect(type('ho a\x01ec\x05b\r')).toContain('\r\nab\r\n');
  });

  it('the up and down keys recall earlier lines in an interactive shell', () => {
    const { type } = terminal();
    type('echo first\r');
    type('echo second\r');
    expect(type('\x1b[A\x1b[A\r')).toContain('\r\nfirst\r\n');
    expect(type('\x1b[A\x1b[A\x1b[B\r')).toContain('\r\nfirst\r\n');
  });

  it('an interactive shell echoes a wrapping line without redrawing it, and edits it in place', async () => {
    const { type, exec } = terminal();
    exec.terminal?.resize(10, 10);
    const echo = type('echo 12345678901');
    expect(echo).toBe('echo 12345678901');
    const xterm = new headless.Terminal({ cols: 10, rows: 10, allowProposedApi: true });
    const shown = `above\r\n/ # ${echo}${type('\x7f\x7f\x1b[1;5Dx\x05y\r')}`;
    await new Promise<void>((resolve) => xterm.write(shown, resolve));
    const rows = [0, 1, 2, 3, 4].map((row) => xterm.buffer.active.getLine(row)?.translateToString(true));
    expect(rows).toEqual(['above', '/ # echo x', '123456789y', 'x123456789', 'y']);
  });

  it('an interactive bash searches and lists its history, and expands !! and !$', () => {
    const { type } = terminal('postgres', 'bash');
    type('echo one\recho two\r');
    expect(type('\x12on\r')).toContain('\r\none\r\n');
    expect(type('echo !$ !!\r')).toContain('\r\none echo one\r\n');
    expect(type('history | head -n 2\r')).toContain('\r\n    1  echo one\r\n    2  echo two\r\n');
    expect(type('cat <<E\r!!\rE\r')).toContain('> E\r\n!!\r\n');
  });

  it('Tab completes file names in an interactive shell', () => {
    const { type } = terminal();
    expect(type('cat /etc/hostn\t\r')).toBe('cat /etc/hostname \r\nbox\r\n/ # ');
    expect(type('ls /nosuch\t\x15')).toContain('\x07');
    expect(type('cat <<E\r\t\ta\rE\r')).toMatch(/> E\r\n\t\ta\r\n\/ # $/);
  });

  it('Ctrl-C ends the foreground command and the rest of its line, or discards the line being typed', () => {
    const { type } = terminal();
    expect(type('sleep 100; echo no\r')).toBe('sleep 100; echo no\r\n');
    expect(type('\x03')).toBe('^C\r\n/ # ');
    expect(type('echo $?\r')).toBe('echo $?\r\n130\r\n/ # ');
    expect(type('echo never\x03')).toBe('echo never^C\r\n/ # ');
    for (const line of ['while true; do sleep 1; done | cat', '(sleep 50; echo no)', 'sleep 9 & wait', 'read x'])
      expect([line, type(`${line}\r`).endsWith('# '), type('\x03').endsWith('^C\r\n/ # ')]).toEqual([
        line,
        false,
        true,
      ]);
  });

  it('Ctrl-C drops the rest of a pasted block of commands', () => {
    const { type, screen } = terminal();
    type('sleep 0.001\rsleep 99999\recho $((6*7))\r');
    type('\x03');
    expect(screen()).not.toContain('42');
    expect(type('echo $?\r')).toContain('130');
  });

  it('a terminal passes typed lines to the running program, and Ctrl-D as end of input', () => {
    const { type, exec } = terminal();
    expect(type('cat\r')).toBe('cat\r\n');
    expect(type('lin\x7fne\r')).toBe('lin\b \bne\r\nline\r\n');
    expect(type('par\x04')).toBe('parpar');
    expect(type('\x04')).toBe('/ # ');
    expect(type('exit 3\r')).toBe('exit 3\r\n<end>');
    expect(exec.exitCode).toBe(3);
  });

  it('a terminal reports its size, sends SIGWINCH on resize, and hides input after stty -echo', () => {
    const { type, exec, screen } = terminal();
    expect(type('stty size\r')).toContain('\n0 0\r\n');
    exec.terminal?.resize(40, 120);
    expect(type('stty size\r')).toContain('\n40 120\r\n');
    type('trap "echo wider" WINCH\r');
    exec.terminal?.resize(40, 121);
    expect(screen()).toContain('wider');
    type('stty -echo\r');
    expect(type('echo pass\r')).toBe('pass\r\n/ # ');
    type('passwd\r');
    type('new\r');
    type('new\r');
    expect(type('stty echo\r')).toBe('/ # ');
  });

  it('q quits top, and the interactive shell keeps running', () => {
    const { type, exec } = terminal();
    expect(type('top\r')).toContain('PID  PPID');
    expect(type('q')).toMatch(/# $/);
    exec.terminal?.resize(1, 1);
    expect(exec.running).toBe(true);
  });

  it('Ctrl-D at the prompt ends an interactive shell with the last exit code', () => {
    const { type, exec } = terminal();
    expect(type('false\r')).toBe('false\r\n/ # ');
    expect(type('\x04')).toBe('\r\n<end>');
    expect(exec.exitCode).toBe(1);
  });

  it('a shell as PID 1 with a terminal keeps running with no client attached, and accepts input', () => {
    const { daemon, sim } = testNode();
    const container = run(daemon, 'alpine', ['sh'], { Tty: true, OpenStdin: true });
    const alone = run(daemon, 'alpine', ['sh'], { Tty: true });
    daemon.stdin.write(container.id, 'echo hi\r');
    sim.runFor(second);
    expect(container.logs.read({ stdout: true, stderr: true }).map(({ text }) => text)).toEqual([
      '/ # echo hi\r',
      'hi\r',
      '/ # ',
    ]);
    expect([container.status, alone.status]).toEqual(['running', 'running']);
    daemon.stdin.write(container.id, 'exit 4\r');
    sim.runFor(second);
    expect([container.status, container.exitCode]).toEqual(['exited', 4]);
  });
});
