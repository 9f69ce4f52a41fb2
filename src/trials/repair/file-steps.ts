// Makes a repair's step in the text of a stack file, or of a file that the stack names.

import { decodeTextFile } from '../../formats/text';
import type { ConnectionStep, Correction, NetworkStep } from '../../problems/fix';
import { StackView, valueAt } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import { shortName } from '../../stack/convert/namespace';
import { confineEdits } from '../../stack/fixes/anchors';
import type { Setting } from '../../stack/fixes/corrections';
import { correctSettings } from '../../stack/fixes/corrections';
import { moveRouteLabels, setPair } from '../../stack/fixes/labels';
import { findJoinSource, joinNetwork, renameNetwork } from '../../stack/fixes/networks';
import { renameRouterIn } from '../../stack/fixes/routers';
import { applyEdits } from '../../stack/fixes/text-edits';
import { YamlEditor } from '../../stack/fixes/yaml/editor';
import { readOutline } from '../../stack/fixes/yaml/outline';
import { readPairs } from '../../stack/proxies/pairs';
import type { Path } from '../../stack/yaml/values';
import { isList, isMap } from '../../stack/yaml/values';
import { declarationOf } from '../analysis/declaration';
import type { StackInput } from '../plan/inputs';

type StackFiles = Pick<StackInput, 'stack' | 'loaded' | 'read'>;

