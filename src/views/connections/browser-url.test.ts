import { expect, it } from 'vitest';
import type { ClusterState } from '../model/cluster-state';
import { findBrowserUrl } from './browser-url';

const nodes = [{}, { ManagerStatus: { Leader: true, Addr: '192.0.2.1:2377' } }];
const objects = { nodes: { values: () => nodes } } as unknown as ClusterState;

it.each([
  ['https://shop.example.com/api', 'https://shop.example.com/api'],
  ['http://swarmscope.test:8080/api', 'http://192.0.2.1:8080/api'],
  ['http://swarmscope.example.com/', undefined],
  ['http://shop.example.com/?token=(hidden)', undefined],
  ['http://a b/', undefined],
  ['file:///srv/page.html', undefined],
  [undefined, undefined],
])('a route that was tested at %s opens %s, and only on a real swarm', (url, opened) => {
  expect(findBrowserUrl({ simulated: false, objects }, { url })).toBe(opened);
  expect(findBrowserUrl({ simulated: true, objects }, { url })).toBeUndefined();
});
