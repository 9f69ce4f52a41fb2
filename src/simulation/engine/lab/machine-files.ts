import type { LabDiskMark, LabFiles, LabRaftLog } from '../../../api';
import { isAppended, isLink, isOwned, shellHeader } from '../../../api';
import { emptyLog, logFiles } from '../../daemon/containers/logs/log-files';
import type { RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import type { NodeRoute } from '../routes/answers';
import { emptyOk, ok, reads, writes } from '../routes/answers';

/** The maximum number of characters of file content in one request. */
const maxCharacters = 32 * 1024 ** 2;

export const machineFileRoutes: readonly NodeRoute[] = [
  writes('PUT', '/lab/nodes/{id}/files', put),
  reads('GET', '/lab/nodes/{id}/files', written),
  reads('POST', '/lab/nodes/{id}/files/changes', changes),
  reads('GET', '/lab/nodes/{id}/files/mark', mark),
  reads('GET', '/lab/nodes/{id}/files/mounts', mounts),
  reads('GET', '/lab/nodes/{id}/files/copies', ({ engine, params, query }) =>
    ok(engine.cluster.machine(params.id!).daemon.disk.copies.at(query.get('path') ?? '/')),
  ),
  reads('GET', '/lab/nodes/{id}/raft', ({ engine, params }) =>
    ok({ log: engine.cluster.machine(params.id!).raftLog } satisfies LabRaftLog),
  ),
];

function written({ engine, params, query, request }: RouteContext<NodeEngine>) {
  const since = Number(query.get('since') ?? 0);
  if (!Number.isSafeInteger(since) || since < 0)
    throw new EngineError(400, 'since must be a number from an earlier response');
  const { disk, containers } = engine.cluster.machine(params.id!).daemon;
  const written = disk.writtenSince(since, request.headers?.[shellHeader]);
  // Log files must not recreate a folder that the user has moved or removed.
  const logs = disk.files.isFolder('/var/lib/docker/containers') ? logFiles(containers, query.has('logs')) : {};
  return ok({ ...written, files: { ...written.files, ...logs } });
}

function changes({ engine, params, json }: RouteContext<NodeEngine>) {
  const sources = json<unknown>();
  if (!Array.isArray(sources) || !sources.every((source) => typeof source === 'string'))
    throw new EngineError(400, 'the body must be a list of absolute paths');
  return ok(engine.cluster.machine(params.id!).daemon.disk.changes.take(sources));
}

function mark({ engine, params, query }: RouteContext<NodeEngine>) {
  const offer = query.get('offer');
  if (!offer || offer.length > 64) throw new EngineError(400, 'offer must be a string of 1 to 64 characters');
  const { disk } = engine.cluster.machine(params.id!).daemon;
  disk.mark ??= offer;
  return ok({ mark: disk.mark } satisfies LabDiskMark);
}

function mounts({ engine, params, query }: RouteContext<NodeEngine>) {
  const { disk, containers } = engine.cluster.machine(params.id!).daemon;
  const named = query.has('with') ? containers.find(query.get('with')!) : undefined;
  const wanted = containers.list().filter((container) => container.running || container === named);
  const sources = new Set(wanted.flatMap(({ mounts }) => mounts.map(({ source }) => source)));
  return ok([...sources].filter((source) => disk.copies.has(source)));
}

function put({ engine, params, json, query, request }: RouteContext<NodeEngine>) {
  const files = json<unknown>();
  if (typeof files !== 'object' || files === null || Array.isArray(files))
    throw new EngineError(400, 'give files as an object: absolute path -> text, true for a folder, or null');
  const entries = Object.entries(files as LabFiles);
  const wrong = entries.find(
    ([path, file]) => !/^\/[^/]/.test(path) || !(file === null || file === true || typeof textOf(file) === 'string'),
  );
  if (wrong)
    throw new EngineError(400, `${wrong[0]}: must be an absolute path with a text, true for a folder, or null`);
  if (entries.reduce((sum, [, file]) => sum + (textOf(file)?.length ?? 0), 0) > maxCharacters)
    throw new EngineError(413, `one request takes at most ${maxCharacters} characters`);
  const { disk, containers } = engine.cluster.machine(params.id!).daemon;
  const copies = query.get('copies');
  for (const [path, given] of entries) {
    if ((copies === 'untouched' && !disk.copies.isUntouched(path)) || emptyLog(containers, path)) continue;
    const file = copies === null ? given : disk.copies.adaptToMachine(path, given);
    disk.give(path, file, engine.cluster.sim.now, request.headers?.[shellHeader]);
    if (copies !== null || file === null) disk.copies.record(path, file);
  }
  return emptyOk;
}

/** Returns the text or link target of a file in a request, or undefined if the entry isn't a valid file. */
function textOf(file: LabFiles[string]): string | undefined {
  if (isAppended(file) && !(Number.isSafeInteger(file.known) && file.known >= 0)) return undefined;
  if (isOwned(file)) {
    const { mode, uid, gid, modified } = file.facts ?? {};
    return [mode, uid, gid, modified].every((value) => Number.isSafeInteger(value) && value >= 0)
      ? (file.text ?? '')
      : undefined;
  }
  if (typeof file === 'string') return file;
  if (file === null || file === true) return undefined;
  return isLink(file) ? file.link : Number.isSafeInteger(file.age ?? 0) ? file.text : undefined;
}
