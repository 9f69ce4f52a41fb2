import { describe, expect, it } from 'vitest';
import { gateMessages, gateOf } from '../../problems/gate';
import type { Level } from '../../problems/problem';
import { levels } from '../../problems/problem';
import { checkStacks, english } from '../../stack/checks';
import { newErrors, withFlaws } from '../analysis/flaws';
import type { Plan } from '../plan/plan';
import { planReport } from '../report/plan-json';
import { planText } from '../report/plan-text';
import { headlineOf, planMarkdown } from '../report/testing/drawn';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import { planStack } from '../run/stacks/plan-stacks';
import { objectionsTo } from './objections';
import { problemsOfPlan } from './of-plan';

const sound: Plan = {
  stack: 'shop',
  objects: [{ kind: 'service', name: 'shop_db', change: 'update' }],
  rollouts: [],
  pending: [],
  lostNames: [],
  doubts: [],
  settledAt: 0,
};
const about = { service: 'shop_db', services: ['shop_db'], message: 'The trouble.', fix: '' };
const data = { ...about, volume: 'data', storage: 'anonymous' as const, isCertain: false, summary: '' };
const flaw = { ...about, file: 'shop.yml', line: 3, severity: 'error', code: 'update-deadlock' } as const;
const broken = { ...about, kind: 'reference', host: 'db', codes: ['no-shared-network'] } as const;
const taken = { level: 'failure', code: 'wrong-service' } as const;

describe.each<[Level, string, Partial<Plan>]>([
  ['failure', 'crash-loop', { failures: [{ ...about, code: 'crash-loop', evidence: [] }], settledAt: undefined }],
  [
    'failure',
    'wrong-service',
    {
      brokenConnections: [{ ...broken, ...taken, isNew: true }],
      connectionChanges: [{ ...broken, ...taken, kind: 'taken' }],
    },
  ],
  ['harm', 'data-left-behind', { leftData: [{ ...data, level: 'harm' }] }],
  ['harm', 'broken-connection', { brokenConnections: [{ ...broken, isNew: true }] }],
  ['harm', 'lost-server', { connectionChanges: [{ ...broken, kind: 'lost', level: 'harm', code: 'lost-server' }] }],
  ['harm', 'emptied-value', { warnings: [{ ...about, code: 'emptied-value' }] }],
  ['harm', 'update-deadlock', { flaws: [{ ...flaw, severity: 'warning', isNew: true }] }],
  ['doubt', 'data-left-behind', { leftData: [{ ...data, level: 'doubt' }] }],
  ['doubt', 'job', { notChecked: [{ ...about, kind: 'specific', code: 'job' }] }],
])('the %s %s', (level, code, fields) => {
  const plan = { ...sound, ...fields };

  it.each(levels)('is marked under --fail-on %s exactly if it decides the status', (failOn) => {
    const gate = gateOf({ failOn });
    const isBlocking = levels.indexOf(level) <= levels.indexOf(failOn);
    const mark = `[${level}: ${code}:shop_db]`;

    expect(planText(plan, gate).includes(`The trouble.  ${mark}`)).toBe(isBlocking);
    expect(planMarkdown(plan, gate).includes(`The trouble. **\`${mark}\`**`)).toBe(isBlocking);
    expect(headlineOf(plan, gate).includes('would work') && isBlocking).toBe(false);
    expect(planReport(plan, gate)).toMatchObject({
      verdict: level === 'failure' ? 'fails' : 'works',
      objections: [{ code, level, service: 'shop_db', isBlocking }],
    });
  });

  it('is accepted only by its own code and service', () => {
    for (const text of [code, `${code}:db`, `${code}:shop_db`]) {
      const gate = gateOf({ strict: true, accept: [text] });
      expect([blockingObjections(plan, gate), gateMessages(problemsOfPlan(plan), gate)]).toEqual([[], []]);
      expect(planText(plan, gate)).toContain(`The trouble.  [accepted: ${code}:shop_db]`);
    }

    for (const text of [`${code}:api`, 'host-port:db']) {
      const gate = gateOf({ strict: true, accept: [text] });
      expect(blockingObjections(plan, gate)).toHaveLength(1);
      expect(gateMessages(problemsOfPlan(plan), gate)).toContain(`--accept ${text} matches no problem`);
    }
  });
});

it('old faults, unused data and standing doubts are no objections', () => {
  const plan: Plan = {
    ...sound,
    flaws: [flaw],
    brokenConnections: [{ ...broken, isNew: false }],
    unusedData: [{ ...data, level: 'note' }],
    notChecked: [{ ...about, kind: 'standing', code: 'programs' }],
  };
  expect(objectionsTo(plan)).toEqual([]);
});

it("an objection about two services must be accepted for both, under any of its cause's codes", () => {
  const plan = { ...sound, flaws: [{ ...flaw, isNew: true, services: ['shop_a', 'shop_b'] }] };
  const blocking = (text: string) => blockingObjections(plan, gateOf({ failOn: 'harm', accept: [text] })).length;

  expect([blocking('update-deadlock:a'), blocking('update-deadlock:a,update-stuck:b')]).toEqual([1, 0]);
});

it.each([
  { failOn: 'all' },
  { strict: true, failOn: 'harm' },
  { accept: [''] },
  { accept: ['job:'] },
  { accept: ['refused'] },
])('gateOf refuses %j', (options) => {
  expect(() => gateOf(options)).toThrow(/^--/);
});

it("each broken connection is one objection, and takes only its own host's finding of check", async () => {
  const stack = (DB_HOST: string, CACHE_HOST: string) => ({
    api: { image: 'acme/api:1', environment: { DB_HOST, CACHE_HOST } },
    store: { image: 'redis:7' },
  });
  const cluster = await swarmAfter(stack('store', 'stores2'));
  const options = { ...stackOptions(stack('stores', 'stores2')), cluster };
  const found = checkStacks([{ stack: options.loaded, name: 'shop' }], { cluster });

  const plan = withFlaws(await planStack(options), options.loaded, found, english, newErrors(found, options, cluster));

  expect(objectionsTo(plan)).toMatchObject([
    { level: 'harm', service: 'shop_api', place: { file: 'shop.yml', line: 1 } },
  ]);
  expect(planText(plan)).toContain('stores2');
});

function blockingObjections(...args: Parameters<typeof objectionsTo>) {
  return objectionsTo(...args).filter(({ isBlocking }) => isBlocking);
}
