// Three machines deploy, roll back and die, while people and Docker change the same stack.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runsRelease } from '../stack/releases/state';
import type { Ending } from './run';
import { hasPassed as passes } from './run';
import type { Way } from './testing/machine';
import { openSwarm, tagged } from './testing/machine';

const { newStack, client, intercept, dropAt } = await openSwarm();

const tags = fc.dictionary(fc.constantFrom('a', 'b', 'c'), fc.integer({ min: 1, max: 4 }), {
  minKeys: 2,
  noNullPrototype: true,
});
const outside = fc.oneof(
  fc.record({ does: fc.constant('docker'), tags }),
  fc.record({ does: fc.constant('hotfix'), service: fc.constantFrom('a', 'b'), value: fc.nat(3) }),
);
const target = fc.oneof(fc.constantFrom('previous', 'automatic'), fc.integer({ min: 1, max: 8 }));
const own = fc.oneof(
  { weight: 3, arbitrary: fc.record({ does: fc.constant('deploy'), tags, prune: fc.boolean() }) },
  { weight: 2, arbitrary: fc.record({ does: fc.constant('roll back'), target }) },
);
const mishap = fc.oneof(
  { weight: 3, arbitrary: fc.constant(undefined) },
  fc.record({ is: fc.constantFrom('kill', 'drop'), at: fc.nat(6), arrives: fc.boolean() }),
  fc.record({ is: fc.constant('race'), at: fc.nat(30), other: fc.oneof(outside, own) }),
);
const outcome = fc.constantFrom('well', 'well', 'well', 'failed', 'unchecked', 'abandoned');
const step = fc.oneof(outside, { weight: 4, arbitrary: fc.record({ act: own, machine: fc.nat(2), outcome, mishap }) });

type ValueOf<Of> = Of extends fc.Arbitrary<infer Value> ? Value : never;
type Act = ValueOf<typeof outside> | ValueOf<typeof own>;

it('after the status 0 the swarm is the named release, and a rollback ends only in a state that has run', async () => {
  const counts = { deployments: 0, rollbacks: 0, overtaken: 0 };

  const property = fc.asyncProperty(fc.array(step, { minLength: 6, maxLength: 14 }), async (steps) => {
    const stack = newStack();
    const haveRun = new Set(['']);
    const look = async () => void haveRun.add(await stack.describe());

    async function perform(act: Act, way: Way = {}): Promise<Ending | undefined> {
      if (act.does === 'deploy') return stack.deploy(tagged(act.tags), { ...way, prune: act.prune });
      if (act.does === 'roll back') return stack.rollBack(act.target, way);

      if (act.does === 'docker') await stack.deployWithDocker(tagged(act.tags));
      else await stack.hotfix(act.service, `FIX=${act.value}`);
      return undefined;
    }

    for (const one of steps) {
      await look();
      if ('does' in one) {
        await perform(one).catch(() => {});
        continue;
      }

      const { act, machine, mishap } = one;
      const before = new Set(haveRun);
      // The state at the run's last look at the swarm. A later change is none of its business.
      let seen: string | undefined;
      let requests = 0;
      let isRaced = false;
      const base = mishap && mishap.is !== 'race' ? dropAt(mishap.at, mishap.arrives, mishap.is === 'kill') : client;
      const through = intercept(async (request) => {
        if (mishap?.is === 'race' && requests++ === mishap.at) {
          isRaced = true;
          await look();
          await perform(mishap.other).catch(() => {});
          await look();
        }
        if (request.path.startsWith('/services?')) seen = await stack.describe();
        return base.transport.request(request);
      });

      const way = { client: through, outcome: one.outcome, surface: { sender: `user@machine-${machine}` } };
      const ended = await perform(act, way).catch(() => undefined);
      if (isRaced && ended && !passes(ended)) counts.overtaken++;
      if (!ended || !passes(ended) || (isRaced && !ended.applied)) continue;

      const now = seen ?? (await stack.describe());
      if (ended.record) {
        const containers = ended.record.services.map(({ TaskTemplate }) => TaskTemplate.ContainerSpec);
        const named = containers.map((it) => [it?.Image?.replace('acme/', ''), ...(it?.Env ?? [])].join(' '));
        expect(now).toBe(named.sort().join(', '));
      }
      if (act.does === 'roll back') {
        expect(before).toContain(now);
        counts.rollbacks++;
      } else {
        expect(now.split(', ')).toEqual(expect.arrayContaining(Object.entries(act.tags).map((pair) => pair.join(':'))));
        counts.deployments++;
      }

      if (!isRaced) {
        const { records, state } = await stack.history();
        expect(records.slice(-1).map((newest) => runsRelease(state, newest))).toEqual([true]);
      }
    }

    // A large swarm would slow the next runs down.
    for (const { ID } of await client.services.list()) await client.services.remove(ID);
    for (const { ID } of await client.configs.list()) await client.configs.remove(ID);
  });

  await fc.assert(property, { numRuns: Number(process.env.RUNS ?? 25) });
  expect(
    Object.values(counts).every((count) => count > 0),
    JSON.stringify(counts),
  ).toBe(true);
});
