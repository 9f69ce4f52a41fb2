import { expect, it } from 'vitest';
import type { TriedConnection } from '../../trials/connections/connection';
import { RepairOffers } from './repair-offers';

const broken = (host: string, mayBeRepaired = true): TriedConnection => ({
  kind: 'reference',
  service: 'web',
  declaredIn: { kind: 'command' },
  host,
  result: 'fails',
  mayBeRepaired,
});

function offersWithLog() {
  const searched: string[] = [];
  const errors: unknown[] = [];
  const offers = new RepairOffers(
    async ({ host }) => {
      searched.push(host);
      if (host === 'bad') throw new Error('no copy');
      return { title: host, note: '', apply: async () => {} };
    },
    (error) => errors.push(error),
  );
  return { offers, searched, errors };
}

it('a repair is searched for once, only if there is an idea, and the latest wish comes first', async () => {
  const { offers, searched, errors } = offersWithLog();
  const db = broken('db');
  const wishes = [broken('bad'), db, broken('cache'), db, broken('mail', false)];

  const found = await Promise.all(wishes.map((connection) => offers.of(connection)));
  expect(found.map((offer) => offer?.title)).toEqual([undefined, 'db', 'cache', 'db', undefined]);
  expect(searched).toEqual(['bad', 'db', 'cache']);
  expect(errors).toHaveLength(1);
});

it('an edit withdraws the running search and the waiting ones', async () => {
  const { offers, searched } = offersWithLog();
  const found = Promise.all([offers.of(broken('db')), offers.of(broken('cache'))]);
  offers.reset();

  expect(await found).toEqual([undefined, undefined]);
  expect(searched).toEqual(['db']);
});
