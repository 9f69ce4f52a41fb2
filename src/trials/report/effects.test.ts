import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { briefOutages, lastingOutages, quorumTexts, taskCountText } from './effects';
import { briefOutage, lastingOutage, newTask, oldTask, planWith, quorum, rollout } from './testing/plans';

it.each([
  ['web goes down, and doesn’t come back.', lastingOutage('web')],
  ['web goes down: its task stops.', rollout('web', [1, 0, 0], oldTask(1_000))],
  ['web goes down: its 2 tasks stop.', rollout('web', [2, 0, 0], oldTask(1_000), oldTask(1_000))],
])('words a lasting outage as "%s"', (text, down) => {
  const plan = planWith({ rollouts: [briefOutage('db'), down] });
  expect([...lastingOutages(plan).values()].map(english)).toEqual([text]);
});

it('lists the outages that end, the longest first', () => {
  const slowStop = rollout('proxy', [1, 0, 1], { ...oldTask(10_000), stopAt: 0 }, newTask(11_000));
  const plan = planWith({ rollouts: [briefOutage('web'), lastingOutage('db'), slowStop] });

  expect(briefOutages(plan).map(({ text }) => english(text))).toEqual([
    expect.stringMatching(/^proxy is down for about 9 to 11 seconds\. Connections that are already open keep working/),
    'web is down for about 2 to 4 seconds.',
  ]);
});

it.each([
  ['web: the number of running tasks changes from 1 to 3.', rollout('web', [1, 1, 3], newTask(1))],
  ['web gets new tasks, and keeps at least 1 of 2 running during the update.', rollout('web', [2, 1, 2], newTask(1))],
  [undefined, rollout('web', [1, 1, 1], oldTask())],
  [undefined, rollout('web', [0, 0, 0], newTask())],
])('counts the tasks of a service: %s', (text, own) => {
  const message = taskCountText(own);
  expect(message && english(message)).toBe(text);
});

it.each([
  [-1, 'The swarm loses its quorum.'],
  [0, 'The swarm loses its quorum if one manager fails.'],
  [1, 'The swarm keeps its quorum if one manager fails.'],
  [2, 'The swarm keeps its quorum if 2 managers fail.'],
])('says what %i spare managers mean', (spare, text) => {
  expect(quorumTexts(planWith(quorum(spare))).map(english)).toEqual(['managers: 3 → 2', text]);
});

it('warns when the editor loses its manager, and is silent when the managers stay', () => {
  expect(
    quorumTexts(planWith({ ...quorum(0), losesManager: true }))
      .map(english)
      .join(),
  ).toContain('loses access');
  expect(quorumTexts(planWith())).toEqual([]);
});
