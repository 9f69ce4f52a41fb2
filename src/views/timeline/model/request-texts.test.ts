import { expect, it } from 'vitest';
import type { LabEffect, LabEvent } from '../../../api';
import { requestText } from './request-texts';

it.each<[LabEffect['kind'] | undefined, string, string]>([
  ['replicas', '5', 'Scale a to 5'],
  ['image', 'nginx:1.28', 'Update a to nginx:1.28'],
  ['availability', 'drain', 'Drain a'],
  ['availability', 'pause', 'Pause a'],
  ['availability', 'active', 'Activate a'],
  ['role', 'manager', 'Promote a'],
  ['role', 'worker', 'Demote a'],
  ['power', 'on', 'Power a on'],
  ['power', 'off', 'Power a off'],
  ['power', 'removed', 'Remove node a'],
  ['settings', 'labels', 'Change service a (labels)'],
  ['settings', '', 'Change service a'],
  [undefined, '', 'Change service a'],
])('a request with the effect %s %j is called "%s"', (kind, value, expected) => {
  const event = { action: 'POST /services/{id}/update', object: { name: 'a' }, effect: kind && { kind, value } };

  expect(requestText(event as LabEvent)).toBe(expected);
});
