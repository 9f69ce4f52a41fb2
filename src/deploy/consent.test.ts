// These tests stop a run through its plan, its user or another client.
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { JudgedPlan } from '../trials/plan/plan';
import { findObjection, withFreshPlans } from './attempts';
import { OutdatedPlan } from './ownership';
import type { Proposal, Question, Run } from './run';
import type { Surface } from './session';
import { openSession } from './session';
import { openSwarm, tagged } from './testing/machine';

const { newStack, intercept } = await openSwarm();
const pair = (tag: number) => tagged({ a: tag, b: tag });
const planOf = (stack: string, ...outcomes: string[]) =>
  ({ stack, judgements: outcomes.map((outcome) => ({ outcome })) }) as unknown as JudgedPlan;

async function deployed(...tags: number[]) {
  const stack = newStack();
  for (const tag of tags) await stack.deploy(pair(tag));
  return stack;
}

it.each([
  ['given', 'passes', false, undefined],
  ['given', 'stops', true, 'refused'],
  ['ask', 'passes', true, undefined],
  ['ask', 'passes', false, 'declined'],
  ['ask', 'stops', true, 'refused'],
  ['ask-always', 'stops', true, undefined],
  ['ask-always', 'stops', false, 'declined'],
])('with the consent %s, a plan that %s and the answer %s, the objection is %s', async (consent, outcome, yes, end) => {
  const run = { settings: { consent }, confirm: async () => yes } as unknown as Run;
  expect(await findObjection(run, [{ plan: planOf('shop', outcome) } as Proposal])).toBe(end);
});

it.each([
  [true, 6, 'rejected'],
  [false, 1, 'fulfilled'],
])('if the user wants new plans (%s), a run that is always outdated makes %d', async (yes, count, status) => {
  const attempt = vi.fn(() => Promise.reject(new OutdatedPlan({ text: 'outdated', values: [] })));
  const [result] = await Promise.allSettled([withFreshPlans({ confirm: async () => yes } as unknown as Run, attempt)]);
  expect([attempt.mock.calls.length, result.status]).toEqual([count, status]);
});

describe('a deployment sends nothing', () => {
  it('after a no, or after Cancel before its first write', async () => {
    const stack = await deployed(1);
    const cancel = new AbortController();
    const ways = [
      { request: { consent: 'ask' }, surface: { confirm: async () => false } },
      { signal: cancel.signal, on: { planned: () => cancel.abort() } },
    ] as const;

    for (const way of ways) expect((await stack.deploy(pair(2), way)).outcome).toBe('declined');
    expect([await stack.describe(), await stack.results()]).toEqual(['a:1, b:1', ['1 succeeded']]);
  });

  it.each([
    [[], 'has left out a stack'],
    [[planOf('other')], 'has tried other'],
  ])('if the plans %j are not those of its stacks', async (plans, why) => {
    const stack = newStack();
    await expect(stack.deploy(pair(1), { request: { plan: async () => plans } })).rejects.toThrow(why);
    expect(await stack.results()).toEqual([]);
  });

  it('but plans again if a service changes between the record and the first write', async () => {
    const stack = await deployed(1);
    const questions: Question[] = [];
    const confirm = async (question: Question) => questions.push(question) === 0;
    const way = { on: { owned: () => stack.hotfix('a', 'FIX=1') }, surface: { confirm } };

    await expect(stack.deploy(pair(2), way)).rejects.toThrow('refused');
    expect(questions).toMatchObject([{ outdated: { message: expect.stringContaining('has changed since the plan') } }]);
    expect(await stack.describe()).toBe('a:1 FIX=1, b:1');
  });
});

it('Cancel during the wait leaves the release unseen', async () => {
  const stack = await deployed(1);
  const cancel = new AbortController();
  const wait = async () => {
    cancel.abort();
    return 'well' as const;
  };
  expect((await stack.deploy(pair(2), { signal: cancel.signal, wait })).outcome).toBe('abandoned');
  expect(await stack.results()).toEqual(['1 succeeded', '2 sent']);
});

it.each([
  [true, 'a:1, b:1'],
  [false, 'a:2, b:2'],
])('after a failure, the answer %s to the offer of a rollback leaves %s', async (yes, left) => {
  const stack = await deployed(1);
  const answers = [true, yes];
  const request = { consent: 'ask', failureAction: 'offer' } as const;
  await stack.deploy(pair(2), {
    outcome: 'failed',
    request,
    surface: { confirm: async () => answers.shift() === true },
  });
  expect([await stack.describe(), answers]).toEqual([left, []]);
});

describe('a rollback', () => {
  const noPlan = async () => undefined;

  it.each([
    ['a no', 'ask', { confirm: async () => false }, 'a:2, b:2'],
    ['no plan and no question', 'given', { planRollback: noPlan }, 'a:2, b:2'],
    ['no plan and a yes', 'ask', { planRollback: noPlan }, 'a:1, b:1'],
    ['no login', 'given', { readLogins: noPlan }, 'a:2, b:2'],
  ] as const)('with %s (%s) sends only what the user has agreed to', async (_, consent, surface, left) => {
    const stack = await deployed(1, 2);
    await stack.rollBack('previous', { request: { consent, withRegistryAuth: true }, surface });
    expect(await stack.describe()).toBe(left);
  });

  it("doesn't take back a release that has come between its two plans", async () => {
    const stack = await deployed(1, 2);
    const between = [3];
    const planned = async () => between.length > 0 && (await stack.deploy(pair(between.pop() ?? 0)));

    const way = { on: { planned }, surface: { confirm: async () => true } };
    await expect(stack.rollBack('previous', way)).rejects.toThrow('another client has changed');
    expect(await stack.describe()).toBe('a:3, b:3');
  });
});

it('Cancel while another run is sending ends both kinds of run without a write', async () => {
  const stack = await deployed(1, 2);
  const methods = new Set<string>();
  const ends: unknown[] = [];

  async function owned() {
    const cancel = new AbortController();
    const client = intercept(({ method }) => void methods.add(method));
    const way = { client, signal: cancel.signal, on: { waiting: () => cancel.abort() } };
    ends.push(await stack.deploy(pair(4), way).catch(String), (await stack.rollBack('previous', way)).outcome);
  }
  await stack.deploy(pair(3), { on: { owned } });
  expect([ends, [...methods], await stack.describe()]).toEqual([['Error: refused', 'declined'], ['GET'], 'a:3, b:3']);
});

it.each([
  ['ann', 'bob', 'ann'],
  ['', 'bob', 'bob'],
])("with GitHub's actor %j and GitLab's user %j, the sender is %s", (actor, user, sender) => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('GITHUB_ACTOR', actor);
  vi.stubEnv('GITLAB_USER_LOGIN', user);
  expect(openSession({} as Surface).sender).toMatch(`${sender}@`);
});
