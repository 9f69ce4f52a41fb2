import { expect, it } from 'vitest';
import { english, say } from '../formats/message';
import type { Ending } from './run';
import { statusOf } from './run';
import { readReleases } from './testing/releases';
import { describeOutcome } from './words';

const endingOf = (outcome: string, more = {}) => ({ stack: 'shop', outcome, ...more }) as Ending;
const halfSent = { applied: { unsent: [{}] } };
const back = (number: number, more = {}) => ({ isRollback: true, target: { number }, ...more });
const [theirs] = readReleases('web:1').records;

it.each([
  ['unchecked', {}, 'The result of the change to shop is unknown.'],
  ['abandoned', {}, 'The change to shop is sent'],
  ['abandoned', halfSent, 'The deployment of shop was stopped.'],
  ['replaced', {}, 'replaced by another client, which has changed shop.'],
  ['replaced', { replaced: { services: ['shop_web'], by: theirs } }, /by release 1 .*has changed shop_web\.$/],
  ['unchanged', {}, 'The swarm already runs shop'],
  ['failed', {}, 'The deployment of shop has failed.'],
  ['well', { applied: { result: [{}] } }, 'its service is ready'],
  ['well', { applied: { result: [{}, {}] } }, '2 services are ready'],
  ['declined', back(1), 'shop wasn’t rolled back.'],
  ['refused', back(1, { reason: say('another client') }), 'wasn’t rolled back: another client'],
  ['refused', back(1, { error: new Error('no route') }), 'wasn’t rolled back: no route'],
  ['well', back(0), 'The first deployment of shop is rolled back.'],
  ['well', back(2), 'is back at release 2.'],
  ['unchanged', back(2), 'is back at release 2.'],
  ['failed', back(2, { hasSpecs: true }), 'has the settings of release 2 again'],
  ['failed', back(2), 'is unfinished'],
  ['failed', back(0, { hasSpecs: true }), 'is unfinished'],
  ['stopped', back(2, { hasSpecs: true }), 'is unfinished'],
])('the outcome %s (%#) has its own sentence', (outcome, more, sentence) => {
  expect(english(describeOutcome(endingOf(outcome, more)))).toMatch(sentence);
});

it.each([
  [[endingOf('well'), endingOf('unchanged'), endingOf('abandoned')], 3, 0],
  [[endingOf('well')], 2, 1],
  [[endingOf('abandoned', halfSent)], 1, 1],
  [[endingOf('well'), endingOf('unchecked')], 2, 2],
  [[endingOf('failed'), endingOf('unchecked')], 2, 1],
])('the endings %j of %d stacks give the status %d', (endings, count, status) => {
  expect(statusOf(endings, count)).toBe(status);
});
