import type { ManagerStatus, NodeSpec } from '../../../api';
import { listFilters } from '../../../api';
import { goQuote } from '../../../formats/template/literals';
import { nodeTLSInfo } from '../../swarm/ca';
import type { StoredNode } from '../../swarm/objects';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { managerPort } from '../managers/swarm';
import { projectNode } from '../projection/node';
import { anyPrefix, checkFilterKeys, isTrue, matchesFilter, matchLabels, parseFilters } from '../router/filters';
import type { NodeRoute } from './answers';
import { emptyOk, ok, reads, readVersion, writes } from './answers';
import { lookup } from './lookup';

export const nodeRoutes: readonly NodeRoute[] = [
  reads('GET', '/nodes', list),
  reads('GET', '/nodes/{id}', ({ engine, params }) => {
    const swarm = engine.manager();
    return ok(show(engine, lookup(swarm.store, 'node', params.id!)));
  }),
  writes('POST', '/nodes/{id}/update', update),
  writes('DELETE', '/nodes/{id}', ({ engine, params, query }) => {
    const swarm = engine.manager();
    const node = lookup(swarm.store, 'node', params.id!);
    swarm.control.removeNode(node.ID, { force: isTrue(query.get('force')) });
    return emptyOk;
  }),
];

function show(engine: NodeEngine, node: StoredNode) {
  const swarm = engine.manager();
  return projectNode(node, showManager(engine, node.ID), nodeTLSInfo(swarm.store.cluster, node));
}

function showManager(engine: NodeEngine, nodeID: string): ManagerStatus | undefined {
  const { engines, faults } = engine.cluster;
  const status = engine.manager().managerStatus(nodeID);
  const machine = status && engines.find(({ membership }) => membership?.nodeID === nodeID);
  const wrong = machine && faults.wrongAddressOf(machine.name);
  return wrong ? { ...status, Addr: `${wrong}:${managerPort}` } : status;
}

function list({ engine, query }: RouteContext<NodeEngine>) {
  const filters = parseFilters(query, engine.profile);
  const { store } = engine.manager();
  checkFilterKeys(filters, listFilters.nodes, engine.profile.oldWords);
  for (const role of filters.get('role') ?? []) {
    if (!/^(?:worker|manager)$/i.test(role)) throw new EngineError(500, `Invalid role filter: '${role}'`);
  }
  for (const membership of filters.get('membership') ?? []) {
    if (!/^(?:accepted|pending)$/i.test(membership)) {
      throw new EngineError(500, `Invalid membership filter: '${membership}'`);
    }
  }
  const nodes: StoredNode[] = [];
  for (const node of store.all('node')) {
    if (
      anyPrefix(filters, 'id', node.ID) &&
      anyPrefix(filters, 'name', node.Description.Hostname ?? '') &&
      matchLabels(filters, 'label', node.Description.Engine?.Labels) &&
      matchLabels(filters, 'node.label', node.Spec.Labels) &&
      matchesFilter(filters, 'role', (role) => node.Role === role.toLowerCase()) &&
      matchesFilter(filters, 'membership', (membership) => membership.toLowerCase() === (node.Membership ?? 'accepted'))
    ) {
      nodes.push(node);
    }
  }
  return ok(nodes.map((node) => show(engine, node)));
}

function update({ engine, params, query, json }: RouteContext<NodeEngine>) {
  const spec = json<Partial<NodeSpec>>('node');
  const version = readVersion(query, 'node');
  const swarm = engine.manager();
  const role = (spec.Role ?? '').toLowerCase();
  const availability = (spec.Availability ?? '').toLowerCase();
  if (role !== 'worker' && role !== 'manager') throw new EngineError(400, `invalid Role: ${goQuote(spec.Role ?? '')}`);
  if (availability !== 'active' && availability !== 'pause' && availability !== 'drain') {
    throw new EngineError(400, `invalid Availability: ${goQuote(spec.Availability ?? '')}`);
  }
  const node = lookup(swarm.store, 'node', params.id!);
  swarm.control.updateNode(node.ID, version, {
    ...(spec.Name ? { Name: spec.Name } : {}),
    Labels: spec.Labels ?? {},
    Role: role,
    Availability: availability,
  });
  return emptyOk;
}
