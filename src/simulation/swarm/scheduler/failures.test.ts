import { expect, it } from 'vitest';
import { minute, second } from '../../runtime';
import { Failures, maxFailures, monitorFailures } from './failures';

it('SCHED-40: a task failure counts against its node for five minutes', () => {
  const failures = new Failures();
  for (let at = 0; at < maxFailures; at++) failures.record('web 1', 7, at * second);
  expect([...failures.poorNodes('web 1', monitorFailures)]).toEqual([[7, maxFailures]]);
  expect([...failures.poorNodes('web 1', monitorFailures + 1)]).toEqual([]);
  expect([...failures.poorNodes('web 2', 0)]).toEqual([]);
});

it('the scheduler forgets old failures, both of services that keep failing and of old service versions', () => {
  const failures = new Failures();
  for (let at = 0; at < 1_000; at++) failures.record('web 1', 7, at * minute);
  expect(failures.size).toBe(monitorFailures / minute + 1);
  for (let version = 0; version < 10_000; version++) failures.record(`web ${version}`, 7, version * minute);
  expect(failures.size).toBeLessThan(300);
});
