import type { Node } from '../../../../api';
import type { EngineClient } from '../../../../client/engine-client';
import { isPlaceholder, shortIDPrefix, startOfID, swarmID } from '../../pages/author-words';
import type { Meaning, NameState, Use } from './name-state';

/**
 * Returns true if a command must mean a different node than before: the earlier node is gone, or already has another
 * value for the label being added.
 */
export async function meansAnotherNode(id: string, argv: readonly string[], client: EngineClient): Promise<boolean> {
  const all = await client.nodes.list().catch(() => []);
  const before = all.find(({ ID }) => ID === id);
  if (!before) return all.length > 0;
  return hasOtherLabel(before, argv);
}

/** Returns true if the node already has a different value for a label that the command adds. */
function hasOtherLabel({ Spec }: Node, argv: readonly string[]): boolean {
  const [, key = '', value] = / --label-add[ =]([^=\s]+)=(\S*)/.exec(argv.join(' ')) ?? [];
  return Object.hasOwn(Spec.Labels ?? {}, key) && Spec.Labels![key] !== value;
}

/** Returns the nodes that `docker node <verb>` could apply to. */
function nodesFor(verb: string, all: readonly Node[]): readonly Node[] {
  if (/^(?:remove|rm)$/.test(verb)) return all.filter(({ Status }) => Status.State === 'down');
  if (verb === 'promote') return all.filter(({ Spec }) => Spec.Role === 'worker');
  return verb === 'demote' ? all.filter(({ ManagerStatus: state }) => state && !state.Leader) : all;
}

/**
 * Finds the node that the tutorial's output lists for this ID. Falls back to a node that is down, then to a node
 * other than the shell's with the role that the command changes, then to the only node.
 */
export async function findNode(
  { isFree, page }: NameState,
  client: EngineClient,
  word: string,
  { verb, argv, taken }: Use,
): Promise<Meaning | undefined> {
  const row = page.rowOf(word);
  const isOpen = isPlaceholder(word);
  const isShort = !row && shortIDPrefix.test(word) && page.isOnlyAsked(word, 'node');
  if (!row && !swarmID.test(word) && !startOfID.test(word) && !isOpen && !isShort) return undefined;
  const all = await client.nodes.list();
  if (all.some(({ ID, Description }) => ID.startsWith(word) || Description.Hostname === word)) return { own: word };
  if (isShort) {
    const [only, second] = nodesFor(verb, all);
    return only && !second && isFree(only.ID) ? { own: only.ID } : undefined;
  }
  const { NodeID } = (await client.system.info()).Swarm;
  const own = all.find(({ ID }) => ID === NodeID);
  const rest = all
    .filter((one) => one !== own && !taken?.includes(one.ID) && !hasOtherLabel(one, argv))
    .sort((a, b) => Number(a.Status.State === 'down') - Number(b.Status.State === 'down'));
  const free = rest.filter(({ ID }) => isFree(ID));
  // A hostname may match several nodes, because a machine that has rejoined the swarm is listed twice.
  const listed = all.filter(({ Description }) => Description.Hostname === row?.[0]);
  // Tutorials only drain and promote nodes that are up.
  const mayBeDown = verb !== 'promote' && !(verb === 'update' && isOpen);
  const ofManager = /manager|master|leader/i.test(word);
  // After `--force-new-cluster`, the other managers keep their role but have no manager status.
  const hasRole = ({ Spec, ManagerStatus }: Node) =>
    verb === 'demote' ? Spec.Role === 'manager' : ofManager ? Boolean(ManagerStatus) : Spec.Role === 'worker';
  const isLabel = argv.some((one) => one.startsWith('--label-add'));
  const mayBeManager = isOpen && !/worker/i.test(word);
  const isOwn = /^(?:inspect|ps|update)$/.test(verb)
    ? all.length === 1 || ofManager
    : all.length === 1 && mayBeManager && /^(?:remove|rm)$/.test(verb);
  const isReady = ({ Status }: Node) => Status.State === 'ready';
  const hasOnlyManagers = all.every(({ Spec }) => Spec.Role === 'manager');
  const found =
    listed.find(({ Status }) => Status.State === row?.[1]?.toLowerCase()) ??
    listed[0] ??
    all.find(({ ManagerStatus }) => ManagerStatus?.Leader && /leader/i.test(word)) ??
    (isOpen ? rest : free).find(({ Status }) => Status.State === 'down' && mayBeDown) ??
    free.find(hasRole) ??
    // A tutorial that labels nodes labels each of them, including the shell's own.
    (isOwn || (isLabel && (rest.length === 0 || (/\d\W?$/.test(word) && isFree(own!.ID)))) ? own : undefined) ??
    // Fall back to a node that already replaces another placeholder, as several may mean the same node.
    (isOpen
      ? (rest.find(hasRole) ?? (all.length === 2 || /^(?:inspect|ps)$/.test(verb) ? rest[0] : undefined))
      : undefined) ??
    (verb === 'update' && mayBeManager && hasOnlyManagers ? free.find(isReady) : undefined);
  return found && { own: found.ID };
}
