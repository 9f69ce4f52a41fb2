// Runs the decisions of `deploy` over all histories of up to five actions, and checks the laws after each.
import { expect, it } from 'vitest';
import type { StackState } from '../stack/releases/state';
import { isSameState } from '../stack/releases/state';
import { describeState } from './testing/releases';
import type { Action, Decisions, Result, World } from './testing/world';
import { actions, emptyWorld, listServing, productDecisions, works } from './testing/world';

/** The test keeps the true events here, independently of the records. */
interface Past {
  readonly names: readonly string[];
  readonly world: World;
  /** The states that have run, and the services that have served in them. */
  readonly states: readonly string[];
  readonly served: StackState;
  /** The services that served right before the last deployment, or that have served for a day since. */
  readonly beforeRelease: StackState;
  readonly wasEmpty: boolean;
}

type Law = (past: Past, action: Action, result: Result) => boolean;

const laws = {
  'after the status 0, the swarm is the release that we name': (_, action, { hasPassed, world }) =>
    !hasPassed ||
    (isSameState(world.state, world.records.at(-1)?.services ?? []) &&
      (!action.kind?.endsWith('deployment') || isSameState(world.state, world.files))),

  'a rollback that chooses its target ends in a state that has worked': (past, action, { restored, world }) => {
    if (!restored) return true;
    if (restored.services.length === 0)
      return action.kind === 'automatic deployment' ? past.world.state.length === 0 : past.wasEmpty;

    const served = [...past.served, ...listServing(world).filter((spec) => past.world.state.includes(spec))];
    return (
      past.states.includes(describeState(restored.services)) && restored.services.every((spec) => served.includes(spec))
    );
  },

  'no automatic step removes or breaks what worked before the command': (past, action, { restored, world }) => {
    if (!restored || !action.kind?.startsWith('automatic')) return true;

    const before = action.kind === 'automatic' ? past.beforeRelease : listServing(past.world);
    return before.every(({ Name }) => world.state.some((spec) => spec.Name === Name && works(spec)));
  },

  'an automatic rollback leaves a stack alone that has served for a day': (past, action, { world }) => {
    const hasServed = past.names.at(-1) === 'a day passes' && past.world.state.every(works);
    return action.kind !== 'automatic' || !hasServed || isSameState(world.state, past.world.state);
  },

  'a crashing release of a working stack is taken back': (past, action, { world }) => {
    const { state, isCutOff, records } = past.world;
    const isWorking = state.length > 0 && listServing(past.world).length === state.length && !isCutOff;
    const isGuardedCrash = action.kind === 'automatic deployment' && action.name.includes('crashing');
    const hasWholeRelease =
      records.some(({ verdict, services }) => verdict === 'good' && services.length > 0) ||
      records.at(-1)?.written === 'wholly';
    return !isWorking || !isGuardedCrash || !hasWholeRelease || world.state.every(works);
  },
} satisfies Record<string, Law>;

function remember(past: Past, action: Action, { world }: Result): Past {
  const serving = listServing(world);
  const isDeployment = action.kind?.endsWith('deployment');
  const hasServedLong = action.name === 'a day passes';
  const isNewRecord = world.records.length !== past.world.records.length;

  return {
    names: [...past.names, action.name],
    world,
    states: [...past.states, describeState(world.state)],
    served: [...past.served, ...serving],
    beforeRelease: hasServedLong ? serving : isNewRecord ? listServing(past.world) : past.beforeRelease,
    wasEmpty: isDeployment && isNewRecord ? past.world.state.length === 0 : past.wasEmpty,
  };
}

/** Returns the shortest history that breaks each law, and the numbers of histories and rollbacks. */
function enumerate(decide: Decisions, maxLength: number) {
  const broken: Record<string, readonly string[]> = {};
  const counts = { histories: 0, rollbacks: 0 };

  function extend(past: Past): void {
    for (const action of actions) {
      const result = action.act(decide, past.world, past.names.length);
      const next = remember(past, action, result);
      counts.histories++;
      if (result.restored) counts.rollbacks++;

      for (const [law, holds] of Object.entries(laws))
        if (!holds(past, action, result) && next.names.length < (broken[law]?.length ?? Infinity))
          broken[law] = next.names;

      // After an action without an effect, the rest is that of a shorter history.
      if (next.names.length < maxLength && result.world !== past.world) extend(next);
    }
  }

  extend({ names: [], world: emptyWorld, states: [], served: [], beforeRelease: [], wasEmpty: true });
  return { broken, counts };
}

it('the laws hold in all histories of up to five actions', () => {
  const { broken, counts } = enumerate(productDecisions, 5);
  expect(broken).toEqual({});
  expect(counts.rollbacks).toBeGreaterThan(counts.histories / 20);
});

const { addLook, findWayBack, listNeeds } = productDecisions;
const withRecords =
  (change: (record: World['records'][number]) => object): Decisions['findWayBack'] =>
  (releases, to, look) => {
    const records = releases.records.map((record) => ({
      ...record,
      ...(record !== releases.records.at(-1) && change(record)),
    }));
    return findWayBack({ ...releases, records }, to, look);
  };

const mistakes: readonly [mistake: string, law: keyof typeof laws, Partial<Decisions>][] = [
  [
    'the record decides that a stack is unchanged',
    'after the status 0, the swarm is the release that we name',
    {
      listNeeds(history, ...rest) {
        const records = history.records.filter(({ isFound }) => !isFound);
        return listNeeds({ records, state: records.at(-1)?.services ?? [], unwritten: [] }, ...rest);
      },
    },
  ],
  [
    'an unseen release counts as good, as in 0.9.0',
    'a rollback that chooses its target ends in a state that has worked',
    {
      findWayBack: withRecords(({ verdict, written }) =>
        verdict === 'unseen' && written === 'wholly' ? { verdict: 'good' } : {},
      ),
    },
  ],
  [
    'a rollback removes all that its target lacks, as in 0.9.0',
    'no automatic step removes or breaks what worked before the command',
    {
      findWayBack(...inputs) {
        const way = findWayBack(...inputs);
        return 'text' in way ? way : { ...way, services: way.target.services };
      },
    },
  ],
  [
    'a failure stays one for good, as in 0.9.0',
    'an automatic rollback leaves a stack alone that has served for a day',
    {
      addLook: (history, look) => (history.records.at(-1)?.verdict === 'bad' ? history : addLook(history, look)),
      findWayBack: (releases, to, look) => findWayBack(releases, to, { ...look, now: 0 }),
    },
  ],
  [
    'no run notes how it found the stack',
    'a crashing release of a working stack is taken back',
    { addLook: (history) => history, describeBefore: () => ({ web: 'open' }) },
  ],
];

it.each(mistakes)('if %s, this law fails: %s', (_, law, planted) => {
  expect(enumerate({ ...productDecisions, ...planted }, 4).broken).toHaveProperty([law]);
});
