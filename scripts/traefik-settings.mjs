// Writes the table of Traefik's settings. It reads the names and types in the source of every release of Traefik 2 and 3.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { root } from './lib.mjs';

const [clone] = process.argv.slice(2);
if (!clone) {
  console.error(
    'Usage: node scripts/traefik-settings.mjs FOLDER\n\nFOLDER is a clone of traefik/traefik with its tags.',
  );
  process.exit(2);
}

const git = (...args) => execFileSync('git', ['-C', clone, ...args], { encoding: 'utf8', maxBuffer: 2 ** 28 });
const linesOf = (text) => text.split('\n').filter(Boolean);

const releaseTag = /^v[23]\.\d+\.\d+$/;
const sourceFile = /^\d+ blob (\w+)\t(.+)\/(?!zz_)[^/]+(?<!_test)\.go$/;
const ownImport = /^\s*(?:import )?(\w+ )?"github\.com\/\w+\/traefik\/v\d\/(.+)"$/gm;
const typeDeclaration = /^type (\w+) (?:= )?(?:struct \{\n([\s\S]*?)^\}|(\S+))/gm;
const fieldDeclaration = /^\t(?:(\w+) +)?([^\s`/]+) *(?:`(.*)`)? *(?:\/\/.*)?$/gm;
const typeName = /^(?:(\w+)\.)?(\w+)$/;

const parsedFiles = new Map();

/** Returns the types that a Go file declares, by name. */
function typesInFile(blob) {
  if (parsedFiles.has(blob)) return parsedFiles.get(blob);

  const text = git('cat-file', 'blob', blob);
  const imports = new Map(
    [...text.matchAll(ownImport)].map(([, alias, folder]) => [alias?.trim() ?? path.posix.basename(folder), folder]),
  );
  const types = new Map(
    [...text.matchAll(typeDeclaration)].map(([, name, body, alias]) => [name, { body, alias, imports }]),
  );
  parsedFiles.set(blob, types);
  return types;
}

const scalars = [
  [/^(?:\w+\.)Duration$/, 'duration'],
  [/^bool$/, 'boolean'],
  [/^u?int\d*$/, 'integer'],
  [/^float\d+$/, 'number'],
  [/^string$/, 'text'],
  [/^(?:any|interface\{\})$/, 'any'],
];

const tagOf = (tags, name) => new RegExp(`(?:^| )${name}:"([^",]*)`).exec(tags)?.[1];

/** Reads the settings of one release. A setting has a `kind`, and `fields` if it is a group. */
class Release {
  #files = new Map();

  constructor(tag) {
    for (const line of linesOf(git('ls-tree', '-r', tag, 'cmd', 'pkg'))) {
      const [, blob, folder] = sourceFile.exec(line) ?? [];
      if (blob) this.#files.set(folder, [...(this.#files.get(folder) ?? []), blob]);
    }
  }

  /** `tagNames` are the Go tags that say whether a group may stand alone, and whether Traefik ignores a field. */
  settingOf(type, folder, tagNames, imports = new Map()) {
    const inner = (text) => this.settingOf(text, folder, tagNames, imports);
    const [, scalar] = scalars.find(([pattern]) => pattern.test(type)) ?? [];
    if (scalar) return { kind: scalar };
    if (type === 'struct{}') return { kind: 'group', fields: {} };
    if (type.startsWith('*')) return inner(type.slice(1));

    if (type.startsWith('[]')) {
      const item = inner(type.slice(2));
      return item.fields ? { kind: 'items', fields: { '*': item } } : { kind: 'list' };
    }
    if (type.startsWith('map[string]')) {
      const item = inner(type.slice('map[string]'.length));
      return type.endsWith(']any') || type.endsWith(']interface{}') ? item : { kind: 'names', fields: { '*': item } };
    }

    const [, qualifier, name] = typeName.exec(type) ?? [];
    const home = qualifier ? imports.get(qualifier) : folder;
    const declared = (this.#files.get(home) ?? []).map((blob) => typesInFile(blob).get(name)).find(Boolean);
    if (!declared) return { kind: 'any' };
    if (declared.alias) return this.settingOf(declared.alias, home, tagNames, declared.imports);
    return { kind: 'group', fields: this.#fieldsOf(declared, home, tagNames) };
  }

  #fieldsOf({ body, imports }, folder, tagNames) {
    const fields = {};
    for (const [, name, type, tags = ''] of body.matchAll(fieldDeclaration)) {
      if (name && !/^[A-Z]/.test(name)) continue;

      const setting = this.settingOf(type, folder, tagNames, imports);
      const single = tagNames.includes('label') && tagOf(tags, 'label-slice-as-struct');
      const marks = tagNames.map((tagName) => tagOf(tags, tagName));
      if (!name) Object.assign(fields, setting.fields);
      else if (single) fields[single] = setting.fields['*'];
      else fields[usualSpelling(name, tags)] = { ...setting, kind: markedKind(setting.kind, marks) };
    }
    return fields;
  }
}

function markedKind(kind, marks) {
  if (marks.includes('-')) return 'ignored';
  return marks.includes('allowEmpty') && kind === 'group' ? 'switch' : kind;
}

function usualSpelling(name, tags) {
  const inJson = tagOf(tags, 'json');
  if (inJson?.toLowerCase() === name.toLowerCase()) return inJson;
  return name.replace(/^[A-Z]+?(?=[A-Z][a-z]|[a-z]|$)/, (start) => start.toLowerCase());
}

function settingsOf(tag) {
  const release = new Release(tag);
  const dynamic = (tagName) => release.settingOf('Configuration', 'pkg/config/dynamic', [tagName]);
  const ofProvider = ['configuration', 'labelConfiguration']
    .map((type) => release.settingOf(type, 'pkg/provider/docker', ['label']).fields)
    .findLast(Boolean);
  return {
    static: release.settingOf('TraefikCmdConfiguration', 'cmd', ['label', 'file']),
    labels: { kind: 'group', fields: { ...ofProvider, ...dynamic('label').fields } },
    routes: dynamic('file'),
  };
}

/**
 * Merges one setting of several releases. `history` has the setting, or undefined, for each release that has its group.
 * The result lists the kinds with their spans, as in `text -3.0.0, duration 3.0.0-`. A group has that under `.`.
 */
function merged(history) {
  const changes = history.filter(({ setting }, at) => at === 0 || setting?.kind !== history[at - 1].setting?.kind);
  const spans = changes.flatMap(({ version, setting }, at) => {
    const span = `${at === 0 ? '' : version}-${changes[at + 1]?.version ?? ''}`;
    if (!setting) return [];
    return span === '-' ? setting.kind : `${setting.kind} ${span}`;
  });

  const groups = history.filter(({ setting }) => setting?.fields);
  const names = groups.flatMap(({ setting }) => Object.keys(setting.fields));
  const spellings = new Map(names.map((name) => [name.toLowerCase(), name]));
  const fields = [...spellings].sort().map(([lower, name]) => {
    const fieldIn = (group) => Object.entries(group.fields).find(([own]) => own.toLowerCase() === lower)?.[1];
    return [name, merged(groups.map(({ version, setting }) => ({ version, setting: fieldIn(setting) })))];
  });
  return fields.length === 0 ? spans.join(', ') : { '.': spans.join(', '), ...Object.fromEntries(fields) };
}

const releases = linesOf(git('tag', '--sort=version:refname'))
  .filter((tag) => releaseTag.test(tag))
  .map((tag) => ({ version: tag.slice(1), ...settingsOf(tag) }));
const newestOfLines = new Map(releases.map(({ version }) => [version.replace(/\.\d+$/, ''), version]));
const tableOf = (part) => merged(releases.map((release) => ({ version: release.version, setting: release[part] })));

const file = path.join(root, 'src/formats/proxies/traefik/settings.json');
const table = {
  releases: [...newestOfLines.values()].join(' '),
  static: tableOf('static'),
  labels: tableOf('labels'),
  routes: tableOf('routes'),
};
fs.writeFileSync(file, `${JSON.stringify(table, undefined, 2)}\n`);
console.log(`${file} has the settings of ${releases.length} releases.`);
