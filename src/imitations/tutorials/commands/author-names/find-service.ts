import type { Service } from '../../../../api';
import type { EngineClient } from '../../../../client/engine-client';
import { stackLabel } from '../../../../stack/convert/namespace';
import { generatedNamePattern, isPlaceholder, swarmID } from '../../pages/author-words';
import { lowercaseWords } from '../../pages/placeholders';
import { serviceByImage, serviceInPlaceholder } from '../meant-services';
import type { Meaning, NameState, Use } from './name-state';

/** Words in a placeholder that describe a task's state, and the states that they stand for. */
const stateWords = [
  [/pending|stuck|unscheduled/i, ['pending']],
  [/reject/i, ['rejected']],
  [/fail|crash|error/i, ['failed', 'rejected']],
  [/complete|finished/i, ['complete']],
  [/shut.?down|stopped|exited|(?<![a-z])old/i, ['shutdown', 'failed', 'complete']],
] as const;

export const newestFirst = <Made extends Pick<Service, 'CreatedAt'>>(all: readonly Made[]): readonly Made[] =>
  [...all].sort((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt));

export function areOfOneStack(one: Service, other: Service | undefined): boolean {
  const stack = one.Spec.Labels?.[stackLabel];
  return stack !== undefined && stack === other?.Spec.Labels?.[stackLabel];
}

/** Returns true if the command line creates the service with this name, which the engine may have generated. */
function isMadeBy(line: string, name: string): boolean {
  const given = / --name[ =](\S+)/.exec(line)?.[1];
  return line.startsWith('docker service create ') && (given ? given === name : generatedNamePattern.test(name));
}

/**
 * Finds the service that the tutorial's output lists for this ID, or else the only service with a generated name. An
 * ID may also mean the only service or the one just created, and a placeholder means the newest.
 */
export async function findService(
  state: NameState,
  client: EngineClient,
  word: string,
  use?: Use,
): Promise<Meaning | undefined> {
  const { isFree, page } = state;
  const { isMadeUp, isOnlyAsked, rowOf, words } = page;
  const isName = isMadeUp(word);
  const row = rowOf(word);
  const isID = row !== undefined || swarmID.test(word) || isPlaceholder(word);
  // Any other short word may be an ID prefix, used for a service that was created without a name.
  if (!isName && !isID && !/^[0-9a-z]{2,12}$/i.test(word)) return undefined;
  const all = await client.services.list();
  const known = [...all, ...(await client.tasks.list())];
  if (all.some(({ Spec }) => Spec.Name === word) || known.some(({ ID }) => ID.startsWith(word))) return { own: word };
  if (all.some(({ Spec }) => Spec.Name === row?.[0])) return { own: row![0]! };
  const [newest, before] = newestFirst(all.filter(({ Spec }) => !use?.taken?.includes(Spec.Name)));
  const named = serviceInPlaceholder(word, all) ?? (isID ? serviceByImage(use?.argv ?? [], all) : undefined);
  if (named) return { own: named.Spec.Name };
  if (isPlaceholder(word) && newest && !areOfOneStack(newest, before)) return { own: newest.Spec.Name };
  const nameless = all.filter(
    ({ Spec: { Name, Labels } }) => generatedNamePattern.test(Name) && !words.has(Name) && !Labels?.[stackLabel],
  );
  const meant = (nameless.length > 0 || !isID ? nameless : all).map(({ Spec }) => Spec.Name);
  // Don't treat an image's name as a service: learners make this mistake, and it fails on a real swarm too.
  const isImage = all.some(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image?.includes(word));
  // A word that looks like a name may still be an ID whose digits are all at the end.
  const mayBeID = /^[a-z]+\d+$/.test(word) && word.length === 12 && isOnlyAsked(word, 'service');
  if (!isName && !isID && (isImage || (all.length > 1 && !mayBeID))) return undefined;
  const free = meant.length === 1 ? meant : meant.filter(isFree);
  if (free.length === 1) return { own: free[0]! };
  const own = swarmID.test(word) && !row?.length ? newest?.Spec.Name : undefined;
  return own && isFree(own) && isMadeBy(state.previousLine, own) ? { own } : undefined;
}

/**
 * Finds the running task with the service and slot that the tutorial's output lists for this ID. For a placeholder,
 * finds the newest task in the state that it names, or else a task of the newest service.
 */
export async function findTask(state: NameState, client: EngineClient, word: string): Promise<Meaning | undefined> {
  const { isFree, page } = state;
  const states = isPlaceholder(word) ? stateWords.find(([words]) => words.test(word))?.[1] : undefined;
  if (states) {
    const named = serviceInPlaceholder(word, await client.services.list());
    const tasks = newestFirst(await client.tasks.list()).filter((one) => !named || one.ServiceID === named.ID);
    const [found] = states.flatMap((wanted) => tasks.filter(({ Status }) => Status.State === wanted));
    return found && { own: found.ID };
  }
  const [, name, slot] = /^(.+)\.(\w+)$/.exec(page.rowOf(word)?.[0] ?? '') ?? [];
  const meant =
    name ??
    (isPlaceholder(word) || !page.rowOf(word)
      ? (await findService(state, client, isPlaceholder(word) ? word : '<service>'))?.own
      : undefined);
  if (meant === undefined) return undefined;
  const { ID } = await client.services.inspect(meant);
  const all = await client.tasks.list();
  if (all.some((one) => one.ID.startsWith(word))) return { own: word };
  const own = all.filter(({ ServiceID }) => ServiceID === ID);
  const running = own.filter(({ Status }) => Status.State === 'running');
  const other = isPlaceholder(word) && !/running/i.test(word) ? newestFirst(own)[0] : undefined;
  const unused = isPlaceholder(word) ? undefined : running.find(({ ID }) => isFree(ID));
  const found = running.find(({ Slot }) => Slot === Number(slot)) ?? unused ?? running[0] ?? other;
  return found && { own: found.ID };
}

/** Resolves a placeholder to the stack with that name, or else to the stack of the newest service. */
export async function findStack(_: NameState, client: EngineClient, word: string): Promise<Meaning | undefined> {
  const all = isPlaceholder(word) ? newestFirst(await client.services.list()) : [];
  const names = all.flatMap(({ Spec }) => Spec.Labels?.[stackLabel] ?? []);
  const own = names.find((name) => name === word || name === lowercaseWords(word).join('-')) ?? names[0];
  return own === undefined ? undefined : { own };
}
