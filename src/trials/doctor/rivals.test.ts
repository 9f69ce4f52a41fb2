import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { serviceOn } from '../repair/testing/specs';
import { findRivals } from './rivals';

function cacheOn(Target: string): Service {
  const service = serviceOn('shop_cache', []);
  const TaskTemplate = { ...service.Spec.TaskTemplate, Networks: [{ Target, Aliases: ['cache'] }] };
  return { ...service, Spec: { ...service.Spec, TaskTemplate } };
}

it.each([
  ['tries a client of its full name, with which it shares no network', 'shop_cache', 'other', 'inner', true],
  ['tries a client of its short name, whose network it has left', 'cache', 'shared', 'inner', true],
  ['leaves out a client of its short name, whose network it was never on', 'cache', 'other', 'inner', false],
  ['leaves out a client that still reaches it', 'cache', 'shared', 'shared', false],
])("a stack's examination %s", (_, host, clientNetwork, ownNetwork, isRival) => {
  const cache = { ...cacheOn(ownNetwork), PreviousSpec: cacheOn('shared').Spec };
  const client = serviceOn('mail_sender', [clientNetwork], {}, { Env: [`REDIS_URL=redis://${host}:6379`] });

  expect([...findRivals([cache], [cache, client])]).toEqual(isRival ? [client] : []);
});
