import { describe, expect, it } from 'vitest';
import type { TriedConnection } from '../connections/connection';
import type { TriedState } from './search';
import { searchRepair } from './search';
import { serviceOn, swarmOf, tried } from './testing/specs';

type Fields = Partial<TriedConnection>;

const label = { 'traefik.http.services.web.loadbalancer.server.port': '81' };
const swarm = swarmOf(serviceOn('s_web', ['s_front'], label), serviceOn('s_db', ['s_back']));
const stateOf = (connections: TriedConnection[], failing: string[] = []) => ({ swarm, connections, failing });
const working = (more: Fields = {}) => tried({ result: 'works', ...more });

const cutOff = tried({ code: 'no-shared-network' });
const refused = tried({ code: 'port-not-served', port: 81, servedPorts: [80] });
const misspelt = tried({ code: 'unknown-name', host: 'dbb', port: 80, leadsTo: [] });
const published = { ...refused, kind: 'port', port: 8080, targetPort: 81 } as const;
const route = { ...refused, kind: 'route', router: 'web' } as const;

/** Searches a repair for the first connection of `start`. The copy answers with `trials` in turn, and repeats the last. */
async function search(start: TriedState, ...trials: (TriedState | undefined)[]) {
  let count = 0;
  const found = await searchRepair(
    start,
    start.connections[0]!,
    async () => trials[Math.min(count++, trials.length - 1)],
  );
  return { found, count };
}

describe('a repair is offered only if the connection then works', () => {
  it.each<[string, boolean, TriedConnection, Fields]>([
    ['works', true, cutOff, {}],
    ['is not checked', false, cutOff, { result: 'not checked' }],
    ['leaves the swarm', false, cutOff, { leadsTo: [] }],
    ['meets another protocol', false, cutOff, { code: 'other-protocol' }],
    ["reaches a port that the image doesn't expose", false, cutOff, { code: 'other-port' }],
    ['keeps a port that no source confirms', true, cutOff, { hasOpenPort: true }],
    ['is gone, and another client works', false, cutOff, { service: 's_job' }],
    ['is gone, and another host works', false, cutOff, { host: 'cache' }],
    ['works on the new port', true, refused, { port: 80 }],
    ['gets a port that no source confirms', false, refused, { port: 80, hasOpenPort: true }],
    ['is gone, and another port works', false, refused, { port: 82 }],
    ['is gone, and the port works for another client', false, refused, { service: 's_job', port: 80 }],
    ['is gone, and the port works on another host', false, refused, { host: 'cache', port: 80 }],
    ['works under the new name', true, misspelt, { port: 80 }],
    ['is gone, and the name works on another port', false, misspelt, { port: 82 }],
    ['is gone, and another name works', false, misspelt, { host: 'cache', port: 80 }],
    ['is published to the new port', true, published, { kind: 'port', port: 8080, targetPort: 80 }],
    ['is published to another port', false, published, { kind: 'port', port: 8080, targetPort: 82 }],
    ['is gone, and another published port works', false, published, { kind: 'port', port: 9090, targetPort: 80 }],
    ['is a route that works', true, route, { kind: 'route', router: 'web', port: 81, routeID: 'new' }],
    ['is gone, and another route works', false, route, { kind: 'route', router: 'admin', port: 80 }],
  ])('afterwards it %s: %s', async (_, isOffered, broken, after) => {
    const { found } = await search(stateOf([broken]), stateOf([working(after)]));
    expect(found !== undefined).toBe(isOffered);
  });

  it('and it says if a part of the way stays unknown', async () => {
    const { found } = await search(stateOf([cutOff]), stateOf([working({ isPartial: true })]));
    expect(found?.fix.isPartial).toBe(true);
  });
});

describe('a repair is offered only if nothing else gets worse', () => {
  it.each<[string, boolean, Fields, Fields]>([
    ['still works', true, {}, {}],
    ['failed before', true, { result: 'fails' }, { result: 'fails' }],
    ['was doubtful, and is no longer checked', true, { code: 'other-port' }, { result: 'not checked' }],
    ['starts to fail', false, { result: 'not checked' }, { result: 'fails' }],
    ['is no longer checked', false, {}, { result: 'not checked' }],
    ['reaches another server', false, {}, { leadsTo: ['o_db'] }],
  ])('another connection %s: %s', async (_, isOffered, before, after) => {
    const other = (more: Fields) => working({ service: 's_job', ...more });
    const { found } = await search(stateOf([cutOff, other(before)]), stateOf([working(), other(after)]));
    expect(found !== undefined).toBe(isOffered);
  });

  it('no service may stop running, but one may have been down before', async () => {
    const after = stateOf([working()], ['s_job']);

    expect((await search(stateOf([cutOff]), after)).found).toBeUndefined();
    expect((await search(stateOf([cutOff], ['s_job']), after)).found).toBeDefined();
  });
});

describe('the search', () => {
  it('tries nothing for a connection that works by now', async () => {
    expect(await search(stateOf([working()]), stateOf([working()]))).toEqual({ found: undefined, count: 0 });
  });

  it('repairs the connection that was asked for, among several of one address', async () => {
    const start = stateOf([working(), cutOff]);
    expect((await search(start, stateOf([working()]))).found?.fix.steps).toMatchObject([{ kind: 'network' }]);
  });

  it("goes on to the next proposal if an edit can't be made", async () => {
    const { found } = await search(stateOf([cutOff]), undefined, stateOf([working()]));
    expect(found?.fix.steps).toMatchObject([{ service: 's_db' }]);
  });

  it('also repairs a fault that the first one has hidden', async () => {
    const trials = [stateOf([refused]), stateOf([working({ port: 80 })])];
    const { found } = await search(stateOf([{ ...cutOff, port: 81 }]), ...trials);
    expect(found?.fix.steps).toMatchObject([{ kind: 'network' }, { kind: 'port' }]);
  });

  it("doesn't repeat a correction that has changed nothing", async () => {
    expect(await search(stateOf([refused]), stateOf([refused]))).toEqual({ found: undefined, count: 1 });
  });

  it('gives up after eight trials', async () => {
    expect(await search(stateOf([cutOff]), stateOf([cutOff]))).toEqual({ found: undefined, count: 8 });
  });

  it('offers no more than four steps', async () => {
    const failures = Array.from({ length: 4 }, () => stateOf([cutOff]));
    const { found } = await search(stateOf([cutOff]), ...failures, stateOf([working()]));
    expect(found?.fix.steps).toHaveLength(4);
  });
});
