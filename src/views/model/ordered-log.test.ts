import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { OrderedLog } from './ordered-log';

const at = (second: number) => new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString();
let shown: string;
let log: OrderedLog;

beforeEach(() => {
  vi.useFakeTimers();
  shown = '';
  log = new OrderedLog({ append: (text) => (shown += text), replace: (text) => (shown = text) }, Date.parse(at(10)));
});
afterEach(() => void vi.useRealTimers());

/** Adds lines whose first character is their second, or `x` for the 20th. Returns all lines that are shown. */
function add(lines: string, wait = 200): string {
  for (const line of lines.split(' ')) log.add(line, at(line[0] === 'x' ? 20 : Number(line[0])));
  vi.advanceTimersByTime(wait);
  return shown.trim().replaceAll('\n', ' ');
}

it('sorts the lines of all tasks by time, and keeps the order of lines with the same time', () => {
  expect(add('7b 7a 8 1 2 4')).toBe('1 2 4 7b 7a 8');
});

it('puts the earlier lines of a slow node in their place', () => {
  add('5 6 x', 20_000);
  expect(add('1 7')).toBe('1 5 6 7 x');
});

it('keeps a note after the lines that came before it', () => {
  log.add('empty');
  add('5 1', 0);
  log.add('end');
  expect(add('3')).toBe('empty 1 3 5 end');
});

it('only appends new lines, so that the reader keeps their place', () => {
  log.add('later', at(21));
  expect(add('x')).toBe('later x');
});

it('writes nothing after it is cancelled', () => {
  log.add('line');
  log.cancel();
  vi.advanceTimersByTime(1_000);
  expect(shown).toBe('');
});
