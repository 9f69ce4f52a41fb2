import { expect, it } from 'vitest';
import { Simulation } from '../../runtime';
import { EventLog } from './event-log';

it('API-73: the event log keeps the last 256 events, oldest first', () => {
  const log = new EventLog(new Simulation({ seed: 1, start: 0 }));
  for (let index = 0; index < 600; index++) log.emit('container', 'start', String(index), {});
  const ids = log.list().map(({ Actor }) => Number(Actor.ID));
  expect(ids).toEqual(Array.from({ length: 256 }, (_, index) => 344 + index));
});
