import type { LabClock } from '../../../api';
import { hour, millisecond, timestamp } from '../../runtime';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import { behaviour } from '../journal/behaviour';
import { MemoryBlobs } from '../journal/blobs';
import { journalVersion } from '../journal/format';
import { stateLines } from '../journal/state-lines';
import { TimeSlicer } from '../journal/time-slicer';
import { withBlobs } from '../journal/with-blobs';
import type { NodeEngine } from '../machines/node-engine';
import { bodyText } from '../router/body';
import { readFlag } from '../router/filters';
import type { NodeRoute } from '../routes/answers';
import { emptyOk, ok } from '../routes/answers';
import { takeState } from '../state/state';
import type { ClusterControl, ResetKind } from './cluster-control';

/**
 * The routes for the clock and the whole journal. They act on `ClusterControl`, outside the simulation; the journal
 * records only their effects.
 */
export const clockRoutes: readonly NodeRoute[] = [
  controlRoute('GET', '/lab/clock', ({ engine }) => ok(clock(engine, requireClusterControl(engine)))),
  controlRoute('PATCH', '/lab/clock', async ({ engine, json }) => {
    const { speed, paused } = json<{ speed?: unknown; paused?: unknown }>();
    if (speed !== undefined && !(typeof speed === 'number' && Number.isFinite(speed) && speed >= 0)) {
      throw new EngineError(400, 'speed must be a non-negative number');
    }
    if (paused !== undefined && typeof paused !== 'boolean') throw new EngineError(400, 'paused must be true or false');
    const control = requireClusterControl(engine);
    await control.setClock({ ...(speed === undefined ? {} : { speed }), ...(paused === undefined ? {} : { paused }) });
    return ok(clock(engine, control));
  }),
  controlRoute('POST', '/lab/clock/step', step),
  controlRoute('POST', '/lab/reset', async ({ engine, json }) => {
    const { kind = 'swarm3' } = json<{ kind?: string }>();
    if (!isResetKind(kind)) throw new EngineError(400, 'kind must be none, swarm1, swarm3 or managers3');
    await requireClusterControl(engine).reset(kind);
    return emptyOk;
  }),
  controlRoute('GET', '/lab/journal', async ({ engine }) => {
    const { whole, blobs } = requireClusterControl(engine);
    const lines = await Array.fromAsync(withBlobs(whole, blobs));
    return { status: 200, headers: { 'Content-Type': 'application/x-ndjson' }, text: `${lines.join('\n')}\n` };
  }),
  // Returns a snapshot of the cluster at the requested moment, as a journal without history. Trial runs use it to copy
  // the cluster.
  controlRoute('GET', '/lab/state', async ({ engine }) => {
    const { cluster } = engine;
    const { host } = requireClusterControl(engine);
    const state = takeState(cluster);
    const { count, t } = state;
    const head = { swarmscope: journalVersion, behaviour, config: cluster.config, state: count, t };
    const blobs = new MemoryBlobs();
    const lines = [JSON.stringify(head)];
    for await (const line of withBlobs(stateLines(state, blobs, new TimeSlicer(host)), blobs)) lines.push(line);
    return { status: 200, headers: { 'Content-Type': 'application/x-ndjson' }, text: `${lines.join('\n')}\n` };
  }),
  controlRoute('PUT', '/lab/journal', async ({ engine, request, query }) => {
    const text = bodyText(request.body);
    if (text === undefined) throw new EngineError(400, 'the body must be the text of a journal');
    const lines = text.split('\n').filter((line) => line.trim() !== '');
    try {
      const branch = await requireClusterControl(engine).load(lines, { keep: readFlag(query, 'keep') });
      return branch === undefined ? emptyOk : ok({ branch });
    } catch (error) {
      throw new EngineError(400, `the journal cannot be read: ${(error as Error).message}`);
    }
  }),
];

/** Defines a route that acts outside the simulation. The journal records its effect, but not the request. */
export function controlRoute(method: string, path: string, handle: NodeRoute['handle']): NodeRoute {
  return { method, path, writes: false, handle };
}

function isResetKind(text: string): text is ResetKind {
  return text === 'none' || text === 'swarm1' || text === 'swarm3' || text === 'managers3';
}

/** Returns the cluster's `ClusterControl`, or throws 501 if it has none. */
export function requireClusterControl(engine: NodeEngine): ClusterControl {
  const { clusterControl: control } = engine.cluster;
  if (!control) throw new EngineError(501, 'this swarm has no clock: its time is advanced by the code that created it');
  return control;
}

function clock(engine: NodeEngine, { pacer, present }: ClusterControl): LabClock {
  const { sim } = engine.cluster;
  return {
    now: sim.timestamp,
    speed: pacer.speed,
    paused: pacer.paused,
    ...(sim.next === undefined ? {} : { next: timestamp(sim.next) }),
    ...(present === undefined ? {} : { present: timestamp(present) }),
  };
}

/** The maximum virtual time that a step to the next event covers, since a container may sleep for years. */
const longestStep = hour;

/** Pauses the clock, and advances it to the next event or by a duration. */
async function step({ engine, json, request }: RouteContext<NodeEngine>) {
  const control = requireClusterControl(engine);
  const { milliseconds } = bodyText(request.body) === '' ? {} : json<{ milliseconds?: unknown }>();
  if (milliseconds !== undefined && !(typeof milliseconds === 'number' && milliseconds >= 0)) {
    throw new EngineError(400, 'milliseconds must be a non-negative number');
  }
  const { sim } = engine.cluster;
  await control.setClock({ paused: true });
  const to =
    milliseconds === undefined
      ? Math.min(sim.next ?? sim.now, sim.now + longestStep)
      : sim.now + Math.round(milliseconds * millisecond);
  await control.pacer.advanceTo(to);
  return ok(clock(engine, control));
}
