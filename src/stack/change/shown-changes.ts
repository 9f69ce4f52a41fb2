// Reduces the changed fields of a service to what differs in them. Reports and the editor word the result.
import type { FieldChange } from '../compare/compare-stack';
import { formatValue } from '../compare/format-value';
import type { Path, YamlValue } from '../yaml/values';
import { isList, isMap } from '../yaml/values';
import { findFileKey } from './file-keys';

/** A side that lacks the setting is undefined. The sides are equal only if they differ in a hidden credential. */
export interface ShownChange {
  readonly path: Path;
  readonly before?: string | undefined;
  readonly after?: string | undefined;
  /** Names an image, a config or a secret that gets new contents. The change then has no sides. */
  readonly renewed?: string;
  readonly file?: FieldChange['file'];
}

/** A comparison adds this to the base's name for an image or a config, if the files name both versions alike. */
export const earlierSuffix = '-before';

/** Returns what differs in the fields of one service. No invented name is among it. */
export function showFields(fields: readonly FieldChange[]): ShownChange[] {
  const earlier = fields.filter(({ path, old }) => renewableKeys.has(path[0]) && sourceOf(old).endsWith(earlierSuffix));
  const renews = ({ path, new: now }: FieldChange, former: FieldChange) =>
    now !== undefined && path[0] === former.path[0] && targetOf(now) === targetOf(former.old);

  const changes = fields.flatMap((field): ShownChange | ShownChange[] => {
    if (earlier.some((former) => renews(field, former))) return { path: field.path, renewed: sourceOf(field.new) };

    const isRenewed = earlier.includes(field) && fields.some((other) => renews(other, field));
    return isRenewed ? [] : showField(field);
  });
  return pairLookalikes(changes);
}

/** In characters. No cut keeps fewer at each end of a value. */
const endLength = 30;

/** Makes one change of a removed and an added item that differ only in the middle, which a cut would take out of both. */
function pairLookalikes(changes: readonly ShownChange[]): ShownChange[] {
  const endsOf = ({ path, before, after }: ShownChange) => {
    const value = [...(before ?? after ?? '')];
    return JSON.stringify([path, value.slice(0, endLength), value.slice(-endLength)]);
  };
  const isAdded = ({ path, before, after }: ShownChange) => before === undefined && after && !mountKeys.has(path[0]);
  const added = Map.groupBy(changes.filter(isAdded), endsOf);

  const partners = new Map<ShownChange, ShownChange | undefined>();
  for (const change of changes)
    if (change.before && change.after === undefined) partners.set(change, added.get(endsOf(change))?.shift());

  const paired = new Set(partners.values());
  return changes
    .filter((change) => !paired.has(change))
    .map((change) => ({ ...change, after: partners.get(change)?.after ?? change.after }));
}

const renewableKeys: ReadonlySet<unknown> = new Set(['image', 'configs', 'secrets']);

const sourceOf = (value: YamlValue | undefined): string => String(isMap(value) ? value.source : value);
const targetOf = (value: YamlValue | undefined) => (isMap(value) ? (value.target ?? value.source) : undefined);

const commandKeys: ReadonlySet<unknown> = new Set(['command', 'entrypoint', 'test']);

/** Returns one change for a field, or one for each changed argument of a command. */
function showField({ path, old, new: now, file }: FieldChange): ShownChange[] {
  // Such a field has the path of a spec.
  if (old === undefined && now === undefined) return [{ path: findFileKey(path.join('.'))?.split('.') ?? path }];

  const isCommand = commandKeys.has(path.at(-1)) && isList(old) && isList(now);
  const changes = isCommand ? compareArguments(listArguments(old.map(String)), listArguments(now.map(String))) : [];
  if (changes.length > 0) return changes.map((change) => ({ path, ...change }));

  const [before, after] = [old, now].map((value) => (value === undefined ? value : formatValue(path, value)));
  return [{ path, before, after, ...(file && { file }) }];
}

