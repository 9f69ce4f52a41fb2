import { expect, it } from 'vitest';
import { History } from './history';

it("the scheduler's history is bounded by the number of live tasks, however often they are replaced", () => {
  const history = new History(32);
  const footprint = {} as never;
  for (let task = 0; task < 10; task++) history.held(0, footprint);
  for (let restart = 0; restart < 10_000; restart++) {
    history.held(0, footprint);
    history.released(0, footprint);
  }
  const { position } = history;
  expect(position).toBe(20_010);
  expect(history.reaches(position - 80)).toBe(true);
  expect(history.reaches(position - 200)).toBe(false);
});