export interface FileChange {
  /** A stack file's name as it was loaded, or the absolute path of another file. */
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

/** Returns no changes if the step has no safe edit, as when a variable holds the value. */
export async function fileChangesOf(step: ConnectionStep, files: StackFiles): Promise<FileChange[]> {
  const view = new StackView(files.loaded, files.stack);
  const key = shortName(files.stack, step.service);
  const service = ['services', key];
  const labels = [...service, 'deploy', 'labels'];

  switch (step.kind) {
    case 'network':
      return step.replaces ? respellNetwork(view, step.replaces, step.network) : addNetwork(view, key, step);
    case 'add-label':
      return change(view.sourceOf(view.has(labels) ? labels : service), (yaml) =>
        setPair(yaml, labels, step.name, step.value),
      );
    case 'move-labels':
      return files.loaded.sources.flatMap((source) => change(source, (yaml) => moveRouteLabels(yaml, service)));
    case 'rename-router':
      return files.loaded.sources.flatMap((source) => change(source, (yaml) => renameRouterIn(yaml, labels, step)));
    default:
      return correct(step, files, key);
  }
}

function change({ name, document }: StackSource, edit: (yaml: YamlEditor) => void): FileChange[] {
  const yaml = new YamlEditor(document);
  edit(yaml);

  const after = yaml.text();
  return after === document.text ? [] : [{ file: name, before: document.text, after }];
}

function keyOfNetwork(view: StackView, network: string): string | undefined {
  const { networks } = view.config;
  const nameOf = (key: string) => (networks[key]?.external ? (networks[key].name ?? key) : view.networkName(key));
  return [...Object.keys(networks), 'default'].find((key) => nameOf(key) === network);
}

function addNetwork(view: StackView, service: string, { network, isNew, partner = '' }: NetworkStep): FileChange[] {
  if (isNew) return [];

  // The stack may have a network of its own under the external one's name.
  const known = keyOfNetwork(view, network);
  const isTaken = network in view.config.networks;
  const join = { service, network: known ?? (isTaken ? `${network}_external` : network) };

  return change(findJoinSource(view, join, shortName(view.name ?? '', partner)), (yaml) => {
    joinNetwork(yaml, view, join);
    if (known === undefined)
      yaml.set(['networks', join.network], { external: true, ...(isTaken && { name: network }) });
  });
}

/** Corrects the name of an external network, for all services of the stack. */
function respellNetwork(view: StackView, from: string, to: string): FileChange[] {
  const key = keyOfNetwork(view, from);
  if (key === undefined) return [];

  return view.loaded.sources.flatMap((source) => change(source, (yaml) => renameNetwork(yaml, view, key, to)));
}

/** A setting as a file spells it, with its quotes and variables. */
interface WrittenSetting extends Setting {
  readonly file: string;
  readonly whole: string;
  readonly start: number;
  /** Set for a setting in a stack file. */
  readonly path?: Path;
}

async function correct(step: Correction, files: StackFiles, key: string): Promise<FileChange[]> {
  const { kind } = step.place;
  const inStack = files.loaded.sources.flatMap((source) => settingsIn(source, ['services', key], step));
  const outside = kind === 'file' ? await linesOfMount(step, files) : [];
  const inEnvFiles = kind === 'variable' ? await variablesInFiles(files, key) : [];

  // A later variable or label overrides an earlier one of the same name.
  const all = [...inEnvFiles, ...inStack, ...outside];
  const last = new Map(all.map((setting) => [setting.name ?? setting, setting]));
  const found = correctSettings(step, [...last.values()]);

  return [...new Map(found.map(({ setting }) => [setting.file, setting.whole]))].flatMap(([file, before]) => {
    const own = found.filter(({ setting }) => setting.file === file);
    const edits = own.flatMap(({ setting: { start }, edits }) =>
      edits.map((edit) => ({ ...edit, start: start + edit.start, end: start + edit.end })),
    );

    const document = files.loaded.sources.find(({ name }) => name === file)?.document;
    const paths = own.flatMap(({ setting: { path } }) => (path ? [path] : []));
    const after = applyEdits(before, document ? confineEdits(document, paths, edits) : edits);
    return after === before ? [] : { file, before, after };
  });
}

function settingsIn(source: StackSource, service: Path, { place }: Correction): WrittenSetting[] {
  const itemsAt = (path: Path): Path[] => {
    const value = valueAt(source.raw, path);
    if (isList(value)) return value.map((_, index) => [...path, index]);
    return value === undefined ? [] : [path];
  };
  const pairs = (...rest: Path) => {
    const list = [...service, ...rest];
    return readPairs(valueAt(source.raw, list), list).map(({ key, path }) => ({ ...written(source, path), name: key }));
  };

  switch (place.kind) {
    case 'variable':
      return pairs('environment');
    case 'label':
      return pairs('deploy', 'labels');
    case 'command':
      return ['entrypoint', 'command'].flatMap((key) => itemsAt([...service, key])).map((at) => written(source, at));
    case 'ports':
      return itemsAt([...service, 'ports']).map((path) => targetPortAt(source, path));
    default:
      return [];
  }
}

/** Returns the source text of a scalar. For an alias, that is the text at its anchor. */
function written({ name: file, document }: StackSource, path: Path): WrittenSetting {
  const { text: whole } = document;
  const slot = readOutline(document).find(path);
  const { valueStart: start = 0, end = 0 } = slot?.target ?? slot ?? {};
  return { file, whole, start, path, text: whole.slice(start, end) };
}

/** In `80:80`, only the last number is the port in the container. */
function targetPortAt(source: StackSource, path: Path): WrittenSetting {
  if (isMap(valueAt(source.raw, path))) return written(source, [...path, 'target']);

  const entry = written(source, path);
  const offset = entry.text.lastIndexOf(':') + 1;
  return { ...entry, start: entry.start + offset, text: entry.text.slice(offset) };
}

const settingLine = /^[ \t]*[^\s#].*/gm;

async function linesOf(file: string, { read }: StackFiles): Promise<WrittenSetting[]> {
  const whole = await read(file).then(decodeTextFile, () => '');
  return [...whole.matchAll(settingLine)].map(({ 0: text, index: start }) => ({ file, whole, start, text }));
}

async function variablesInFiles(files: StackFiles, key: string): Promise<WrittenSetting[]> {
  const { config, folder } = files.loaded;
  const names = config.services[key]?.env_file ?? [];
  const lines = await Promise.all(names.map((name) => linesOf(toAbsolutePath(folder, name), files)));

  return lines.flat().map((line) => ({ ...line, name: line.text.split('=')[0]?.trim() }));
}

const firstWord = (line = '') => line.trim().split(/\s/, 1)[0];

/** Returns the lines of a mounted file that use the host as an address, if this machine has the file. */
async function linesOfMount({ kind, service, place, from, host = from }: Correction, files: StackFiles) {
  const port = kind === 'port' ? Number(from) : undefined;
  const declaration = await declarationOf({ kind: 'upstream', service, declaredIn: place, host, port }, files);
  if (!declaration || files.loaded.sources.some(({ name }) => name === declaration.file)) return [];

  const lines = await linesOf(declaration.file, files);
  const directive = firstWord(lines[0]?.whole.split('\n')[declaration.line - 1]);
  const name = host.toLowerCase();

  // Elsewhere the same word may be a path, a site's name or a label.
  return lines.filter(({ text }) => {
    const forms = firstWord(text) === directive ? [name] : [`//${name}`, `${name}:`];
    return forms.some((form) => text.toLowerCase().includes(form));
  });
}
