// The right places of a key that stands in the wrong mapping, and the fixes that move it there.

import { closestSpelling } from '../../formats/spelling';
import type { Fix } from '../../problems/fix';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { NEWEST } from '../schema/compose-schema';
import { knownEntries } from '../schema/lookup';
import type { Path } from '../yaml/values';
import { isList, isMap } from '../yaml/values';
import { correctionFix } from './fix';
import type { YamlEditor } from './yaml/editor';
import { writtenText } from './yaml/outline';

/** A stray `network` or `config` is hardly meant for one of these, unless the service has it. */
const rareMappings: ReadonlySet<unknown> = new Set(['build', 'credential_spec']);

/** Lists each key that Docker accepts below a mapping. Names that the user chooses come from the file. */
function listPlaces(view: StackView, parent: Path): Path[] {
  const value = view.at(parent) ?? null;
  const canHoldKeys = value === null || isMap(value);
  if (!canHoldKeys || (value === null && rareMappings.has(parent.at(-1)))) return [];

  const known = knownEntries(`3.${NEWEST}`, parent).map((key) => [...parent, key]);
  const children = known.length > 0 ? known : Object.keys(value ?? {}).map((name) => [...parent, name]);
  return [...known, ...children.flatMap((child) => listPlaces(view, child))];
}

function commonDepth(from: Path, to: Path): number {
  const depth = from.findIndex((part, index) => part !== to[index]);
  return Math.min(depth < 0 ? from.length : depth, from.length - 1, to.length - 1);
}

/**
 * Returns the nearest paths at which Docker accepts an unknown key, within its service, network or other object.
 * With `mayRespell`, the key may be misspelt as well.
 */
export function findRightPlaces(view: StackView, path: Path, mayRespell: boolean): Path[] {
  const key = String(path.at(-1));
  if (path.length <= 2) return [];

  const places = listPlaces(view, path.slice(0, 2));
  const keys = places.map((place) => String(place.at(-1)));
  const meant = keys.includes(key) || !mayRespell ? key : closestSpelling(key, keys, 1);

  const distanceTo = (place: Path) => path.length + place.length - 2 * commonDepth(path, place);
  const fitting = places.filter((place) => place.at(-1) === meant);
  const least = Math.min(...fitting.map(distanceTo));
  return fitting.filter((place) => distanceTo(place) === least);
}

const variableName = /^[A-Z][A-Z\d_]*$/;
const labelName = /^[\w-]+(?:\.[\w-]+)+$/;

/** Returns the place of a variable or a label that stands among the keys of its service. */
export function findPairPlace(view: StackView, path: Path): Path | undefined {
  const key = String(path.at(-1));
  const service = path.slice(0, 2);
  const value = view.at(path);
  if (path[0] !== 'services' || path.length < 3 || path.length > 4 || isMap(value) || isList(value)) return undefined;

  if (variableName.test(key)) return [...service, 'environment', key];

  // `deploy.replicas` is a path of keys.
  const startsWithKey = listPlaces(view, service).some((place) => key.startsWith(`${place.at(-1)}.`));
  return labelName.test(key) && !startsWithKey ? [...service, 'deploy', 'labels', key] : undefined;
}

/** Names the mapping of a place as the user sees it: `deploy.placement`, or the service's name. */
export const parentName = (place: Path): string => place.slice(place.length > 3 ? 2 : -2, -1).join('.');

/** The fix has no steps if the place is taken. */
export function moveFix(view: StackView, path: Path, place: Path): Fix {
  const key = String(path.at(-1));
  const title =
    key === place.at(-1)
      ? say('Move "{0}" under "{1}"', key, parentName(place))
      : say('Move "{0}" under "{1}", as "{2}"', key, parentName(place), String(place.at(-1)));
  if (view.has(place)) return { title, steps: [] };

  const depth = commonDepth(path, place);
  const levelsUp = path.length - depth;
  return correctionFix(view.sourceOf(path), path, title, (yaml, at) => {
    // The key can't move out of an anchor under `x-`, so only the anchor's users get it.
    const leavesAnchor = levelsUp > 1 && at[0] !== path[0];
    const to = [...at.slice(0, -levelsUp), ...place.slice(depth)];
    if (leavesAnchor) yaml.remove(at);
    else if (isList(yaml.get(to.slice(0, -1)))) moveIntoList(yaml, at, to);
    else yaml.move(at, to);
  });
}

/** Variables and labels may be a list of `NAME=value`. */
function moveIntoList(yaml: YamlEditor, from: Path, to: Path): void {
  const value = yaml.get(from);
  const name = String(to.at(-1));
  const list = to.slice(0, -1);
  if (yaml.items(list).some((item) => String(item).split('=', 1)[0] === name)) return;

  const text = typeof value === 'string' ? value : (writtenText(yaml.document, from) ?? String(value));
  yaml.append(list, value === null ? name : `${name}=${text}`, from);
  yaml.remove(from);
}
