import { expect, it } from 'vitest';
import { uncheckedProblem } from '../../rules/unchecked/unchecked-change';
import type { FieldChange } from '../../stack/compare/compare-stack';
import { isUnchecked, unrendered } from '../compare/account';
import type { Difference } from '../compare/comparison';
import { judge } from '../judge/judge';
import { joinPlan } from '../plan/verdict';
import type { ChangeReportOptions } from './of-change';
import { reportOfChange } from './of-change';
import { reportOfPlan } from './of-plan';
import type { Sketch } from './testing/plans';
import { briefOutage, doubt, effect, failing, failure, flaw, gate, leftData, planWith, service } from './testing/plans';
import { reportText } from './text';

function differenceWith(more: Partial<Difference>): Difference {
  return {
    stackCount: 2,
    olderCount: 0,
    repaired: [],
    removed: [],
    removedServices: [],
    files: [],
    assumptions: [],
    unchecked: judge((more.files ?? []).filter(isUnchecked).map(uncheckedProblem)),
    ...more,
  };
}

function report(plans: Sketch[], more: Partial<Difference> = {}, options: Partial<ChangeReportOptions> = {}) {
  const difference = differenceWith(more);
  return reportOfChange(
    plans.map((plan) => planWith(plan)),
    { difference, ...options },
  );
}
const titlesOf = ({ sections }: ReturnType<typeof report>) =>
  sections.map(({ title }) => title).filter((title) => title !== 'What changes');
const mayMove = { leftData: [leftData({ level: 'doubt' })], services: [service('db')] };
const unchecked = { path: 'a.yml', outcome: 'not-checked', ...unrendered, isDeployed: false } as const;
const unchanged = { services: [service('web', 'none')] };

it.each([
  ['a service that only the files have lost', [{ services: [service('old', 'leave')] }], []],
  ['an unsure file', [unchanged], [{ plan: planWith(), files: ['other.yml'] }]],
])('"no service changes" agrees with the count, beside %s', (_, plans, unsure) => {
  const text = reportText(report(plans, {}, { unsure }));
  expect([text.includes('no service changes'), text.includes('1 service changes')]).toEqual([!unsure[0], !!unsure[0]]);
});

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
  expect(report([{ ...mayMove, gate: gate('doubt') }]).problems).toHaveLength(1);
});

it('general limits and the changes need --verbose', () => {
  const plan = { notChecked: [doubt('uncopied', 'Unknown.', 'standing')] };
  const short = report([plan]);
  const long = report([plan], {}, { isVerbose: true });

  expect([titlesOf(short), short.changes]).toEqual([[], undefined]);
  expect([titlesOf(long), long.changes?.rows.length]).toEqual([['Not checked'], 1]);
});

it('the commands that the owner must run come first, and only a long list is cut', () => {
  const commandsOf = (names: string, isVerbose = false) => {
    const assumptions = [...names].map((name) => ({ kind: 'secret' as const, name, line: name }));
    return report([{}], { assumptions }, { isVerbose }).sections[0]?.entries.map(({ message }) => message);
  };

  expect(commandsOf('abcdef')).toEqual([...'abcdef']);
  expect(commandsOf('abcdefg')).toEqual([...'abcde', '--verbose lists 2 more.']);
  expect(commandsOf('abcdefg', true)).toEqual([...'abcdefg']);
});

it('the command and the editor both show a new note', () => {
  const note = flaw('restart-gives-up', { level: 'note' });
  const facts = planWith();
  const earlier = { kind: 'base', added: [note], kept: [], gone: [], judgements: [] } as const;
  const plan = joinPlan(facts, judge([note], { plan: facts, earlier }));

  const difference = differenceWith({});
  expect([reportOfChange([plan], { difference }), reportOfPlan(plan)].map(titlesOf)).toEqual([['Notes'], ['Notes']]);
});

it('--verbose says why each problem passes', () => {
  const plan = {
    flaws: [flaw('bad-image')],
    silenced: [flaw('no-image')],
    leftData: [leftData()],
    gate: gate('failure'),
  };
  const reasons = report([plan], {}, { isVerbose: true }).sections.at(-1);

  expect(reasons?.entries.map(({ message, affects }) => `${affects?.[0]?.message} ${message}`)).toEqual([
    'data-left-behind:db --fail-on harm would stop it.',
    'bad-image:shop The swarm has it already.',
    'no-image A comment or "ignore" silences it.',
  ]);
  expect(titlesOf(report([plan]))).not.toContain(reasons?.title);
});

it('an ordinary new image takes at most eight lines, because advice that held before is left out', () => {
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
  expect(ordinary).toContain('db: image 1.4 → 1.5. Down for 2 to 4 s.');
  expect(ordinary).not.toMatch(/advice|Start first|another node/);
  expect(withFields({ path: ['deploy', 'replicas'], old: 2, new: 1 })).toMatch(/Start first.*another node/s);
});
