import type { LabEvent, LabEventObject } from '../../../api';
import { percentDecoded } from '../../../formats/percent';
import type { StoredObjects } from '../../swarm/objects';
import type { Cluster } from '../cluster';
import type { RequestEntry } from '../journal/format';
import { findContainer } from '../lab/find-container';
import { splitPath } from '../router/version';

const kinds: Readonly<Record<string, LabEventObject['kind']>> = {
  services: 'service',
  nodes: 'node',
  networks: 'network',
  containers: 'container',
  secrets: 'secret',
  configs: 'config',
  volumes: 'volume',
  faults: 'fault',
};
/** The path segments that appear where an object's name or ID would be, but name an action. */
const verbs = new Set(['create', 'prune']);
/** Matches minor requests: queries, and those that a terminal sends by itself. */
const minorRequests =
  /^PATCH \/lab\/docker$|^POST \/(lab\/(dns|http)|(containers|exec)\/\{id\}\/(resize|wait|attach)|containers\/\{id\}\/exec|images\/create|auth)$/;

/**
 * Describes a request for the timeline: its route, and the object that it acts on. The object has the name from before
 * the request.
 */
export function describeRequest(cluster: Cluster, entry: RequestEntry): Pick<LabEvent, 'action' | 'object' | 'detail'> {
  const { path } = splitPath(entry.path);
  const parts = path.split('/').slice(1);
  const at = parts[0] === 'lab' ? 1 : 0;
  const kind = kinds[parts[at] ?? ''];
  const term = parts[at + 1];
  const names = term !== undefined && !verbs.has(term) && (kind !== undefined || parts[at] === 'exec');
  const route = names ? parts.with(at + 1, '{id}') : parts;
  const action = `${entry.method} /${route.join('/')}`;
  const object = kind && (names ? find(cluster, entry.node, kind, percentDecoded(term)) : createdObject(kind, entry));
  return { action, ...(object && { object }), ...(minorRequests.test(action) && { detail: true }) };
}

/** Returns the object that a request creates. */
function createdObject(kind: LabEventObject['kind'], entry: RequestEntry): LabEventObject | undefined {
  const body = (entry.body ?? parse(entry.text)) as Readonly<Record<string, unknown>> | null | undefined;
  const query = new URLSearchParams(splitPath(entry.path).query);
  const name = kind === 'fault' ? body?.kind : (body?.Name ?? body?.name ?? body?.Hostname ?? query.get('name'));
  return typeof name === 'string' && name !== '' ? { kind, name: name.slice(0, 200) } : undefined;
}

function parse(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}

function find(cluster: Cluster, node: string, kind: LabEventObject['kind'], term: string): LabEventObject {
  const unknown = { kind, id: term, name: term };
  const engine = cluster.engines.find(({ name }) => name === node);
  if (!engine) return unknown;
  if (kind === 'fault') {
    const fault = cluster.faults.list().find(({ id }) => id === term);
    return { ...unknown, name: fault?.kind ?? term };
  }
  if (kind === 'container') {
    const container = findContainer(cluster, term)?.container;
    return container ? { kind, id: container.id, name: container.name } : unknown;
  }
  if (kind === 'task' || kind === 'volume') return unknown;
  const store = engine.membership?.swarm.store;
  const object = store?.get(kind, term) ?? (kind === 'node' ? undefined : store?.named(kind, term));
  if (object) return { kind, id: object.ID, name: nameOf(object) };
  const machine = kind === 'node' && cluster.engines.find(({ name }) => name === term);
  return machine ? { kind, id: machine.membership?.nodeID ?? term, name: machine.name } : unknown;
}

function nameOf(object: StoredObjects['node' | 'service' | 'network' | 'secret' | 'config']): string {
  if ('Description' in object && object.Description?.Hostname) return object.Description.Hostname;
  return object.Spec.Name ?? object.ID;
}
