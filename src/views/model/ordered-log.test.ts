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

/** Adds log lines, and returns all lines shown. A line's first character is its timestamp in seconds; `x` means 20. */
function add(lines: string, wait = 200): string {
  for (const line of lines.split(' ')) log.add(line, at(line[0] === 'x' ? 20 : Number(line[0])));
  vi.advanceTimersByTime(wait);
  return shown.trim().replaceAll('\n', ' ');
}

it("the log sorts all tasks' lines by time, and keeps the order of lines with the same time", () => {
  expect(add('7b 7a 8 1 2 4')).toBe('1 2 4 7b 7a 8');
});

it('the log inserts late-arriving lines from a slow node in time order', () => {
  add('5 6 x', 20_000);
  expect(add('1 7')).toBe('1 5 6 7 x');
});

it('the log keeps a note without a timestamp after the lines that preceded it', () => {
  log.add('empty');
  add('5 1', 0);
  log.add('end');
  expect(add('3')).toBe('empty 1 3 5 end');
});

it("the log appends live lines without sorting them, so that the reader's position doesn't move", () => {
  log.add('later', at(21));
  expect(add('x')).toBe('later x');
});

it('the log writes nothing after it is cancelled', () => {
  log.add('line');
  log.cancel();
  vi.advanceTimersByTime(1_000);
  expect(shown).toBe('');
});
