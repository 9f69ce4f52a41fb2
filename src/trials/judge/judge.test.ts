import { describe, expect, it } from 'vitest';
import { english, say } from '../../formats/message';
import type { Gate } from '../../problems/gate';
import { worstLevelFirst } from '../../problems/judgement';
import type { Problem } from '../../problems/problem';
import { refusalProblem } from '../../rules/syntax/refused';
import { findHiddenFailures } from '../analysis/from-files';
import { emptyFacts } from '../plan/plan';
import { failure, flaw, leftData, rollout, service } from '../report/testing/plans';
import { acceptanceOf, idleAcceptances } from './acceptance';
import type { EarlierSide, Facts } from './facts';
import { judge } from './judge';
import { presentPlan } from './present';
import { gateAt } from './testing/asking';

const message = say('{0}', 'It is wrong.');
const plan = { ...emptyFacts('shop'), services: [service('shop_db', 'replace')] };
const ofDb = { stack: 'shop', services: ['shop_db'] };
const fileProblem = (code: string, more: Partial<Problem> = {}) => flaw(code, { ...ofDb, message, ...more });
const crash = (more: Partial<Problem> = {}): Problem => ({
  ...failure('shop_db'),
  stack: 'shop',
  symptom: 'exit',
  ...more,
});
const side = (kind: EarlierSide['kind'], added: Problem[], more: Partial<EarlierSide> = {}): EarlierSide => ({
  kind,
  added,
  kept: [],
  gone: [],
  ...more,
});
const outcomes = (problems: Problem[], facts: Facts) => judge(problems, facts).map(({ outcome }) => outcome);

it.each<[Problem['severity'], string, Gate['failOn'][]]>([
  ['error', 'broken-connection', ['failure', 'harm', 'doubt', 'warning']],
  ['warning', 'broken-connection', ['harm', 'doubt', 'warning']],
  ['warning', 'two-managers', ['warning']],
  ['note', 'broken-connection', []],
])('a standing %s with the code %s is stopped by %j', (severity, code, wanted) => {
  const gates = ['failure', 'harm', 'doubt', 'warning'] as const;
  const isStopped = (failOn: Gate['failOn']) =>
    outcomes([{ severity, code, message }], { gate: gateAt(failOn) })[0] === 'stops';
  expect(gates.filter(isStopped)).toEqual(wanted);
});

it('gives a reason exactly if a problem doesn’t stop, and leaves the problem as it is', () => {
  const problems = [
    crash(),
    fileProblem('local-data', { severity: 'warning' }),
    fileProblem('bad-image'),
    fileProblem('job', { severity: 'note' }),
  ];
  const judged = judge(problems.map(Object.freeze) as Problem[], { plan, gate: gateAt('harm', 'bad-image') });

  expect(judged.map(({ outcome, reason }) => `${outcome}: ${reason && english(reason)}`)).toEqual([
    'stops: undefined',
    'passes: --fail-on warning would stop it, but the gate is at harm.',
    'accepted: --accept names it.',
    expect.stringMatching(/^passes: A plan lists only the notes/),
  ]);
  expect(judged.every(({ problem }, index) => problem === problems[index])).toBe(true);
});

it('sorts the worst level first', () => {
  const judged = judge([fileProblem('job', { severity: 'warning' }), fileProblem('bad-image'), crash()], { plan });
  expect(worstLevelFirst(judged).map(({ level }) => level)).toEqual(['failure', 'harm', undefined]);
});

describe('an exception', () => {
  const error = fileProblem('bad-image');
  const text = fileProblem('ignored-key', { severity: 'error' });
  const mayMove = leftData({ ...ofDb, services: ['shop_db'], isCertain: false });
  const stuck = crash({ code: 'update-stuck' });
  const deadlock = fileProblem('update-deadlock', { severity: 'warning' });
  const refusal = refusalProblem('No.');

  it.each<[string, Problem, Facts, string | undefined, string | undefined]>([
    ['none', error, {}, undefined, 'failure'],
    ['a trial', error, { plan }, 'only-in-files', 'harm'],
    ['an unsure file', error, { plan, isUnsure: true }, 'unsure', 'doubt'],
    ['advice in an unsure file', fileProblem('job', { severity: 'warning' }), { isUnsure: true }, undefined, undefined],
    ['a comment', error, { silenced: new Set([error]), isUnsure: true }, 'silenced', undefined],
    ['the base', error, { earlier: side('base', []) }, 'in-base', undefined],
    ['the swarm', error, { plan, earlier: side('swarm', []) }, 'in-swarm', undefined],
    [
      'a key that no spec has',
      text,
      { plan, earlier: side('swarm', [text], { unseen: [text] }) },
      'unknown-age',
      'doubt',
    ],
    ['that key in a commit', text, { plan, earlier: side('base', [text]) }, 'only-in-files', 'harm'],
    [
      'invented nodes',
      mayMove,
      { plan, earlier: side('base', [], { hasInventedNodes: true }) },
      'invented-nodes',
      'doubt',
    ],
    ['described nodes', mayMove, { plan, earlier: side('base', []) }, undefined, 'harm'],
    [
      'an old need of a spare node',
      stuck,
      { plan, earlier: side('base', [stuck], { kept: [deadlock] }) },
      'spare-node',
      'doubt',
    ],
    ['a new need of it', stuck, { plan, earlier: side('base', [stuck]) }, undefined, 'failure'],
    ['an old refusal', refusal, { plan, earlier: side('base', [], { isStillRefused: true }) }, 'in-base', undefined],
    ['another refusal', refusal, { plan, earlier: side('base', []) }, undefined, 'failure'],
    [
      'a guessed refusal',
      refusal,
      { plan, earlier: side('base', [], { isRefusedByGuess: true }) },
      'guessed-owner',
      undefined,
    ],
  ])('for %s', (_, problem, facts, excuse, level) => {
    const [judged] = judge([problem], facts);
    expect([judged?.excuse, judged?.level]).toEqual([excuse, level]);
  });
});

