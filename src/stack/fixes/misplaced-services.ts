// Recognizes a service that stands outside `services`, usually because it is indented too far.
import { isComposeOnlyEntry } from '../checks/compose-only';
import type { StackView } from '../checks/stack-view';
import { forbidden } from '../compose/properties';
import { NEWEST } from '../schema/compose-schema';
import { knownEntries } from '../schema/lookup';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap } from '../yaml/values';

const anyService = ['services', 'any'];

const isServiceKey = (key: string): boolean =>
  knownEntries(`3.${NEWEST}`, anyService).includes(key) ||
  isComposeOnlyEntry(anyService, key) ||
  Object.hasOwn(forbidden, key) ||
  key.startsWith('x-');

function hasImage(value: YamlValue | undefined): boolean {
  if (!isMap(value)) return false;

  const { image, build } = value;
  const source = isMap(build) ? (build.context ?? build.dockerfile) : build;
  return typeof image === 'string' || typeof source === 'string';
}

/** A service in an override file needs no image. */
export function hasOnlyServiceKeys(value: YamlValue | undefined): boolean {
  const keys = isMap(value) ? Object.keys(value) : [];
  return keys.length > 0 && keys.every(isServiceKey);
}

/** True if a value is a service with an image, or has one at any depth. */
export function holdsService(value: YamlValue | undefined): boolean {
  if (isList(value)) return value.some(holdsService);
  return isMap(value) && (hasImage(value) || Object.values(value).some(holdsService));
}

/** Returns the misplaced service that a refused key names or belongs to, as a list of at most one path. */
export function findServicesAtKey(view: StackView, path: Path): Path[] {
  const outer = findServiceAround(view, path.slice(0, -1));
  if (outer) return [outer];

  // Directly below a section, Docker refuses a key only for its spelling.
  return path.length !== 2 && hasImage(view.at(path)) ? [path] : [];
}

/** Returns the misplaced services that a refused value is, belongs to, or has as entries. */
export function findServicesInValue(view: StackView, path: Path): Path[] {
  const outer = findServiceAround(view, path);
  if (outer) return [outer];

  const value = view.at(path);
  const entries = isMap(value) && path.length > 2 ? Object.keys(value).map((name) => [...path, name]) : [];
  return entries.filter((entry) => hasImage(view.at(entry)));
}

/** Finds a service at a path or above it. Docker may know its name as a key, so all its own keys have to fit. */
function findServiceAround(view: StackView, path: Path): Path | undefined {
  const isInService = path[0] === 'services';
  // A service that lacks its image has probably lost it to one of its own keys.
  if (isInService && !hasImage(view.at(path.slice(0, 2)))) return undefined;

  for (let depth = isInService ? 3 : 2; depth <= path.length; depth++) {
    const outer = path.slice(0, depth);
    const value = view.at(outer);
    if (typeof outer.at(-1) === 'string' && hasImage(value) && hasOnlyServiceKeys(value)) return outer;
  }
  return undefined;
}