const needsQuotes = /^$|[\s"\p{C}]/u;
const flagWithoutValue = /^-[^\s=]+$/;

/** Joins each flag with the word after it, as in `--port 80`, because that word says little alone. */
function listArguments(words: readonly string[]): string[] {
  const found: string[] = [];
  for (const word of words) {
    const shown = needsQuotes.test(word) ? JSON.stringify(word) : word;
    const last = found.at(-1) ?? '';
    if (flagWithoutValue.test(last) && !word.startsWith('-')) found[found.length - 1] = `${last} ${shown}`;
    else found.push(shown);
  }
  return found;
}

/** Matches `--port` in `--port=80` and `--port 80`, and `-c work_mem` in `-c work_mem=4MB`. */
const flagName = /^-[^\s=]+(?: [\w.-]+(?==))?/;

/** The arguments that aren't flags share one name. */
const nameOf = (argument: string): string => flagName.exec(argument)?.[0] ?? '';

type Sides = Pick<ShownChange, 'before' | 'after'>;

function compareArguments(before: readonly string[], after: readonly string[]): Sides[] {
  const { own: removed, common: keptBefore } = divide(before, after);
  const { own: added, common: keptAfter } = divide(after, before);
  const removedByName = Map.groupBy(removed, nameOf);
  const addedByName = Map.groupBy(added, nameOf);

  const changes = [...new Set([...removed, ...added].map(nameOf))].flatMap((name): Sides[] => {
    const old = removedByName.get(name) ?? [];
    const now = addedByName.get(name) ?? [];
    if (old.length === 1 && now.length === 1) return [{ before: old[0], after: now[0] }];

    return [...old.map((argument) => ({ before: argument })), ...now.map((argument) => ({ after: argument }))];
  });

  const order = { before: keptBefore.join(' '), after: keptAfter.join(' ') };
  return order.before === order.after ? changes : [...changes, order];
}

/** Divides a list by whether the other one has each item too. A repeated item counts each time. */
function divide(items: readonly string[], others: readonly string[]): { own: string[]; common: string[] } {
  const unmatched = Map.groupBy(others, (item) => item);
  const own: string[] = [];
  const common: string[] = [];

  for (const item of items) (unmatched.get(item)?.pop() === undefined ? own : common).push(item);
  return { own, common };
}

/** A mount is never cut, because both of its ends name a file. */
const mountKeys: ReadonlySet<unknown> = new Set(['volumes', 'configs', 'secrets']);

/**
 * Shortens the values of a change to the part that differs and the text around it. A value of up to `room` characters
 * stays whole, and so does a difference of that length.
 */
export function cutToDifference(change: ShownChange, room: number): ShownChange {
  const before = [...(change.before ?? '')];
  const after = [...(change.after ?? '')];
  if (mountKeys.has(change.path[0]) || Math.max(before.length, after.length) <= room) return change;

  const start = countEqual(before, after);
  const end = countEqual(before.slice(start).reverse(), after.slice(start).reverse());
  const cut = (value: readonly string[]) =>
    cutMiddle(value.slice(0, start), room / 2, room / 4) +
    cutMiddle(value.slice(start, value.length - end), room / 2, room / 2) +
    cutMiddle(value.slice(value.length - end), room / 4, 0);

  return { path: change.path, before: change.before && cut(before), after: change.after && cut(after) };
}

function countEqual(one: readonly string[], other: readonly string[]): number {
  const index = one.findIndex((character, at) => character !== other[at]);
  return index < 0 ? one.length : index;
}

/** Keeps `head` characters at the start, and `tail` characters at the end. */
function cutMiddle(characters: readonly string[], head: number, tail: number): string {
  if (characters.length <= head + tail + 1) return characters.join('');

  return [...characters.slice(0, head), '…', ...characters.slice(characters.length - tail)].join('');
}
