import { expect, it } from 'vitest';
import type { TaskSpec } from '../../api';
import type { Row } from '../../diagnosis/testing/problems';
import { problemsAt } from '../../diagnosis/testing/problems';
import { checked } from '../../diagnosis/testing/timeline';

/** Three tasks crash after a minute each. The fourth needs 80 seconds until it runs. */
const rows: Row[] = [
  [1, 0, 60],
  [1, 60, 125],
  [1, 125, 190],
  ['running', 190, 270],
];

it.each<[string, TaskSpec, number, string[]]>([
  ['a healthy task has clearly outlived the crashed ones', checked, 290, []],
  ['a healthy task is hardly older than the crashed ones became', checked, 275, ['crash-loop']],
  ['a task without a health check has only just started', {}, 290, ['crash-loop']],
])('a crash loop is judged when %s', (_, task, now, codes) => {
  expect(problemsAt(now, { task }, rows).map(({ code }) => code)).toEqual(codes);
});
