import { expect, it } from 'vitest';
import { Simulation } from '../../runtime';
import { Store } from '../../swarm/store';
import { StoreLog } from './store-log';

it('the store log returns nothing for positions that it has dropped, and exact objects for later ones', async () => {
  const sim = new Simulation({ seed: 1, start: 0 });
  const store = new Store(sim);
  let entries = 0;
  const log = new StoreLog(sim, store, () => entries);
  const name = (index: number) => ({ ID: 'net', Spec: { Name: `net-${index}` } }) as never;
  store.update((tx) => tx.create('network', name(0)));
  const last = 500_000;
  for (let index = 1; index <= last; index++) {
    if (index % 100 === 0) sim.runUntil(++entries);
    store.update((tx) =>
      tx.update('network', { ...store.get('network', 'net')!, Spec: { Name: `net-${index}` } as never }),
    );
  }
  const rest = async () => {};
  const at = (place: { t: number; entries: number }) =>
    log.readAt(place, rest, (then) => then.get('network', 'net')?.Spec.Name);
  expect(log.count).toBeLessThan(last * 0.8);
  expect(await at({ t: 10, entries: 10 })).toBeUndefined();
  for (const t of [last / 100, last / 100 - 1, last / 100 - 777]) {
    expect(await at({ t, entries: t })).toBe(`net-${Math.min(last, t * 100 + 99)}`);
    // At this position, the last request of that time hadn't arrived yet.
    expect(await at({ t, entries: t - 1 })).toBe(`net-${t * 100 - 1}`);
  }
  log.stop();
});
