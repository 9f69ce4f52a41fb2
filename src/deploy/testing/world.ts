// A swarm and its users in a few values, so that a test can list all their histories. The decisions are the product's.
import type { ServiceSpec } from '../../api';
import type { Health, ReleaseRecord } from '../../stack/releases/record';
import type { StackState } from '../../stack/releases/state';
import type { JudgedSwarm } from '../../trials/doctor/judged';
import { completeRecords } from '../history';
import type { Look } from '../look';
import { addLook, describeBefore, judgeFailure } from '../look';
import { listNeeds } from '../needs';
import { findWayBack, originOf } from '../way-back';
import { imageOf, specOf, toRecord } from './releases';

export const productDecisions = { addLook, describeBefore, judgeFailure, listNeeds, findWayBack };
export type Decisions = typeof productDecisions;

/**
 * An image's tag says what it does. `good` works, `crash` doesn't stay up, `errors` answers the site with 500, and `slow`
 * works, but takes longer to start than a wait lasts.
 */
export interface World {
  readonly state: StackState;
  readonly records: readonly ReleaseRecord[];
  /** The files that were deployed last. */
  readonly files: StackState;
  /** The services whose tasks are still starting. */
  readonly starting: readonly ServiceSpec[];
  /** True if something outside the stack keeps the site down. */
  readonly isCutOff: boolean;
  readonly now: number;
}

export const emptyWorld: World = { state: [], records: [], files: [], starting: [], isCutOff: false, now: 0 };

const does = (spec: ServiceSpec, what: string): boolean => imageOf(spec).includes(`:${what}`);
export const works = (spec: ServiceSpec): boolean => !does(spec, 'crash') && !does(spec, 'errors');

const healthOf = ({ starting }: World, spec: ServiceSpec): Health =>
  starting.includes(spec) ? 'open' : does(spec, 'crash') ? 'sick' : 'well';

const isSiteUp = ({ isCutOff, state }: World): boolean =>
  !isCutOff && state.some((spec) => spec.Name === 'web' && works(spec));

function read(world: World, asksSite: boolean) {
  const { state, now } = world;
  const time = new Date(now).toISOString();
  const records = completeRecords(world.records, state, (before) =>
    toRecord((before?.number ?? 0) + 1, state, { isFound: true, time }),
  );

  const services = new Map(state.map((spec) => [spec.Name, healthOf(world, spec)]));
  const look: Look = { now, services, young: new Set(), jobs: new Set(), sites: asksSite ? [isSiteUp(world)] : [] };
  return { history: { stack: 'shop', records, state, unwritten: records.slice(world.records.length) }, look, time };
}

export interface Result {
  readonly world: World;
  /** True for the exit status 0. */
  readonly hasPassed?: boolean;
  /** The state that a rollback has chosen and written. */
  readonly restored?: ReleaseRecord;
}

interface Manner {
  readonly ends: 'waits' | 'detaches' | 'detaches, and the next action follows at once' | 'is killed after one write';
  readonly asksSite: boolean;
  readonly restores?: number;
}

function send(decide: Decisions, world: World, wanted: StackState, { ends, asksSite, restores }: Manner): Result {
  const { history, look, time } = read(world, asksSite);
  const number = (history.records.at(-1)?.number ?? 0) + 1;
  const record = toRecord(number, wanted, { time, restores, before: decide.describeBefore(history, look) });
  const needs = decide.listNeeds(history, record, [], look, asksSite);

  const earlier = needs.writes ? decide.addLook(history, look).records : world.records;
  const noting = (facts: Partial<ReleaseRecord>) => (needs.record ? [...earlier, { ...record, ...facts }] : earlier);
  const changed = needs.writes ? wanted.filter((spec) => !world.state.includes(spec)) : [];

  if (ends === 'is killed after one write') {
    const [first] = changed;
    const state = first ? [...world.state.filter(({ Name }) => Name !== first.Name), first] : world.state;
    return { world: { ...world, state, records: noting({ written: 'partly' }) } };
  }

  const state = needs.writes ? wanted : world.state;
  const stillStarting = [...changed, ...world.starting].filter((spec) => state.includes(spec) && does(spec, 'slow'));
  const starting = ends === 'detaches, and the next action follows at once' ? changed : stillStarting;
  const sent = { ...world, state, starting, now: world.now + 60_000 };
  if (ends !== 'waits') return { world: { ...sent, records: noting({}) }, hasPassed: true };

  const problems = [
    ...(state.some((spec) => healthOf(sent, spec) !== 'well') ? [{ endsWait: true }] : []),
    ...(asksSite && !isSiteUp(sent) ? [{ code: 'site-failed' }] : []),
  ];
  if (!needs.wait || problems.length === 0)
    return { world: { ...sent, records: noting({ verdict: 'good' }) }, hasPassed: true };

  const judged = { judgements: problems.map((problem) => ({ outcome: 'stops', problem })) } as unknown as JudgedSwarm;
  return { world: { ...sent, records: noting(decide.judgeFailure(judged, look) ?? {}) } };
}

