// Finds the file and line that declare a connection.

import { inVariable } from '../../formats/place';
import { isPorts, parseStackPorts } from '../../formats/ports';
import { isPortLabel } from '../../formats/proxies/traefik/labels';
import { decodeTextFile } from '../../formats/text';
import { otherPort } from '../../rules/ports/other-port';
import { otherProtocol } from '../../rules/ports/other-protocol';
import { portNotServed } from '../../rules/ports/port-not-served';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { findPortVariable } from '../../stack/checks/discovery/wanted-server';
import { StackView } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { toAbsolutePath } from '../../stack/compose/paths';
import type { ComposePort, ComposeService } from '../../stack/compose/types';
import { shortName } from '../../stack/convert/namespace';
import type { Pair } from '../../stack/proxies/pairs';
import { pairsAt, traefikPairsOf, valueRangeOf } from '../../stack/proxies/pairs';
import type { Path, Range, YamlValue } from '../../stack/yaml/values';
import { isList, isMap } from '../../stack/yaml/values';
import type { Connection, Outcome } from '../connections/connection';
import type { StackInput } from '../plan/inputs';

/** A part of a line. Lines are counted from 1, and the columns `start` and `end` from 0. */
export interface LinePart {
  readonly line: number;
  readonly start: number;
  readonly end: number;
}

export interface Declaration extends LinePart {
  /** A stack file's name as it was loaded, or the absolute path of another file. */
  readonly file: string;
}

export type StackFiles = Pick<StackInput, 'stack' | 'loaded' | 'read'>;

/** A connection, with the service of the files that has it. */
interface Search extends StackFiles {
  readonly connection: Connection & Pick<Outcome, 'code'>;
  readonly view: StackView;
  readonly key: string;
  readonly service: ComposeService;
}

const lineEnd = /\r\n?|\n/;
const commentLine = /^\s*#/;
const nameWithPort = /([\w.-]+)(?::(\d+))?/g;
const drive = /^[a-z]:/i;

/**
 * Returns the variable, label, port, command or line of a mounted file that declares a connection. If the files have
 * only its service, it returns the service's first line.
 */
export async function declarationOf(
  connection: Connection & Pick<Outcome, 'code'>,
  files: StackFiles,
): Promise<Declaration | undefined> {
  const { stack, loaded, read } = files;
  const key = shortName(stack, connection.service);
  const service = loaded.config.services[key];
  if (!service || key === connection.service) return undefined;

  const view = new StackView(loaded, stack);
  const search = { stack, loaded, read, connection, view, key, service };
  const found =
    connection.kind === 'port'
      ? inPorts(search)
      : ((await atWrongPort(search)) ??
        inSettings(search) ??
        (await inMountedFile(search)) ??
        (await inEnvFile(search)));
  return found ?? inStackFile(view, ['services', key]);
}

const portCodes: readonly Outcome['code'][] = [portNotServed.code, otherPort.code, otherProtocol.code];

/** Returns the value of a wrong port, if that has a variable or label of its own. */
async function atWrongPort(search: Search): Promise<Declaration | undefined> {
  const { connection, view, key, service } = search;
  const { kind, code, declaredIn } = connection;
  const port = String(connection.port);
  if (!portCodes.includes(code)) return undefined;

  const atValue = (pair: Pair | undefined) =>
    pair && inStackFile(pair.view, pair.path, valueRangeOf(pair, { offset: 0, length: pair.value.length }));
  if (kind === 'route') {
    const labels = traefikPairsOf(view, key).filter(isPortLabel);
    return atValue(labels.length === 1 ? labels[0] : labels.find(({ value }) => value === port));
  }

  const { environment = {} } = service;
  if (declaredIn.kind !== 'variable' || environment[declaredIn.name]?.includes(`:${port}`)) return undefined;

  const name = findPortVariable(declaredIn.name, Object.keys(environment));
  if (name === undefined || environment[name] !== port) return undefined;

  const pair = pairsAt(view, ['services', key, 'environment']).find((one) => one.key === name);
  return (
    atValue(pair) ?? inEnvFile({ ...search, connection: { ...connection, host: port, declaredIn: inVariable(name) } })
  );
}

/**
 * Finds a connection in a text of any format, such as a proxy's settings or a service's spec. `declares` selects the
 * lines that are known to declare it, even if they don't spell out its host.
 */
export function declarationInText(
  connection: Connection,
  text: string,
  declares?: (text: string, line: number) => boolean,
): LinePart | undefined {
  const lines = text.split(lineEnd).map((text, index) => ({ text, line: index + 1 }));
  const candidates = lines.filter(({ text, line }) => declares?.(text, line) ?? !commentLine.test(text));
  const mention = bestMention(connection, candidates);
  if (mention) return { line: mention.in.line, start: mention.offset, end: mention.offset + mention.length };

  const first = declares && candidates[0];
  return (
    first && { line: first.line, start: first.text.length - first.text.trimStart().length, end: first.text.length }
  );
}

