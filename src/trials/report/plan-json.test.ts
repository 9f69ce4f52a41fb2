import { expect, it } from 'vitest';
import { accepts } from '../../problems/gate';
import { losesQuorum } from '../plan/verdict';
import { stackOptions } from '../run/change/testing/swarm';
import { planStack, planStacks } from '../run/stacks/plan-stacks';
import { planData } from './plan-json';
import { failing, failure, line, planWith, quorum } from './testing/plans';

it('gives programs each place as text, also in the plan with examples', () => {
  const plan = planWith(failing({ ...failure('web'), place: line(3) }));
  const data = { failures: [{ place: 'stack.yml:3' }] };
  expect(planData({ ...plan, withExamples: plan })).toMatchObject({ ...data, withExamples: data });
});

it.each([
  ['job:shop_web', undefined, true],
  ['job:web', 'shop', true],
  ['job:web', undefined, false],
  ['job:db', 'shop', false],
])('--accept %s with the stack %s accepts a doubt about shop_web: %s', (text, stack, expected) => {
  expect(accepts(text, ['job'], 'shop_web', stack)).toBe(expected);
});

it('loses the quorum only with fewer managers than it needs', () => {
  expect([{}, quorum(0), quorum(-1)].map((more) => losesQuorum(planWith(more)))).toEqual([false, false, true]);
});

it('gives a neighbour no plan', async () => {
  const refused = (stack: string) => stackOptions({ web: { colour: 'red' } }, stack);
  const plans = await planStacks([{ ...refused('wiki'), isNeighbour: true }, refused('shop')]);
  expect(plans.map(({ stack }) => stack)).toEqual(['shop']);
});

it("quotes a variable's value in a refusal only when asked", async () => {
  const options = stackOptions({ web: { image: 'nginx', environment: { PASSWORD: 'plum${jam' } } });
  expect((await planStack(options)).refusal).not.toContain('plum');
  expect((await planStack({ ...options, showValues: true })).refusal).toContain('plum');
});

it('tells its caller about each output of a container that it may quote', async () => {
  const app = { image: 'alpine', command: 'cat /missing', deploy: { restart_policy: { max_attempts: 1 } } };
  const outputs: string[] = [];
  await planStack({ ...stackOptions({ app }), onOutput: ({ output }) => outputs.push(output) });
  expect(outputs.join()).toContain('/missing');
});
