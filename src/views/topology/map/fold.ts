// Folds the sound parts of a large map into single boxes. A broken arrow, its ends and a sick service never fold.
import type {
  Arrow,
  Box,
  ConnectionMap,
  MapConnection,
  ServiceState,
} from '../../../trials/connections/map/connection-map';
import { arrowStatuses, serviceBoxID } from '../../../trials/connections/map/connection-map';
import type { NetworkTag } from './networks';

export type Say = (name: string, ...values: (string | number)[]) => string;

export interface FoldedBox extends Box {
  /** The boxes that this one stands for. */
  readonly members?: readonly FoldedBox[];
  readonly state?: ServiceState | undefined;
  readonly networks?: readonly NetworkTag[] | undefined;
  /** The stack of a box that stands without its frame. */
  readonly soleOf?: string;
}

export interface FoldedMap<C = MapConnection> extends ConnectionMap<C> {
  readonly boxes: readonly FoldedBox[];
}

export const stackID = (stack: string): string => `stack ${stack}`;
export const endsOf = (arrows: readonly Arrow[]): Set<string> => new Set(arrows.flatMap(({ from, to }) => [from, to]));
const brokenEnds = ({ arrows }: ConnectionMap) => endsOf(arrows.filter(({ status }) => status === 'fails'));

/** Returns the stacks that have several services, no sick one, and no end of a broken arrow. */
export function foldableStacks(map: FoldedMap): Set<string> {
  const broken = brokenEnds(map);
  const stacks = [...Map.groupBy(map.boxes, ({ stack }) => stack)];
  const sound = stacks.filter(
    ([, boxes]) => boxes.length > 1 && !boxes.some(({ id, state }) => broken.has(id) || state?.sickness),
  );
  return new Set(sound.flatMap(([stack]) => stack ?? []));
}

/** Folds the stacks that `isFolded` selects by their ID, together with the hosts that only they use. */
export function foldMap<C extends MapConnection>(
  map: FoldedMap<C>,
  isFolded: (id: string) => boolean,
  say: Say,
): FoldedMap<C> {
  const foldable = foldableStacks(map);
  const folds = new Map<string, FoldedBox>();
  const add = (fold: FoldedBox) => {
    for (const { id } of (isFolded(fold.id) && fold.members) || []) folds.set(id, fold);
  };

  for (const [stack = '', members] of Map.groupBy(map.boxes, (box) => box.stack)) {
    if (foldable.has(stack)) add({ id: stackID(stack), kind: 'service', name: stack, label: stack, members });
  }
  for (const fold of hostFolds(map, folds, say)) add(fold);

  return {
    boxes: [...new Set(map.boxes.map((box) => folds.get(box.id) ?? box))],
    arrows: mergedArrows(map.arrows, folds, say),
  };
}

/** Takes the frame from each stack that shows only one service. The box then names the stack too. */
export function withoutSoleFrames<C>({ boxes, arrows }: FoldedMap<C>): FoldedMap<C> {
  const stacks = Map.groupBy(boxes, ({ stack }) => stack);
  const unframed = (box: FoldedBox): FoldedBox => {
    const { stack, label, name } = box;
    if (stack === undefined || stacks.get(stack)?.length !== 1) return box;

    return { ...box, label: label === stack ? label : name, stack: undefined, soleOf: stack };
  };

  return { boxes: boxes.map(unframed), arrows };
}

/** Returns the name by which a box is sorted: its stack's, or else its own. */
export const sortNameOf = ({ stack, soleOf, name }: FoldedBox): string => (stack ?? soleOf ?? name).toLowerCase();

type Folds = ReadonlyMap<string, FoldedBox>;

/** The arrows of routes repeat their host names, so more entrances to proxies than this fold by themselves. */
const mostProxyEntrances = 8;
export const isEntranceFold = (id: string): boolean => id.startsWith('entrances ');

/** Groups the hosts and ports that have the same neighbours, if their stacks are folded or a proxy has many. */
function hostFolds(map: ConnectionMap, folds: Folds, say: Say): FoldedBox[] {
  const outgoing = Map.groupBy(map.arrows, ({ from }) => from);
  const incoming = Map.groupBy(map.arrows, ({ to }) => to);
  const isOfFolded = ({ service, leadsTo = [], result }: MapConnection) =>
    result !== 'fails' && [service, ...leadsTo].some((name) => folds.has(serviceBoxID(name)));

  const proxies = new Set(map.boxes.filter(({ kind }) => kind === 'proxy').map(({ id }) => id));
  const leadsToProxy = ({ id, kind }: Box) =>
    kind === 'entrance' && outgoing.get(id)?.every(({ to, status }) => proxies.has(to) && status !== 'fails');
  const isCrowded = map.boxes.filter(leadsToProxy).length > mostProxyEntrances;

  return (['entrance', 'host'] as const).flatMap((kind) => {
    const arrowsOf = ({ id }: Box) => (kind === 'entrance' ? outgoing : incoming).get(id) ?? [];
    const neighboursOf = (box: Box) => {
      const others = [...endsOf(arrowsOf(box))].filter((id) => id !== box.id);
      return [...new Set(others.map((id) => folds.get(id)?.id ?? id))].join();
    };

    const hosts = map.boxes.filter((box) => box.kind === kind);
    const sound = hosts.filter(
      (box) =>
        (isCrowded && leadsToProxy(box)) || arrowsOf(box).every(({ connections }) => connections.every(isOfFolded)),
    );
    return [...Map.groupBy(sound, neighboursOf)].flatMap(([neighbours, members]) => {
      const name = say('addresses');
      return members.length > 2 ? { id: `${kind}s ${neighbours}`, kind, name, label: name, members } : [];
    });
  });
}

function mergedArrows<C>(arrows: readonly Arrow<C>[], folds: Folds, say: Say): Arrow<C>[] {
  const moved = arrows.flatMap((arrow) => {
    const from = folds.get(arrow.from)?.id ?? arrow.from;
    const to = folds.get(arrow.to)?.id ?? arrow.to;
    if (from === arrow.from && to === arrow.to) return arrow;

    return from === to ? [] : { ...arrow, id: `${from} > ${to}`, from, to };
  });

  return [...Map.groupBy(moved, ({ id }) => id).values()].flatMap((same) => {
    same.sort((a, b) => arrowStatuses.indexOf(b.status) - arrowStatuses.indexOf(a.status));
    const [worst] = same;
    if (!worst || same.length === 1) return same;

    const connections = [...new Set(same.flatMap((arrow) => arrow.connections))];
    const hasOneLabel = same.every(({ label }) => label === worst.label);
    return { ...worst, connections, label: hasOneLabel ? worst.label : say('connectionCounts', connections.length) };
  });
}