/** Finds a connection's host or router as a whole word, if possible with its port. */
function bestMention<Text extends { readonly text: string }>(
  { host, port, router }: Connection,
  texts: readonly Text[],
) {
  const name = (router ?? host).toLowerCase();
  const mentions = texts.flatMap((own) =>
    [...own.text.matchAll(nameWithPort)]
      .filter(([, word]) => word?.toLowerCase() === name)
      .map((match) => ({ in: own, offset: match.index, length: match[0].length, port: Number(match[2] ?? 0) })),
  );

  // In `redis://redis`, only the second word is the host.
  const inUrl = mentions.filter(
    (one) => one.in.text.endsWith('//', one.offset) || one.in.text.endsWith('@', one.offset),
  );
  return mentions.find((one) => one.port === port) ?? [...inUrl, ...mentions].find((one) => one.port === 0);
}

function inStackFile(view: StackView, path: Path, range: Range = view.keyRange(path)): Declaration {
  return declarationAt(view.sourceOf(path), range);
}

export function declarationAt({ name, document }: StackSource, range: Range): Declaration {
  const { line, column } = document.position(range.start);
  const [firstLine = ''] = document.text.slice(range.start, range.end).split(lineEnd);
  return { file: name, line, start: column - 1, end: column - 1 + firstLine.length };
}

function inPorts({ connection, view, key }: Search): Declaration | undefined {
  const path = ['services', key, 'ports'];
  const entries = view.layers.flatMap((layer) => {
    const list = layer.at(path);
    return isList(list) ? list.flatMap((item, index) => portsIn(item).map((port) => ({ ...port, layer, index }))) : [];
  });

  const toTarget = entries.filter(({ target }) => target === connection.targetPort);
  const found =
    toTarget.findLast(({ published }) => published === connection.port) ??
    toTarget.find(({ published }) => !published) ??
    toTarget[0];
  return found && inStackFile(found.layer, [...path, found.index]);
}

function portsIn(item: YamlValue): readonly ComposePort[] {
  if (isMap(item)) return [{ target: Number(item.target), published: Number(item.published) }];

  return isPorts(String(item)) ? parseStackPorts(String(item)).ports : [];
}

function inSettings({ connection, view, key }: Search): Declaration | undefined {
  const { kind, declaredIn } = connection;
  const declares = ({ place, key }: ServiceText) => {
    if (declaredIn.kind === 'variable') return place === 'environment' && key === declaredIn.name;
    if (declaredIn.kind === 'label') return place === 'label' && key === declaredIn.name;
    return declaredIn.kind === 'command' && place === 'command';
  };

  for (const layer of view.layers.toReversed()) {
    const texts = serviceTexts(layer, key).filter(declares);
    const mention = kind === 'route' ? undefined : bestMention(connection, texts);
    if (mention) {
      const { path, offset } = mention.in;
      return inStackFile(layer, path, layer.rangeOf(path, { offset: offset + mention.offset, length: mention.length }));
    }

    const last = texts.at(-1);
    if (last) return inStackFile(layer, last.path);
  }
  return undefined;
}

/** Returns the line of a mounted file, or the mount itself if this machine lacks the file. */
async function inMountedFile(search: Search): Promise<Declaration | undefined> {
  const { connection, view, key, read } = search;
  if (connection.declaredIn.kind !== 'file') return undefined;

  const { path, line } = connection.declaredIn;
  const [mount] = mountsOf(search)
    .filter(({ target }) => `${path}/`.startsWith(`${target}/`))
    .sort((a, b) => b.target.length - a.target.length);
  if (!mount) return undefined;

  if (mount.source !== undefined) {
    const file = toAbsolutePath(mount.source, `.${path.slice(mount.target.length)}`);
    const text = await read(file).then(decodeTextFile, () => undefined);
    const part = text && declarationInText(connection, text, line ? (_, at) => at === line : undefined);
    if (part) return { file, ...part };
  }

  const item = view.itemOf(key, mount.list, mount.item);
  return inStackFile(item.view, item.path);
}

/** Lists a service's mounts, with their paths in the container and on this machine. */
function mountsOf({ service, loaded: { config, folder } }: Search) {
  const objects = (['configs', 'secrets'] as const).flatMap((list) =>
    (service[list] ?? []).map((item) => {
      const { source = '', target = source } = item;
      const home = list === 'secrets' ? '/run/secrets' : '/';
      return { list, item, source: config[list][source]?.file, target: toAbsolutePath(home, target) };
    }),
  );

  const volumes = (service.volumes ?? []).map((item) => {
    const { type, source = '', target = '' } = item;
    // The loader drops the Windows drive of a relative source.
    const local = source.startsWith('/') ? `${drive.exec(folder)?.[0] ?? ''}${source}` : source;
    return {
      list: 'volumes',
      item,
      source: type === 'bind' ? local : undefined,
      target: toAbsolutePath(target, '.'),
    } as const;
  });
  return [...objects, ...volumes];
}

async function inEnvFile({ connection, service, loaded, read }: Search): Promise<Declaration | undefined> {
  const { declaredIn } = connection;
  if (declaredIn.kind !== 'variable') return undefined;

  const setsVariable = (line: string) => line.trim().split('=')[0] === declaredIn.name;

  for (const name of (service.env_file ?? []).toReversed()) {
    const file = toAbsolutePath(loaded.folder, name);
    const part = declarationInText(connection, await read(file).then(decodeTextFile, () => ''), setsVariable);
    if (part) return { file, ...part };
  }
  return undefined;
}
