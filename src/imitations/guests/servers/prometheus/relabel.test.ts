import { expect, it } from 'vitest';
import { QueryError } from './promql';
import { relabelled } from './relabel';

it('Prometheus relabeling replaces, copies and drops labels, and filters targets by them', () => {
  const first = { __address__: '10.0.0.1', __meta_label_team: 'Web', job: 'a' };
  const steps = [
    { source_labels: ['__address__'], target_label: '__address__', replacement: '$1:9323' },
    { source_labels: ['job', '__meta_label_team'], regex: '(.);(.*)', target_label: 'both', replacement: '$2-$1' },
    { regex: '__meta_label_(.+)', action: 'labelmap' },
    { source_labels: ['team'], target_label: 'team', action: 'lowercase' },
    { regex: '__meta_.*', action: 'labeldrop' },
  ];
  expect(relabelled(first, steps)).toEqual({ __address__: '10.0.0.1:9323', job: 'a', both: 'Web-a', team: 'web' });
  expect(relabelled(first, [{ source_labels: ['job'], regex: 'b|c', action: 'keep' }])).toBe(undefined);
  expect(relabelled(first, [{ source_labels: ['job'], regex: 'a', action: 'drop' }])).toBe(undefined);
  expect(relabelled(first, [{ source_labels: ['none'], regex: '.+', target_label: 'job' }])).toEqual(first);
});

it("relabeling supports Prometheus's regular expression flags, and reports an invalid pattern", () => {
  const kept = (regex: string) => relabelled({ job: 'Web' }, [{ source_labels: ['job'], regex, action: 'keep' }]);
  expect(kept('(?i)web')).toEqual({ job: 'Web' });
  expect(kept('web')).toBe(undefined);
  expect(() => kept('(')).toThrow(new QueryError('the simulated Prometheus doesn\'t know the pattern "("'));
});
