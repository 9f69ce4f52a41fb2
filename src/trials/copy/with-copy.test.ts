import { describe, expect, it } from 'vitest';
import { nodeTimers as host } from '../../simulation/engine/listeners/host-timers';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import type { Guess } from './guess';
import type { Copy, CopySource } from './with-copy';
import { findNeeds, withCopy } from './with-copy';

const guess: Guess = { service: 'a', kind: 'starts', waives: 'Ulimits' };

/** Returns how many guesses each of the asked copies had. */
async function copiesFor(more: readonly Guess[], source: Partial<CopySource> = {}) {
  const counts: number[] = [];
  await withCopy({ host, assumed: { neighbours: [], guesses: [guess] }, ...source }, async ({ guesses, assume }) => {
    counts.push(guesses.length);
    assume({ guesses: more });
  });
  return counts;
}

describe('a further copy', () => {
  it.each([{ service: 'b' }, { kind: 'runs' }, { waives: 'Sysctls' }] as const)('is asked for %j', async (other) => {
    expect(await copiesFor([{ ...guess, ...other }])).toEqual([1, 2]);
  });

  it('is not asked for a known guess, or after the user has cancelled', async () => {
    expect(await copiesFor([{ ...guess }])).toEqual([1]);
    expect(await copiesFor([{ ...guess, service: 'b' }], { signal: AbortSignal.abort() })).toEqual([1]);
  });
});

const statesIn = async ({ trial }: Copy) => trial.all('task').map(({ Status }) => Status.State);
const described = { ...(await swarmAfter({ web: { image: 'nginx' } })), tasks: undefined };

it('a swarm without tasks has started when it is asked, unless it gets no time for that', async () => {
  expect(await withCopy({ host, cluster: described }, statesIn)).toEqual(['running']);
  expect(await withCopy({ host, cluster: described, startTimeout: 0 }, statesIn)).not.toContain('running');
  expect(await withCopy({ host, cluster: described, startTimeout: 0 }, async (copy) => copy.isStarted)).toBe(false);
});

it('only an invented swarm fits the stacks, and gets the neighbours', async () => {
  const placement = { constraints: ['node.labels.disk==ssd'] };
  const stacks = findNeeds([stackOptions({ db: { image: 'redis', deploy: { placement } } })], undefined);
  const assumed = { neighbours: [{ host: 'auth', network: 'ingress' }], guesses: [] };
  const kindsIn = async ({ assumptions }: Copy) => [...new Set(assumptions.map(({ kind }) => kind))];

  expect(await withCopy({ host, stacks, assumed }, kindsIn)).toEqual(['node', 'neighbour']);
  expect(await withCopy({ host, stacks, assumed, cluster: described }, kindsIn)).toEqual([]);
});

it('the focus reduces the services, and the copy keeps all machines', async () => {
  const cluster = await swarmAfter({ a: { image: 'nginx' }, b: { image: 'nginx' } });
  const focus = () => ({ ...cluster, services: cluster.services?.filter(({ Spec }) => Spec.Name === 'shop_b') });

  const found = await withCopy({ host, cluster, focus }, async ({ trial }) => ({
    services: trial.all('service').map(({ Spec }) => Spec.Name),
    machines: trial.engines.length,
  }));
  expect(found).toEqual({ services: ['shop_b'], machines: 2 });
});

it('a copy is closed, also if its question fails', async () => {
  let closed = 0;
  const failing = withCopy({ host }, async ({ trial }) => {
    const close = trial.close.bind(trial);
    trial.close = () => close().then(() => void closed++);
    throw new Error('no answer');
  });

  await expect(failing).rejects.toThrow('no answer');
  expect(closed).toBe(1);
});
