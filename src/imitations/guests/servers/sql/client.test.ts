import { expect, it } from 'vitest';
import { TextQueue } from '../../../../simulation/unix/pipe';
import type { Process } from '../../../../simulation/unix/process';
import { Terminal } from '../../../../simulation/unix/terminal';
import { typedStatement } from './client';

it('at an SQL prompt, Ctrl-C discards the statement instead of sending a signal, and Up recalls a line', () => {
  const keys = new TextQueue();
  let shown = '';
  const terminal = new Terminal(keys, (text) => (shown += text));
  const signals: number[] = [];
  terminal.onSignal = (number) => signals.push(number);
  const process = { stdin: terminal, terminal, stdout: (text: string) => terminal.write(text) };
  const run = typedStatement(process as unknown as Process, (text) => (text ? '-> ' : '> '));
  run.next();
  const results = ['select\r', 'a\x03', 'select 2;\r'].map((text) => {
    keys.write(text);
    return run.next().value;
  });
  expect([results.at(-1), shown, signals]).toEqual(['select 2;', '> select\r\n-> a^C\r\n> select 2;\r\n', []]);
  keys.write('\x03');
  expect(signals).toEqual([2]);
  const again = typedStatement(process as unknown as Process, () => '> ');
  again.next();
  keys.write('\x1b[A\x1b[D1\r');
  expect(again.next().value).toBe('select 21;');
});
