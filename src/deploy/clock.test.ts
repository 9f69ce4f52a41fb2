import { expect, it } from 'vitest';
import { EngineApiError } from '../client/transport';
import { awaitLeader, outlastElection, persist, systemClock } from './clock';

const clock = { ...systemClock, sleep: async () => {} };

it.each([
  [new EngineApiError(500, 'The swarm does not have a leader.'), [30, 30, 30]],
  [new Error('socket hang up'), [3, 1, 1]],
  [new EngineApiError(400, 'invalid spec'), [1, 1, 1]],
  [Object.assign(new Error('plan again'), { name: 'OutdatedPlan' }), [1, 1, 1]],
])('after "%s", a harmless request, a reading and a write get %j attempts', async (error, expected) => {
  const counts = [persist, outlastElection, awaitLeader].map(async (repeat) => {
    let attempts = 0;
    const request = async () => {
      attempts++;
      throw error;
    };
    await expect(repeat(clock, request)).rejects.toBe(error);
    return attempts;
  });
  expect(await Promise.all(counts)).toEqual(expected);
});
