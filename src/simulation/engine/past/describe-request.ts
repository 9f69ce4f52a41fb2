import type { LabEffect, LabEventObject } from '../../../api';
import { isRecord } from '../../../formats/collections';
import { tryParseJson } from '../../../formats/json';
import { percentDecoded } from '../../../formats/percent';
import type { StoredObjects } from '../../swarm/objects';
import type { Cluster } from '../cluster';
import type { EngineResponse } from '../http';
import type { RequestEntry } from '../journal/format';
import { findContainer } from '../lab/find-container';
import type { NodeEngine } from '../machines/node-engine';
import { splitPath } from '../router/version';
import { lookupAll } from '../routes/lookup';
import type { EventSubject } from './recorded-event';
import { containerEffect, noEffect, shortContainerName, watchEffect } from './request-effect';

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

/** A request in the timeline. Its response adds the rest. */
export interface RequestRecord extends EventSubject {
  readonly action: string;
  object: LabEventObject | undefined;
  effect?: LabEffect | undefined;
}

/** Matches the routes that have an image's or a plugin's name, which may contain slashes. */
const namedRoute =
  /^\/(images|plugins)\/(?!(?:create|prune|load|pull)$)(.+?)(\/(?:push|tag|enable|disable|set|upgrade))?$/;

/**
 * Describes a request that is about to run: its route, and the object that it acts on, with the name from before the
 * request. Pass a successful response to `complete`.
 */
export function describeRequest(
  cluster: Cluster,
  entry: RequestEntry,
): { readonly record: RequestRecord; complete(response: EngineResponse): void } {
  const engine = cluster.engines.find(({ name }) => name === entry.node);
  const parsed = entry.body ?? tryParseJson(entry.text ?? '');
  const body = isRecord(parsed) ? parsed : {};
  const { action, kind, term } = readRoute(entry);
  const named = term === undefined ? undefined : find(cluster, engine, kind, term);
  const object = named ?? (kind && createdObject(kind, entry, body));
  const record: RequestRecord = {
    kind: 'request',
    by: entry.by ?? '',
    action,
    object,
    detail: minorRequests.test(action),
  };
  if (engine?.power !== 'on' && !action.includes(' /lab/')) return { record, complete() {} };

  if (action === 'POST /exec/{id}/start') {
    if (engine) watchExec(engine, term ?? '', record);
    return { record, complete() {} };
  }

  // A container takes time to start, and the timeline may be stored before the response.
  if (engine && object?.kind === 'container') record.effect = containerEffect(engine, object.id ?? '');

  const findEffect = engine && !record.detail ? watchEffect({ cluster, engine, action, object, body }) : undefined;
  const complete = (response: EngineResponse): void => {
    record.effect = findEffect?.(response);
    // The engine may have chosen the name.
    const { ID, Id = ID, Hostname = Id, Name = Hostname } = isRecord(response.json) ? response.json : {};
    if (typeof Name === 'string') record.object ??= find(cluster, engine, kind, Name);
  };
  return { record, complete };
}

function readRoute(entry: RequestEntry): { action: string; kind?: LabEventObject['kind'] | undefined; term?: string } {
  const { path } = splitPath(entry.path);
  const [, group, name, verb = ''] = namedRoute.exec(path) ?? [];
  if (name !== undefined) {
    const kind = group === 'images' ? 'image' : 'plugin';
    return { action: `${entry.method} /${group}/{id}${verb}`, kind, term: percentDecoded(name) };
  }

  const parts = path.split('/').slice(1);
  const at = parts[0] === 'lab' ? 1 : 0;
  const kind = kinds[parts[at] ?? ''];
  const term = parts[at + 1];
  const names = term !== undefined && !verbs.has(term) && (kind !== undefined || parts[at] === 'exec');
  if (!names) return { action: `${entry.method} ${path}`, kind };
  return { action: `${entry.method} /${parts.with(at + 1, '{id}').join('/')}`, kind, term: percentDecoded(term) };
}

/** A command in a container counts as a change from the moment that the container's files change while it runs. */
function watchExec(engine: NodeEngine, id: string, record: RequestRecord): void {
  const exec = engine.daemon.execs.find(id);
  record.effect = noEffect;
  if (!exec) return;

  const { container } = exec;
  record.object = { kind: 'container', id: container.id, name: shortContainerName(container, engine) };
  exec.fileListeners = [...(exec.fileListeners ?? []), () => (record.effect = { kind: 'files' })];
}

/** Returns the object that a request creates. */
function createdObject(
  kind: LabEventObject['kind'],
  entry: RequestEntry,
  body: Readonly<Record<string, unknown>>,
): LabEventObject | undefined {
  const query = new URLSearchParams(splitPath(entry.path).query);
  const name = kind === 'fault' ? body.kind : (body.Name ?? body.name ?? body.Hostname ?? query.get('name'));
  return typeof name === 'string' && name !== '' ? { kind, name: name.slice(0, 200) } : undefined;
}

function find(
  cluster: Cluster,
  engine: NodeEngine | undefined,
  kind: LabEventObject['kind'] | undefined,
  term: string,
): LabEventObject | undefined {
  if (!kind) return undefined;
  const unknown = { kind, id: term, name: term };
  if (!engine) return unknown;
  if (kind === 'fault') {
    const fault = cluster.faults.list().find(({ id }) => id === term);
    return { ...unknown, name: fault?.kind ?? term };
  }
  if (kind === 'container') {
    const found = findContainer(cluster, term);
    return found ? { kind, id: found.container.id, name: shortContainerName(found.container, found.engine) } : unknown;
  }
  if (kind === 'task' || kind === 'volume' || kind === 'image' || kind === 'plugin') return unknown;
  const store = engine.membership?.swarm.store;
  const machine = kind === 'node' && cluster.engines.find(({ name }) => name === term);
  if (machine) return { kind, id: machine.membership?.nodeID ?? term, name: machine.name };

  const [object] = store ? lookupAll(store, kind, term) : [];
  if (object) return { kind, id: object.ID, name: nameOf(object) };
  const local = kind === 'network' && engine.power === 'on' ? engine.network.find(term) : undefined;
  return local ? { kind, id: local.id, name: local.name } : unknown;
}

function nameOf(object: StoredObjects['node' | 'service' | 'network' | 'secret' | 'config']): string {
  if ('Description' in object && object.Description?.Hostname) return object.Description.Hostname;
  return object.Spec.Name ?? object.ID;
}
