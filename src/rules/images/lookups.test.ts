import { expect, it } from 'vitest';
import { image, serviceOf } from '../../diagnosis/testing/timeline';
import type { ChangeFacts } from '../on-copy';
import { factsOf } from '../testing/change-facts';
import { imageLookupsOf } from './lookups';

function openQuestion(running: string | undefined, wanted: string, more: Partial<ChangeFacts> = {}) {
  const before = running === undefined ? undefined : serviceOf('app', { task: image(running) });
  const service = { name: 'app', image: wanted, before, wanted: serviceOf('app').Spec, running: [] };
  return imageLookupsOf(factsOf(service, { cluster: {}, resolveImage: 'always', ...more }))[0]?.open;
}

it('only an image that doesn’t run yet is open as another image', () => {
  const pinned = `app:2@sha256:${'a'.repeat(64)}`;

  expect(openQuestion(undefined, 'app:2')).toBe('other-image');
  expect(openQuestion('app:1', 'app:2')).toBe('other-image');
  expect(openQuestion(pinned, pinned)).toBeUndefined();
});

it('a running tag can’t move if the registry denies the manager its digest', () => {
  const registry = new Map([['app:2', { kind: 'unknown', isDenied: true }]]) as unknown as ChangeFacts['registry'];

  expect(openQuestion('app:2', 'app:2')).toBe('running-tag');
  expect(openQuestion('app:2', 'app:2', { registry })).toBeUndefined();
  expect(openQuestion('app:2', 'app:2', { registry, withRegistryAuth: true })).toBeUndefined();
});
