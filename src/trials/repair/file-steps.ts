// Makes a repair's step in the text of a stack file, or of a file that the stack names.
import { decodeTextFile } from '../../formats/text';
import type { TextEdit } from '../../stack/checks/diagnostic';
import { adaptEdits, declarationEdits, renamingEdits, replacementEdits } from '../../stack/checks/edits';
import { joinNetworkEdits, networksSource } from '../../stack/checks/join-network';
import { StackView, valueAt } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import { shortName } from '../../stack/convert/namespace';
import { SourceDocument } from '../../stack/yaml/source';
import type { Path } from '../../stack/yaml/values';
import { isList, isMap, withBigints } from '../../stack/yaml/values';
import type { PlanOptions } from '../plan/plan';
import { declarationOf } from '../project/declaration';
import type { Setting } from './corrections';
import { correctSettings, withEdits } from './corrections';
import { addLabelEdits, moveLabelEdits, pairsAt } from './label-edits';
import { isRouteLabel } from './misplaced-routes';
import type { Correction, NetworkStep, RepairStep } from './steps';

type StackFiles = Pick<PlanOptions, 'stack' | 'loaded' | 'read'>;

export interface FileChange {
  /** A stack file's name as it was loaded, or the absolute path of another file. */
  readonly file: string;
  readonly before: string;
  readonly after: string;
}

/** Returns no changes if the step has no safe edit, as when a variable holds the value. */
export async function fileChangesOf(step: RepairStep, files: StackFiles): Promise<FileChange[]> {
  const view = new StackView(files.loaded, files.stack);
  const key = shortName(files.stack, step.service);
  const service = ['services', key];

  switch (step.kind) {
    case 'network':
      return step.replaces ? respellNetwork(view, step.replaces, step.network) : joinNetwork(view, key, step);
    case 'add-label': {
      const source = view.sourceOf([...service, 'deploy', 'labels']);
      return ownChange(source, key, addLabelEdits(source, service, [step]));
    }
    case 'move-labels':
      return files.loaded.sources
        .filter((source) => pairsAt(source, [...service, 'labels']).some(({ name }) => isRouteLabel(name)))
        .flatMap((source) => ownChange(source, key, moveLabelEdits(source, service)));
    default:
      return correct(step, files, key);
  }
}

const comment = /(?<=^|\s)#.*/gm;

/** Refuses edits that would lose a comment, a variable or an anchor. */
function change({ name, document }: StackSource, edits: readonly TextEdit[]): FileChange[] {
  const before = document.text;
  const after = withEdits(before, adaptEdits(document, edits));
  const keepsComments = (before.match(comment) ?? []).every((text) => after.includes(text));

  return after !== before && keepsComments ? [{ file: name, before, after }] : [];
}

/** Also refuses edits that would reach other services through an anchor. */
function ownChange(source: StackSource, key: string, edits: readonly TextEdit[]): FileChange[] {
  const othersIn = (file: unknown) => {
    const { [key]: _, ...others } = valueAt(file ?? {}, ['services']) as Record<string, unknown>;
    return JSON.stringify(others, withBigints);
  };

  return change(source, edits).filter(({ after }) => {
    const { value, problems } = new SourceDocument(after);
    return problems.length === 0 && othersIn(value) === othersIn(source.document.value);
  });
}

function keyOfNetwork(view: StackView, network: string): string | undefined {
  const { networks } = view.config;
  const nameOf = (key: string) => (networks[key]?.external ? (networks[key].name ?? key) : view.networkName(key));
  return [...Object.keys(networks), 'default'].find((key) => nameOf(key) === network);
}

