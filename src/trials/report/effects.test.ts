import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { briefOutages, taskCountText } from './effects';
import { briefOutage, lastingOutage, newTask, oldTask, planWith, rollout } from './testing/plans';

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

it('names the sites that go down with a proxy', () => {
  const route = { kind: 'route', service: 'web', host: 'web', proxy: 'traefik', url: 'http://shop.test/' };
  const compared = { connections: [route], changes: [], services: [] } as never;
  const textFor = (name: string) => english(briefOutages({ ...planWith({ rollouts: [briefOutage(name)] }), compared })[0]!.text);

  expect(textFor('traefik')).toMatch(/seconds\. Its sites are down meanwhile: shop\.test/);
  expect(textFor('web')).toMatch(/seconds\.$/);
});
