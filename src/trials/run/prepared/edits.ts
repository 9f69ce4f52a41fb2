// Carries an edit of a spec over to a newer version of that spec, as `git cherry-pick` does for a text.
import { isRecord } from '../../../formats/collections';

export const isPlainObject = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) && Object.getPrototypeOf(value) === Object.prototype;

/** Compares two JSON values. The order of keys doesn't count, and null equals an absent value. */
export function isSameValue(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSameValue(item, b[index]));
  if (isRecord(a) && isRecord(b)) return Object.keys({ ...a, ...b }).every((key) => isSameValue(a[key], b[key]));
  return (a ?? undefined) === (b ?? undefined);
}

type KeyOf = (item: never) => unknown;

const itself = (item: string) => item;
const target = (item: { Target?: string }) => item.Target;
const fileName = (item: { File?: { Name?: string } }) => item.File?.Name;

/** The lists whose items are edited one by one, with each item's identity. Others, such as a command, are one value. */
const itemKeys: ReadonlyMap<string, KeyOf> = new Map<string, KeyOf>([
  ['Env', (item: string) => item.split('=')[0]],
  ['Mounts', target],
  ['Networks', target],
  ['Secrets', fileName],
  ['Configs', fileName],
  ['Ports', (port: Record<string, unknown>) => `${port.PublishedPort || port.TargetPort}/${port.Protocol || 'tcp'}`],
  ['Ulimits', (limit: { Name?: string }) => limit.Name],
  ['Preferences', JSON.stringify],
  ['Constraints', itself],
  ['Hosts', itself],
  ['Groups', itself],
  ['CapabilityAdd', itself],
  ['CapabilityDrop', itself],
  ['Nameservers', itself],
  ['Search', itself],
  ['Options', itself],
]);

interface Versions<T = unknown> {
  readonly from: T;
  readonly to: T;
  readonly now: T;
}

/** The version that counts where both have changed the same value. */
type Winner = 'to' | 'now';

/** Makes the edit `from` → `to` in `now`. Values that the edit didn't touch stay as they are now. */
export const repeatEdit = <T>(from: T, to: T, now: T): T => merge({ from, to, now }, 'to') as T;

/** Takes the edit `before` → `after` back in `now`. Values that were changed again later stay as they are now. */
export const revertEdit = <T>(before: T, after: T, now: T): T => merge({ from: after, to: before, now }, 'now') as T;

function merge(versions: Versions, winner: Winner, field = ''): unknown {
  const { from, to, now } = versions;
  if (isSameValue(from, to)) return now;
  if (isSameValue(from, now)) return to;

  const present = [from, to, now].filter((value) => value !== undefined && value !== null);
  if (present.every(isPlainObject)) {
    const members = (value: unknown) => new Map(Object.entries(value ?? {}));
    return Object.fromEntries(mergeMembers(versions, members, (member, key) => merge(member, winner, key)));
  }

  const keyOf = itemKeys.get(field);
  if (keyOf && present.every(Array.isArray)) {
    const items = (list: unknown) => keyedItems((list ?? []) as never[], keyOf);
    return mergeMembers(versions, items, (item) => mergeWhole(item, winner)).map(([, item]) => item);
  }
  return versions[winner];
}

/** Chooses one version of a list's item. A mix of two mounts or two secrets would be something that nobody wrote. */
function mergeWhole(versions: Versions, winner: Winner): unknown {
  if (isSameValue(versions.from, versions.to)) return versions.now;
  return isSameValue(versions.from, versions.now) ? versions.to : versions[winner];
}

function mergeMembers(
  versions: Versions,
  membersOf: (value: unknown) => ReadonlyMap<string, unknown>,
  mergeMember: (member: Versions, key: string) => unknown,
): [string, unknown][] {
  const from = membersOf(versions.from);
  const to = membersOf(versions.to);
  const now = membersOf(versions.now);

  const merged: [string, unknown][] = [];
  for (const key of new Set([...now.keys(), ...to.keys()])) {
    const value = mergeMember({ from: from.get(key), to: to.get(key), now: now.get(key) }, key);
    if (value !== undefined) merged.push([key, value]);
  }
  return merged;
}

function keyedItems(list: readonly never[], keyOf: KeyOf): Map<string, unknown> {
  const items = new Map<string, unknown>();
  for (const item of list) {
    let key = String(keyOf(item));
    // A list may repeat a key, as in `A=1, A=2`.
    while (items.has(key)) key += '\n';
    items.set(key, item);
  }
  return items;
}
