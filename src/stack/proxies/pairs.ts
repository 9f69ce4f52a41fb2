// The labels and variables of a service, with the places of their keys and values.

import type { TraefikLabel } from '../../formats/proxies/traefik/labels';
import { disablesTraefik, readTraefikPairs } from '../../formats/proxies/traefik/labels';
import type { Fix } from '../../problems/fix';
import { memoizeByObject } from '../../simulation/runtime/once';
import type { TextRange } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { textFix } from '../fixes/fix';
import { goText } from '../yaml/scalars';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap } from '../yaml/values';

/** A `key=value` in a list, an entry of a mapping, or a flag. */
export interface Pair {
  /** The view of the one file that has the pair. */
  readonly view: StackView;
  readonly path: Path;
  readonly key: string;
  readonly value: string;
  /** The offset of the key in the text at `path`. It is undefined for the key of a mapping. */
  readonly keyOffset: number | undefined;
}

export interface TextPart {
  readonly offset: number;
  readonly length: number;
}

/** Lists the labels or variables of one mapping or list, which is at `path`. */
export function readPairs(content: YamlValue | undefined, path: Path): Omit<Pair, 'view'>[] {
  if (isMap(content)) {
    return Object.entries(content).map(([key, item]) => {
      const value = item === null ? '' : goText(item);
      return { path: [...path, key], key, value, keyOffset: undefined };
    });
  }

  return (isList(content) ? content : []).map((item, index) => {
    const [key = '', value = ''] = goText(item).split(/=(.*)/s);
    return { path: [...path, index], key, value, keyOffset: 0 };
  });
}

/** Returns the pairs at a path. A later file replaces the pair of an earlier one. */
export function pairsAt(stack: StackView, path: Path): Pair[] {
  const pairs = stack.layers.flatMap((view) => readPairs(view.at(path), path).map((pair) => ({ ...pair, view })));
  return [...new Map(pairs.map((pair) => [pair.key, pair])).values()];
}

export type TraefikPair = Pair & TraefikLabel;

interface ServiceLabels {
  readonly sets: readonly [ofService: readonly Pair[], ofContainers: readonly Pair[]];
  readonly ofTraefik: readonly TraefikPair[];
}

/** Many rules ask for the same labels. */
const knownLabels = memoizeByObject((_: StackView) => new Map<string, ServiceLabels>());

function readLabels(view: StackView, service: string): ServiceLabels {
  const known = knownLabels(view).get(service);
  if (known) return known;

  const path = ['services', service];
  const sets = [pairsAt(view, [...path, 'deploy', 'labels']), pairsAt(view, [...path, 'labels'])] as const;
  const labels = { sets, ofTraefik: readTraefikPairs(sets.flat()) };
  knownLabels(view).set(service, labels);
  return labels;
}

/** Returns a service's own labels, and then those of its containers. */
export const labelSetsOf = (view: StackView, service: string) => readLabels(view, service).sets;

/** Returns Traefik's labels on a service and on its containers. */
export const traefikPairsOf = (view: StackView, service: string) => readLabels(view, service).ofTraefik;

/** Returns Traefik's labels under a service's `deploy`. */
export const deployedPairsOf = (view: StackView, service: string): TraefikPair[] =>
  traefikPairsOf(view, service).filter(({ path }) => path[2] === 'deploy');

export const isHiddenFromTraefik = (view: StackView, service: string): boolean =>
  traefikPairsOf(view, service).some(disablesTraefik);

export const valueOffsetOf = ({ key, keyOffset }: Pair): number =>
  keyOffset === undefined ? 0 : keyOffset + key.length + 1;

/** Finds a part of a text in the file, even if the text has variables. Returns the whole range if the part isn't there. */
function rangeOfPart({ view, path }: Pair, text: string, { offset, length }: TextPart): TextRange {
  const { document } = view.sourceOf(path);
  return document.locatePart(path, text, offset, length);
}

export function keyRangeOf(pair: Pair, part: TextPart): TextRange {
  const { view, path, key, keyOffset } = pair;
  if (keyOffset !== undefined)
    return rangeOfPart(pair, String(view.at(path)), { ...part, offset: keyOffset + part.offset });

  const whole = view.keyRange(path);
  const at = view.sourceOf(path).document.text.slice(whole.start, whole.end).indexOf(key);
  const start = whole.start + at + part.offset;
  return at < 0 ? whole : { start, end: start + part.length };
}

export function valueRangeOf(pair: Pair, part: TextPart): TextRange {
  const text = pair.view.at(pair.path);
  if (typeof text !== 'string') return pair.view.rangeOf(pair.path);
  return rangeOfPart(pair, text, { ...part, offset: valueOffsetOf(pair) + part.offset });
}

/** Returns a quick fix that replaces a word, or none if the file spells that word differently. */
export function changeWord({ view, path }: Pair, range: TextRange, word: string, text: string): Fix[] {
  const source = view.sourceOf(path);
  const written = source.document.text.slice(range.start, range.end);
  return written === word ? [textFix(source, path, say('Change to "{0}"', text), [{ ...range, text }])] : [];
}