function rollBack(decide: Decisions, world: World, to: 'automatic' | 'previous', asksSite: boolean): Result {
  const { history, look } = read(world, asksSite);
  const way = decide.findWayBack(decide.addLook(history, look), to, look);
  if ('text' in way) return { world };

  return {
    ...send(decide, world, way.services, { ends: 'waits', asksSite, restores: originOf(way.target) }),
    restored: way.target,
  };
}

/** The project names its site, so that each run asks it. */
function deploy(decide: Decisions, world: World, files: StackState, ends: Manner['ends'], rollsBack = false): Result {
  const sent = send(decide, { ...world, files }, files, { ends, asksSite: true });
  const hasOwnRecord = sent.world.records.at(-1)?.number !== read(world, true).history.records.at(-1)?.number;
  if (sent.hasPassed || !rollsBack || !hasOwnRecord) return sent;

  return { ...rollBack(decide, sent.world, 'automatic', true), hasPassed: false };
}

/** Returns the last files with another image of `web`, and maybe with a further service. */
function edit({ files }: World, step: number, web: string, added?: string): StackState {
  const others = files.filter(({ Name }) => Name !== 'web');
  const further = added ? [specOf(`new${step}:${added}`)] : [];
  return [specOf(`web:${web}${step}`), ...(others.length > 0 ? others : [specOf('db:good')]), ...further];
}

export interface Action {
  readonly name: string;
  /** `automatic` marks a command that may roll back without a named target. */
  readonly kind?: 'deployment' | 'automatic deployment' | 'automatic';
  act(decide: Decisions, world: World, step: number): Result;
}

const deployment = (name: string, web: string, ends: Manner['ends'], added?: string): Action => ({
  name,
  kind: 'deployment',
  act: (decide, world, step) => deploy(decide, world, edit(world, step, web, added), ends),
});

const guardedDeployment = (name: string, web: string, added?: string): Action => ({
  name: `${name}, with --failure-action rollback`,
  kind: 'automatic deployment',
  act: (decide, world, step) => deploy(decide, world, edit(world, step, web, added), 'waits', true),
});

export const actions: readonly Action[] = [
  guardedDeployment('a good release', 'good'),
  guardedDeployment('a crashing release with a new service', 'crash', 'good'),
  guardedDeployment('a release that answers with 500', 'errors'),
  deployment('a crashing release with a new service', 'crash', 'waits', 'good'),
  deployment('a slow release', 'slow', 'waits'),
  deployment('a good release with a new service, detached', 'good', 'detaches', 'good'),
  deployment(
    'a crashing release, detached and still starting',
    'crash',
    'detaches, and the next action follows at once',
  ),
  deployment('a release that is killed', 'good', 'is killed after one write', 'good'),
  {
    name: 'the same files, with --failure-action rollback',
    kind: 'automatic deployment',
    act: (decide, world) => (world.files.length > 0 ? deploy(decide, world, world.files, 'waits', true) : { world }),
  },
  { name: 'the failure step', kind: 'automatic', act: (decide, world) => rollBack(decide, world, 'automatic', true) },
  { name: '--to previous', act: (decide, world) => rollBack(decide, world, 'previous', true) },
  {
    name: 'a hotfix',
    act(_, world, step) {
      const state = world.state.map((spec) => (spec.Name === 'web' ? specOf(`web:goodfix${step}`) : spec));
      return { world: state.length > 0 ? { ...world, state } : world };
    },
  },
  { name: 'the site goes down or comes back', act: (_, world) => ({ world: { ...world, isCutOff: !world.isCutOff } }) },
  { name: 'a day passes', act: (_, world) => ({ world: { ...world, starting: [], now: world.now + 86_400_000 } }) },
];

/** Returns the services that work and have finished their start. */
export const listServing = (world: World): ServiceSpec[] =>
  world.state.filter((spec) => works(spec) && !world.starting.includes(spec));
