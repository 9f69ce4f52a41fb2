// Implements Grafana's API for data sources, folders and dashboards.

import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import type { HttpReply } from '../../../../simulation/daemon/guest';
import { unknownReply } from '../../../../simulation/daemon/guests/http';
import type { Fields } from '../../../../simulation/daemon/guests/json-file';
import { fieldsOf, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import type { Board, Data } from './data';
import { putBoard, putSource } from './data';

export interface Call {
  /** The method and the path, as in `GET /api/search`. */
  readonly route: string;
  readonly query: ReadonlyMap<string, string>;
  /** The fields of the request body, with lower-case names. */
  readonly given: Fields;
  /** Grafana's version as a number: 11.6 is 1106. */
  readonly release: number;
  read(file: string): string | undefined;
}

export const grafanaReply = (status: number, value: unknown): HttpReply => ({
  status,
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(value),
});
export const messageReply = (status: number, message: string, more: Fields = {}) =>
  grafanaReply(status, { message, ...more });

/**
 * Returns Grafana's 400 response. It isn't simulated before version 9, which also accepted forms and had other error
 * messages.
 */
export const badRequest = ({ release }: Call) => (release < 900 ? unknownReply : messageReply(400, 'bad request data'));

const slugOf = ({ title }: Board): string => (title.toLowerCase().match(/[\p{L}\d_]+/gu) ?? []).join('-');
const urlOf = (board: Board): string => `${board.model ? '/d' : '/dashboards/f'}/${board.uid}/${slugOf(board)}`;
const ordered = <T>(all: readonly T[], key: (one: T) => string): T[] =>
  all.toSorted((a, b) => (key(a).toLowerCase() < key(b).toLowerCase() ? -1 : 1));

function placeOf({ boards }: Data, { folderId }: Board): Fields {
  const folder = boards.find(({ id }) => id === folderId);
  return folder ? { folderId, folderUid: folder.uid, folderTitle: folder.title, folderUrl: urlOf(folder) } : {};
}

/** Finds the dashboard or folder that already uses a title. From Grafana 11.3 on, titles needn't be unique. */
const namesake = ({ boards }: Data, { release }: Call, title: string, folderId: number, isFolder: boolean) =>
  boards.find((one) => release < 1103 && one.title === title && one.folderId === folderId && !one.model === isFolder);

export function serveDataSources(data: Data, call: Call): HttpReply {
  const { route, given } = call;
  const byName = ordered(data.sources, ({ name }) => name);
  if (route === 'GET /api/datasources') return grafanaReply(200, byName);
  if (route === 'POST /api/datasources') {
    if (!jsonScalarText(given.type) || !jsonScalarText(given.access)) return badRequest(call);
    if (!jsonScalarText(given.name)) return unknownReply;
    const taken = (['name', 'uid'] as const).find((key) =>
      byName.some((one) => one[key] === jsonScalarText(given[key])),
    );
    if (taken) return messageReply(409, `data source with the same ${taken} already exists`);
    const datasource = putSource(data, given);
    return grafanaReply(200, { datasource, id: datasource.id, message: 'Datasource added', name: datasource.name });
  }
  const [, method, kind, key] =
    /^(GET|DELETE) \/api\/datasources\/(?:(uid|name|id)\/|(?=\d+$))([^/]+)$/.exec(route) ?? [];
  if (!method || (kind === 'id' && method !== 'GET')) return unknownReply;
  const found = byName.find(({ id, uid, name }) => key === (kind === 'uid' ? uid : kind ? name : String(id)));
  if (!found) return messageReply(404, 'Data source not found');
  if (method === 'GET') return grafanaReply(200, kind === 'id' ? { id: found.id } : found);
  if (found.readOnly) return messageReply(403, 'Cannot delete read-only data source');
  data.sources = data.sources.filter((one) => one !== found);
  return grafanaReply(200, { ...(kind && { id: found.id }), message: 'Data source deleted' });
}

export function serveFolders(data: Data, call: Call): HttpReply {
  const { route, given, query } = call;
  const all = ordered(data.boards, ({ title }) => title).filter(({ model }) => !model);
  const short = ({ id, uid, title }: Board) => ({ id, uid, title });
  const whole = (folder: Board) => grafanaReply(200, { ...short(folder), url: urlOf(folder), version: folder.version });
  if (given.parentuid || query.has('parentUid')) return unknownReply;
  if (route === 'GET /api/folders') return grafanaReply(200, all.map(short));
  if (route === 'POST /api/folders') {
    const [uid, title] = [jsonScalarText(given.uid), jsonScalarText(given.title).trim()];
    if (!title) return messageReply(400, 'folder title cannot be empty');
    if (data.boards.some((one) => one.uid === uid))
      return messageReply(409, 'a folder with the same uid already exists');
    if (namesake(data, call, title, 0, true)) return messageReply(409, 'a folder with the same name already exists');
    return whole(putBoard(data, { uid, title, folderId: 0 }));
  }
  const [, uid] = /^GET \/api\/folders\/(?!general$)([^/]+)$/.exec(route) ?? [];
  const found = all.find((one) => one.uid === uid);
  return found ? whole(found) : uid ? messageReply(404, 'folder not found', { status: 'not-found' }) : unknownReply;
}

/** Returns an imported dashboard with its inputs substituted, or undefined if an input is missing. */
function imported({ dashboard, inputs }: Fields): Fields | undefined {
  const { __inputs, __requires, id: _, ...model } = fieldsOf(dashboard);
  const values = new Map(arrayOrEmpty(inputs).map((one) => [fieldsOf(one).name, jsonScalarText(fieldsOf(one).value)]));
  if (arrayOrEmpty(__inputs).some((one) => !values.has(fieldsOf(one).name))) return undefined;
  const value = (all: string, name: string) => JSON.stringify(values.get(name) ?? all).slice(1, -1);
  return parseObjectOrEmpty(JSON.stringify(model), (text) => JSON.parse(text.replace(/\$\{([\w-]+)\}/g, value)));
}

function save(data: Data, call: Call, isImport: boolean): HttpReply {
  const { given } = call;
  if (!given.dashboard) return given.pluginid ? unknownReply : badRequest(call);
  const model = isImport ? imported(given) : fieldsOf(given.dashboard);
  if (!model) return unknownReply;
  const [uid, title] = [jsonScalarText(model.uid), jsonScalarText(model.title).trim()];
  if (!title) return messageReply(400, 'Dashboard title cannot be empty', { status: 'empty-name' });
  const isNamed = (one: Board) => (given.folderuid ? one.uid === given.folderuid : one.id === given.folderid);
  const folder = data.boards.find((one) => !one.model && isNamed(one));
  if (!folder && (given.folderuid || given.folderid)) return messageReply(400, 'folder not found');
  const folderId = folder?.id ?? 0;
  const same = data.boards.find((one) => one.model && (model.id ? one.id === model.id : one.uid === uid));
  if (model.id && !same) return messageReply(404, 'Dashboard not found', { status: 'not-found' });
  if (data.boards.some((one) => one !== same && one.uid === uid))
    return messageReply(400, 'A dashboard with the same uid already exists');
  const before = same ?? namesake(data, call, title, folderId, false);
  if (before?.file) return messageReply(400, 'Cannot save provisioned dashboard');
  if (before && given.overwrite !== true && (!same || same.version !== model.version))
    return same
      ? messageReply(412, 'The dashboard has been changed by someone else', { status: 'version-mismatch' })
      : messageReply(412, 'A dashboard with the same name in the folder already exists', { status: 'name-exists' });
  const board = putBoard(data, { uid, title, folderId, model }, before);
  const [{ id, version }, slug, url, folderUid] = [board, slugOf(board), urlOf(board), folder?.uid ?? ''];
  if (!isImport) return grafanaReply(200, { folderUid, id, slug, status: 'success', uid: board.uid, url, version });
  const names = { importedUri: `db/${slug}`, importedUrl: url, slug };
  return grafanaReply(200, { uid: board.uid, title, imported: true, ...names, dashboardId: id, folderId, folderUid });
}

export function serveDashboards(data: Data, call: Call): HttpReply {
  const [, way] = /^POST \/api\/dashboards\/(db|import)$/.exec(call.route) ?? [];
  if (way) return save(data, call, way === 'import');
  const [, uid] = /^GET \/api\/dashboards\/uid\/([^/]+)$/.exec(call.route) ?? [];
  const found = data.boards.find((one) => one.model && one.uid === uid);
  if (!found) return uid ? messageReply(404, 'Dashboard not found') : unknownReply;
  const { id, version, file, model } = found;
  const place = { folderId: 0, folderUid: '', folderTitle: 'General', ...placeOf(data, found) };
  return grafanaReply(200, {
    meta: { type: 'db', slug: slugOf(found), url: urlOf(found), version, ...place, provisioned: file !== undefined },
    dashboard: { ...(file ? parseObjectOrEmpty(call.read(file)) : model), id, uid, version },
  });
}

export function search(data: Data, { route, query }: Call): HttpReply {
  const isKnown = [...query.keys()].every((name) => /^(?:query|type|tag|limit)$/.test(name));
  if (route !== 'GET /api/search' || !isKnown) return unknownReply;
  const [words, kind, wanted] = [query.get('query')?.replaceAll('%', '') ?? '', query.get('type'), query.get('tag')];
  const hits = ordered(data.boards, ({ model, title }) => `${model ? 1 : 0}${title}`).flatMap((board) => {
    const { id, uid, title, model } = board;
    const [type, tags] = [model ? 'dash-db' : 'dash-folder', arrayOrEmpty(model?.tags)];
    const fits = title.toLowerCase().includes(words.toLowerCase()) && (kind || type) === type;
    const hit = { id, uid, title, uri: `db/${slugOf(board)}`, url: urlOf(board), type, tags, isStarred: false };
    return fits && (!wanted || tags.includes(wanted)) ? [{ ...hit, ...placeOf(data, board) }] : [];
  });
  return grafanaReply(200, hits.slice(0, Math.max(0, Number(query.get('limit'))) || 1_000));
}
