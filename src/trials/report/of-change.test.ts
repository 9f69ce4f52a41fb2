import { expect, it } from 'vitest';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { unrendered } from '../compare/account';
import type { Difference } from '../compare/comparison';
import type { ChangeReportOptions } from './of-change';
import { reportOfChange } from './of-change';
import { reportOfPlan } from './of-plan';
import type { Sketch } from './testing/plans';
import { briefOutage, doubt, effect, failing, failure, flaw, gate, leftData, planWith, service } from './testing/plans';
import { reportText } from './text';

function report(plans: Sketch[], more: Partial<Difference> = {}, options: Partial<ChangeReportOptions> = {}) {
  const difference = {
    stackCount: 2,
    olderCount: 0,
    repaired: [],
    removed: [],
    removedServices: [],
    files: [],
    assumptions: [],
    ...more,
  };
  return reportOfChange(plans.map(planWith), { difference, ...options });
}
const titlesOf = ({ sections }: ReturnType<typeof report>) =>
  sections.map(({ title }) => title).filter((title) => title !== 'What changes');
const mayMove = { leftData: [leftData({ level: 'doubt' })], services: [service('db')] };
const unchecked = { path: 'a.yml', outcome: 'not-checked', ...unrendered, isDeployed: false } as const;
const unchanged = { services: [service('web', 'none')] };

it.each<[string, Sketch[], Partial<Difference>?]>([
  ['2 stacks: nothing changes', []],
  ['2 stacks: nothing changes, and 2 older problems remain', [], { olderCount: 2 }],
  ['2 stacks: 1 stack is removed', [], { removed: ['old'] }],
  ['2 stacks: the change would work, as far as it was checked', [{}, mayMove]],
  ['1 of 2 stacks: no service changes', [unchanged]],
  ['1 of 2 stacks: the deployment would be refused', [{ refusal: 'no' }]],
  ['1 of 2 stacks: the deployment would fail', [failing(failure('web'))]],
  ['1 of 2 stacks: the tasks would start, but data stays behind', [{ leftData: [leftData()] }]],
  ['2 stacks: 1 changed file wasn’t checked', [], { files: [unchecked] }],
  ['1 of 2 stacks: 2 changed files weren’t checked', [{}], { files: [unchecked, { ...unchecked, isDeployed: true }] }],
  [
    '1 of 2 stacks: the change would work, as far as it was checked, and 1 changed file wasn’t checked',
    [{}],
    { files: [unchecked] },
  ],
  ['2 stacks: 1 stack is removed, and 1 changed file wasn’t checked', [], { removed: ['old'], files: [unchecked] }],
])('Plan for %s', (wanted, plans, more) => {
  const { title, verdict } = report(plans, more);
  expect(`${title}: ${verdict?.headline}`).toBe(`Plan for ${wanted}`);
});

it('the counts leave out what is zero', () => {
  const both = { olderCount: 1, repaired: [flaw('no-image')] };

  expect(report([], { olderCount: 1 }).counts).toEqual([]);
  expect(report([unchanged]).counts).toEqual([]);
  expect(report([{ silenced: [flaw('no-image'), flaw('bad-image')] }], both).counts).toEqual([
    '1 service changes: web. 1 problem is fixed, and 1 older one remains. 2 problems are silenced.',
  ]);
});

it('data that may move is a problem only if it stops the change', () => {
  expect(titlesOf(report([mayMove]))).toEqual(['Not checked']);
  expect(report([mayMove], {}, { gate: gate('doubt') }).problems).toHaveLength(1);
});

it('general limits, the changes and many assumptions need --verbose', () => {
  const plan = { notChecked: [doubt('uncopied', 'Unknown.', 'standing')] };
  const assumptions = [...'abcdef'].map((name) => ({ kind: 'secret' as const, name, line: name }));
  const short = report([plan], { assumptions });
  const long = report([plan], { assumptions }, { isVerbose: true });

  expect([titlesOf(short), short.changes, short.advice.length]).toEqual([[], undefined, 1]);
  expect([titlesOf(long).length, long.changes?.rows.length, long.advice]).toEqual([2, 1, []]);
  expect(titlesOf(report([plan], { files: [unchecked], assumptions: assumptions.slice(1) }))).toHaveLength(2);
});

it('the command and the editor both show a new note', () => {
  const plan = { flaws: [flaw('restart-gives-up', { severity: 'note' })] };
  expect([report([plan]), reportOfPlan(planWith(plan))].map(titlesOf)).toEqual([['Notes'], ['Notes']]);
});

it('an ordinary new image takes at most eight lines, because advice that held before is only counted', () => {
  const withFields = (...fields: FieldChange[]) => {
    const plan = {
      services: [{ service: 'db', change: 'replace', fields } as const],
      rollouts: [briefOutage('db')],
      leftData: [leftData({ level: 'doubt' })],
      warnings: [{ ...effect('update-outage', 'Start first.'), services: ['db'] }],
    };
    return reportText(report([plan], {}, { basis: { swarm: ['Compared with main.'], stacks: [] } }));
  };

  const ordinary = withFields({ path: ['image'], old: 'db:1.4', new: 'db:1.5' });
  expect(ordinary.trimEnd().split('\n').length).toBeLessThanOrEqual(8);
  expect(ordinary).toMatch(/2 pieces of advice.*db: image 1.4 → 1.5. db is down for about/s);
  expect(withFields({ path: ['deploy', 'replicas'], old: 2, new: 1 })).toMatch(/Start first.*another node/s);
});
