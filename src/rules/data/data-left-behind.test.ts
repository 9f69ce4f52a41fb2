import { expect, it } from 'vitest';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import { movedFromData } from './data-left-behind';

const mounting = (Source: string, facts: ServiceFacts = {}) => {
  const Mounts = Source ? [{ Type: 'volume', Source, Target: '/var/lib/postgresql/data' } as const] : [];
  return serviceOf('db', { ...facts, task: { ContainerSpec: { Image: 'postgres:17', Mounts } } });
};

/** Each volume has had one task, for 100 seconds. */
function examine(volumes: readonly string[], now = 900, since = 0, facts?: ServiceFacts): string[] {
  const db = mounting(volumes.at(-1) ?? '', facts);
  const tasks = volumes.map((name, at) =>
    taskOf(mounting(name), at === volumes.length - 1 ? 'running' : 'shutdown', 100 * at, 100 * at + 99),
  );
  const problems = movedFromData(swarmAt(now, [db], tasks), [db], since);
  return problems.map(({ level, message }) => `${level}: ${english(message)}`);
}

it.each([
  [['rows', 'tables'], /^harm: .*now mounts tables .* volume rows\.$/],
  [['rows', 'tables', 'tables'], /^harm: .*volume rows\.$/],
  [['rows', ''], /^harm: .*no longer mounts the volume rows/],
])('a database that has mounted %j has left its data', (volumes, text) => {
  expect(examine(volumes)).toEqual([expect.stringMatching(text)]);
});

it.each([[['rows', 'rows']], [['rows', 'tables', 'rows']], [['', 'rows']]])(
  'a database that has mounted %j has its data',
  (volumes) => {
    expect(examine(volumes)).toEqual([]);
  },
);

it('another volume is a note after a week, and no part of a later change', () => {
  expect(examine(['rows', 'tables'], 8 * 86_400)).toEqual([expect.stringMatching(/^note/)]);
  expect(examine(['rows', 'tables'], 900, swarmAt(200, [], []).now)).toEqual([]);
});

it('a job may work on another volume each time', () => {
  expect(examine(['rows', 'tables'], 900, 0, { Mode: { ReplicatedJob: {} } })).toEqual([]);
});
