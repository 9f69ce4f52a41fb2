// Holds the manual's table of levels against the judge.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { say } from '../src/formats/message';
import { levels, stops } from '../src/problems/judgement';
import type { Problem } from '../src/problems/problem';
import { judge } from '../src/trials/judge/judge';

const gates = [...levels, 'warning'] as const;
const message = say('{0}', 'It is wrong.');

/** One problem for each row of the table. */
const examples: Record<string, Problem> = {
  failure: { severity: 'error', code: 'crash-loop', message },
  harm: { severity: 'warning', code: 'broken-connection', message },
  doubt: { severity: 'warning', code: 'broken-connection', isUncertain: true, message },
  warning: { severity: 'warning', code: 'two-managers', message },
  note: { severity: 'note', code: 'single-manager', message },
};

const table = /^\| Level \|.*\n.*\n((?:\|.*\n)+)/m.exec(fs.readFileSync('docs/check.md', 'utf8'))?.[1] ?? '';
const quotedIn = (cell = '') => [...cell.matchAll(/`(\w+)`/g)].map(([, word]) => word);

const rows = table
  .trim()
  .split('\n')
  .map((line) => line.split('|').map((cell) => cell.trim()))
  .map(([, level = '', , printed, , stopping]) => ({
    level,
    printed: quotedIn(printed)[0],
    stopping: quotedIn(stopping),
  }));

it('the manual lists every level, the worst first', () => {
  expect(rows.map(({ level }) => level)).toEqual([...gates, 'note']);
});

it.each(rows)('the manual says how $level is printed, and which gates stop it', ({ level, printed, stopping }) => {
  const problem = examples[level]!;

  expect(judge([problem])[0]?.level ?? problem.severity).toBe(level);
  expect(printed).toBe(problem.severity);
  expect(stopping).toEqual(gates.filter((failOn) => judge([problem], { gate: { failOn, accept: [] } }).some(stops)));
});
