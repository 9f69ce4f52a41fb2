import type { ClusterSpec, InitRequest, JoinRequest } from '../../../api';
import { goQuote } from '../../../formats/template/literals';
import { hasLiveRestore, liveRestoreRefusal } from '../../daemon/engine-settings';
import { wholeClusterSpec } from '../convert/cluster';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { isInterfaceName } from '../managers/swarm-addresses';
import { projectSwarm } from '../projection/cluster';
import { isTrue } from '../router/filters';
import type { NodeRoute } from './answers';
import { emptyOk, ok, reads, readVersion, writes } from './answers';

export const swarmRoutes: readonly NodeRoute[] = [
  writes('POST', '/swarm/init', ({ engine, json }) => {
    const request = json<InitRequest>('init');
    checkEntry(engine, request);
    const nodeID = engine.membershipManager.init(request);
    return engine.membershipManager.whenReady(nodeID, ok(nodeID));
  }),
  writes('POST', '/swarm/join', async ({ engine, json }) => {
    const request = json<JoinRequest>('join');
    checkEntry(engine, request);
    await engine.membershipManager.join(request);
    return emptyOk;
  }),
  writes('POST', '/swarm/leave', ({ engine, query }) => {
    engine.membershipManager.leave(isTrue(query.get('force')));
    return emptyOk;
  }),
  reads('GET', '/swarm', ({ engine }) => {
    const { store } = engine.manager();
    if (!store.cluster) throw new EngineError(500, 'rpc error: code = NotFound desc = cluster not found');
    return ok(projectSwarm(store.cluster));
  }),
  writes('POST', '/swarm/update', update),
  reads('GET', '/swarm/unlockkey', ({ engine }) => ok({ UnlockKey: engine.manager().store.cluster?.UnlockKey ?? '' })),
  writes('POST', '/swarm/unlock', ({ engine, json }) => {
    engine.membershipManager.unlock(json<{ readonly UnlockKey?: string }>('unlock').UnlockKey ?? '');
    return emptyOk;
  }),
];

function checkEntry(engine: NodeEngine, request: InitRequest & JoinRequest): void {
  if (engine.membership) return;
  checkListen(request);
  if (hasLiveRestore(engine.daemon.disk.files)) throw new EngineError(500, liveRestoreRefusal);
}

/** Validates the listen address, which is an IP address or an interface, and the availability (CTRL-41). */
function checkListen({ ListenAddr = '', Availability = '' }: InitRequest & JoinRequest): void {
  if (ListenAddr === '') throw new EngineError(400, 'invalid ListenAddr "": invalid empty address');
  const [, host = ListenAddr] = /^(.*):\d+$/.exec(ListenAddr) ?? [];
  const known = host === '' || isInterfaceName(host) || /^[\d.]+$/.test(host) || host.includes(':');
  if (!known) {
    throw new EngineError(400, 'listen address must be an IP address or network interface (with optional port number)');
  }
  if (!['', 'active', 'pause', 'drain'].includes(Availability)) {
    throw new EngineError(500, `invalid Availability: ${goQuote(Availability)}`);
  }
}

function update({ engine, query, json }: RouteContext<NodeEngine>) {
  const spec = json<ClusterSpec>('swarm');
  const version = readVersion(query, 'swarm');
  if (spec.Name && spec.Name !== 'default') throw new EngineError(400, 'swarm spec must be named "default"');
  const swarm = engine.manager();
  const rotate = (name: string): boolean => {
    const text = query.get(name);
    if (text === null || text === '') return false;
    if (/^(1|t|T|TRUE|true|True)$/.test(text)) return true;
    if (/^(0|f|F|FALSE|false|False)$/.test(text)) return false;
    throw new EngineError(400, `invalid value for ${name}: ${text}`);
  };
  swarm.control.updateCluster(version, wholeClusterSpec(spec), {
    workerToken: rotate('rotateWorkerToken'),
    managerToken: rotate('rotateManagerToken'),
    managerUnlockKey: rotate('rotateManagerUnlockKey'),
  });
  return emptyOk;
}
