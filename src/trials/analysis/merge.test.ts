import { describe, expect, it } from 'vitest';
import { english, say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { FileProblem } from '../../stack/checks/diagnostic';
import type { JudgedPlan as Plan } from '../plan/plan';
import type { AnalysedStack } from './analysis';
import { mergeMistakes } from './merge';
import { ratePlan } from './rate';
import { doubtIfUnsure } from './trial';

const message = say('{0}', 'It is wrong.');
const places = [{ file: 's.yml', line: 3 }];
const planOf = (more: object) => ({ stack: 'shop', problems: [], rollouts: [], ...more }) as unknown as Plan;
const mistakeOf = (code: string, severity: Problem['severity']) =>
  ({ kind: 'file', code, severity, message, places, services: ['shop_db'], fixes: [] }) as unknown as FileProblem;

it('data that stays behind gets the place of the standing risk, but not its code', () => {
  const loss = { kind: 'data', code: 'data-left-behind', level: 'harm', services: ['shop_db'], message };
  const [merged, risk] = mergeMistakes(planOf({ problems: [loss] }), [mistakeOf('local-data', 'warning')]).problems;

  expect(merged).toEqual({ ...loss, places });
  expect(risk?.isMerged).toBe(true);
});

describe('an error that stops only real tasks', () => {
  const services = [{ service: 'shop_db', change: 'create' }];
  const merge = (rollouts: object[]) =>
    mergeMistakes(planOf({ services, rollouts, settledAt: 5 }), [mistakeOf('bad-health-check', 'error')]);

  it('fails a deployment that starts tasks, which then never settles', () => {
    const { problems, settledAt } = merge([{ service: 'shop_db' }]);
    expect([problems.map(({ kind }) => kind), settledAt]).toEqual([['task', 'file'], undefined]);
  });

  it('leaves another deployment alone', () => {
    const { problems, settledAt } = merge([]);
    expect([problems.map(({ kind }) => kind), settledAt]).toEqual([['file'], 5]);
  });
});

it('the plan of an unsure file has only doubts', () => {
  const problems = [
    { kind: 'effect', level: 'harm', message },
    { kind: 'limit', message },
  ];
  const levelsOf = (isUnsure: boolean) =>
    doubtIfUnsure({ plan: planOf({ problems }), isUnsure } as AnalysedStack).plan?.problems.map(({ level }) => level);

  expect(levelsOf(true)).toEqual(['doubt', undefined]);
  expect(levelsOf(false)).toEqual(['harm', undefined]);
});

it('an unknown name is doubted, unless it is only a note', () => {
  const rate = (severity: Problem['severity']) =>
    ratePlan(planOf({ problems: [{ ...mistakeOf('unknown-name', severity), isOld: true }] }), true).problems.map(
      (problem) => `${problem.severity}: ${english(problem.message)}`,
    );

  expect(rate('error')).toEqual([expect.stringMatching(/^warning: .*may be no problem/)]);
  expect(rate('note')).toEqual(['note: It is wrong.']);
});
