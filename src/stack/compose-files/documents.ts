import { CST, isCollection, Lexer, parseAllDocuments, visit } from 'yaml';
import { readOutline } from '../fixes/yaml/outline';
import { SourceDocument } from '../yaml/source';
import type { Path, YamlMap, YamlValue } from '../yaml/values';
import { isList, isMap, newMap } from '../yaml/values';

/** Thrown when the top level of a Compose file isn't a mapping. */
export class NoMapping extends Error {
  constructor(readonly value: YamlValue) {
    super('top-level object must be a mapping');
  }
}

/** One YAML document of a Compose file. */
export interface ComposeDocument {
  /** The text without the tags `!reset` and `!override`. */
  readonly text: string;
  readonly value: YamlMap;
  /** The paths tagged `!reset` or `!override`, at which the values of earlier files are discarded. */
  readonly resets: readonly Path[];
}

/** Parses the YAML documents of a Compose file. Throws with Compose's error message. */
export function readDocuments(text: string, takesDuplicates = false): ComposeDocument[] {
  const parts = /^---/m.test(text.replace(/^\s*---/, ''))
    ? parseAllDocuments(text).map(({ range }) => text.slice(range[0], range[2]).replace(/\n---\s*$/, '\n'))
    : [text];
  return parts.map((part) => {
    const hasTags = mergeTag.test(part);
    const document = new SourceDocument(hasTags ? removeTags(part) : part);
    const { text, value, problems } = document;
    const problem = problems.find(({ kind }) => !takesDuplicates || kind !== 'duplicate');
    if (problem) throw new Error(problem.message);
    if (value === undefined || value === null) return { text, value: newMap(), resets: [] };
    if (!isMap(value)) throw new NoMapping(value);
    if (!hasTags) return { text, value, resets: [] };

    // A tag inside an anchor holds for all who use the anchor.
    const { resets, removed } = tags(part);
    const sharers = (path: Path) => readOutline(document).findSharers(path);
    const rest = removed.flatMap(sharers).reduce(withoutYamlPath, value as YamlValue) as YamlMap;
    return { text, value: rest, resets: resets.flatMap(sharers) };
  });
}

const mergeTag = /!(?:reset|override)\b/;
/** The lexer adds these between the parts of the text. */
const markers: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];

function removeTags(text: string): string {
  const tokens = [...new Lexer().lex(text)];
  const isTag = (index: number) =>
    ['!reset', '!override'].includes(tokens[index] ?? '') && tokens[index - 1] !== CST.SCALAR;
  const belongsToTag = (index: number) => isTag(index) || (tokens[index] === ' ' && isTag(index - 1));
  return tokens.filter((token, index) => !markers.includes(token) && !belongsToTag(index)).join('');
}

function tags(text: string): { readonly resets: readonly Path[]; readonly removed: readonly Path[] } {
  const resets: Path[] = [];
  const removed: Path[] = [];
  const [document] = parseAllDocuments(text, { logLevel: 'silent' });
  if (!document || !('contents' in document)) return { resets, removed };
  visit(document, {
    Node(_, node, ancestors) {
      const tag = 'tag' in node ? node.tag : undefined;
      if (tag !== '!reset' && tag !== '!override') return undefined;
      const path = pathTo([...ancestors, node]);
      resets.push(path);
      if (tag === '!reset') removed.push(path);
      return visit.SKIP;
    },
  });
  return { resets, removed };
}

function pathTo(nodes: readonly unknown[]): Path {
  const path: (string | number)[] = [];
  for (const [index, node] of nodes.entries()) {
    if (!isCollection(node)) continue;
    const next = nodes[index + 1];
    const place = node.items.indexOf(next as never);
    if (place < 0) continue;
    const pair = next as { readonly key?: { readonly value?: unknown } };
    path.push(pair && typeof pair === 'object' && 'key' in pair ? String(pair.key?.value ?? pair.key) : place);
  }
  return path;
}

/** Returns a copy of a YAML value without the entry at `path`. */
export function withoutYamlPath(value: YamlValue, path: Path): YamlValue {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  if (isList(value)) {
    if (rest.length === 0) return value.filter((_, index) => index !== key);
    return value.map((item, index) => (index === key ? withoutYamlPath(item, rest) : item));
  }
  if (!isMap(value) || !(key in value)) return value;
  const result = Object.assign(newMap(), value);
  if (rest.length === 0) delete result[key];
  else result[key] = withoutYamlPath(value[key]!, rest);
  return result;
}

/** Returns the service that `heir` extends, without the values that the heir's `!reset` and `!override` discard. */
export function withoutResets(parent: YamlValue, resets: readonly Path[], heir: string): YamlMap {
  const own = resets.filter(([section, name]) => section === 'services' && name === heir).map((path) => path.slice(2));
  const rest = own.reduce(withoutYamlPath, parent);
  return isMap(rest) ? rest : newMap();
}
