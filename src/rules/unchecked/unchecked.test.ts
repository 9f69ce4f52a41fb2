import { expect, it } from 'vitest';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { serviceOf, taskOf } from '../../diagnosis/testing/timeline';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { loadStack } from '../../stack/compose/load';
import { factsOf, problemsOnCopy } from '../testing/change-facts';
import { unreadContents } from './contents';
import { missingHistory } from './history';

const deployed = (Data?: string) => ({ configs: [{ Spec: { Name: 'shop_site', Data } }] }) as unknown as ClusterView;

it.each<[string, ClusterView, number]>([
  ['has no contents', deployed(), 1],
  ['has its contents', deployed('YQ=='), 0],
  ['has a fingerprint', { ...deployed(), fingerprints: { shop_site: 'a' } }, 0],
  ['isn’t deployed', { configs: [] }, 0],
])('a config that %s leaves the right number of open questions', (_, cluster, count) => {
  const text = 'services: {web: {image: nginx, configs: [site]}}\nconfigs: {site: {file: site.conf}}';
  const loaded = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/repo', env: {} });

  const facts = { isTried: true, services: [], stack: 'shop', loaded, cluster };
  expect(problemsOnCopy(facts, unreadContents)).toHaveLength(count);
});

it.each<[string, ServiceFacts, number]>([
  ['runs all of its tasks', {}, 0],
  ['lacks a task', { replicas: 2 }, 1],
  ['has a paused update', { update: ['paused', 0] }, 1],
  ['is a job', { Mode: { ReplicatedJob: { TotalCompletions: 2 } }, update: ['paused', 0] }, 0],
])('a snapshot without ended tasks is judged for a service that %s', (_, facts, count) => {
  const before = serviceOf('app', facts);
  const running = [taskOf(before, 'running', 0, 1)];
  const service = { name: 'app', image: 'app:2', before, wanted: before.Spec, running };

  expect(problemsOnCopy(factsOf(service, { cluster: { lacksHistory: true } }), missingHistory)).toHaveLength(count);
  expect(problemsOnCopy(factsOf(service, { cluster: {} }), missingHistory)).toEqual([]);
});
