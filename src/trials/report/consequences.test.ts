import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { verbatim } from '../../observation/swarm-problem';
import { deletionProblem } from '../../rules/data/deleted-data';
import { consequencesOf } from './consequences';
import { reportOfPlan } from './of-plan';
import type { Sketch } from './testing/plans';
import {
  briefOutage,
  broken,
  doubt,
  effect,
  failing,
  failure,
  flaw,
  leftData,
  newTask,
  planWith,
  quorum,
  rollout,
  service,
  withConnections,
} from './testing/plans';

function consequences(more: Sketch): string[] {
  const plan = planWith(more);
  return consequencesOf(plan, reportOfPlan(plan), english).map(({ level = 'good', text, others }) =>
    [`${level}:`, text, others].filter(Boolean).join(' '),
  );
}

const allIsWell = 'good: No service goes down. No data stays behind on a node.';
const uncopied = doubt('uncopied', 'a plugin');

describe('the reassurance', () => {
  it('is all that a harmless change gets', () => {
    expect(consequences({ notChecked: [doubt('programs', 'the programs', 'standing')] })).toEqual([allIsWell]);
  });

  it('leaves out the services if one goes down for a moment', () => {
    expect(consequences({ rollouts: [briefOutage('web')] })).toEqual([
      'warning: web is down for about 2 to 4 seconds.',
      'good: No data stays behind on a node.',
    ]);
  });

  it('leaves out the data if some is no longer used', () => {
    expect(consequences({ leftData: [leftData({ level: 'note' })] })).toEqual([
      'warning: Data that is no longer used: the volume data',
      'good: No service goes down.',
    ]);
  });

  it('speaks only of services after a deletion', () => {
    expect(consequences({ problems: [deletionProblem(verbatim('The secret is lost.'))] })).toEqual([
      'harm: The secret is lost.',
      'good: No service goes down.',
    ]);
  });

  it('is missing after harm, and if the copy lacks a part of the swarm', () => {
    expect(consequences({ leftData: [leftData()] })).toEqual(['harm: Data stays behind: the volume data']);
    expect(consequences({ notChecked: [uncopied] })).toEqual(['note: Not checked: a plugin']);
    expect(
      consequences({ notChecked: [uncopied], problems: [deletionProblem(verbatim('The secret is lost.'))] }).join(),
    ).not.toContain('good');
  });
});

describe('many cases of one kind', () => {
  it('share a line that names the other services', () => {
    const expected = ['failure: a crashes. There are more like it for b, c.'];
    expect(consequences(failing(failure('a'), failure('b'), failure('c')))).toEqual(expected);
    expect(consequences(failing(failure('a', 'log'), failure('b', 'log'), failure('c', 'log')))).toEqual(expected);
  });

  it('are only counted within one service', () => {
    expect(consequences({ leftData: [leftData(), leftData({ message: verbatim('The logs stay behind.') })] })).toEqual([
      'harm: Data stays behind: the volume data There is 1 more like it.',
    ]);
  });

  it('are one case if the message names them all', () => {
    const taken = {
      ...failure('a'),
      kind: 'effect' as const,
      code: 'wrong-service',
      message: verbatim('a takes from b.'),
      services: ['a', 'b'],
    };
    expect(consequences(failing(taken))).toEqual(['failure: a takes from b.']);
  });

  it('hide no other kind of harm', () => {
    const flaws = [flaw('bad-image', { isNew: true }), flaw('no-image', { isNew: true })];
    expect(consequences({ flaws })).toHaveLength(2);
  });
});

it('puts a reverted change before the counts, and what fails already last', () => {
  const found = consequences({
    ...withConnections(broken('web', 'db', { before: 'fails' })),
    warnings: [effect('reverted-change', 'A hotfix is reverted.')],
    services: [{ ...service('job', 'replace'), reason: 'it runs again' }],
    rollouts: [rollout('web', [1, 1, 2], newTask(1)), { ...rollout('job', [0, 0, 1]), isJob: true }],
  });
  expect(found).toEqual([
    'harm: A hotfix is reverted.',
    'warning: job: it runs again',
    'note: web: the number of running tasks changes from 1 to 2.',
    expect.stringMatching(/^warning: Already failing: web → db/),
  ]);
});

it('names a change of the managers once', () => {
  expect(consequences(quorum(0))[0]).toBe('warning: managers: 3 → 2. The swarm loses its quorum if one manager fails.');
  expect(consequences(quorum(-1))).toEqual(['failure: The swarm loses its quorum.']);
});
