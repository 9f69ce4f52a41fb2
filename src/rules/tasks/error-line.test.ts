import { describe, expect, it } from 'vitest';
import type { Task } from '../../api';
import { errorLine, exceededLimitOf } from './failures';

describe('the line with a log’s error', () => {
  it.each<[string, string[], string | undefined]>([
    ['a property of the error', ['error: no such role', "  severity: 'FATAL',", '}'], 'error: no such role'],
    ['a frame of the stack', ['Error: no database', '    at throwError (a.js:1)'], 'Error: no database'],
    ['Python’s source line', ['error: no key', '  File "a.py", line 1', '    fail("fatal error")'], 'error: no key'],
    ['an earlier line, if it is indented itself', ['starting', '  FATAL: no key', 'error: ending'], 'FATAL: no key'],
    ['a frame, if the log shows no error', ['stopping', '    at main (a.js:1)', ''], 'stopping'],
    ['an empty line', [' '], undefined],
  ])('is not %s', (_, log, line) => {
    expect(errorLine(log)).toBe(line);
  });

  it('is cut after 300 characters', () => {
    expect(errorLine(['x'.repeat(301)])).toBe(`${'x'.repeat(300)}…`);
  });
});

it.each([
  ['failed', 'task: non-zero exit (137)', 64],
  ['failed', 'task: non-zero exit (1)', undefined],
  ['failed', 'task: non-zero exit (137): dockerexec: unhealthy container', undefined],
  ['shutdown', 'task: non-zero exit (137)', undefined],
])('a task in the state %s with %j has exceeded the memory limit %s', (State, Err, limit) => {
  const task = { Status: { State, Err }, Spec: { Resources: { Limits: { MemoryBytes: 64 } } } } as Task;
  expect(exceededLimitOf(task, {})).toBe(limit);
});

it.each([
  ['error: WRONGPASS invalid username-password pair, args: [fig]', 'WRONGPASS invalid username-password pair'],
  ['FATAL: password authentication failed for user "app" (fig)', 'password authentication failed'],
  ['MongoServerError: fig: Authentication failed.', 'Authentication failed'],
  ['error: fig: ACCESS_REFUSED - Login was refused', 'Login was refused'],
  ['error: fig is a wrong password', 'wrong password'],
  ['error: the author fig is missing', 'error: the author fig is missing'],
])('quotes only the phrase of a refused login: %s', (line, quote) => {
  expect(errorLine([line])).toBe(quote);
});
