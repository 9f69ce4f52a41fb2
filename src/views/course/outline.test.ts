import { expect, it } from 'vitest';
import { findLessonAfter, outlineCourse } from './outline';

const lessons = ['01-one', '02-two', '12-talk-old', '17-fault-cable', '24-stack-file'].map((name) => ({
  name,
  title: name,
}));

it('the chapters come in order, and end in mysteries', () => {
  const { chapters, next } = outlineCourse(lessons, { finished: [], begun: [] });
  const names = chapters.map((chapter) => chapter.lessons.map(({ name }) => name).join());

  expect(names).toEqual(['01-one,02-two', '12-talk-old', '24-stack-file', '17-fault-cable', 'mystery']);
  expect(next).toBeUndefined();
  expect(findLessonAfter('17-fault-cable', chapters)).toBe('mystery');
});

it.each([
  [['01-one'], [], '02-two'],
  [['02-two', '01-one'], [], '12-talk-old'],
  [['01-one'], ['17-fault-cable'], '17-fault-cable'],
  [['01-one'], ['mystery-7'], 'mystery-7'],
  [['01-one', 'mystery-7'], [], 'mystery'],
  [['01-one'], ['11-of-an-earlier-release'], '02-two'],
])('after the finished lessons %j, and with %j begun, the next one is %s', (finished, begun, next) => {
  expect(outlineCourse(lessons, { finished, begun }).next).toBe(next);
});
