import { expect, it } from 'vitest';
import { findMissingVariable } from './required-variables';

it.each([
  [[], 1, 'POSTGRES_PASSWORD'],
  [[], 137, undefined],
  [['POSTGRES_PASSWORD=example'], 1, undefined],
])('PostgreSQL with %j that has exited with %i lacks the variable %s', (Env, ExitCode, expected) => {
  const task = { Spec: { ContainerSpec: { Image: 'postgres:17', Env } }, Status: { ContainerStatus: { ExitCode } } };
  const objects = { tasks: new Map([['one', task]]) };

  expect(findMissingVariable({ objects } as never, { task: 'one' })).toBe(expected);
});