function joinNetwork(view: StackView, key: string, { network, isNew }: NetworkStep): FileChange[] {
  const source = networksSource(view, key);
  const known = keyOfNetwork(view, network);
  if (isNew) return [];
  if (known !== undefined) return ownChange(source, key, joinNetworkEdits(view, key, known));

  // The stack may have a network of its own under that name.
  const isTaken = network in view.config.networks;
  const newKey = isTaken ? `${network}_external` : network;
  const settings = isTaken ? `{external: true, name: ${network}}` : '{external: true}';

  const joining = joinNetworkEdits(view, key, newKey);
  const declaring = declarationEdits(source.document, 'networks', `${newKey}: ${settings}`);
  return joining.length > 0 && declaring.length > 0 ? ownChange(source, key, [...joining, ...declaring]) : [];
}

/** Corrects the name of an external network, for all services of the stack. */
function respellNetwork(view: StackView, from: string, to: string): FileChange[] {
  const key = keyOfNetwork(view, from);
  if (key === undefined) return [];

  const declaration = ['networks', key];
  const name = [['name'], ['external', 'name']].map((rest) => [...declaration, ...rest]).find((path) => view.has(path));
  if (name) {
    const source = view.sourceOf(name);
    return change(source, replacementEdits(source.document, name, to));
  }

  return view.loaded.sources.flatMap((source) => {
    const { document, raw } = source;
    const uses = view.services.flatMap(([service]) => {
      const path = ['services', service, 'networks'];
      const joined = valueAt(raw, path);
      if (!isList(joined)) return document.has([...path, key]) ? renamingEdits(document, [...path, key], to) : [];

      return joined.includes(key) ? replacementEdits(document, [...path, joined.indexOf(key)], to) : [];
    });

    const declared = document.has(declaration) ? renamingEdits(document, declaration, to) : [];
    // Services that share a list through an anchor yield the same edit.
    return change(source, [...new Map([...uses, ...declared].map((edit) => [edit.start, edit])).values()]);
  });
}

/** A setting as a file spells it, with its quotes and variables. */
interface WrittenSetting extends Setting {
  readonly file: string;
  readonly whole: string;
  readonly start: number;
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

  return [...new Map(found.map(({ setting }) => [setting.file, setting.whole]))].map(([file, before]) => {
    const edits = found
      .filter(({ setting }) => setting.file === file)
      .flatMap(({ setting: { start }, edits }) =>
        edits.map((edit) => ({ ...edit, start: start + edit.start, end: start + edit.end })),
      );
    return { file, before, after: withEdits(before, edits) };
  });
}

function settingsIn(source: StackSource, service: Path, { place }: Correction): WrittenSetting[] {
  const itemsAt = (path: Path): Path[] => {
    const value = valueAt(source.raw, path);
    if (isList(value)) return value.map((_, index) => [...path, index]);
    return value === undefined ? [] : [path];
  };
  const pairs = (...rest: Path) =>
    pairsAt(source, [...service, ...rest]).map(({ name, path }) => ({ ...written(source, path), name }));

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

const anchoredValue = (alias: string) => new RegExp(`(?<=&${alias.slice(1).replace(/\W/g, '\\$&')}[ \\t]+)\\S+`);

/** Returns the source text of a scalar. For an alias, that is the text at its anchor. */
function written({ name: file, document }: StackSource, path: Path): WrittenSetting {
  const { text: whole } = document;
  const { start, end } = document.locate(path).value;
  const text = whole.slice(start, end);
  const anchored = text.startsWith('*') ? anchoredValue(text).exec(whole) : null;

  return anchored ? { file, whole, start: anchored.index, text: anchored[0] } : { file, whole, start, text };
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

/** Returns the lines of a mounted file that name the host, if this machine has the file. */
async function linesOfMount({ kind, service, place, from, host = from }: Correction, files: StackFiles) {
  const port = kind === 'port' ? Number(from) : undefined;
  const declaration = await declarationOf({ kind: 'upstream', service, declaredIn: place, host, port }, files);
  if (!declaration || files.loaded.sources.some(({ name }) => name === declaration.file)) return [];

  const lines = await linesOf(declaration.file, files);
  return lines.filter(({ text }) => text.toLowerCase().includes(host.toLowerCase()));
}
