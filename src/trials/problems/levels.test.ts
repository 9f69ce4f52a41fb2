import { expect, it } from 'vitest';
import type { Finding } from '../../diagnosis';
import { say } from '../../formats/message';
import { acceptanceOf } from '../../problems/gate';
import { checkTexts, loadTexts } from '../../stack/fixes/testing/stacks';
import type { Plan } from '../plan/plan';
import { failing, failure, flaw, leftData, line, linesOf, planWith } from '../report/testing/plans';
import { problemOfFinding } from './of-findings';
import { problemsOfPlan } from './of-plan';
import { problemsOfRules } from './of-rules';

const lost = { kind: 'lost', level: 'harm', code: 'lost-server', service: 'web', host: 'db', message: '' } as const;
const broken = { kind: 'reference', service: 'web', host: 'db', codes: [], message: '', fix: '', isNew: true } as const;

it.each<[Partial<Plan>, object]>([
  [
    { ...failing(failure('web', 'why')), ...linesOf({ web: 3 }) },
    { places: [line(3)], cause: expect.any(String) },
  ],
  [
    { ...failing(failure('web')), isGuess: true },
    { level: 'doubt', cause: undefined },
  ],
  [
    { flaws: [flaw('no-image')], isGuess: true },
    { kind: 'error', level: undefined },
  ],
  [{ leftData: [leftData()] }, { clause: 'data stays behind' }],
  [{ leftData: [leftData({ level: 'doubt' })] }, { clause: 'data may stay behind' }],
  [{ connectionChanges: [lost] }, { level: 'harm', subject: 'db' }],
  [{ brokenConnections: [{ ...broken, level: 'failure', place: line(4) }] }, { kind: 'failure', places: [line(4)] }],
  [{ warnings: [{ code: 'reverted-change', message: '' }] }, { kind: 'revert', level: undefined }],
])('a plan with %j has one problem', (plan, wanted) => {
  expect(problemsOfPlan(planWith(plan)).map((problem) => ({ level: undefined, ...problem }))).toMatchObject([wanted]);
});

it.each([
  ['warning', 'broken-connection', 'harm'],
  ['warning', 'two-managers', 'doubt'],
  ['error', 'broken-connection', 'failure'],
  ['note', 'broken-connection', undefined],
])('the doctor’s %s %s has the level %s', (severity, code, level) => {
  const finding = { severity, code, subject: { name: 'web' }, message: say('{0}', '') } as Finding;
  expect(problemOfFinding(finding, undefined).level).toBe(level);
});

it('a rule’s problem has its service and its fix', () => {
  const text = 'services: {web: {image: a, cpus: 1}}';
  expect(problemsOfRules({ stack: 'shop', written: loadTexts(text), diagnostics: checkTexts(text) })).toMatchObject([
    { level: 'failure', services: ['shop_web'], fix: expect.stringContaining('Replace "cpus"') },
  ]);
});

it('many services are accepted under the name of the one that causes their problem', () => {
  const value = (names: string, culprit?: string) =>
    acceptanceOf([{ kind: 'harm', code: 'lost-server', message: '', services: [...names], culprit }]).replaceAll(
      'lost-server:',
      '',
    );

  expect([value('ab', 'z'), value('abcd', 'z'), value('abcd')]).toEqual(['a,b', 'z', 'a,b,c,d']);
});
