import { expect, it } from 'vitest';
import type { Service } from '../../api';
import type { TriedConnection } from '../connections/connection';
import { serviceOf } from '../connections/manager/testing/facts';
import { connection } from '../report/testing/plans';
import { withTakenNames } from './taken-names';

const asked = connection('shop_web', 'api', { leadsTo: ['wiki_api'] });
const own = serviceOf('shop_api');
const others = ['shop_web', 'wiki_api', 'blog_api', 'alone', 'api'].map((name) => serviceOf(name));

it.each(['reference', 'upstream'] as const)(
  "fails a %s that reaches another stack's service instead of its own",
  (kind) => {
    expect(withTakenNames([{ ...asked, kind }], [...others, own])).toMatchObject([
      { result: 'fails', code: 'wrong-service', fix: { values: ['shop_api', 'wiki_api'] } },
    ]);
  },
);

it.each<[string, Partial<TriedConnection>, Service?]>([
  ['its own service answers too', { leadsTo: ['shop_api', 'wiki_api'] }],
  ['nothing answers', { leadsTo: [] }],
  ['it is a route', { kind: 'route' }],
  ['it is not checked', { result: 'not checked' }],
  ['the client is in no stack', { service: 'alone' }],
  ['the client is the service with that name', { service: 'shop_api' }],
  ['its stack has no such service', {}, serviceOf('shop_db')],
  ['its own service is scaled to 0', {}, serviceOf('shop_api', {}, { Mode: { Replicated: { Replicas: 0 } } })],
])('keeps the result of a connection if %s', (_, more, service = own) => {
  const tried = [{ ...asked, ...more }];
  expect(withTakenNames(tried, [...others, service])).toEqual(tried);
});