describe('a problem in the files', () => {
  const check = fileProblem('bad-health-check');
  const unhealthy = crash({ symptom: 'unhealthy' });
  const facts = (...accept: string[]) => ({ plan, gate: gateAt('harm', ...accept) });

  it('is one problem with the failure that it causes, under either code', () => {
    expect(outcomes([unhealthy, check], facts())).toEqual(['stops', 'passes']);
    for (const code of ['crash-loop', 'bad-health-check'])
      expect(outcomes([unhealthy, check], facts(code))).toEqual(['accepted', 'passes']);
  });

  it('stays apart from a failure with another symptom', () => {
    expect(outcomes([crash(), check], facts('bad-health-check'))).toEqual(['stops', 'accepted']);
    expect(outcomes([crash(), check], facts('crash-loop'))).toEqual(['accepted', 'stops']);
  });

  it('explains an exit only if the program has said so', () => {
    const exit = (line: string) => [crash({ evidence: [say('{0}', line)] }), fileProblem('moved-data')];
    expect(outcomes(exit('there appears to be PostgreSQL data in:'), facts('moved-data'))).toEqual([
      'accepted',
      'passes',
    ]);
    expect(outcomes(exit('superuser password is not specified'), facts('moved-data'))).toEqual(['stops', 'accepted']);
  });

  it('stops by itself if its failure is old or silenced', () => {
    expect(outcomes([unhealthy, check], { ...facts(), earlier: side('base', [check]) })).toEqual(['passes', 'stops']);
    expect(outcomes([unhealthy, check], { ...facts(), silenced: new Set([unhealthy]) })).toEqual(['silenced', 'stops']);
  });

  it('shares a failure with another one only if both are accepted', () => {
    const problems = [
      crash({ symptom: 'no-node' }),
      fileProblem('impossible-constraint'),
      fileProblem('too-many-replicas'),
    ];
    expect(outcomes(problems, facts('impossible-constraint'))[0]).toBe('stops');
    expect(outcomes(problems, facts('impossible-constraint', 'too-many-replicas'))[0]).toBe('accepted');
  });

  it('gives its line to the data that stays behind, but not its code', () => {
    const problems = [leftData({ ...ofDb, services: ['shop_db'] }), fileProblem('local-data', { severity: 'warning' })];
    const judged = judge(problems, facts('local-data'));

    expect(presentPlan(plan, judged).judgements).toMatchObject([
      { outcome: 'stops', problem: { places: [{ line: 7 }] } },
      { outcome: 'passes', isListed: false },
    ]);
    expect(idleAcceptances(judged, ['local-data', 'data-left-behind'])).toEqual(['local-data']);
  });

  it('that stops only real tasks fails a deployment that starts some, whatever else fails', () => {
    const created = { ...plan, services: [service('shop_db')], rollouts: [rollout('shop_db', [0, 0, 1])] };
    const hidden = (facts: typeof created, shown: Problem[]) =>
      findHiddenFailures(facts, shown, [check] as never).map(({ code }) => code);

    expect([hidden(created, []), hidden(created, [crash()])]).toEqual([['bad-health-check'], ['bad-health-check']]);
    expect([hidden(created, [unhealthy]), hidden({ ...created, rollouts: [] }, [])]).toEqual([[], []]);
  });

  it('about an unknown name is worded as a warning in a plan', () => {
    const [shown] = presentPlan(plan, judge([fileProblem('unknown-name')], { plan })).judgements;
    expect(`${shown?.problem.severity}: ${english(shown!.problem.message)}`).toMatch(/^warning: .*may be no problem/);
  });
});

it('a new error explains a refusal only if no old one of another kind can', () => {
  const refusal = refusalProblem('No.');
  const added = fileProblem('traefik-rule');
  const behind = (...old: Problem[]) =>
    judge([refusal, added, ...old], { plan, earlier: side('base', [added]) })[0]?.fileProblems;

  expect([behind(), behind(fileProblem('refused-service'))]).toEqual([[added], undefined]);
});

it('no value accepts a refusal', () => {
  expect(outcomes([refusalProblem('No.')], { gate: gateAt('failure', 'refused') })).toEqual(['stops']);
});

it('many services are accepted under the name of the one that causes their problem', () => {
  const value = (names: string, subject?: { name: string }) =>
    acceptanceOf([{ severity: 'warning', code: 'x', message, services: [...names], subject }]).replaceAll('x:', '');

  expect([value('ab', { name: 'z' }), value('abcd', { name: 'z' }), value('abcd')]).toEqual(['a,b', 'z', 'a,b,c,d']);
});
