// Stores Grafana's data sources, folders and dashboards, and reads the files that provision them.
import { parse } from 'yaml';
import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import type { Fields } from '../../../../simulation/daemon/guests/json-file';
import { fieldsOf, lowerCaseFields, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';

export type Source = ReturnType<typeof sourceOf>;

/** A dashboard, or a folder if it has no `model`. Both take their IDs from one sequence. */
export interface Board {
  readonly id: number;
  readonly uid: string;
  readonly title: string;
  readonly version: number;
  readonly folderId: number;
  readonly model?: Fields;
  /** The source file of a provisioned dashboard. Such a dashboard's `model` holds only its tags. */
  readonly file?: string;
}

export interface Data {
  readonly login: string;
  /** The hash of the admin password, or undefined after a request that may have changed the accounts. */
  sum: string | undefined;
  sources: Source[];
  boards: Board[];
  lastSource: number;
  lastBoard: number;
}

function sourceOf(id: number, given: Fields, readOnly: boolean) {
  return {
    id,
    uid: jsonScalarText(given.uid) || sha256(`source ${id}`).slice(0, 14),
    orgId: 1,
    name: jsonScalarText(given.name),
    type: jsonScalarText(given.type),
    access: jsonScalarText(given.access) || 'proxy',
    url: jsonScalarText(given.url),
    user: jsonScalarText(given.user),
    database: jsonScalarText(given.database),
    basicAuth: given.basicauth === true,
    isDefault: given.isdefault === true,
    jsonData: fieldsOf(given.jsondata),
    readOnly,
  };
}

/** Adds a data source, or replaces the one with the same name. The keys of `given` must be in lower case. */
export function putSource(data: Data, given: Fields, readOnly = false): Source {
  const before = data.sources.find(({ name }) => name === jsonScalarText(given.name));
  const source = sourceOf(before?.id ?? ++data.lastSource, given, readOnly);
  const others = data.sources.filter((one) => one !== before);
  data.sources = [...others.map((one) => (source.isDefault ? { ...one, isDefault: false } : one)), source];
  return source;
}

/** Adds a dashboard or folder, or replaces `before`. */
export function putBoard(data: Data, given: Omit<Board, 'id' | 'version'>, before?: Board): Board {
  const id = before?.id ?? ++data.lastBoard;
  const uid = given.uid || before?.uid || sha256(`board ${id}`).slice(0, 14);
  const board = { ...given, id, uid, version: (before?.version ?? 0) + 1 };
  data.boards = [...data.boards.filter((one) => one !== before), board];
  return board;
}

export const provisioningOf = ({ env }: Process): string =>
  normalizePath(env.get('GF_PATHS_PROVISIONING') || '/etc/grafana/provisioning');

/**
 * Reads the entries of one list from all files in a provisioning folder, and expands variables. Skips entries for other
 * organisations than the first.
 */
function entriesOf(process: Process, kind: string, list: string): readonly Fields[] {
  const { env, fs } = process;
  const filled = (_key: unknown, value: unknown) =>
    typeof value === 'string'
      ? value.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (all, a, b) => (all === '$$' ? '$' : (env.get(a ?? b) ?? '')))
      : value;
  const read = (text: string): unknown => {
    const value: unknown = parse(text, filled, { logLevel: 'error', merge: true });
    // The oldest format of provisioning files is a bare list of providers.
    return Array.isArray(value) ? { providers: value } : value;
  };
  const folder = `${provisioningOf(process)}/${kind}`;
  return fs
    .list(folder)
    .flatMap((name) =>
      /\.ya?ml$/.test(name) ? arrayOrEmpty(parseObjectOrEmpty(fs.read(`${folder}/${name}`), read)[list]) : [],
    )
    .map(lowerCaseFields)
    .filter(({ orgid }) => Number(jsonScalarText(orgid)) <= 1);
}

export function provisionSources(process: Process, data: Data): void {
  const gone = entriesOf(process, 'datasources', 'deleteDatasources').map(({ name }) => name);
  data.sources = data.sources.filter(({ name }) => !gone.includes(name));
  for (const given of entriesOf(process, 'datasources', 'datasources'))
    if (jsonScalarText(given.name)) putSource(data, given, given.editable !== true);
}

/** Adds, updates and removes provisioned dashboards to match their files. */
export function provisionBoards(process: Process, data: Data): void {
  const { fs } = process;
  const filesIn = (path: string, depth: number): readonly string[] =>
    fs.isFolder(path) && depth > 0 ? fs.list(path).flatMap((name) => filesIn(`${path}/${name}`, depth - 1)) : [path];
  const folderOf = (title: string, uid: string): number =>
    (data.boards.find((one) => !one.model && one.title === title) ?? putBoard(data, { uid, title, folderId: 0 })).id;
  data.boards = data.boards.filter(({ file }) => file === undefined || fs.exists(file));
  for (const provider of entriesOf(process, 'dashboards', 'providers')) {
    const options = fieldsOf(provider.options);
    const path = jsonScalarText(options.path ?? options.folder);
    const root = normalizePath(path, '/usr/share/grafana');
    for (const file of path ? filesIn(root, 5).filter((one) => one.endsWith('.json')) : []) {
      const model = parseObjectOrEmpty(fs.read(file));
      const [uid, title] = [jsonScalarText(model.uid), jsonScalarText(model.title)];
      if (!title) continue;
      const inner = options.foldersFromFilesStructure === true && file.slice(root.length).split('/').at(-2);
      const folder = jsonScalarText(provider.folder) || inner;
      const folderId = folder ? folderOf(folder, inner ? '' : jsonScalarText(provider.folderuid)) : 0;
      const before = data.boards.find((one) => one.model && (one.file === file || one.uid === uid));
      if (!before?.file || before.title !== title || before.folderId !== folderId || (uid && before.uid !== uid))
        putBoard(data, { uid, title, folderId, file, model: { tags: model.tags } }, before);
    }
  }
}
