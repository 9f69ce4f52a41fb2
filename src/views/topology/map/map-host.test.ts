import { expect, it } from 'vitest';
import { RepairOffers } from '../../connections/repair-offers';
import type { ToPage } from '../protocol';
import { MapHost } from './map-host';

it.each([
  [false, 1],
  [true, 0],
])('a map answers a search for a repair, unless it has closed meanwhile (closed: %s)', async (closes, count) => {
  const sent: ToPage[] = [];
  const offer = { title: 'Repair', note: '', apply: async () => {} };
  const offers = new RepairOffers(
    async () => offer,
    () => {},
  );
  const host = new MapHost((message) => sent.push(message), offers);
  const connection = { kind: 'reference', service: 'web', declaredIn: { kind: 'command' }, host: 'db' } as const;
  host.show({ connections: [{ ...connection, result: 'not checked', mayBeRepaired: true }], services: [] });

  const answered = host.answerRepair({ kind: 'findRepair', id: 0 });
  if (closes) host.dispose();
  await answered;

  expect(sent.filter(({ kind }) => kind === 'repair')).toHaveLength(count);
});
