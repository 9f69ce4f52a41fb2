import { expect, it } from 'vitest';
import type { Sample } from './promql';
import { Query, QueryError } from './promql';

const samples: readonly Sample[] = [
  { metric: { __name__: 'up', job: 'a', instance: 'a:1' }, value: 1 },
  { metric: { __name__: 'up', job: 'a', instance: 'a:2' }, value: 0 },
];
const ask = (text: string) => new Query(text, (name) => (name === 'up' ? samples : []), 60).evaluate();

it('PromQL evaluates label matchers, comparisons, aggregations and arithmetic', () => {
  expect(ask('up{instance=~"a:.*"} == 0')).toEqual([samples[1]]);
  expect(ask('up{job=~"(?i)A"} == 0')).toEqual([samples[1]]);
  expect(ask('SUM(up) BY (job)')).toEqual(ask('sum(up) by (job)'));
  expect(ask('sum(up) by (job) / count(up) by (job) * 100')).toEqual([{ metric: { job: 'a' }, value: 50 }]);
  expect(ask('absent(none)')).toEqual([{ metric: {}, value: 1 }]);
  expect(ask('2 + 3 * 2 ^ 2')).toBe(14);
});

it.each(['rate(up[5m])', 'up offset 5m', 'up{job=~"("}', 'up{', 'sum(', '"a"', 'up +'])(
  'PromQL rejects the query %s',
  (text) => {
    expect(() => ask(text)).toThrow(QueryError);
  },
);

it('PromQL evaluates common functions such as histogram_quantile, bottomk and absent', () => {
  const values = (text: string) => (ask(text) as Sample[]).map(({ value }) => value);
  const bucket = (le: string, count: number) => `label_replace(vector(${count}), "le", "${le}", "", "")`;
  const buckets = `${bucket('1', 2)} or ${bucket('3', 6)} or ${bucket('+Inf', 8)}`;
  expect([0.125, 0.5, 0.99].flatMap((share) => values(`histogram_quantile(${share}, ${buckets})`))).toEqual([
    0.5, 2, 3,
  ]);
  expect(ask('bottomk(1, up)')).toEqual([samples[1]]);
  expect(values('quantile(.25, up)')).toEqual([0.25]);
  expect(values('clamp_min(round(up / 3, 0.1), 0.2)')).toEqual([0.3, 0.2]);
  expect(values('count(up) by (job) - on (job) group_right up')).toEqual([1, 2]);
  expect(ask('absent(none{job="b"})')).toEqual([{ metric: { job: 'b' }, value: 1 }]);
  expect(ask('-2 ^ 2')).toBe(-4);
});
